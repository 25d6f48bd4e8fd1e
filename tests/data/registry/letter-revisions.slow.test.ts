// Tests that retractions, corrections and patient merges in later files reach the stored letters.

import { describe, expect, it } from 'vitest';
import { importStepIds } from '../../../src-enclave/common/schemas/datasets/import-steps.ts';
import { commitChange } from '../../../src-enclave/data/registry/consent/commit-change.ts';
import { stewardRequest } from '../../../src-enclave/data/registry/consent/steward-request.ts';
import { writeEditedContent } from '../../../src-enclave/data/registry/table/edited-content.ts';
import { describeWithdrawal } from '../../../src-enclave/programs/cli/data/withdrawal-messages.ts';
import { changingSite, csvFields } from '../../support/changing-site.ts';
import { fhirFields, fhirLetter, jsonLinesFile } from '../../support/fhir-letters.ts';
import { growingDataset, letter, letterFile, letters } from '../../support/growing-dataset.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const textOf = (at: number): string => letter(at)['note'] ?? '';
const inMonth = (month: number) => ({ meta: { versionId: String(month), lastUpdated: `2020-0${month}-01T08:00:00Z` } });
const january = Array.from({ length: 20 }, (_, at) => fhirLetter(at, inMonth(1)));
const correction = (change: object = {}) =>
  fhirLetter(2, {
    ...inMonth(2),
    category: [{ text: 'north' }],
    content: [{ attachment: { contentType: 'text/plain', data: btoa('corrected finding') } }],
    ...change,
  });
const deletion = (url: string, ...more: object[]) => ({
  resourceType: 'Bundle',
  type: 'transaction',
  entry: [{ request: { method: 'DELETE', url } }, ...more.map((resource) => ({ resource }))],
});
const inError = fhirLetter(2, { ...inMonth(2), status: 'entered-in-error' });
const link = (id: string, other: string) => ({
  resourceType: 'Patient',
  id,
  link: [{ type: 'replaced-by', other: { reference: `Patient/${other}` } }],
});
const fhirSite = async (hasIds = true) =>
  await changingSite(jsonLinesFile(january), hasIds ? fhirFields : { columns: fhirFields.columns });

