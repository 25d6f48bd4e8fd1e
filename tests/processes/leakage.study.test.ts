// The commands report patients and copied notes on both sides of a split, and `evaluate` uses the split of its run.

import { appendFileSync, copyFileSync, cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { closingTable } from '../../src-enclave/programs/cli/train/closing-table.ts';
import type { Metrics } from '../../src-enclave/common/schemas/results/metrics.ts';
import { runHere } from '../support/cli-here.ts';
import { resultOf } from '../support/cli-process.ts';
import { caseFile } from '../support/form-cases.ts';
import { importFile, openStewardData, questionAnswers } from '../support/steward.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeChats } from '../support/tiny-chats.ts';
import { writeTinyModel } from '../support/tiny-model.ts';
import { cacheAssertions } from '../support/cached-assertions.ts';

cacheAssertions();

async function runIn(folder: string, line: string) {
  const end = await runHere(`${line} --model ./tiny --threads 1 --engine onnx`.split(' '), folder);
  const codes = end.events.flatMap((event) => (event.kind === 'warning' ? event.code : []));
  return { ...resultOf(end), warnings: codes.filter((code) => /^(?:test|split|training)-/.test(code)) };
}

async function onCase(name: string) {
  const folder = temporaryFolder();
  await writeTinyModel(join(folder, 'tiny'));
  copyFileSync(caseFile(name, 'notes.csv'), join(folder, 'notes.csv'));
  const data = '--task classification --data notes.csv --text letter --label readmitted';
  return { folder, run: (line: string) => runIn(folder, `${line} ${data}`) };
}

const train = 'train --adapter head --epochs 1';

it('patients-in-training-and-test: train and simulate warn if the patient column is declined', async () => {
  const { folder, run } = await onCase('patients-in-training-and-test');
  const byRow = await run(`${train} --without-person --out by-row`);
  expect(byRow.warnings).toEqual(['test-rows-repeated', 'test-people-known']);
  const found = { rows: 15, samePatient: 15, nearDuplicates: 15, patientColumn: 'patient_id', without: null };
  expect(byRow.test?.leakage).toMatchObject(found);
  for (const shown of [closingTable(byRow), readFileSync(join(folder, 'by-row/report.html'), 'utf8')])
    expect(shown).toMatch(/15 of 15 test rows overlap .*patient_id.*No test row is left/);
  expect((await run('evaluate --adapter by-row')).test?.leakage).toMatchObject(found);
  const simulated = await run(
    'simulate --adapter head --hospitals 2 --rounds 1 --no-local --without-person --out simulated',
  );
  expect([simulated.warnings, simulated.federated?.leakage]).toMatchObject([byRow.warnings, found]);
  expect((await run(`${train} --folds 2 --without-person --out folds`)).test?.leakage?.rows).toBeGreaterThan(120);
  const byPatient = await run(`${train} --out by-patient`);
  expect([byPatient.warnings, byPatient.test?.leakage]).toEqual([[], undefined]);
});

it('patients-in-training-and-test: an import names the unused column, and refuses the copies', async () => {
  const data = await openStewardData(temporaryFolder());
  onTestFinished(() => data.close());
  const answers = questionAnswers({
    task: { task: 'classification', dataset: 'notes', title: 'Notes', noun: 'row', description: '', licence: '' },
    fields: { columns: { letter: 'text', readmitted: 'answer' } },
    permission: { when: 'later' },
    split: { split: { kind: 'ratio', train: 0.8, validation: 0.1, test: 0.1, seed: 1 }, duplicates: 'refuse' },
  });
  const path = caseFile('patients-in-training-and-test', 'notes.csv');
  await expect(importFile(data, path, answers)).rejects.toThrow(/duplicates-across/);
  const [view] = await data.imports.list();
  expect(view?.facts.split?.copiedTestRows).toBe(view?.facts.split?.rows.test);
  expect(view?.problems).toContainEqual({
    step: 'split',
    code: 'patient-column-unused',
    args: { column: 'patient_id' },
    isBlocking: false,
  });
});

it('evaluate-on-training-rows: evaluate uses the split of the run, or says why it cannot', async () => {
  const { folder, run } = await onCase('evaluate-on-training-rows');
  const { test } = await run(`${train} --person patient_id --seed 7 --split 60/10/30 --out run`);
  const same = {
    warnings: [],
    test: { examples: 36, accuracy: test?.accuracy, loss: expect.closeTo(test?.loss ?? 0, 4) },
  };
  const warningsOf = async (flags: string) => (await run(`evaluate --adapter ${flags}`)).warnings;
  expect(await run('evaluate --adapter run')).toMatchObject(same);
  await expect(warningsOf('run --seed 2')).rejects.toThrow('its own training rows');
  for (const inRun of ['run/linear-adapter', 'run/federation/ash/SIMULATED-adapter']) {
    cpSync(join(folder, 'run/adapter'), join(folder, inRun), { recursive: true });
    expect(await run(`evaluate --adapter ${inRun}`)).toMatchObject(same);
  }
  // Earlier releases stored no fingerprint of the split.
  const options = join(folder, 'run/options.json');
  writeFileSync(options, readFileSync(options, 'utf8').replace('splitSha256', 'other'));
  expect(await run('evaluate --adapter run/adapter')).toMatchObject(same);
  expect(await warningsOf('run --seed 2')).toEqual(['split-differs']);
  expect(await warningsOf('run --part all')).toEqual(['training-rows-included']);
  cpSync(join(folder, 'run/adapter'), join(folder, 'copy'), { recursive: true });
  expect(await warningsOf('copy --part test')).toEqual(['split-unknown']);
  appendFileSync(join(folder, 'notes.csv'), 'P999,gout,yes\n');
  expect(await warningsOf('run')).toEqual(['split-unknown']);
  expect(await warningsOf('run --part all')).toEqual([]);
});

it.each<[string, string, (metrics: Metrics) => number | undefined]>([
  ['classification --label label', 'accuracy', ({ accuracy }) => accuracy],
  ['multi-label --label codes', 'microF1', ({ microF1 }) => microF1],
  ['generation --answer answer --answers 0', 'perplexity', ({ perplexity }) => perplexity],
])(
  'scores %s without the leaked rows, matching an evaluation of only the other rows',
  async (task, measure, scoreOf) => {
    const folder = temporaryFolder();
    await (measure === 'perplexity' ? writeChats(folder) : writeTinyModel(join(folder, 'tiny')));
    const rows = Array.from({ length: 48 }, (_, row) => row);
    const isLeaked = (row: number): boolean => row >= 30 && row % 3 === 0;
    const lines = rows.map((row) => {
      const label = row % 2 === 0 || row === 41 ? 'clot' : 'clear';
      const text = `Scan ${row} showed ${row % 2 === 0 ? 'a clot' : 'nothing at all'}.`;
      return JSON.stringify({
        mrn: isLeaked(row) ? row - 30 : row,
        text,
        label,
        codes: [label, `w${row % 3}`],
        answer: 'Rest. '.repeat(1 + (row % 5)),
      });
    });
    const write = (name: string, test: readonly number[]) =>
      writeFileSync(join(folder, name), JSON.stringify({ train: rows.slice(0, 30), test }));
    writeFileSync(join(folder, 'rows.jsonl'), lines.join('\n'));
    write('all.json', rows.slice(30));
    write(
      'others.json',
      rows.slice(30).filter((row) => !isLeaked(row)),
    );
    const run = (line: string) => runIn(folder, `${line} --data rows.jsonl --text text --task ${task}`);
    const { test } = await run('train --epochs 1 --split all.json --out run');
    const { test: others } = await run('evaluate --adapter run --split others.json');
    const score = expect.closeTo((others && scoreOf(others)) ?? NaN, 2);
    expect(test?.leakage).toMatchObject({ rows: 6, samePatient: 6, without: { examples: 12, measure, score } });
    rmSync(join(folder, 'all.json'));
    await expect(run('evaluate --adapter run')).rejects.toThrow('split file');
  },
);
