// An import without a sign-off: what it records, what it allows, and how a data steward completes it later.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { newestEntries } from '../../../src-enclave/programs/desktop/data/audit-reader.ts';
import type { DatasetCard, DatasetRow } from '../../../src-enclave/common/schemas/datasets/dataset.ts';
import type { ImportAnswers } from '../../../src-enclave/common/schemas/datasets/import-steps.ts';
import type { Consent } from '../../../src-enclave/common/schemas/datasets/records.ts';
import { missedIdentifierId } from '../../../src-enclave/common/schemas/datasets/text-sample.ts';
import { addRecord } from '../../../src-enclave/data/registry/add-record.ts';
import { GivenLabels } from '../../../src-enclave/data/registry/given-labels.ts';
import { signOff, storedSample } from '../../../src-enclave/data/registry/import-sign-off.ts';
import { cardToLabel, keepLabels } from '../../../src-enclave/data/registry/labelled-versions.ts';
import {
  currentToLabel,
  descriptionOf,
  saveDescription,
} from '../../../src-enclave/data/registry/labelling-descriptions.ts';
import { permissionFor, requirePermission, requireLocalUse } from '../../../src-enclave/data/registry/permission.ts';
import {
  importFile,
  maskAll,
  openStewardData,
  pilotApproval,
  pilotPermission,
  pilotStudy,
} from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { labellingAnswers, patientKey, writeUnlabelledLetters } from '../../support/unlabelled-letters.ts';
import { DatasetTable } from '../../../src-enclave/data/registry/table/dataset-table.ts';
import { exportTable } from '../../../src-enclave/workflows/runs/table/export-table.ts';
import { withdraw } from '../../support/withdraw.ts';

const dataset = 'letters';
const atMs = Date.now();
const { 'sign-off': _signOff, ...withoutSignOff } = labellingAnswers();
const unsigned: ImportAnswers = {
  ...withoutSignOff,
  permission: { when: 'later', unsigned: { importedBy: 'M. Okafor' } },
};
const declaration = { dataset, name: 'A. Steward', noOtherIdentifiers: true } as const;

function consentFor(version: number): Consent {
  const { when: _when, ...permission } = pilotPermission;
  return {
    ...permission,
    kind: 'consent',
    id: `consent-${version}`,
    dataset,
    version,
    validFrom: '2025-01-01',
    statements: { noOtherIdentifiers: true, mayWithdraw: true },
    signatures: [{ name: 'A. Steward', role: 'steward', atMs }],
    needsSecondSignature: false,
    withdrawnAtMs: null,
  };
}

/** Opens a hospital with 40 letters. Each has a phone number, which the check finds, and the word "zorblat", which it does not. */
async function hospital() {
  const home = temporaryFolder();
  const data = await openStewardData(home);
  onTestFinished(() => data.close());
  for (const record of [pilotStudy, pilotApproval]) data.records.add(record, atMs);
  const path = join(home, 'letters.csv');
  writeUnlabelledLetters(path, 40);
  writeFileSync(path, readFileSync(path, 'utf8').replaceAll('kg."', 'kg. The zorblat helps. Phone 0171 2345678."'));
  const rowsOf = async (card: DatasetCard): Promise<DatasetRow[]> => {
    const rows: DatasetRow[] = [];
    for await (const { row: _position, ...row } of data.datasets.rows(card)) rows.push(row);
    return rows;
  };
  return {
    data,
    path,
    rowsOf,
    /** Imports without a sign-off, labels every row, and returns the labelled version. */
    labelled: async (): Promise<DatasetCard> => {
      const card = await importFile(data, path, unsigned);
      for (const [row, { person }] of (await rowsOf(card)).entries()) {
        const label = { row, state: 'given' as const, labels: [row % 2], by: 'M. Okafor', isProposed: false };
        new GivenLabels(data.vault, card).put(label, person, atMs);
      }
      return await keepLabels(data, dataset, atMs);
    },
    permission: (version: number, isTestRun = false) =>
      permissionFor({ dataset, version, study: 'pilot', atMs, isTestRun }, data),
    logged: async () => (await newestEntries(join(home, 'ledger'), null, 100)).flatMap(({ event }) => event ?? []),
  };
}

