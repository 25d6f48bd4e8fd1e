// A simulation's split model and its baselines recover from a collapse as `train` does.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import type { RunEvent } from '../../../src-enclave/common/schemas/results/run-events.ts';
import { parseSimulateOptions, parseTrainOptions } from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { train } from '../../../src-enclave/workflows/runs/train.ts';
import { simulateHere } from '../../support/simulate-here.ts';
import { adapterDigest, recordedEvents } from '../../support/cli-runs.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

const root = mkdtempSync(join(tmpdir(), 'cloister-safeguards-'));
const machine = { cores: 1, storeRoot: join(root, 'store') };
const { signal } = new AbortController();
/** The 40 training rows take 110 steps, and the first check for a collapse follows step 100. */
const flags = {
  model: join(root, 'tiny'),
  data: join(root, 'rows.csv'),
  task: 'classification',
  text: 'text',
  label: 'label',
  batch: '4',
  epochs: '11',
  engine: 'onnx',
  arithmetic: 'float32',
};
/** These rates bypass the flags, because a rate that the user sets is never lowered. */
const tooFast = { learningRate: 10, headLearningRate: 10, open: [] };

beforeAll(async () => {
  await writeTinyModel(flags.model);
  const random = createRandom(1, 'labels');
  const codes = () =>
    'abcdefghijkl'
      .split('')
      .filter(() => random.integer(2) === 0)
      .join(';');
  const rows = Array.from({ length: 50 }, (_, row) => `case ${row},${row % 2},${codes()}`);
  writeFileSync(flags.data, ['text,label,codes', ...rows].join('\n'));
});
afterAll(() => rmSync(root, { recursive: true }));

async function eventsOf(run: AsyncIterable<RunEvent>, maxSteps = Infinity, setting = 'federated'): Promise<RunEvent[]> {
  const events: RunEvent[] = [];
  let steps = 0;
  for await (const event of run) {
    events.push(event);
    if (event.kind === 'step' && event.setting === setting && ++steps === maxSteps) break;
  }
  return events;
}

const restartsIn = (events: readonly RunEvent[]): string[] =>
  events.flatMap((event) =>
    'message' in event && event.message.includes('Training restarts') ? event.message.split(/[:.,]/, 1) : [],
  );
const lossesIn = (events: readonly RunEvent[], setting: string): number[] =>
  events.flatMap((event) => (event.kind === 'step' && event.setting === setting ? event.loss : []));

const splitStepsOf = (run: string) =>
  recordedEvents(run).filter(({ kind, setting }) => kind === 'step' && setting === 'federated');

function simulation(out: string) {
  const split = {
    hospitals: '2',
    partition: 'iid',
    method: 'split',
    cut: '1',
    rounds: '1',
    local: false,
    compare: true,
  };
  return simulateHere({ ...parseSimulateOptions({ ...flags, ...split, out }, machine), ...tooFast }, signal);
}
const resumed = (resume: string) => simulateHere(parseSimulateOptions({ resume }, machine), signal);

it('restarts the split model and the baseline, and resumes both with the same result', async () => {
  const whole = await eventsOf(simulation(join(root, 'whole')));
  const ofSplit = 'Fine-tuning has collapsed or diverged';
  expect(restartsIn(whole)).toEqual([ofSplit, ofSplit, 'Centralised model', 'Centralised model']);

  const options = parseTrainOptions({ ...flags, frozenLayers: '1', out: join(root, 'train') }, machine);
  const trained = await eventsOf(train({ ...options, ...tooFast }, signal));
  expect(lossesIn(whole, 'centralised')).toEqual(lossesIn(trained, 'train'));

  const stopped = join(root, 'stopped');
  await eventsOf(simulation(stopped), 175);
  await eventsOf(resumed(stopped), 175, 'centralised');
  const rest = lossesIn(await eventsOf(resumed(stopped)), 'centralised');
  expect(rest.length).toBeLessThan(210);
  expect(rest).toEqual(lossesIn(whole, 'centralised').slice(-rest.length));
  expect(splitStepsOf(stopped)).toEqual(splitStepsOf(join(root, 'whole')));
  expect(adapterDigest(stopped)).toBe(adapterDigest(join(root, 'whole')));
});

it('does not take the summed loss of many labels for a collapse', async () => {
  const options = parseTrainOptions(
    { ...flags, task: 'multi-label', label: 'codes', out: join(root, 'codes') },
    machine,
  );
  expect(restartsIn(await eventsOf(train(options, signal), 105, 'train'))).toEqual([]);
});
