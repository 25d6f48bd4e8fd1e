// The passages that a reviewer sees: one for each of several labels, and that of a single label's rival.

import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { openCheckpoint } from '../../../src-enclave/ml/model/checkpoint.ts';
import { passagesOfLabels, rivalPassage } from '../../../src-enclave/ml/training/attribution/passage.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

const texts = { first: 'She is well.\nThere is a clot.\nShe had a fall.', second: null };

/** Reads each sentence as a window of its own. */
async function sentenceReader() {
  const checkpoint = openCheckpoint(await writeTinyModel(join(temporaryFolder(), 'tiny')));
  onTestFinished(() => checkpoint.close());
  const reading = { task: 'classification', maxTokens: 1000, window: 64, statements: 'separate' } as const;
  return { definition: { config: checkpoint.config, words: null }, tokenizer: checkpoint.tokenizer(), reading };
}

it('gives each label the sentence with its highest logit, whatever that says of the other labels', async () => {
  const logits = Float32Array.of(0, -9, 3, 1, 1, 2);
  expect(passagesOfLabels(await sentenceReader(), texts, logits, [0, 1])).toEqual([
    'There is a clot.',
    'She had a fall.',
  ]);
});

it.each([
  ['stands out more', [2.2, 0, 0, 1, 2, 0], 'There is a clot.'],
  ['stands out less', [5, 0, 0, 1, 0, 0], undefined],
])('finds the competing label’s sentence only if it stands out: it %s', async (_, logits, expected) => {
  expect(rivalPassage(await sentenceReader(), texts, Float32Array.from(logits), 0, 1)).toBe(expected);
});
