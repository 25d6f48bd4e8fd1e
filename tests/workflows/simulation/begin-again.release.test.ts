// A training that learns nothing begins again by itself, more gently, says so, and is continued after a stop to the same bits.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { RunEvent } from '../../../src-enclave/common/schemas/results/run-events.ts';
import { resolveRunOptions, trainSchema } from '../../../src-enclave/common/options/run-options.ts';
import { train } from '../../../src-enclave/workflows/runs/train.ts';
import { writeSmallData } from '../../support/cli-data.ts';
import { adapterDigest, recordedEvents } from '../../support/cli-runs.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

const folder = mkdtempSync(join(tmpdir(), 'cloister-again-'));
let model = '';
beforeAll(async () => {
  writeSmallData(folder, { train: 24, validation: 4, test: 8 });
  model = await writeTinyModel(join(folder, 'tiny'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** 120 steps; the rate is given here, not by a person, so that it may be lowered. */
async function run(out: string, learningRate: number, stopAfter = Infinity, isResumed = false): Promise<RunEvent[]> {
  const files = { data: join(folder, 'data.csv'), split: join(folder, 'split.json'), out: join(folder, out) };
  const columns = { task: 'pair', text: 'chq', pair: 'faq', label: 'entails' };
  const settings = { epochs: 40, batch: 8, maxTokens: 32, threads: 1, model };
  const resume = isResumed ? { resume: join(folder, out) } : {};
  const choices = trainSchema.parse({ ...files, ...columns, ...settings, ...resume });
  const options = resolveRunOptions('train', choices, { cores: 1, storeRoot: join(folder, 'store'), given: [] });
  const stop = new AbortController();
  const events: RunEvent[] = [];
  const rates = isResumed ? {} : { learningRate, headLearningRate: learningRate, restarts: 1 };
  for await (const event of train({ ...options, ...rates }, stop.signal)) {
    events.push(event);
    if (events.filter(({ kind }) => kind === 'step').length >= stopAfter) stop.abort();
  }
  return events;
}

const warnings = (events: readonly RunEvent[]): readonly string[] =>
  events.flatMap((event) => (event.kind === 'warning' && event.code === 'begun-again' ? [event.message] : []));

it('restarts with a third of the learning rate if it was so high that nothing was learned', async () => {
  const events = await run('whole', 3);
  expect(warnings(events)).toEqual([
    'After 100 steps, the training loss shows that the model has collapsed or diverged. Training restarts with a third of the learning rate.',
  ]);
  const steps = events.filter((event) => event.kind === 'step');
  expect(steps.map(({ step }) => step)).toEqual([
    ...Array.from({ length: 100 }, (_, index) => index + 1),
    ...Array.from({ length: 120 }, (_, index) => index + 1),
  ]);
  expect(steps[150]?.learningRate).toBeCloseTo((steps[50]?.learningRate ?? 0) / 3, 10);
  expect(events.at(-1)).toMatchObject({ kind: 'result' });

  await expect(run('stopped', 3, 137)).rejects.toMatchObject({ code: 'cancelled' });
  await run('stopped', 3, Infinity, true);
  expect(adapterDigest(join(folder, 'stopped'))).toBe(adapterDigest(join(folder, 'whole')));
  expect(recordedEvents(join(folder, 'stopped'))).toEqual(recordedEvents(join(folder, 'whole')));
});

it('restarts once if the loss is not finite, and fails if that does not help', async () => {
  await expect(run('diverged', 1e38)).rejects.toMatchObject({ code: 'engine-failed' });
  const said = recordedEvents(join(folder, 'diverged')).filter((event) =>
    JSON.stringify(event).includes('begun-again'),
  );
  expect(said).toHaveLength(1);
});
