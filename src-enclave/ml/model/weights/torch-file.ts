// Locates the tensors in a pytorch_model.bin without executing anything (pickle.ts). It supports both layouts of torch.save
// (torch/serialization.py): a zip archive with data.pkl and one file per storage, and, before PyTorch 1.6, five pickles followed by the
// storages.

import { z } from 'zod';

import { elementCount } from '../../../common/base/named-tensors.ts';
import { ByteReader } from './byte-reader.ts';
import { corrupt, filled, type ByteSource } from './byte-source.ts';
import { readPickle, type Pickled } from './pickle.ts';
import type { SafetensorsEntry } from './safetensors-header.ts';
import { quote } from './strict-json.ts';

/** `strides` is set if the tensor is not contiguous and row-major. `byteLength` then spans from its first value to its last. */
export type TensorEntry = SafetensorsEntry & { readonly strides?: readonly number[] };

type Span = { readonly offset: number; readonly byteLength: number };

/** The safetensors dtype and the bytes per value for each PyTorch storage type. */
const storageTypes: ReadonlyMap<string, readonly [dtype: string, bytes: number]> = new Map([
  ['torch.FloatStorage', ['F32', 4]],
  ['torch.HalfStorage', ['F16', 2]],
  ['torch.BFloat16Storage', ['BF16', 2]],
  ['torch.DoubleStorage', ['F64', 8]],
  ['torch.LongStorage', ['I64', 8]],
  ['torch.IntStorage', ['I32', 4]],
  ['torch.ShortStorage', ['I16', 2]],
  ['torch.CharStorage', ['I8', 1]],
  ['torch.ByteStorage', ['U8', 1]],
  ['torch.BoolStorage', ['BOOL', 1]],
]);

const size = z.int().nonnegative();
const sizes = z.array(size).max(16);
const storageSchema = z.object({
  persistent: z.tuple([z.literal('storage'), z.object({ name: z.string() }), z.string(), z.string(), size], z.null()),
});
const plainSchema = z
  .object({ call: z.string(), given: z.tuple([storageSchema, size, sizes, sizes], z.unknown()) })
  .transform(({ given: [{ persistent }, first, shape, strides] }) => {
    return { type: persistent[1].name, key: persistent[2], first, shape, strides };
  });
const tensorSchema = z.union([
  plainSchema,
  z.object({ given: z.tuple([plainSchema], z.unknown()) }).transform(({ given }) => given[0]),
]);
type Described = z.infer<typeof tensorSchema> & { readonly dtype: string; readonly bytes: number };

/** @throws Failure model-corrupt; model-pickled for a file that holds more than tensors. */
export function readTorchEntries(source: ByteSource): ReadonlyMap<string, TensorEntry> {
  const isZip = new ByteReader(source).uint32() === 0x04034b50;
  const { tensors, storages } = isZip ? zipLayout(source) : legacyLayout(source);
  const entries = new Map<string, TensorEntry>();
  for (const [name, { key, dtype, bytes, first, shape, strides }] of tensors) {
    const storage = storages.get(key);
    const count = elementCount(shape);
    const span = count === 0 ? 0 : shape.reduce((last, length, axis) => last + (length - 1) * (strides[axis] ?? 0), 1);
    // Reject floats that repeat stored values. Only integer buffers legitimately do that, and they are never read.
    const isRepeated = count > span && dtype.includes('F');
    if (!storage || strides.length !== shape.length || isRepeated || (first + span) * bytes > storage.byteLength)
      throw corrupt(source.name, `tensor ${quote(name)} does not lie within its storage`);
    const isInRows = shape.every(
      (length, axis) => length === 1 || strides[axis] === elementCount(shape.slice(axis + 1)),
    );
    const entry = { name, dtype, shape, offset: storage.offset + first * bytes, byteLength: span * bytes };
    entries.set(name, isInRows ? entry : { ...entry, strides });
  }
  return entries;
}

/** Copies strided values into `target` in row-major order. */
export function gatherStrided(lying: Float32Array, { shape, strides = [] }: TensorEntry, target: Float32Array): void {
  let at = 0;
  const walk = (axis: number, start: number): void => {
    const [length = 0, step = 0] = [shape[axis], strides[axis]];
    if (axis < shape.length - 1) for (let i = 0; i < length; i++) walk(axis + 1, start + i * step);
    else for (let i = 0; i < length; i++) target[at++] = lying[start + i * step] ?? 0;
  };
  walk(0, 0);
}

function describedTensors(state: Pickled, fileName: string): ReadonlyMap<string, Described> {
  if (!(state instanceof Map)) throw corrupt(fileName, 'it contains no dictionary of tensors');
  return new Map(
    [...state].map(([name, value]) => {
      const { data } = tensorSchema.safeParse(value);
      const [dtype, bytes] = storageTypes.get(data?.type ?? '') ?? [];
      if (typeof name !== 'string' || !data || dtype === undefined || bytes === undefined)
        throw corrupt(fileName, 'it contains entries other than the tensors of one model');
      return [name, { ...data, dtype, bytes }];
    }),
  );
}

