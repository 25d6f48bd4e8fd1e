import { expect, it } from 'vitest';
import { simulationChoiceSchema, trainingChoiceSchema } from '../../../src-enclave/common/ipc/run-calls.ts';
import { cutBy, expectedPositivesIfTooFew } from '../../../src-enclave/common/schemas/datasets/text-lengths.ts';
import { startTestRunSchema } from '../../../src-enclave/common/schemas/results/test-run.ts';

const lengths = { tokens: [100, 100, 200, 600] };

it('says of a limit how many texts it cuts, and how much of all text', () => {
  expect(cutBy(lengths, 200)).toEqual({ texts: 0.25, tokens: 0.4 });
  expect(cutBy(lengths, 600)).toEqual({ texts: 0, tokens: 0 });
  expect(cutBy(lengths, null)).toEqual({ texts: 0, tokens: 0 });
  expect(cutBy({ tokens: [] }, 16)).toEqual({ texts: 0, tokens: 0 });
});

it('says how many cases the test rows would hold, where a rare finding has too few', () => {
  expect(expectedPositivesIfTooFew({ rarerShare: 0.12 }, 100)).toBe(12);
  expect(expectedPositivesIfTooFew({ rarerShare: 0.12 }, 200)).toBeNull();
  expect(expectedPositivesIfTooFew({ rarerShare: 0.5 }, 20)).toBeNull();
  expect(expectedPositivesIfTooFew({ rarerShare: null }, 20)).toBeNull();
});

it('sets no limit unless a person does, wherever the app trains', () => {
  expect(simulationChoiceSchema.parse({}).maxTokens).toBeNull();
  expect(trainingChoiceSchema.parse({ kind: 'train' }).maxTokens).toBeNull();
  expect(startTestRunSchema.omit({ choice: true }).parse({})).toMatchObject({ kind: 'train', maxTokens: null });
});