describe('a retraction', () => {
  it('is reported if it names no resource ID', async () => {
    const site = await fhirSite();
    const path = jsonLinesFile([deletion('DocumentReference?identifier=x|2'), fhirLetter(30)]);
    const { notes } = await site.add(path, { consent: { confirmsDoubts: true } });
    expect(notes.map(({ code }) => code)).toContain('retraction-without-id');
  });

  it.each([
    ['entered in error', inError, 0],
    ['deleted', deletion('DocumentReference/n2'), 0],
    ['deleted among other entries', deletion('DocumentReference/n2/_history/2', fhirLetter(31)), 1],
    ['deleted with its patient', deletion('Patient/p2'), 0],
    [
      'replaced',
      correction({ id: 'n2b', relatesTo: [{ code: 'replaces', target: { reference: 'DocumentReference/n2' } }] }),
      1,
    ],
  ])('removes a letter that was %s from every version, for good', async (_, resource, added) => {
    const site = await fhirSite(added === 0);
    await site.importAgain(jsonLinesFile(january));
    await site.add(jsonLinesFile([fhirLetter(30)]));
    await site.train('model', 'notes');
    expect(await site.versionsWith(textOf(2))).toEqual([1, 2, 3]);
    const tape = await site.save('vault');
    expect(await site.add(jsonLinesFile([resource]))).toMatchObject({
      added,
      retracted: 1,
      signed: { certificate: { rows: 1, notUndone: [{ run: 'model' }] } },
    });
    expect(await site.rows()).toHaveLength(20 + added);
    await site.putBack('vault', tape);
    expect(await site.add(jsonLinesFile(january))).toMatchObject({ added: 0, leftOut: { retracted: 1 } });
    await site.importAgain(jsonLinesFile(january), true);
    expect(await site.versionsWith(textOf(2))).toEqual([]);
  });

  it('reaches earlier imports from a new one, and an import that was read before it', async () => {
    const site = await fhirSite();
    const { imports } = site.data;
    const { id } = await imports.begin(jsonLinesFile(january));
    for (const step of importStepIds) await imports.answer(id, step, site.answers[step]);
    await imports.work(id);
    await site.importAgain(jsonLinesFile(january.with(2, inError)));
    await imports.sign(id);
    expect([await site.versionsWith(textOf(2)), await site.versionsWith(textOf(3))]).toEqual([[], [1, 2, 3]]);
  });

  it('stays after its file is removed if it is a patient’s decision', async () => {
    const site = await fhirSite();
    const security = [{ system: 'http://terminology.hl7.org/CodeSystem/v3-Confidentiality', code: 'R' }];
    await site.add(jsonLinesFile([fhirLetter(2, { meta: { security } }), fhirLetter(30)]), {
      consent: { acceptsProposal: true },
    });
    expect(await site.remove(2)).toMatchObject({ leaving: 1, returning: 0 });
    expect(await site.versionsWith(textOf(2))).toEqual([]);
  });

  it('is outranked by a later version, and does not concern another type of resource', async () => {
    const site = await fhirSite();
    expect(await site.add(jsonLinesFile([deletion('DiagnosticReport/n2')]))).toMatchObject({ retracted: 0 });
    await site.add(jsonLinesFile([inError]));
    expect(await site.add(jsonLinesFile([fhirLetter(2, inMonth(3))]))).toMatchObject({ added: 1 });
    expect(await site.add(jsonLinesFile([inError]))).toMatchObject({ retracted: 0 });
    expect(await site.versionsWith(textOf(2))).toEqual([2]);
  });

  it('is reverted when the last file that had it is removed', async () => {
    const site = await fhirSite();
    const before = await site.rows();
    await site.add(jsonLinesFile([inError]));
    await site.add(jsonLinesFile([deletion('DocumentReference/n2')]));
    expect([await site.remove(2), await site.remove(3)]).toMatchObject([{ returning: 0 }, { returning: 1 }]);
    expect(await site.rows()).toEqual(before);
  });

  it.each([true, false])('reaches the letters of an earlier release (record IDs: %s)', async (hasIds) => {
    const site = await fhirSite(hasIds);
    const { vault, datasets } = site.data;
    const { card } = datasets.version('notes', 1);
    const edits = new Map((await site.rows()).map(({ source: { row, resource: _resource, ...rest } }) => [row, rest]));
    const earlier = { ...card, ...(await writeEditedContent(vault.content, card, edits)) };
    vault.database.run(`update dataset_version set card = ? where dataset = 'notes'`, [JSON.stringify(earlier)]);
    expect(await site.add(jsonLinesFile([inError]))).toMatchObject(
      hasIds ? { retracted: 1 } : { uncheckedRetractions: 1 },
    );
    await site.add(jsonLinesFile(january));
    await site.add(jsonLinesFile([deletion('DocumentReference/n3')]));
    expect([await site.versionsWith(textOf(2)), await site.versionsWith(textOf(3))]).toEqual([[], []]);
  });
});

it.each([true, false])(
  'keeps a correction against an older export, also on a new computer (record IDs: %s)',
  async (hasIds) => {
    const site = await fhirSite(hasIds);
    expect(await site.add(jsonLinesFile([correction()]))).toMatchObject({ added: 0, changed: 1 });
    await site.restore(await site.backUp(), temporaryFolder());
    expect(await site.add(jsonLinesFile(january))).toMatchObject({ changed: 0, unchanged: 19, leftOut: { older: 1 } });
    await site.importAgain(jsonLinesFile(january));
    expect((await site.rows())[2]).toMatchObject({ human: ['north'], source: { first: 'corrected finding' } });
  },
);

it('accepts an addendum and a small correction without asking', async () => {
  const site = await growingDataset({ rows: [letter(0, { note: textOf(50) + textOf(51) }), ...letters(1, 30)] });
  const addendum = letter(2, { note: `${textOf(2)} Addendum: she went home.` });
  expect(await site.add([addendum, ...letters(30, 40)])).toMatchObject({ added: 10, changedTexts: 1 });
  expect(await site.add([letter(0, { note: textOf(50).replace('right', 'left') + textOf(51) })])).toMatchObject({
    changedTexts: 1,
  });
});