type Layout = { readonly tensors: ReadonlyMap<string, Described>; readonly storages: ReadonlyMap<string, Span> };

function legacyLayout(source: ByteSource): Layout {
  const reader = new ByteReader(source);
  const next = (): Pickled => readPickle(reader, source.name);
  const [magic, , system] = [next(), next(), next()];
  if (magic !== Number(0x1950a86a20f9469cfc6cn) || !(system instanceof Map) || system.get('little_endian') !== true)
    throw corrupt(source.name, 'it has no PyTorch header');
  const tensors = describedTensors(next(), source.name);
  const bytesOf = new Map([...tensors.values()].map(({ key, bytes }) => [key, bytes]));
  const storages = new Map<string, Span>();
  const keys = z.array(z.string()).safeParse(next()).data ?? [];
  let end = reader.position;
  for (const key of keys) {
    const bytes = bytesOf.get(key);
    if (bytes === undefined) throw corrupt(source.name, 'it has a storage that belongs to no tensor');
    const [count = 0n] = filled(source, end, new BigUint64Array(1));
    storages.set(key, { offset: end + 8, byteLength: Number(count) * bytes });
    end += 8 + Number(count) * bytes;
    if (end > source.sizeBytes) throw corrupt(source.name, 'its tensors extend past the end of the file');
  }
  return { tensors, storages };
}

function zipLayout(source: ByteSource): Layout {
  const files = storedFiles(source);
  const [order, state] = [files.get('byteorder'), files.get('data.pkl')];
  if (state === undefined || (order !== undefined && order.byteLength !== 'little'.length))
    throw corrupt(source.name, 'it is not a little-endian PyTorch archive');
  return {
    tensors: describedTensors(readPickle(new ByteReader(source, state.offset), source.name), source.name),
    storages: new Map([...files].map(([name, span]) => [name.replace(/^data\//, ''), span])),
  };
}

/**
 * Lists the files of an uncompressed zip archive by their names within its single folder (PKWARE's APPNOTE 4.3, with Zip64). We parse it
 * ourselves, because checkpoints are opened synchronously and their tensors are read in place.
 */
function storedFiles(source: ByteSource): ReadonlyMap<string, Span> {
  const broken = () => corrupt(source.name, 'its archive is incomplete or compressed');
  const at = (offset: number, length: number): Buffer => {
    if (offset < 0 || offset + length > source.sizeBytes) throw broken();
    return filled(source, offset, Buffer.alloc(length));
  };
  const tailLength = Math.min(source.sizeBytes, 66_000);
  const tail = at(source.sizeBytes - tailLength, tailLength);
  const end = tail.lastIndexOf('PK\u0005\u0006', -22, 'latin1');
  if (end < 20) throw broken();
  const long = tail.readUInt32LE(end - 20) === 0x07064b50 ? at(Number(tail.readBigUInt64LE(end - 12)), 56) : null;
  const count = long ? Number(long.readBigUInt64LE(32)) : tail.readUInt16LE(end + 10);
  let position = long ? Number(long.readBigUInt64LE(48)) : tail.readUInt32LE(end + 16);
  const files = new Map<string, Span>();
  for (let index = 0; index < count; index++) {
    const head = at(position, 46);
    if (head.readUInt32LE(0) !== 0x02014b50 || head.readUInt16LE(10) !== 0) throw broken();
    const [nameLength, extraLength] = [head.readUInt16LE(28), head.readUInt16LE(30)];
    const rest = at(position + 46, nameLength + extraLength);
    // Values that do not fit in 32 bits are stored, in this order, in the Zip64 extra field (ID 1).
    let field = nameLength;
    while (field + 4 <= rest.length && rest.readUInt16LE(field) !== 1) field += 4 + rest.readUInt16LE(field + 2);
    field += 4;
    const [byteLength = 0, , header = 0] = [24, 20, 42].map((place) => {
      if (head.readUInt32LE(place) !== 0xffffffff) return head.readUInt32LE(place);
      if ((field += 8) > rest.length) throw broken();
      return Number(rest.readBigUInt64LE(field - 8));
    });
    const local = at(header, 30);
    const offset = header + 30 + local.readUInt16LE(26) + local.readUInt16LE(28);
    if (offset + byteLength > source.sizeBytes) throw broken();
    files.set(rest.toString('utf8', 0, nameLength).replace(/^[^/]*\//, ''), { offset, byteLength });
    position += 46 + rest.length + head.readUInt16LE(32);
  }
  return files;
}
