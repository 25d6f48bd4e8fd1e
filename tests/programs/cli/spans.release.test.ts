// Spans at every door of the command line, and a model of them as the second look of an import.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { withLabels } from '../../../src-enclave/data/identifiers/second-detector.ts';
import { wordDetectors } from '../../../src-enclave/workflows/runs/word-detectors.ts';
import { cliHere, runHere } from '../../support/cli-here.ts';
import { refusalOf, resultOf } from '../../support/cli-process.ts';
import { writeMarkedNotes } from '../../support/marked-notes.ts';
import { importFile, openStewardData, questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

async function place(rows: number) {
  const folder = temporaryFolder();
  const model = await writeTinyModel(join(folder, 'tiny'));
  const data = ['--data', writeMarkedNotes(folder, rows), '--task', 'spans', '--text', 'text', '--label', 'spans'];
  const run = (words: string) =>
    runHere([...words.split(' '), ...data, '--model', model, '--threads', '1', '--engine', 'onnx'], folder);
  return { folder, run };
}

it('trains, evaluates, predicts a line for each span, and looks for identifiers', async () => {
  const { folder, run } = await place(60);
  const { test } = resultOf(await run('train --keep-identifiers --out runs/names --epochs 8 --learning-rate 0.01'));
  expect(test?.microF1).toBeGreaterThan(0.9);
  expect(test?.overlapF1).toBeGreaterThanOrEqual(test?.microF1 ?? 1);
  expect(readFileSync(join(folder, 'runs/names/adapter/adapter_config.json'), 'utf8')).toContain('entities.py');
  expect(resultOf(await run('evaluate --adapter runs/names')).test?.byLabel).toEqual(test?.byLabel);

  const text = '🫁 Dr. Okafor saw lung cancer and gave aspirin for 3 days.';
  writeFileSync(join(folder, 'new.csv'), `id,text\na,${text}\nb,for\n`);
  const predicted = async (more: string) => {
    const words = `predict --adapter runs/names --data new.csv --text text --id id --out out.csv ${more}`;
    await cliHere(words.split(' '), folder, join(folder, 'store'));
    return readFileSync(join(folder, 'out.csv'), 'utf8')
      .replaceAll(/0\.\d+/g, 'p')
      .split('\r\n');
  };
  const cancer = '1,a,17,28,Disease,lung cancer,p,';
  expect(await predicted('--overwrite')).toEqual(
    expect.arrayContaining(['1,a,6,12,NAME,Okafor,p,', cancer, '2,b,,,,,,nothing found']),
  );
  const masked = await predicted('--overwrite --mask-identifiers');
  expect(masked).toContain(cancer);
  expect(masked.join()).not.toContain('Okafor');

  const detectors = wordDetectors({ cores: 1, dataRoot: folder, storeRoot: join(folder, 'store', 'models') });
  expect(await detectors.list()).toEqual(['runs/names']);
  const detector = await detectors.open('runs/names');
  onTestFinished(async () => await detector.close());
  const found = withLabels(text, [], await detector.label(text));
  expect(found.map((one) => [text.slice(one.start, one.end), one.class])).toContainEqual(['Okafor', 'name']);
});

it.each([
  'simulate --hospitals 3 --together steps --aggregate secure',
  'simulate --hospitals 2 --together rounds',
  'simulate --hospitals 2 --method split',
  'train --epsilon 8 --labels Disease,Drug,NAME',
  'train --shielded',
])('learns with %s', async (way) => {
  const { run } = await place(60);
  const short = way.startsWith('train') ? '' : ' --rounds 1 --no-local';
  const result = resultOf(await run(`${way}${short} --epochs 2 --out run`));
  const test = result.test ?? result.federated;
  // Seven tags, all as likely, have a loss of 1.95.
  expect(test?.loss).toBeLessThan(1.85);
  expect(test?.byLabel).toHaveLength(3);
});

it('refuses --folds, which needs a linear stage', async () => {
  const { run } = await place(20);
  expect(refusalOf(await run('train --folds 3 --out run'), 'option-invalid')).toContain(
    '--task spans cannot be combined with --folds',
  );
});

it('keeps spans on their words through an import', async () => {
  const folder = temporaryFolder();
  const data = await openStewardData(join(folder, 'home'));
  onTestFinished(() => data.close());
  const answers = questionAnswers();
  const card = await importFile(
    data,
    writeMarkedNotes(folder, 40, { ending: ', with the hope that they would be well' }),
    {
      ...answers,
      task: answers.task && { ...answers.task, task: 'spans' },
      permission: { when: 'later' },
      fields: { columns: { text: 'text', spans: 'answer' } },
    },
  );
  expect(card.labels).toEqual(['Disease', 'Drug', 'NAME']);
  const examples = await data.datasets.someRows(card, 40);
  const marked = examples.flatMap(({ first, annotations = [] }) =>
    annotations.map(({ start, end }) => first.slice(start, end)),
  );
  expect([...new Set(marked)].toSorted().join()).toBe(
    '[NAME],aspirin,asthma,diabetes,heart failure,insulin,lung cancer,morphine',
  );
});
