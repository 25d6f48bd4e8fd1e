// Reads a pickle as plain data (opcodes: CPython's Lib/pickletools.py). Python would call the objects that a pickle names, but here a name
// stays a string and a call is only recorded, so nothing is ever executed. Any name that a dictionary of tensors does not need is rejected.

import type { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { ByteReader } from './byte-reader.ts';
import { corrupt } from './byte-source.ts';
import { quote } from './strict-json.ts';

/** An unpickled value. Tuples become arrays and dictionaries become maps. */
export type Pickled =
  | null
  | boolean
  | number
  | string
  | Pickled[]
  | Map<Pickled, Pickled>
  | { readonly name: string }
  | { readonly call: string; readonly given: Pickled }
  | { readonly persistent: Pickled };

const knownNames =
  /^(collections\.OrderedDict|torch\.\w+Storage|torch\._utils\._rebuild_(tensor|tensor_v2|parameter))$/;
/** The limit on opcodes per pickle. One tensor needs about thirty. */
const maxOpcodes = 4_000_000;
const maxTextLength = 65_536;

/**
 * Reads one pickle, up to its STOP opcode.
 * @throws Failure model-pickled if it contains anything but tensors and plain values; model-corrupt.
 */
export function readPickle(reader: ByteReader, fileName: string): Pickled {
  const stack: Pickled[] = [];
  const marks: number[] = [];
  const memo = new Map<number, Pickled>();
  const broken = (): Failure => corrupt(fileName, 'its list of tensors cannot be read');
  const refused = (what: string): Failure => failureFor('model-pickled', 'pickledObjects', { name: fileName, what });
  const top = (): Pickled => {
    const value = stack.at(-1);
    if (value === undefined) throw broken();
    return value;
  };
  const last = (count: number): Pickled[] => {
    if (!(count >= 0 && count <= stack.length)) throw broken();
    return stack.splice(stack.length - count);
  };
  const marked = (): Pickled[] => last(stack.length - (marks.pop() ?? Number.NaN));
  const byte = (): number => Number(reader.number(1, 'getUint8'));
  const text = (length: number): string => {
    if (length > maxTextLength) throw broken();
    return reader.bytes(length).toString();
  };
  const line = (): string => {
    let letters = '';
    for (let next = byte(); next !== 10 && letters.length < maxTextLength; next = byte())
      letters += String.fromCodePoint(next);
    return letters;
  };
  const named = (parts: readonly Pickled[]): Pickled => {
    const name = parts.filter((part) => typeof part === 'string').join('.');
    if (!knownNames.test(name)) throw refused(quote(name));
    return { name };
  };
  const put = (items: readonly Pickled[]): void => {
    const target = top();
    if (Array.isArray(target)) for (const item of items) target.push(item);
    else if (!(target instanceof Map)) throw broken();
    else for (let at = 0; at + 1 < items.length; at += 2) target.set(items[at] ?? null, items[at + 1] ?? null);
  };
  const called = ([what, given = null]: readonly Pickled[]): Pickled => {
    if (typeof what !== 'object' || what === null || !('name' in what)) throw broken();
    if (what.name !== 'collections.OrderedDict') return { call: what.name, given };
    // Python 2 passes the pairs as an argument, whereas Python 3 sets them afterwards.
    const pairs = Array.isArray(given) && Array.isArray(given[0]) ? given[0] : [];
    return new Map(pairs.filter((pair) => Array.isArray(pair)).map(([key = null, value = null]) => [key, value]));
  };
  const long = (): number => {
    const bytes = reader.bytes(byte());
    return Number(
      BigInt.asIntN(
        8 * bytes.length,
        bytes.reduceRight((sum, own) => (sum << 8n) | BigInt(own), 0n),
      ),
    );
  };
  const values: Readonly<Record<string, () => Pickled>> = {
    N: () => null,
    '\x88': () => true,
    '\x89': () => false,
    K: byte,
    M: () => Number(reader.number(2, 'getUint16')),
    J: () => Number(reader.number(4, 'getInt32')),
    '\x8A': long,
    G: () => reader.bytes(8).readDoubleBE(),
    U: () => text(byte()),
    '\x8C': () => text(byte()),
    T: () => text(reader.uint32()),
    X: () => text(reader.uint32()),
    ')': () => [],
    ']': () => [],
    '}': () => new Map(),
    t: marked,
    '\x85': () => last(1),
    '\x86': () => last(2),
    '\x87': () => last(3),
    c: () => named([line(), line()]),
    '\x93': () => named(last(2)),
    R: () => called(last(2)),
    Q: () => ({ persistent: last(1)[0] ?? null }),
    h: () => memo.get(byte()) ?? null,
    j: () => memo.get(reader.uint32()) ?? null,
  };
  const effects: Readonly<Record<string, () => unknown>> = {
    '\x80': byte,
    '\x95': () => reader.uint64(),
    '(': () => marks.push(stack.length),
    q: () => memo.set(byte(), top()),
    r: () => memo.set(reader.uint32(), top()),
    '\x94': () => memo.set(memo.size, top()),
    a: () => put(last(1)),
    s: () => put(last(2)),
    e: () => put(marked()),
    u: () => put(marked()),
    // BUILD sets the dictionary's attributes, which hold the versions of its modules. They are discarded.
    b: () => last(1),
  };
  for (let count = 0; count < maxOpcodes; count++) {
    const opcode = String.fromCodePoint(byte());
    if (opcode === '.') return top();
    const [value, effect] = [values[opcode], effects[opcode]];
    if (value) stack.push(value());
    else if (effect) effect();
    else throw broken();
  }
  throw broken();
}
