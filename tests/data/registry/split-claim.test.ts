// "Split by patient" is computed from the rows, also for datasets that earlier releases stored.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { hasPatientIds, splitUnitOf } from '../../../src-enclave/common/schemas/datasets/dataset.ts';
import { datasetView } from '../../../src-enclave/data/registry/dataset-view.ts';
import { factsOfOffice } from '../../../src-enclave/reports/journal/facts-of-study.ts';
import { writeManuscript } from '../../../src-enclave/reports/journal/manuscript.ts';
import { renderHtml } from '../../../src-enclave/reports/journal/paper-files.ts';
import { officeSource } from '../../support/screens/paper-samples.ts';
import { importFile, openStewardData } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { labellingAnswers, writeUnlabelledLetters } from '../../support/unlabelled-letters.ts';

// Each patient has two adjacent letters, so an odd number of training rows divides one patient.
it.each([
  [30, 'patient', 'The dataset was split by patient'],
  [31, 'overlap', 'Some patients have documents in more than one set'],
])('says "by patient" only if no patient is in two sets: %i training rows', async (train, unit, sentence) => {
  const home = temporaryFolder();
  const data = await openStewardData(home);
  onTestFinished(() => data.close());
  const [letters, path] = [join(home, 'letters.csv'), join(home, 'split.json')];
  writeUnlabelledLetters(letters, 40);
  const rows = Array.from({ length: 40 }, (_, row) => row);
  writeFileSync(path, JSON.stringify({ train: rows.slice(0, train), val: [], test: rows.slice(train) }));
  const split = { split: { kind: 'file', path }, duplicates: 'one-side' } as const;
  const card = await importFile(data, letters, { ...labellingAnswers(), split });
  expect([splitUnitOf(card.split), card.split.isByPerson]).toEqual([unit, unit === 'patient']);
  expect(hasPatientIds(card.split)).toBe(true);
  const dataset = { card, imported: card, toLabel: null, agreement: null };
  const facts = { ...factsOfOffice(officeSource()), local: { train, validation: 0, test: 40 - train, dataset } };
  expect(renderHtml(writeManuscript(facts, {}, 'en'))).toContain(sentence);

  // Release 0.2.0 stored this split for either file.
  data.datasets.register({ ...card, version: 2, split: { kind: 'file', seed: 0, isByPerson: true } }, 'ready');
  expect((await datasetView('letters', data)).card.split).toEqual(card.split);
  data.datasets.remove('letters');
  await data.datasets.eraseRemoved();
  expect(splitUnitOf((await datasetView('letters', data)).card.split)).toBe('unchecked');
});
