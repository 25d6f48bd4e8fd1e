import { expect, it } from 'vitest';
import { simulationChoiceSchema, trainingChoiceSchema } from '../../../src-enclave/common/ipc/run-calls.ts';
import { cutBy, expectedPositivesIfTooFew } from '../../../src-enclave/common/schemas/datasets/text-lengths.ts';
import { startTestRunSchema } from '../../../src-enclave/common/schemas/results/test-run.ts';

const lengths = { tokens: [100, 100, 200, 600] };

it('gives the share of texts and of tokens that a limit truncates', () => {
  expect(cutBy(lengths, 200)).toEqual({ texts: 0.25, tokens: 0.4 });
  expect(cutBy(lengths, 600)).toEqual({ texts: 0, tokens: 0 });
  expect(cutBy(lengths, null)).toEqual({ texts: 0, tokens: 0 });
  expect(cutBy({ tokens: [] }, 16)).toEqual({ texts: 0, tokens: 0 });
});

it('gives the expected number of test positives if a rare finding has too few', () => {
  expect(expectedPositivesIfTooFew({ rarerShare: 0.12 }, 100)).toBe(12);
  expect(expectedPositivesIfTooFew({ rarerShare: 0.12 }, 200)).toBeNull();
  expect(expectedPositivesIfTooFew({ rarerShare: 0.5 }, 20)).toBeNull();
  expect(expectedPositivesIfTooFew({ rarerShare: null }, 20)).toBeNull();
});

it('sets no token limit by default, wherever the app trains', () => {
  expect(simulationChoiceSchema.parse({}).maxTokens).toBeNull();
  expect(trainingChoiceSchema.parse({ kind: 'train' }).maxTokens).toBeNull();
  expect(startTestRunSchema.omit({ choice: true }).parse({})).toMatchObject({ kind: 'train', maxTokens: null });
});
