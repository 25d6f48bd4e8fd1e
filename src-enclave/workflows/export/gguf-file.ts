// Writes the GGUF container format, version 3 (https://github.com/ggml-org/ggml/blob/master/docs/gguf.md).

import { roundUp } from '../../common/base/round-up.ts';
import type { ExportFile } from './export-parts.ts';
import { placeTensors, tensorFile, type StoredTensor } from './tensor-bytes.ts';

/** A typed metadata value. llama.cpp rejects a key whose type is not the one it expects. A plain number is written as a uint32. */
export type GgufEntry =
  | string
  | boolean
  | number
  | { readonly float: number }
  | { readonly strings: readonly string[] }
  | { readonly integers: readonly number[] }
  | { readonly floats: readonly number[] };

/** The metadata of a GGUF file. Keys whose value is undefined are not written. */
export type GgufKeys = Readonly<Record<string, GgufEntry | undefined>>;

const alignment = 32;
const tensorTypes = { f32: 0, f16: 1, q8_0: 8, bf16: 30 };

const uint32 = (value: number): Buffer => Buffer.from(Uint32Array.of(value).buffer);
const uint64 = (value: number): Buffer => Buffer.from(BigUint64Array.of(BigInt(value)).buffer);

function texts(all: readonly string[]): Buffer {
  const bytes = Buffer.alloc(all.reduce((sum, text) => sum + 8 + Buffer.byteLength(text), 0));
  let at = 0;
  for (const text of all) {
    const length = bytes.write(text, at + 8);
    bytes.writeUInt32LE(length, at);
    at += 8 + length;
  }
  return bytes;
}

function typed(value: GgufEntry): readonly Buffer[] {
  const list = (type: number, count: number, items: Buffer) => [uint32(9), uint32(type), uint64(count), items];
  if (typeof value === 'string') return [uint32(8), texts([value])];
  if (typeof value === 'boolean') return [uint32(7), Buffer.of(Number(value))];
  if (typeof value === 'number') return [uint32(4), uint32(value)];
  if ('float' in value) return [uint32(6), Buffer.from(Float32Array.of(value.float).buffer)];
  if ('strings' in value) return list(8, value.strings.length, texts(value.strings));
  if ('integers' in value) return list(5, value.integers.length, Buffer.from(Int32Array.from(value.integers).buffer));
  return list(6, value.floats.length, Buffer.from(Float32Array.from(value.floats).buffer));
}

export function ggufFile(name: string, keys: GgufKeys, tensors: readonly StoredTensor[]): ExportFile {
  const placed = placeTensors(tensors, alignment);
  const pairs = Object.entries(keys).flatMap(([key, value]) =>
    value === undefined ? [] : [[texts([key]), ...typed(value)]],
  );
  const entries = placed.flatMap(({ name: own, shape, precision, offset }) => [
    texts([own]),
    uint32(shape.length),
    ...shape.toReversed().map(uint64),
    uint32(tensorTypes[precision]),
    uint64(offset),
  ]);
  const parts = [
    Buffer.from('GGUF'),
    uint32(3),
    uint64(placed.length),
    uint64(pairs.length),
    ...pairs.flat(),
    ...entries,
  ];
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  return tensorFile(name, Buffer.concat(parts, roundUp(length, alignment)), placed, alignment);
}
