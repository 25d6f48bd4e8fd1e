import { expect, it } from 'vitest';
import { trainingProbe } from '../../../src-enclave/workflows/runs/compute/probe-training.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const example = (row: number) => ({ row, first: `a short note ${row}`, second: null, label: row % 2, answer: null });
const here = () => trainingProbe({ cores: 1, storeRoot: temporaryFolder() });

it('times real steps on the texts it is given', async () => {
  const examples = Array.from({ length: 16 }, (_, row) => example(row));
  const probe = await here()({ task: 'classification', labels: ['a', 'b'], examples });
  expect(probe).toMatchObject({ model: 'minilm-med', adapter: 'lora', batch: 16, cutShare: 0 });
  expect(probe.secondsPerStep).toBeGreaterThan(0);
  // Rank 8 on query and value of each layer, and the head.
  expect(probe.adapterBytes).toBeGreaterThan(100_000);
});

it('reports that no generative model is available for a generation task', async () => {
  const examples = [{ ...example(0), label: null, answer: 'because' }];
  await expect(here()({ task: 'generation', labels: [], examples })).rejects.toThrow(/has no generative model/);
});
