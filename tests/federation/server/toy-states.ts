// The hidden states that a hospital sends in tests of a split study.

import { createHmac } from 'node:crypto';
import { sealRecords } from '../../../src-enclave/security/storage/sealed-records.ts';
import { encodeStates } from '../../../src-enclave/ml/training/activations/state-bytes.ts';
import type { PartAbout } from '../../../src-enclave/ml/training/activations/cut-parts.ts';

export const width = 4;

/** Three parts of two texts each, whose states are all `value`, and one of held-out texts; counts what is read. */
export function toyFolder(value: number, key: Uint8Array, change: Partial<PartAbout> = {}) {
  const about: PartAbout = {
    width,
    format: 'fp32',
    isHeldOut: false,
    texts: [1, 2].map((tokens) => ({ tokens, label: 0, answer: [] })),
    ...change,
  };
  const records = about.texts.map(({ tokens }) =>
    encodeStates(new Float32Array(tokens * about.width).fill(value), about.width, 'fp32'),
  );
  const parts = [false, false, false, true].map((isHeldOut) => sealRecords(key, { ...about, isHeldOut }, records));
  const read: number[] = [];
  let isForgotten = false;
  return {
    read,
    isForgotten: () => isForgotten,
    folder: {
      parts: async () =>
        await Promise.resolve(parts.map((part) => createHmac('sha256', key).update('part').update(part).digest('hex'))),
      sizes: async () => await Promise.resolve(parts.map(({ length }) => length)),
      read: async (index: number) => {
        read.push(index);
        return await Promise.resolve(parts[index] ?? new Uint8Array());
      },
      forget: async () => {
        isForgotten = true;
        await Promise.resolve();
      },
    },
  };
}
