// A second question on the same file leaves the first alone, and a version that asks another question takes the model out of use.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import type { ImportAnswer } from '../../../src-enclave/common/schemas/datasets/import-steps.ts';
import { cliHere } from '../../support/cli-here.ts';
import { growingDataset, letterFile, letters } from '../../support/growing-dataset.ts';
import { predictAll } from '../../support/predicted-table.ts';
import { passphrase, questionAnswers } from '../../support/steward.ts';

const rows = letters(0, 30).map((row, at) => ({ ...row, smoker: at % 3 ? 'yes' : 'no' }));

const answersFor = (label: string, task: Partial<ImportAnswer<'task'>> = {}) =>
  questionAnswers({
    task: {
      task: 'classification',
      dataset: 'letters',
      title: 'Letters',
      noun: 'letters',
      description: '',
      licence: '',
      ...task,
    },
    fields: { columns: { patient: 'person', note: 'text', [label]: 'answer' } },
  });

async function withModelInUse() {
  const site = await growingDataset({ rows });
  const { imports, datasets } = site.service.handlers;
  const folder = join(site.home, 'runs', 'run');
  mkdirSync(folder, { recursive: true });
  site.data.datasets.recordUse('letters', {
    run: 'run',
    version: 1,
    kind: 'train',
    study: 'pilot',
    startedAtMs: 1,
    rowsUsed: 21,
    folder,
    again: null,
  });
  await predictAll(site.data, 'north');
  return {
    ...site,
    entries: async () => await datasets.list(),
    async begin(...given: Parameters<typeof answersFor>): Promise<string> {
      const { id } = await imports.begin({ path: letterFile(rows), isOwned: false });
      await imports.answer({ id, answers: answersFor(...given) });
      return id;
    },
    async sign(id: string): Promise<void> {
      await imports.sign({ id });
      await vi.waitFor(async () => expect((await imports.list()).map((one) => one.id)).not.toContain(id), {
        timeout: 60_000,
      });
    },
  };
}

it('gives each new dataset its own name, also if two imports were begun under the same one', async () => {
  const site = await withModelInUse();
  for (const id of [await site.begin('smoker'), await site.begin('smoker')]) await site.sign(id);
  expect(await site.entries()).toMatchObject([
    { card: { dataset: 'letters', version: 1, labels: ['north', 'south'] }, modelInUse: { id: 'run' } },
    { card: { dataset: 'letters-2', title: 'Letters (2)', version: 1, labels: ['no', 'yes'] } },
    { card: { version: 1, labels: ['no', 'yes'] } },
  ]);
});

it.each([
  ['ward', 'classification', true],
  ['smoker', 'classification', false],
  ['ward', 'multi-label', false],
] as const)('keeps the model for a new version with the column %s and the task %s: %s', async (label, task, isKept) => {
  const site = await withModelInUse();
  await site.sign(await site.begin(label, { task, isNewVersion: true }));
  const [entry] = await site.entries();
  expect(entry).toMatchObject({ card: { version: 2 }, models: [{ canBeScored: isKept }] });
  expect([entry?.modelInUse?.id, entry?.modelOutOfUse?.id]).toEqual(isKept ? ['run', undefined] : [undefined, 'run']);
  // Release 0.4.0 went on predicting with the first question's model.
  await predictAll(site.data, 'north');
  expect((await site.rows()).some(({ predicted }) => predicted !== null)).toBe(isKept);
});

it('lets a script import another question under the same name, with a warning', async () => {
  const { home, service } = await withModelInUse();
  await service.end();
  writeFileSync(join(home, 'answers.json'), JSON.stringify(answersFor('smoker')));
  writeFileSync(join(home, 'passphrase.txt'), passphrase, { mode: 0o600 });
  const flags = ['--answers', join(home, 'answers.json'), '--passphrase-file', join(home, 'passphrase.txt')];
  const { exitCode, lines, stderr } = await cliHere(['import', letterFile(rows), ...flags], home, home);
  expect(stderr).toContain('had another task or label column. Its model is no longer in use.');
  expect([exitCode, lines.join()]).toEqual([0, expect.stringContaining('"version":2')]);
});
