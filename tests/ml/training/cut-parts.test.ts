// Hidden states in parts: how large one can become.

import { describe, expect, it } from 'vitest';
import { sealRecords } from '../../../src-enclave/security/storage/sealed-records.ts';
import { maxPartBytes, planParts, type PartAbout } from '../../../src-enclave/ml/training/activations/cut-parts.ts';
import { bytesPerToken } from '../../../src-enclave/ml/training/activations/state-bytes.ts';
import { classTarget } from '../../../src-enclave/ml/model/objectives/objective.ts';

const width = 256;
const maxTokens = 512;

describe('a part of the hidden states', () => {
  it.each([
    ['of the shortest texts', 'int8', 1],
    ['of the longest texts', 'fp32', maxTokens],
  ] as const)('%s, including their metadata, is within the server’s size limit', (_, format, tokens) => {
    const text = { ids: Array.from({ length: tokens }, () => 49_151), typeIds: [], target: classTarget(0) };
    const texts = Array.from({ length: 100_000 / tokens }, () => text);
    const [from = 0, to = 0] = planParts(texts, width, format)[0] ?? [];
    const about: PartAbout = {
      width,
      format,
      isHeldOut: false,
      texts: texts.slice(from, to).map(({ ids }) => ({ tokens, label: 0, answer: ids })),
    };
    const states = new Uint8Array(tokens * bytesPerToken(format, width));
    const sealed = sealRecords(
      new Uint8Array(32),
      about,
      texts.slice(from, to).map(() => states),
    );
    expect(sealed.length).toBeGreaterThan(1 << 22);
    expect(sealed.length).toBeLessThanOrEqual(maxPartBytes({ width, maxTokens, vocabulary: 49_152, classes: 0 }));
  });
});
