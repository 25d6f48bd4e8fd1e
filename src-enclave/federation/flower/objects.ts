// Builds and reads Flower's content-addressed objects. An object consists of `<class> <comma-separated child ids> <length>`, a zero byte
// and the body. Its id is the SHA-256 hash of all of that (flwr/supercore/inflatable/inflatable_object.py in flwr 1.42).

import { sha256Hex } from '../../common/base/digest.ts';
import type { ObjectTree } from './fleet-messages.ts';

type ObjectClass = 'Message' | 'RecordDict' | 'ArrayRecord' | 'Array' | 'ArrayChunk' | 'MetricRecord' | 'ConfigRecord';

export type FlowerObject = {
  readonly id: string;
  readonly content: Uint8Array;
  readonly children: readonly FlowerObject[];
};

/** Builds an object. Identical children are listed only once. */
export function makeObject(kind: ObjectClass, body: Uint8Array, all: readonly FlowerObject[] = []): FlowerObject {
  const children = [...new Map(all.map((child) => [child.id, child])).values()];
  const head = Buffer.from(`${kind} ${children.map(({ id }) => id).join(',')} ${body.length}\0`);
  const content = new Uint8Array(Buffer.concat([head, body]));
  return { id: sha256Hex(content), content, children };
}

export function treeOf({ id, children }: FlowerObject): ObjectTree {
  return { object_id: id, children: children.map(treeOf) };
}

/** Returns the object and all its descendants, keyed by id. */
export function allObjects(object: FlowerObject): ReadonlyMap<string, FlowerObject> {
  return new Map([...object.children.flatMap((child) => [...allObjects(child)]), [object.id, object]]);
}

export function idsOf(tree: ObjectTree): ReadonlySet<string> {
  return new Set([...tree.children.flatMap((child) => [...idsOf(child)]), tree.object_id]);
}

const headPattern = /^([A-Za-z]{1,40}) ((?:[0-9a-f]{64}(?:,[0-9a-f]{64})*)?) (\d{1,12})$/;

/**
 * Returns an object's child ids and body. @throws TypeError if it is missing, damaged, does not match its id, or is not of class `kind`.
 */
export function readObject(
  contents: ReadonlyMap<string, Uint8Array>,
  id: string,
  kind: ObjectClass,
): { readonly children: readonly string[]; readonly body: Uint8Array } {
  const content = contents.get(id);
  if (content === undefined) throw new TypeError('a Flower object is missing');
  if (sha256Hex(content) !== id) throw new TypeError('a Flower object does not match its id (hash)');
  const end = content.indexOf(0);
  const head = headPattern.exec(Buffer.from(content.subarray(0, Math.max(end, 0))).toString('latin1'));
  const body = content.subarray(end + 1);
  if (head === null || Number(head[3]) !== body.length) throw new TypeError('a Flower object has a damaged header');
  if (head[1] !== kind) throw new TypeError(`expected a Flower object of class ${kind}, got ${head[1]}`);
  return { children: head[2] === '' || head[2] === undefined ? [] : head[2].split(','), body };
}

/** Reads an object whose body is a JSON map from names to the ids of its children. It throws as `readObject` does. */
export function readNames(
  contents: ReadonlyMap<string, Uint8Array>,
  id: string,
  kind: 'RecordDict' | 'ArrayRecord',
): ReadonlyMap<string, string> {
  const { children, body } = readObject(contents, id, kind);
  const names: unknown = JSON.parse(Buffer.from(body).toString('utf8'));
  if (typeof names !== 'object' || names === null) throw new TypeError(`the body of a ${kind} is not a JSON object`);
  return new Map(
    Object.entries(names).map(([name, child]: [string, unknown]) => {
      if (typeof child !== 'string' || !children.includes(child))
        throw new TypeError(`a ${kind} refers to an object that is not one of its children`);
      return [name, child];
    }),
  );
}
