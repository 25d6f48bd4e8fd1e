// An entity model whose learning rate is too high lowers it by itself, and then learns.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runHere } from '../../support/cli-here.ts';
import { resultOf } from '../../support/cli-process.ts';
import { recordedEvents } from '../../support/cli-runs.ts';
import { writeMarkedNotes } from '../../support/marked-notes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

async function run(command: string) {
  const folder = temporaryFolder();
  const data = ['--data', writeMarkedNotes(folder, 80), '--task', 'spans', '--text', 'text', '--label', 'spans'];
  const model = await writeTinyModel(join(folder, 'tiny'));
  const settings = '--keep-identifiers --batch 8 --threads 1 --out run';
  const { test, federated } = resultOf(
    await runHere([...`${command} ${settings}`.split(' '), ...data, '--model', model], folder),
  );
  const events = recordedEvents(join(folder, 'run'));
  const restart = events.findIndex((event) => event.kind === 'warning' && event.code === 'begun-again');
  expect(restart).toBeGreaterThan(0);
  return { metrics: federated ?? test, before: events.slice(0, restart), after: events.slice(restart) };
}

it.each([
  'train --epochs 20',
  'simulate --hospitals 3 --no-local --mode steps --no-secure-aggregation --rounds 3 --epochs 20',
])('lowers the learning rate in %s', async (command) => {
  const { metrics } = await run(`${command} --learning-rate 0.1`);
  // Without a lower rate, the model finds no entity at all.
  expect(metrics?.microF1).toBeGreaterThan(0.2);
});

// Near the highest rate that works, the upper layer of the random model diverges or not by rounding alone. At this rate it always does.
it('starts a split model again from the initial adapter, at a third of the rate', async () => {
  const split = 'simulate --hospitals 3 --no-local --method split --rounds 3 --epochs 14';
  const { before, after } = await run(`${split} --learning-rate 1`);
  const stepsOf = (events: typeof before) => events.filter((event) => event.kind === 'step');
  const [again] = stepsOf(after);
  const first = stepsOf(before).find(({ step }) => step === again?.step);
  expect(again?.learningRate).toBeCloseTo(Number(first?.learningRate) / 3);
  expect(again?.loss).toBeGreaterThan(1.5 * Number(first?.loss));
});
