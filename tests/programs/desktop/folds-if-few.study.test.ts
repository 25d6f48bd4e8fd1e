import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { optionsOf } from '../../../src-enclave/programs/desktop/runs/choice-options.ts';
import { RunFold } from '../../../src-enclave/programs/desktop/runs/run-fold.ts';
import { expectedOf } from '../../../src-enclave/programs/desktop/runs/managed-run.ts';
import { trainingChoiceSchema } from '../../../src-enclave/common/ipc/run-calls.ts';
import { keptTestRunSchema } from '../../../src-enclave/common/schemas/results/test-run.ts';
import { train } from '../../../src-enclave/workflows/runs/train.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

const rows = 80;

/** A trial as the app runs it, on rows of which one in `every` has the finding. */
async function tried(every: number, chosen: object = {}) {
  const folder = temporaryFolder();
  const path = join(folder, 'notes.csv');
  const lines = Array.from({ length: rows }, (_, row) =>
    row % every === 0 ? `Note ${row} says confused at night,yes` : `Note ${row} says slept well,no`,
  );
  writeFileSync(path, ['note,finding', ...lines].join('\n'));
  const columns = { reading: {}, task: 'classification', text: 'note', pair: null, answer: 'finding', mayUse: true };
  const trial = keptTestRunSchema.parse({ path, fileName: 'notes.csv', choice: columns, testShare: 0.4 });
  const model = await writeTinyModel(join(folder, 'tiny'));
  const choice = { ...trainingChoiceSchema.parse({ kind: 'train', model, adapter: 'head', ...chosen }), trial };
  const options = optionsOf(choice, join(folder, 'run'), { cores: 1, modelsFolder: folder });
  if ('hospitals' in options) throw new TypeError('a simulation');
  const fold = new RunFold(expectedOf(choice), 0);
  const seen = { folds: new Set<number>(), warnings: new Set<string>() };
  for await (const event of train({ ...options, arithmetic: 'float32' }, new AbortController().signal)) {
    fold.apply(event, 0);
    if (fold.now.fold) seen.folds.add(fold.now.fold.done);
    if (event.kind === 'warning') seen.warnings.add(event.code);
  }
  return { test: fold.facts.test, folds: [...seen.folds], isWarned: seen.warnings.has('cases-few') };
}

it('cross-validates automatically if the finding is rare, and reports the current fold', async () => {
  expect(await tried(8)).toMatchObject({ test: { examples: rows, folds: 5 }, folds: [0, 1, 2, 3, 4], isWarned: false });
});

it('uses only the test set if no label is rare, unless the user asks for cross-validation', async () => {
  expect(await tried(2)).toMatchObject({ test: { examples: 32 }, folds: [] });
  expect(await tried(2, { crossValidates: true })).toMatchObject({ test: { examples: rows, folds: 5 } });
});

it('warns of few positives if differential privacy rules out cross-validation', async () => {
  expect(await tried(8, { epsilon: 8 })).toMatchObject({ folds: [], isWarned: true });
});
