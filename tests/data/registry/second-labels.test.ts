import { expect, it } from 'vitest';
import { missedIdentifierId } from '../../../src-enclave/common/schemas/datasets/text-sample.ts';
import { GivenLabels } from '../../../src-enclave/data/registry/given-labels.ts';
import { signOff, storedSample } from '../../../src-enclave/data/registry/import-sign-off.ts';
import { keepLabels } from '../../../src-enclave/data/registry/labelled-versions.ts';
import { datasetAgreement, SecondLabels } from '../../../src-enclave/data/registry/second-labels.ts';
import { labelledInApp, letter, letterFile, letters } from '../../support/growing-dataset.ts';
import { Site } from '../../support/restored-site.ts';
import { importFile, questionAnswers } from '../../support/steward.ts';

it('keeps κ for a version whose labels a sign-off has moved to a further redacted copy', async () => {
  const { data } = await Site.create();
  const dataset = 'notes';
  const { 'sign-off': _signOff, ...answers } = questionAnswers({
    task: { task: 'classification', dataset, title: 'Notes', noun: 'letter', description: '', licence: '' },
    fields: { columns: {}, ...labelledInApp },
    permission: { when: 'later', unsigned: { importedBy: 'Kim' } },
  });
  const rows = [letter(0, { note: 'The zorblat has helped.' }), ...letters(1, 30)];
  const card = await importFile(data, letterFile(rows), answers);
  const first = new GivenLabels(data.vault, card);
  const second = new SecondLabels(data.vault, card);
  for (const row of rows.keys()) {
    first.put({ row, state: 'given', labels: [row % 2], by: 'Kim', isProposed: false }, null, 0);
    second.addSample([{ row, firstLabels: [row % 2], firstBy: 'Kim', person: null }], 'Lou', 0);
    second.answer({ row, state: 'given', labels: [row < 4 ? 0 : row % 2] }, 0);
  }
  second.finishSample();
  const tested = await keepLabels(data, dataset, Date.now());
  const before = datasetAgreement(data, tested);
  expect(before).toMatchObject({ n: 30 });

  const { texts } = await storedSample(data, dataset, { after: 0, most: 30 }, Date.now());
  const sample = { read: texts.length, left: texts.flatMap((text) => missedIdentifierId(text, 'zorblat') ?? []) };
  const signed = await signOff(data, { dataset, name: 'A. Steward', noOtherIdentifiers: true, sample }, Date.now());
  expect(signed.version).toBe(4);
  expect([datasetAgreement(data, tested), datasetAgreement(data, signed)]).toEqual([before, before]);
});