it('records no signature and no review, redacts identifiers, and allows only test runs', async () => {
  const { data, labelled, rowsOf, permission, logged } = await hospital();
  const card = await labelled();
  expect(card).toMatchObject({ signatures: [], importedBy: 'M. Okafor', identifiers: { sample: null } });
  expect(JSON.stringify(await rowsOf(card))).not.toContain('2345678');
  const ofImport = (await logged()).filter(({ action }) => /^(dataset\.(imported|signed)|identifiers)/.test(action));
  expect(ofImport.map(({ action, role }) => [action, role])).toEqual([
    ['dataset.imported', 'researcher'],
    ['identifiers.checked', 'researcher'],
    ['dataset.imported', 'researcher'],
  ]);
  expect(permission(2, true).kind).toBe('permitted');
  await expect(addRecord(data, consentFor(2), atMs)).rejects.toMatchObject({ code: 'record-invalid' });
  data.records.add(consentFor(2), atMs);
  expect(permission(2)).toMatchObject({ kind: 'refused', reason: 'dataset-unsigned' });
});

it.each<[string, ImportAnswers]>([
  ['has a label column', { fields: { columns: { letter: 'text', patient_id: 'answer' } } }],
  [
    'keeps identifiers',
    {
      identifiers: {
        ...maskAll,
        decisions: { ...maskAll.decisions, phone: 'keep' },
        override: { reason: 'A ward phone', decidedBy: 'A', confirmedBy: 'B' },
      },
    },
  ],
])('requires the sign-off at once if the import %s', async (_case, change) => {
  const { data, path } = await hospital();
  await expect(importFile(data, path, { ...unsigned, ...change })).rejects.toThrow(/step sign-off is incomplete/);
  expect(data.datasets.names()).toEqual([]);
});

it('signs the existing versions once, after which a consent permits them', async () => {
  const { data, labelled, permission, logged } = await hospital();
  const before = await labelled();
  const card = await signOff(data, { ...declaration, sample: { read: 500, left: [] } }, atMs);
  expect(card).toEqual({
    ...before,
    signatures: [{ name: 'A. Steward', role: 'steward', atMs }],
    identifiers: { ...before.identifiers, sample: { read: 40, textsLeft: 0, maskedAgain: 0 } },
  });
  expect(data.datasets.version(dataset, 1).card.signatures).toEqual(card.signatures);
  expect((await logged()).at(-1)).toMatchObject({ action: 'dataset.signed', role: 'steward' });
  await addRecord(data, consentFor(2), atMs);
  expect(permission(2).kind).toBe('permitted');
  await expect(signOff(data, { ...declaration, sample: { read: 0, left: [] } }, atMs)).rejects.toMatchObject({
    code: 'option-invalid',
  });
});

it('redacts a missed identifier in a new version that keeps every label, and leaves the old one unsigned', async () => {
  const { data, labelled, rowsOf, permission } = await hospital();
  const before = await labelled();
  const { texts } = await storedSample(data, dataset, { after: 0, most: 1 }, atMs);
  const left = texts.flatMap((text) => missedIdentifierId(text, 'zorblat') ?? []);
  await saveDescription(data.vault, cardToLabel(data, dataset, atMs), 'gout');
  const card = await signOff(data, { ...declaration, sample: { read: 1, left } }, atMs);
  const redactedCard = cardToLabel(data, dataset, atMs);
  expect(await descriptionOf(data.vault, redactedCard)).toBe('gout');
  expect(await currentToLabel(data.vault, redactedCard)).toEqual({ ...redactedCard.toLabel, description: 'gout' });
  expect(card).toMatchObject({
    version: 4,
    labelled: { of: 3, sha256: before.labelled?.sha256 },
    identifiers: { sample: { read: 1, textsLeft: 1, maskedAgain: 40 } },
  });
  const redacted = (await rowsOf(before)).map((row) => ({ ...row, first: row.first.replace('zorblat', '[NAME]') }));
  expect(new Set(await rowsOf(card))).toEqual(new Set(redacted));
  await addRecord(data, consentFor(4), atMs);
  expect([permission(4), permission(2)]).toMatchObject([{ kind: 'permitted' }, { reason: 'dataset-unsigned' }]);
});

