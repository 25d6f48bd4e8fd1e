import { expect, it, onTestFinished } from 'vitest';
import { defaultCut } from '../../../../src-enclave/common/options/default-hyperparameters.ts';
import { withDefaultCut } from '../../../../src-enclave/workflows/runs/plan/choose-cut.ts';
import { openNamedModel } from '../../../../src-enclave/workflows/runs/run-model.ts';
import { resolveRunOptions, trainSchema } from '../../../../src-enclave/common/options/run-options.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

it('cuts entity and generative models low, and classifiers in the middle', () => {
  expect([defaultCut('chat', 32), defaultCut('generation', 2), defaultCut('spans', 6)]).toEqual([4, 1, 1]);
  expect(defaultCut('classification', 6)).toBe(3);
});

it('raises the cut of a simulation whose server would not fit into memory, up to half of the layers', async () => {
  const storeRoot = temporaryFolder();
  const checkpoint = await openNamedModel(storeRoot, 'minilm-med');
  onTestFinished(() => checkpoint.close());
  const choices = trainSchema.parse({ data: 'notes.jsonl', task: 'spans', text: 'text', label: 'spans' });
  const split = { cut: 1, format: 'fp16', noise: 0 } as const;
  const options = {
    ...resolveRunOptions('train', choices, { cores: 1, storeRoot, given: [] }),
    classes: ['Disease'],
    federation: { rounds: 3, aggregation: 'fedavg', together: null, line: 20, split },
  } as const;
  const cutWith = (memory: number) => withDefaultCut(options, checkpoint, memory).federation?.split?.cut;
  expect([cutWith(16e9), cutWith(1e6)]).toEqual([1, 3]);
});