describe('a letter under another patient ID', () => {
  it('joins linked patients in one set, from an export without letters', async () => {
    const site = await fhirSite();
    const rows = await site.rows();
    const [train = 0, test = 0] = ['train', 'test'].map((set) => rows.findIndex(({ part }) => part === set));
    const { mergedPatients, card } = await site.add(
      jsonLinesFile([link(`p${train}`, `p${test}`), deletion(`Patient/p${train}`)]),
    );
    expect([mergedPatients, card.statistics.people]).toEqual([1, 19]);
    const merged = await site.rows();
    expect(merged[test]?.source).toMatchObject({ part: 'train', person: merged[train]?.source.person });
    expect(card.rows.test).toBe(merged.filter(({ part }) => part === 'test').length);
    expect(await site.add(jsonLinesFile(january))).toMatchObject({ unchanged: 20 });
    expect((await site.importAgain(jsonLinesFile(january))).statistics.people).toBe(19);
    await site.withdraw(`p${test}`);
    expect([await site.versionsWith(textOf(train)), await site.versionsWith(textOf(test))]).toEqual([[], []]);
  });

  it.each([true, false])('merges patients in a table after confirmation (record IDs: %s)', async (hasIds) => {
    const note = textOf(1) + textOf(71);
    const site = await changingSite(
      letterFile([letter(1, { note }), ...letters(2, 45)]),
      hasIds ? csvFields : { columns: csvFields.columns },
    );
    await site.withdraw('009');
    const file = letterFile([letter(1, { note, patient: '009' })]);
    expect(await site.add(file, { mergesPatients: true })).toMatchObject({
      added: 0,
      mergedPatients: 1,
      signed: { certificate: { rows: 2 } },
    });
    expect(await site.versionsWith(textOf(41))).toEqual([]);
  });

  it('moves one misfiled letter, and leaves its two patients apart', async () => {
    const site = await changingSite(letterFile(letters(0, 45)));
    const misfiled = letter(1, { patient: '009' });
    await expect(site.add(letterFile([misfiled]))).rejects.toThrow('whether the patients were merged');
    await expect(site.add(letterFile([letter(1, { patient: '' })]))).rejects.toThrow('empty patient ID');
    const file = letterFile([misfiled, letter(41)]);
    await expect(site.add(file, { mergesPatients: true })).rejects.toThrow('A merge does not explain this');
    const { signed, ...summary } = await site.add(file, { movesLetters: true });
    expect(summary).toMatchObject({ changed: 1, movedLetters: 1 });
    expect(signed && describeWithdrawal(signed.certificate, null)[0]).toContain('moved to another patient: 1 row.');
    expect(await site.versionsWith(textOf(1))).toEqual([2]);
    await site.withdraw('009');
    expect([await site.versionsWith(textOf(1)), await site.versionsWith(textOf(41))]).toEqual([[], [1, 2]]);
    await site.remove(2);
    expect(await site.versionsWith(textOf(1))).toEqual([3]);
  });
});

it.each([true, false])(
  'does not double the letters of a patient who consents again (hashed IDs: %s)',
  async (hasHashes) => {
    const site = await growingDataset();
    await site.label(3, 1);
    await site.withdraw('004');
    if (!hasHashes) site.data.vault.database.run('delete from deleted_id');
    const file = [letter(3, hasHashes ? { note: `${textOf(3)} again` } : {}), letter(43)];
    expect(await site.add(file)).toMatchObject({ added: 0, leftOut: { withdrawn: 2 } });
    await commitChange(site.data, stewardRequest({ action: 'consent', keys: ['004'], dataset: null }, Date.now()), {
      nowMs: Date.now,
    });
    expect(await site.add(file)).toMatchObject({ added: 1, keptValues: 1 });
    const rows = await site.rows();
    expect([rows.length, rows[3]]).toMatchObject([31, { id: '0003', human: ['south'] }]);
  },
);
