// Keeps the large fields of many rows (texts, tokens, vectors, features) in bounded memory. The first rows stay as they are. Later ones are
// replaced by objects with the same fields, whose getters read from an encrypted temporary file, so results do not depend on where a row
// is. Spreading a stored row reads it into memory: use `withFields` for a copy that is kept.
//
// A file is closed when its last row is garbage-collected, because rows have no single owner.

import { deserialize, serialize, setFlagsFromString } from 'node:v8';
import { roundUp } from '../../common/base/round-up.ts';
import { slowGrowth } from '../../common/base/source-program.ts';
import { sumBy } from '../../common/base/sums.ts';
import { ScratchFile } from './scratch-file.ts';

/** The memory that one store fills before it uses the disk. */
export const maxHeldBytes = 64e6;

/** These arrays are read without copying. Any other value goes through V8's serialiser, which is slower. */
const arrayKinds = [Uint16Array, Int32Array, Float32Array, Float64Array] as const;
/** Each field begins with its kind and its length, and is padded to a multiple of this size. */
const headerBytes = 8;
const objectBytes = 100;

function bytesOf(value: unknown): number {
  if (typeof value === 'string') return 2 * value.length;
  if (typeof value !== 'object' || value === null) return 8;
  return objectBytes + (ArrayBuffer.isView(value) ? value.byteLength : sumBy(Object.values(value), bytesOf));
}

function encodeField(value: unknown): Buffer {
  const kind = arrayKinds.findIndex((one) => value instanceof one);
  const { buffer, byteOffset, byteLength } = kind >= 0 && ArrayBuffer.isView(value) ? value : serialize(value);
  const bytes = Buffer.allocUnsafe(headerBytes + roundUp(byteLength, headerBytes)).fill(0);
  bytes.writeInt32LE(kind, 0);
  bytes.writeUInt32LE(byteLength, 4);
  bytes.set(new Uint8Array(buffer, byteOffset, byteLength), headerBytes);
  return bytes;
}

function decodeField(record: Buffer, field: number): unknown {
  let start = headerBytes;
  for (let at = 0; at < field; at++) start += headerBytes + roundUp(record.readUInt32LE(start - 4), headerBytes);
  const [Kind, length] = [arrayKinds[record.readInt32LE(start - headerBytes)], record.readUInt32LE(start - 4)];
  return Kind && record.buffer instanceof ArrayBuffer
    ? new Kind(record.buffer, record.byteOffset + start, length / Kind.BYTES_PER_ELEMENT)
    : deserialize(record.subarray(start, start + length));
}

type Place = {
  readonly file: ScratchFile;
  readonly fields: readonly string[];
  readonly start: number;
  readonly length: number;
};

const placeKey = Symbol('place');
/** All rows share one getter for each field name. V8 would otherwise turn every row into a hash table, which is several times as large. */
const getters = new Map<string, PropertyDescriptor>();

function getterOf(field: string): PropertyDescriptor {
  const getter = getters.get(field) ?? {
    enumerable: true,
    get(this: { readonly [placeKey]: Place }): unknown {
      const { file, fields, start, length } = this[placeKey];
      return decodeField(file.read(start, start + length), fields.indexOf(field));
    },
  };
  getters.set(field, getter);
  return getter;
}

export const isStored = (row: object): boolean => placeKey in row;

/** Returns `{ ...row, ...changes }` without the `omitted` fields. Stored fields stay on disk. */
export function withFields<Row extends object, Changes extends object, Omitted extends keyof Row = never>(
  row: Row,
  changes: Changes,
  omitted: readonly Omitted[] = [],
): Omit<Row, Omitted | keyof Changes> & Changes {
  const copy = {};
  for (const key of Reflect.ownKeys(row))
    if (!(key in changes) && !omitted.some((one) => one === key))
      Object.defineProperty(copy, key, Object.getOwnPropertyDescriptor(row, key) ?? {});
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the loop has copied these fields
  return Object.assign(copy as Omit<Row, Omitted | keyof Changes>, changes);
}

export class RowStore<Row extends object> {
  readonly fields: readonly (keyof Row & string)[];
  #room: number;
  #file: ScratchFile | null = null;

  /** @param fields The fields that may move to the disk. They must hold plain data, and must never be changed. */
  constructor(fields: readonly (keyof Row & string)[], heldBytes = maxHeldBytes) {
    this.fields = fields;
    this.#room = heldBytes;
  }

  /** Returns the row, or an equal one that is stored. @throws Failure disk-full, or another write failure. */
  keep(row: Row): Row {
    const { fields } = this;
    if (this.#room >= 0) this.#room -= sumBy(fields, (field) => bytesOf(row[field]));
    if (this.#room >= 0 || isStored(row)) return row;
    // V8 lets its heap grow to several times the live objects, which would undo much of the saving.
    if (this.#file === null) setFlagsFromString(slowGrowth);
    const file = (this.#file ??= new ScratchFile());
    const start = file.size;
    for (const field of fields) file.append(encodeField(row[field]));
    const stored = withFields(row, {}, fields);
    for (const field of fields) if (field in row) Object.defineProperty(stored, field, getterOf(field));
    const place: Place = { file, fields, start, length: file.size - start };
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the getters stand for the omitted fields
    return Object.defineProperty(stored, placeKey, { value: place }) as Row;
  }
}
