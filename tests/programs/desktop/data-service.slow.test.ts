import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { createDataService, type DataService } from '../../../src-enclave/programs/desktop/data/data-service.ts';
import { trainingCostOf } from '../../../src-enclave/common/schemas/datasets/import-facts.ts';
import type { ImportAnswers } from '../../../src-enclave/common/schemas/datasets/import-steps.ts';
import { importViewSchema, type ImportView } from '../../../src-enclave/common/schemas/datasets/import-view.ts';
import { noKeystore, type Keystore } from '../../../src-enclave/security/storage/keystore.ts';
import { modelsInTest } from '../../support/steward.ts';
import { memoryKeystore } from '../../support/memory-keystore.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const passphrase = 'seven quiet rivers';
const nowMs = (): number => Date.UTC(2026, 11, 1, 9);

const services: DataService[] = [];
afterEach(async () => {
  for (const service of services.splice(0)) await service.end();
});

function open(folder = temporaryFolder(), keystore: Keystore = noKeystore) {
  const told: { name: string; payload: unknown }[] = [];
  const waiting = new Set<(view: ImportView) => void>();
  const service = createDataService({
    dataRoot: join(folder, 'data'),
    keystore,
    emit: (call, payload) => {
      told.push({ name: call, payload });
      const view = importViewSchema.safeParse(payload);
      if (call === 'imports.changed' && view.success) for (const look of waiting) look(view.data);
    },
    nowMs,
    paths: [folder],
    ...modelsInTest,
    onTestRunImported: () => {},
  });
  services.push(service);
  /** The next view in which nothing goes on any more. */
  const settled = async (): Promise<ImportView> =>
    await new Promise((resolve) => {
      const look = (view: ImportView): void => {
        if (view.state === 'working') return;
        waiting.delete(look);
        resolve(view);
      };
      waiting.add(look);
    });
  return { ...service.handlers, service, folder, told, settled };
}

async function letters(folder: string, rows = 60): Promise<string> {
  const path = join(folder, 'letters.csv');
  const lines = Array.from({ length: rows }, (_, row) => {
    const ward = row % 2 === 0 ? 'cardiology' : 'surgery';
    return `${4_471_200 + Math.floor(row / 2)},"The patient of case ${row} was seen on the ${ward} ward, and the wound number ${row * 7} has healed well. Call 0171 555 01${String(row).padStart(2, '0')}.",${ward}`;
  });
  await writeFile(path, ['patient_id,letter_text,ward', ...lines].join('\n'));
  return path;
}

const answers: ImportAnswers = {
  task: { task: 'classification', dataset: 'letters', title: 'Letters', noun: 'letter', description: '', licence: '' },
  fields: { columns: { patient_id: 'person', letter_text: 'text', ward: 'answer' } },
  minimise: { mostRows: null, years: null, longestText: null },
};

