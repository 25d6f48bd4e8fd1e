// What an import promises while it is filled in: nothing typed is lost, what was decided counts, and what cannot be kept is said
// before anybody signs.

import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { importFormsSchema } from '../../../src-enclave/common/schemas/datasets/import-forms.ts';
import type { ImportView } from '../../../src-enclave/common/schemas/datasets/import-view.ts';
import { openHospitalData, type HospitalData } from '../../../src-enclave/data/registry/hospital-data.ts';
import { noKeystore } from '../../../src-enclave/security/storage/keystore.ts';
import { openVault } from '../../../src-enclave/security/storage/vault.ts';
import { openStewardData, passphrase, pilotApproval, pilotStudy, questionAnswers } from '../../support/steward.ts';
import { removeFolder } from '../../support/temporary-folder.ts';

let folder = '';
let data: HospitalData;
let path = '';

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-promises-'));
  data = await openStewardData(join(folder, 'home'));
  data.records.add(pilotStudy, Date.now());
  data.records.add({ ...pilotApproval, validUntil: '2087-06-30' }, Date.now());
  path = join(folder, 'letters.csv');
  const rows = Array.from({ length: 40 }, (_, row) => {
    const call = row < 3 ? ` Call 0171 555 010${row}.` : '';
    return `"Case ${row} was seen today and the wound ${row * 7} has healed.${call}",${row % 2 === 0 ? 'yes' : 'no'}`;
  });
  writeFileSync(path, ['note,label', ...rows, ''].join('\n'));
});
afterAll(async () => {
  data.close();
  await removeFolder(folder);
});

const answers = questionAnswers({
  task: { task: 'classification', dataset: 'notes', title: 'Notes', noun: 'note', description: '', licence: '' },
  fields: { columns: { note: 'text', label: 'answer' } },
});
const blocking = ({ problems }: ImportView) =>
  problems.filter(({ isBlocking, code }) => isBlocking && code !== 'unanswered').map(({ code, args }) => [code, args]);

async function readNotes(): Promise<string> {
  const { id } = await data.imports.begin(path, answers.source);
  for (const step of ['task', 'fields', 'minimise'] as const) await data.imports.answer(id, step, answers[step]);
  await data.imports.work(id);
  return id;
}

describe('findings that are decided one by one', () => {
  it('count as decided once each has a decision, and appear so on the dataset card', async () => {
    const id = await readNotes();
    const { findings } = await data.imports.findings(id, { class: 'phone', after: null, most: 50 });
    expect(findings).toHaveLength(3);
    const decided = (most: number) => ({
      findings: Object.fromEntries(findings.slice(0, most).map((finding) => [finding.id, 'mask'])),
    });
    expect(blocking(await data.imports.answer(id, 'identifiers', decided(2)))).toEqual([
      ['undecided', { classes: 'phone' }],
    ]);
    expect(blocking(await data.imports.answer(id, 'identifiers', decided(3)))).toEqual([]);
    await data.imports.answer(id, 'permission', { when: 'later' });
    await data.imports.answer(id, 'split', answers.split);
    await data.imports.answer(id, 'sign-off', answers['sign-off']);
    const { identifiers } = await data.imports.sign(id);
    expect(identifiers.verdict).toEqual({ kind: 'mask' });
    expect(identifiers.singly.mask).toBe(3);
  });

  it('still count if the source is read again after the decisions', async () => {
    const id = await readNotes();
    const { findings } = await data.imports.findings(id, { class: null, after: null, most: 50 });
    await data.imports.answer(id, 'identifiers', {
      findings: Object.fromEntries(findings.map((finding) => [finding.id, 'drop'])),
    });
    await data.imports.answer(id, 'minimise', { mostRows: 39 });
    expect(blocking(await data.imports.work(id))).toEqual([]);
    await data.imports.cancel(id);
  });
});

it('refuses, at the permission step, a permission that has expired or outlives its approval', async () => {
  const id = await readNotes();
  const permission = { ...answers.permission, validUntil: '2087-06-30' };
  expect(blocking(await data.imports.answer(id, 'permission', permission))).not.toContainEqual([
    'outlives-approval',
    expect.anything(),
  ]);
  for (const [validUntil, code] of [
    ['2087-07-01', 'outlives-approval'],
    ['2020-01-01', 'permission-over'],
  ] as const) {
    const view = await data.imports.answer(id, 'permission', { ...permission, validUntil });
    expect(blocking(view).map(([found]) => found)).toContain(code);
    await data.imports.answer(id, 'identifiers', answers.identifiers);
    await data.imports.answer(id, 'split', answers.split);
    await data.imports.answer(id, 'sign-off', answers['sign-off']);
    await expect(data.imports.sign(id)).rejects.toThrow(code);
  }
  await data.imports.cancel(id);
});

it('keeps unsubmitted form input during other work, until the import is removed', async () => {
  const { id } = await data.imports.begin(path, answers.source);
  expect(await data.imports.forms(id)).toBeNull();
  const forms = importFormsSchema.parse({
    ...answers,
    task: { ...answers.task, title: '' },
    permission: {
      when: 'now',
      hospital: 'Northfield Gen',
      study: null,
      approval: null,
      lawfulBasis: null,
      validUntil: '',
      permittedUse: [],
    },
    'sign-off': { name: 'M. Ok', statements: { noOtherIdentifiers: true, mayWithdraw: false }, secondName: null },
    typed: { 'study.title': 'Ward tri' },
  });
  const reading = (async () => {
    for (const step of ['task', 'fields', 'minimise'] as const) await data.imports.answer(id, step, answers[step]);
    await data.imports.work(id);
  })();
  await data.imports.keepForms(id, forms);
  await reading;
  expect(await data.imports.forms(id)).toEqual(forms);
  data.close();
  const home = join(folder, 'home');
  data = await openHospitalData(home, await openVault(home, { passphrase, keystore: noKeystore }), () => Date.now());
  expect(await data.imports.forms(id)).toEqual(forms);
  await data.imports.cancel(id);
  expect(await data.imports.forms(id)).toBeNull();
  await expect(data.imports.keepForms(id, forms)).rejects.toMatchObject({ code: 'import-missing' });
});
