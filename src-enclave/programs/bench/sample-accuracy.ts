// Measures the accuracy that training on the sample text pairs reaches in each compute mode, because a timing means little without it.

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expectDefined } from '../../common/base/expect.ts';
import { resolveRunOptions, trainSchema } from '../../common/options/run-options.ts';
import { train } from '../../workflows/runs/train.ts';
import { isOnCpu, type ComputeMode } from './bench-report.ts';

/** Runs a complete training, as `cloister train` does, and returns its test accuracy. */
export async function sampleAccuracy(
  way: 'float32' | ComputeMode,
  threads: number,
  storeRoot: string,
): Promise<number> {
  const folder = await mkdtemp(join(tmpdir(), 'cloister-bench-'));
  try {
    const chosen = isOnCpu(way) ? { engine: 'auto', arithmetic: way } : { engine: 'gpu', arithmetic: 'float32' };
    const choices = trainSchema.parse({ ...chosen, out: join(folder, 'run'), threads: String(threads) });
    const options = resolveRunOptions('train', choices, { cores: threads, storeRoot, given: [] });
    for await (const event of train(options, new AbortController().signal))
      if (event.kind === 'result') return expectDefined(event.test?.accuracy, 'accuracy');
    throw new TypeError('training ended without a result');
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}