describe('stored data in the enclave', () => {
  it('is created with a passphrase, is locked on exit, and unlocks only with the same passphrase', async () => {
    const { vault, datasets, imports, service, folder } = open();
    expect(await vault.status()).toEqual({ state: 'absent', protection: null, isKeystoreAvailable: false });
    expect(await datasets.list()).toEqual([]);
    await expect(imports.begin({ path: await letters(folder), isOwned: false })).rejects.toMatchObject({
      code: 'vault-locked',
    });
    await expect(vault.unlock({ passphrase: 'short' })).rejects.toMatchObject({ code: 'option-invalid' });
    expect((await vault.unlock({ passphrase })).state).toBe('open');
    await service.end();
    expect((await vault.status()).state).toBe('locked');
    await expect(vault.unlock({ passphrase: 'seven quiet rivets' })).rejects.toMatchObject({
      code: 'passphrase-wrong',
    });
    expect((await vault.unlock({ passphrase })).state).toBe('open');
  });

  it('unlocks automatically with a system keystore, so that a study can resume unattended', async () => {
    const keystore = memoryKeystore();
    const { vault, service, folder } = open(undefined, keystore);
    await vault.unlock({ passphrase: null });
    await service.end();
    const again = open(folder, keystore).service.open({ dataset: 'letters', study: 'pilot', kind: 'join' });
    await expect(again).rejects.toMatchObject({ code: 'dataset-missing' });
  });

  it('imports a file as a registered dataset, and reports its progress', async () => {
    const { vault, datasets, imports, settled, told, folder } = open();
    await vault.unlock({ passphrase });
    const begun = await imports.begin({ path: await letters(folder), isOwned: true });
    expect(begun.facts.source?.columns.map(({ name, identifier }) => [name, identifier?.class ?? null])).toEqual([
      ['patient_id', 'record-number'],
      ['letter_text', 'phone'],
      ['ward', null],
    ]);
    const shown = await imports.preview({ id: begun.id, columns: answers.fields?.columns ?? {} });
    expect(shown.rows).toHaveLength(3);
    expect(JSON.stringify(shown)).not.toContain('555');

    let next = settled();
    expect((await imports.answer({ id: begun.id, answers })).state).toBe('working');
    const read = await next;
    expect(read.facts.reading).toMatchObject({ rows: 60, people: 30 });
    expect(read.step).toBe('identifiers');

    next = settled();
    await imports.answer({
      id: begun.id,
      answers: {
        identifiers: {
          sitePatterns: [],
          decisions: { phone: 'mask' },
          findings: {},
          sample: null,
          model: null,
          override: null,
        },
        permission: { when: 'later' },
        split: { split: { kind: 'ratio', train: 0.6, validation: 0.2, test: 0.2, seed: 1 }, duplicates: 'one-side' },
        'sign-off': {
          name: 'A. Steward',
          statements: { noOtherIdentifiers: true, mayWithdraw: true },
          secondName: null,
        },
      },
    });
    expect((await next).problems.filter(({ isBlocking }) => isBlocking)).toEqual([]);
    next = settled();
    await imports.estimate({ id: begun.id });
    const { facts } = await next;
    const steps = Math.ceil((facts.split?.rows.train ?? 0) / 16);
    expect(trainingCostOf(facts)).toMatchObject({ seconds: steps / 2, bytesOut: 1_100_000 });
    next = settled();
    await imports.sign({ id: begun.id });
    expect(await next).toMatchObject({ state: 'signed', dataset: { id: 'letters', version: 1 } });
    expect(told.map(({ name }) => name)).toContain('datasets.changed');
    const [entry] = await datasets.list();
    expect(entry).toMatchObject({ card: { title: 'Letters' }, state: 'ready', withdrawn: 0, permissions: [] });
    expect(await imports.list()).toEqual([]);
    expect(JSON.stringify(told)).not.toContain('wound');
  });

  it('keeps wizard answers that arrive concurrently', async () => {
    const { vault, imports, folder } = open();
    await vault.unlock({ passphrase });
    const { id } = await imports.begin({ path: await letters(folder), isOwned: false });
    const permission = { when: 'later' } as const;
    await Promise.all([
      imports.answer({ id, answers: { task: answers.task } }),
      imports.answer({ id, answers: { permission } }),
      imports.answer({ id, answers: { minimise: answers.minimise } }),
    ]);
    const [view] = await imports.list();
    expect(view?.answers).toMatchObject({ task: answers.task, permission, minimise: answers.minimise });
  });

  it('reports why an import failed, and keeps the wizard answers', async () => {
    const { vault, imports, settled, folder } = open();
    await vault.unlock({ passphrase });
    const path = await letters(folder);
    const begun = await imports.begin({ path, isOwned: false });
    await writeFile(path, 'patient_id,letter_text,ward\n');
    const next = settled();
    await imports.answer({ id: begun.id, answers });
    const view = await next;
    expect(view.failure?.code).toBe('data-empty');
    expect(view.failure?.detail).not.toContain(folder);
    expect(view.answers.task?.title).toBe('Letters');
  });
});
