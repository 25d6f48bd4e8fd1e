// An adapter from elsewhere travels as its files, so that a validator has it to the bit, with its thresholds and word counts. They go
// where a study has tensors, three bytes in each value: those are whole numbers that float32 holds exactly.

import type { NamedTensors } from '../../base/named-tensors.ts';

/** No other name is ever written. */
export const modelFileNames = [
  'adapter_config.json',
  'adapter_model.safetensors',
  'cloister.json',
  'decision.json',
  'word_head.safetensors',
  'sparse_deltas.safetensors',
] as const;

/** The first value says how many bytes of the last are padding. */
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

export function unpackFiles(tensors: NamedTensors): ReadonlyMap<string, Uint8Array> {
  return new Map(
    modelFileNames.flatMap((name) => {
      const values = tensors.get(name)?.values;
      if (values === undefined) return [];
      const padded = Buffer.alloc(3 * values.length);
      for (const [at, value] of values.entries()) padded.writeUIntLE(value & 0xff_ff_ff, 3 * at, 3);
      return [[name, padded.subarray(3, padded.length - (padded[0] ?? 0))] as const];
    }),
  );
}
