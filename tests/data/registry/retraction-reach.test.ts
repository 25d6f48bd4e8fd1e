// Tests that a retraction or a merge of patients reaches every dataset that it concerns, and that a certificate is never hidden.

import { expect, it, vi } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { planAddition } from '../../../src-enclave/data/registry/additions/plan-addition.ts';
import { commitAddition } from '../../../src-enclave/data/registry/additions/store-addition.ts';
import { commitChange } from '../../../src-enclave/data/registry/consent/commit-change.ts';
import { changingSite } from '../../support/changing-site.ts';
import { fhirFields, fhirLetter, jsonLinesFile } from '../../support/fhir-letters.ts';
import { importFile } from '../../support/steward.ts';

const inMonth = (month: number) => ({ meta: { versionId: String(month), lastUpdated: `2020-0${month}-01T08:00:00Z` } });
const january = Array.from({ length: 20 }, (_, at) => fhirLetter(at, inMonth(1)));
const inError = fhirLetter(2, { ...inMonth(2), status: 'entered-in-error' });

async function twoDatasets(second: readonly object[] = january) {
  const site = await changingSite(jsonLinesFile(january), fhirFields);
  const task = { ...expectDefined(site.answers.task, 'task'), dataset: 'second', title: 'Second' };
  await importFile(site.data, jsonLinesFile(second), { ...site.answers, task });
  const { datasets } = site.data;
  return { site, leftSecond: async () => (await datasets.excludedRows(datasets.version('second', null).card)).size };
}

it('takes a retracted letter out of another dataset, names it, and keeps an older export from bringing it back', async () => {
  const { site, leftSecond } = await twoDatasets();
  const { otherDatasets } = await site.add(jsonLinesFile([inError]));
  expect([otherDatasets, await leftSecond()]).toEqual([[{ dataset: 'second', title: 'Second', rows: 1 }], 1]);
  const again = async () => (await planAddition(site.data, 'second', jsonLinesFile(january), Date.now())).summary;
  expect(await again()).toMatchObject({ added: 0, leftOut: { retracted: 1 } });
  await site.remove(2);
  expect(await again()).toMatchObject({ added: 1 });
});

it('does the same when the export is imported as a new version', async () => {
  const { site, leftSecond } = await twoDatasets();
  await site.importAgain(jsonLinesFile(january.with(2, inError)));
  expect(await leftSecond()).toBe(1);
});

/** Returns two datasets, and an export that merges a training patient of the second with a test patient. */
async function withMergingExport() {
  const { site } = await twoDatasets();
  const { datasets } = site.data;
  const marksOfSecond = async () => [...(await datasets.marks.of(datasets.version('second', null).card))];
  const before = await marksOfSecond();
  const [train = 0, test = 0] = ['train', 'test'].map((set) => before.findIndex(({ part }) => part === set));
  const link = [{ type: 'replaced-by', other: { reference: `Patient/p${test}` } }];
  const merging = jsonLinesFile([...january, { resourceType: 'Patient', id: `p${train}`, link }]);
  return { site, merging, marksOfSecond, train, test };
}

it('puts a patient whom an import merges into one set of every dataset', async () => {
  const { site, merging, marksOfSecond, train, test } = await withMergingExport();
  await site.importAgain(merging);
  const after = await marksOfSecond();
  expect(after[test]).toMatchObject({ part: 'train', person: after[train]?.person });
  await site.train('permitted', 'second');
});

it('refuses to train on a patient whose merge has not been applied, until a file is added', async () => {
  const { site, merging, train, test } = await withMergingExport();
  await commitChange(site.data, { dataset: 'notes', merges: [[`p${train}`, `p${test}`]] }, { nowMs: Date.now });
  await expect(site.train('refused', 'second')).rejects.toThrow('two IDs that have been merged');
  await site.add(merging);
  await site.train('permitted', 'second');
});

it('puts a patient whom an added file merges into one set of every dataset', async () => {
  const { site, merging, marksOfSecond, train, test } = await withMergingExport();
  await site.add(merging);
  const after = await marksOfSecond();
  expect(after[test]).toMatchObject({ part: 'train', person: after[train]?.person });
  await site.train('permitted', 'second');
  await site.add(merging);
  expect(site.data.datasets.versionsOf('second')).toHaveLength(2);
});

it('leaves a letter alone that only has the same ID in another system', async () => {
  const content = (at: number) => [{ attachment: { contentType: 'text/plain', data: btoa(`hip number ${at}`) } }];
  const hips = january.map((_, at) => fhirLetter(at, { ...inMonth(1), content: content(at) }));
  const { site, leftSecond } = await twoDatasets(hips);
  await commitChange(site.data, { dataset: 'second', idKind: 'hips' }, { nowMs: Date.now });
  const { otherDatasets } = await site.add(jsonLinesFile([inError]));
  expect([otherDatasets, await leftSecond()]).toEqual([[], 0]);
});

it('reports the certificate before the letters are stored, and again when the addition is repeated', async () => {
  const site = await changingSite(jsonLinesFile(january), fhirFields);
  const file = jsonLinesFile([inError, fhirLetter(30)]);
  const plan = await planAddition(site.data, 'notes', file, Date.now());
  const reported: string[] = [];
  vi.spyOn(site.data.vault.content, 'create').mockRejectedValueOnce(new Error('The disk is full.'));
  const adding = commitAddition(site.data, plan, Date.now(), false, ({ certificate }) => reported.push(certificate.id));
  await expect(adding).rejects.toThrow('The disk is full.');
  expect(reported).toEqual(['WC-0001']);
  expect(await site.add(file)).toMatchObject({ added: 1, signed: null, earlierCertificates: ['WC-0001'] });
});
