// Tests the rules of the register of patients' decisions on stored datasets.

import { expect, it } from 'vitest';
import type { Decision, DecisionSource } from '../../../src-enclave/common/schemas/datasets/patient-consent.ts';
import { commitChange } from '../../../src-enclave/data/registry/consent/commit-change.ts';
import { consentCounts } from '../../../src-enclave/data/registry/consent/consent-counts.ts';
import type { DecisionDates, RegisterRequest } from '../../../src-enclave/data/registry/consent/register-request.ts';
import { stewardRequest } from '../../../src-enclave/data/registry/consent/steward-request.ts';
import { datasetAccess } from '../../../src-enclave/data/registry/dataset-access.ts';
import { DatasetRegistry } from '../../../src-enclave/data/registry/datasets.ts';
import type { HospitalData } from '../../../src-enclave/data/registry/hospital-data.ts';
import { openGranted } from '../../../src-enclave/programs/hospital/data-questions.ts';
import { growingDataset, letterFile, letters } from '../../support/growing-dataset.ts';
import { patients, Site } from '../../support/restored-site.ts';
import { changingSite } from '../../support/changing-site.ts';

type Holder = { readonly data: HospitalData };

const commit = async ({ data }: Holder, request: RegisterRequest) =>
  await commitChange(data, request, { nowMs: Date.now });

const inYear = (year: number): DecisionDates => ({ atMs: Date.UTC(year, 0) });

const stated = (
  kind: DecisionSource['kind'],
  decision: Decision,
  patientIds: readonly string[],
  dates?: DecisionDates,
): RegisterRequest => ({
  dataset: 'letters',
  statements: [{ decision, source: { kind }, patientIds, dates }],
});

const countsOf = async ({ data }: Holder, dataset = 'letters') =>
  await consentCounts(data, data.datasets.version(dataset, null).card);

async function leftOut(site: Site, dataset = 'letters'): Promise<string[]> {
  const used = await site.inUse(dataset);
  return patients.filter((id) => !used.includes(id));
}

it('lets only a consent with a later date lift a refusal, in either order of entry', async () => {
  const site = await Site.create();
  const ids = [...patients];
  for (const [refusal, consent, isUsed] of [
    [inYear(2021), inYear(2022), true],
    [inYear(2021), inYear(2021), false],
    [inYear(2021), inYear(2020), false],
    [inYear(2021), undefined, false],
    [inYear(2021), inYear(2999), false],
    [undefined, inYear(2022), false],
  ] as const) {
    const [first = '', second = ''] = ids.splice(0, 2);
    await commit(site, stated('column', 'consented', [first], consent));
    await commit(site, stated('column', 'refused', [first, second], refusal));
    const { effect } = await commit(site, stated('column', 'consented', [second], consent));
    const used = await site.inUse();
    expect([used.includes(first), used.includes(second), effect.stillRefused === 0]).toEqual([isUsed, isUsed, isUsed]);
  }
});

it('keeps the first and the latest of repeated refusals, and one of repeated consents', async () => {
  const site = await Site.create();
  for (const year of [2018, 2019, 2020, 2022]) {
    await commit(site, stated('opt-out-list', 'refused', ['kale', 'nobody'], inYear(year)));
    await commit(site, stated('column', 'consented', ['leek']));
  }
  expect(site.data.datasets.consent.register.entries).toHaveLength(3);
  await commit(site, stated('fhir', 'consented', ['kale'], inYear(2021)));
  expect(await leftOut(site)).toEqual(['kale']);
});

it('lets a newer keep list lift only the exclusions that a keep list caused', async () => {
  const site = await Site.create();
  await site.import('second', [...patients, 'yam']);
  await commit(site, stated('column', 'refused', ['kale'], inYear(2019)));
  await commit(site, stated('keep-list', 'consented', patients.slice(1), inYear(2021)));
  await commit(site, stated('keep-list', 'consented', patients, inYear(2020)));
  await commit(site, stated('keep-list', 'consented', patients));
  expect(await leftOut(site, 'second')).toEqual(['acorn', 'kale']);
  expect(await site.inUse('second')).toContain('yam');
  await commit(site, stated('keep-list', 'consented', patients, inYear(2022)));
  expect([await leftOut(site), await leftOut(site, 'second')]).toEqual([['kale'], ['kale']]);
});

it('stops a run when a consent ends', async () => {
  const site = await Site.create();
  let nowMs = Date.now();
  const untilMs = nowMs + 86_400_000;
  await commit(site, stated('fhir', 'consented', ['kale'], { ...inYear(2021), untilMs }));
  const data = { ...site.data, datasets: new DatasetRegistry(site.data.vault, undefined, () => nowMs) };
  const opened = await datasetAccess(data, () => nowMs)({ dataset: 'letters', study: 'pilot', kind: 'train' });
  await opened.begin({ run: 'long', folder: null, isResumed: false });
  await opened.expectPermitted();
  nowMs = untilMs;
  await expect(opened.expectPermitted()).rejects.toThrow('the consent of patients in letters has ended');
  expect(await countsOf({ data })).toMatchObject({ patients: 20, expired: 1, notRecorded: 19 });
});

it('gives a run no rows that it lacked at its start, and does not resume if one patient replaced another', async () => {
  const site = await Site.create();
  await site.withdraw('kale');
  const running = await site.open();
  await running.begin({ run: 'run', folder: null, isResumed: false });
  await commit(site, stewardRequest({ action: 'consent', keys: ['kale'], dataset: null }));
  expect(await running.hasLostPeople()).toBe(false);
  expect(JSON.stringify((await openGranted(async (key) => await running.grantTo(key))).examples)).not.toContain('kale');
  await running.end('cancelled');
  await site.withdraw('leek');
  const resumed = await site.open();
  await resumed.read();
  await expect(resumed.begin({ run: 'run', folder: null, isResumed: true })).rejects.toThrow('cannot be resumed');
  expect((await site.withdraw('kale')).certificate).toMatchObject({ rows: 1, notUndone: [] });
});

it.each([
  ['another project', letters(40, 70), false, 0],
  ['another question on the same letters', letters(0, 30), false, 1],
  ['another project of an earlier release', letters(40, 70), true, 0],
  ['another question of an earlier release', letters(0, 30), true, 1],
])('does not confuse serial patient IDs of unrelated datasets: %s', async (_, rows, isEarlier, refused) => {
  const site = await growingDataset();
  await site.data.imports.sign((await site.beginSecond(letterFile(rows))).id);
  for (const table of isEarlier ? ['register_item', 'id_widths'] : [])
    site.data.vault.database.run(`delete from ${table}`);
  expect(await countsOf(site)).toMatchObject({ isRecorded: false });
  await commit(site, stated('column', 'refused', ['4']));
  expect([await countsOf(site), await countsOf(site, 'second')]).toMatchObject([{ refused: 1 }, { refused }]);
});

it('keeps reading a confirmed column after a backup from before the confirmation is restored', async () => {
  const site = await changingSite(letterFile(letters(0, 20)));
  const tape = await site.save('vault');
  const columns = [{ column: 'flag', values: { a: 'consented', w: 'refused' } as const }];
  await site.add(letterFile(letters(0, 20, { flag: 'A' })), { consent: { columns } });
  await site.putBack('vault', tape);
  await site.add(letterFile(letters(0, 2, { flag: 'W' })));
  expect(await site.rows()).toHaveLength(18);
});
