// Packs the files of an external adapter into tensors, so that a validating hospital receives it bit for bit, with its thresholds and
// word-count model. Each float32 value carries three bytes, because float32 represents 24-bit integers exactly.

import type { NamedTensors } from '../../common/base/named-tensors.ts';

/** The only file names that are ever unpacked. */
export const modelFileNames = [
  'adapter_config.json',
  'adapter_model.safetensors',
  'cloister.json',
  'decision.json',
  'word_head.safetensors',
  'sparse_deltas.safetensors',
] as const;

/** Returns one tensor for each file. Its first value is the number of padding bytes in its last value. */
export function packFiles(files: ReadonlyMap<string, Uint8Array>): NamedTensors {
  return new Map(
    [...files].map(([name, bytes]) => {
      const padding = (3 - (bytes.length % 3)) % 3;
      const padded = Buffer.concat([Uint8Array.of(padding, 0, 0), bytes, new Uint8Array(padding)]);
      const values = Float32Array.from({ length: padded.length / 3 }, (_, at) => padded.readUIntLE(3 * at, 3));
      return [name, { shape: [values.length], values }];
    }),
  );
}

export function unpackFiles(
  tensors: NamedTensors,
  names: readonly (typeof modelFileNames)[number][] = modelFileNames,
): ReadonlyMap<string, Uint8Array> {
  return new Map(
    names.flatMap((name) => {
      const values = tensors.get(name)?.values;
      if (values === undefined) return [];
      const padded = Buffer.alloc(3 * values.length);
      for (const [at, value] of values.entries()) padded.writeUIntLE(value & 0xff_ff_ff, 3 * at, 3);
      return [[name, padded.subarray(3, padded.length - (padded[0] ?? 0))] as const];
    }),
  );
}
