// Tests that a withdrawn patient does not return under another ID, in an added file or in another question.

import { expect, it } from 'vitest';
import { describeKeys } from '../../../src-enclave/programs/cli/data/withdrawal-messages.ts';
import { personHash } from '../../../src-enclave/security/storage/person-key.ts';
import { fhirFields, fhirLetter, fhirLetters, jsonLinesFile } from '../../support/fhir-letters.ts';
import { growingDataset, letter, letterFile, letters } from '../../support/growing-dataset.ts';
import { recordChange } from '../../../src-enclave/data/registry/history/record-change.ts';

const spellings = [
  ['0004801', '4801'],
  ['999 000 0013', '9990000013'],
  ['999-000-0014', '999 000 0014'],
  ['AB106', 'ab106'],
  ['AB-107', 'Ab 107'],
  ['mRn 10 8', 'Mrn1 08'],
  ['K000109', 'k109'],
  ['4471013', '4,471,013'],
  ['="0471011"', '0471011'],
];
const side = (at: number): string[] => spellings.map((pair) => pair[at] ?? '');
const lettersOf = (patients: readonly string[]) => [
  ...letters(0, 20),
  ...patients.map((patient, at) => letter(20 + at, { patient })),
];
const twentyIds = letters(0, 20).map(({ note_id }) => note_id);

it.each([0, 1])('finds every spelling, whether the withdrawal or the import comes first (direction %i)', async (at) => {
  const before = await growingDataset();
  const after = await growingDataset({ rows: lettersOf(side(at)) });
  for (const key of side(1 - at)) {
    await before.withdraw(key);
    expect((await after.withdraw(key)).signed.certificate, key).toMatchObject({ people: 1, rows: 1 });
  }
  await before.importRows(lettersOf(side(at)));
  for (const site of [before, after]) {
    expect((await site.rows()).map(({ id }) => id)).toEqual(twentyIds);
    const { train, test } = await site.train();
    expect(train.length + test.length).toBe(20);
  }
});

it.each([0, 1])('applies the withdrawals of earlier releases, which stored one spelling (direction %i)', async (at) => {
  const site = await growingDataset();
  const { vault } = site.data;
  const people = side(at)
    .slice(0, 5)
    .flatMap((key) => personHash(vault.subkey('person-key'), key) ?? []);
  const excluded = [{ dataset: '', people, atMs: 1, certificate: 'WC-0001' }];
  const event = { action: 'records.withdrawn', role: 'steward', outcome: 'done' } as const;
  await site.data.log.use(async (log) => await recordChange({ vault, log }, event, { excluded }));
  await site.importRows(lettersOf(side(1 - at).slice(0, 5)));
  expect((await site.rows()).map(({ id }) => id)).toEqual(twentyIds);
});

it('keeps other patients with similar IDs', async () => {
  const site = await growingDataset();
  for (const key of ['0077', '1-23']) await site.withdraw(key);
  for (const patients of [
    ['77', '12-3', '0077'],
    ['77', '12-3'],
  ]) {
    await site.importRows(lettersOf(patients));
    expect((await site.rows()).map(({ id }) => id)).toEqual([...twentyIds, '0020', '0021']);
  }
});

it('keeps a withdrawn patient out of added files', async () => {
  const short = { note: 'No acute findings.', patient: '9990000013' };
  const site = await growingDataset({
    rows: [...lettersOf(['9990000013', 'Ab 1 2']), letter(22, short), letter(23, { patient: '4471013' })],
  });
  await site.withdraw('9990000013');
  expect(await site.add([letter(30, { patient: '999 000 0013' })])).toMatchObject({
    added: 0,
    leftOut: { withdrawn: 1 },
  });
  for (const patient of ['AB12', '4,471,013'])
    await expect(site.add([letter(30, { patient })])).rejects.toThrow('differs from a known one');
  for (const patient of ['AB900', '001', ''])
    await expect(site.add([letter(30), letter(20, { patient, note_id: '0090' })])).rejects.toThrow(
      'Row 2 has the text of a withdrawn',
    );
  const renumbered = Array.from({ length: 21 }, (_, at) => letter(at, { note_id: `n${at}`, patient: `p${at}` }));
  await expect(site.add(renumbered)).rejects.toThrow('21 rows have the texts of stored letters');
  expect(await site.add([letter(30, { note: short.note }), letter(31, { patient: '' })])).toMatchObject({
    added: 2,
    likeWithdrawn: 1,
    withoutPatient: 1,
  });
});

it('follows the links between merged FHIR patients', async () => {
  const site = await growingDataset();
  const link = (id: string, type: string, other: string) => ({
    resourceType: 'Patient',
    id,
    link: [{ type, other: { reference: `Patient/${other}` } }],
  });
  await site.withdraw('p99');
  const { id } = await site.beginSecond(jsonLinesFile([...fhirLetters(20), link('p3', 'replaces', 'p99')]), {
    fields: { ...fhirFields, consent: { idKind: 'letters-ids' } },
  });
  expect((await site.data.imports.sign(id)).leftOut.withoutConsent).toBe(1);
  const addition = { dataset: 'second', path: jsonLinesFile([fhirLetter(33), link('p3', 'replaced-by', 'p33')]) };
  expect(await site.labels.planAddition(addition)).toMatchObject({ added: 0, leftOut: { withdrawn: 1 } });
});

it.each([
  ['the same letters', letters(0, 30), 'letters-withdrawn', 1],
  ['other letters under the same IDs', letters(40, 70), 'ids-withdrawn-elsewhere', 0],
])('tells the steward about a second question with %s', async (_, rows, code, withdrawn) => {
  const site = await growingDataset();
  await site.withdraw('004', 'letters');
  const { id, facts } = await site.beginSecond(letterFile(rows));
  expect(facts.reading?.notes).toMatchObject([{ code, args: { patients: 1, title: 'Letters' } }]);
  expect((await site.data.imports.sign(id)).leftOut.withoutConsent ?? 0).toBe(withdrawn);
  expect(describeKeys(await site.withdraw('005', 'letters')).join()).toContain(
    'stay in use in other datasets: second.',
  );
});
