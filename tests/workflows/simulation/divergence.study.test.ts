// An entity model whose learning rate is too high lowers it by itself, and then learns.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runHere } from '../../support/cli-here.ts';
import { resultOf } from '../../support/cli-process.ts';
import { recordedEvents } from '../../support/cli-runs.ts';
import { writeMarkedNotes } from '../../support/marked-notes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

it.each([
  'train --epochs 20',
  'simulate --hospitals 3 --no-local --method split --rounds 3 --epochs 14',
  'simulate --hospitals 3 --no-local --mode steps --no-secure-aggregation --rounds 3 --epochs 20',
])('lowers the learning rate in %s', async (command) => {
  const folder = temporaryFolder();
  const data = ['--data', writeMarkedNotes(folder, 80), '--task', 'spans', '--text', 'text', '--label', 'spans'];
  const model = await writeTinyModel(join(folder, 'tiny'));
  const settings = '--keep-identifiers --batch 8 --learning-rate 0.1 --threads 1 --out run';
  const { test, federated } = resultOf(
    await runHere([...`${command} ${settings}`.split(' '), ...data, '--model', model], folder),
  );
  expect(recordedEvents(join(folder, 'run'))).toContainEqual(expect.objectContaining({ code: 'begun-again' }));
  // Without a lower rate, the model finds no entity at all.
  expect((federated ?? test)?.microF1).toBeGreaterThan(0.2);
});