it('logs the sample, and leaves the rows of withdrawn people out of it', async () => {
  const { data, labelled, logged } = await hospital();
  await labelled();
  const options = { ...data, hospital: 'Ash', nowMs: () => atMs };
  await data.log.use(
    async (log) => await withdraw({ scope: 'person', keys: [patientKey(0)], dataset }, { ...options, log }),
  );
  const { texts, size } = await storedSample(data, dataset, { after: 0, most: 60 }, atMs);
  expect([texts.length, size]).toEqual([38, 38]);
  expect(texts.filter(({ row }) => row === '0.0' || row === '1.0')).toEqual([]);
  expect((await logged()).at(-1)).toMatchObject({ action: 'rows.shown', counts: { rows: 38 } });
});

it('refuses a study before its start date, and permits it from that day', async () => {
  const { data, labelled } = await hospital();
  const { version } = await labelled();
  await signOff(data, { ...declaration, sample: { read: 0, left: [] } }, atMs);
  data.records.add({ ...pilotStudy, id: 'later', startsOn: '2080-01-01' }, atMs);
  data.records.add({ ...pilotApproval, id: 'other', studies: ['later'] }, atMs);
  data.records.add({ ...consentFor(version), study: 'later', approval: 'other' }, atMs);
  const startMs = new Date(2080, 0, 1).getTime();
  const at = (time: number) => requirePermission({ dataset, version, study: 'later', atMs: time }, data);
  expect(() => at(startMs - 1)).toThrow('the project later does not start until 1 Jan 2080');
  expect(at(startMs).kind).toBe('permitted');
});

it('stops the use of an unsigned dataset after 90 days, deletes nothing, and resumes once it is signed', async () => {
  const { data, labelled, rowsOf } = await hospital();
  const card = await labelled();
  const dueMs = cardToLabel(data, dataset, atMs).createdAtMs + 90 * 24 * 3_600_000;
  const testRun = (time: number) =>
    permissionFor({ dataset, version: null, study: 'pilot', atMs: time, isTestRun: true }, data);
  expect(testRun(dueMs - 1).kind).toBe('permitted');
  expect(testRun(dueMs)).toMatchObject({ reason: 'sign-off-overdue' });
  expect(() => cardToLabel(data, dataset, dueMs)).toThrow('Its rows and labels are kept');
  // A card of release 0.2.0 has no limit.
  expect(() => requireLocalUse({ ...card, signByMs: undefined }, data, dueMs)).not.toThrow();
  await signOff(data, { ...declaration, sample: { read: 0, left: [] } }, dueMs);
  expect(testRun(dueMs).kind).toBe('permitted');
  expect(await rowsOf(card)).toHaveLength(40);
  expect(new GivenLabels(data.vault, cardToLabel(data, dataset, dueMs)).all().size).toBe(40);
});

it('exports the table without texts until the dataset is signed and has a consent in force', async () => {
  const { data, labelled } = await hospital();
  await labelled();
  const table = new DatasetTable(data, dataset, () => atMs);
  const exported = async (includesText: boolean) =>
    readFileSync(
      (await exportTable(table, { format: 'csv', language: 'en', includesText }, temporaryFolder())).file,
      'utf8',
    );
  expect(await exported(false)).not.toContain('Admitted');
  await expect(exported(true)).rejects.toMatchObject({ code: 'not-permitted' });
  await signOff(data, { ...declaration, sample: { read: 0, left: [] } }, atMs);
  await expect(exported(true)).rejects.toThrow('no permission');
  data.records.add({ ...pilotStudy, id: 'later', startsOn: '2080-01-01' }, atMs);
  data.records.add({ ...pilotApproval, id: 'later-approval', studies: ['later'] }, atMs);
  data.records.add({ ...consentFor(2), id: 'later-consent', study: 'later', approval: 'later-approval' }, atMs);
  await expect(exported(true)).rejects.toThrow('1 Jan 2080');
  expect(table.summary().withholdsTexts).toBe(true);
  // This consent names the labelled version, and the table shows the imported one.
  data.records.add(consentFor(2), atMs);
  expect(table.summary().withholdsTexts).toBe(false);
  expect(await exported(true)).toContain('Admitted');
});
