import { appendFile, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { onTestFinished, expect, it } from 'vitest';
import { takeFolder } from '../../../src-enclave/common/base/folder-lock.ts';
import { createDataService } from '../../../src-enclave/programs/desktop/data/data-service.ts';
import { rowsOf } from '../../../src-enclave/data/registry/card-facts.ts';
import { datasetAccess } from '../../../src-enclave/data/registry/dataset-access.ts';
import { noKeystore } from '../../../src-enclave/security/storage/keystore.ts';
import { firstPerson, madeUpExport } from '../../support/made-up-export.ts';
import {
  importFile,
  passphrase,
  pilotApproval,
  pilotStudy,
  questionAnswers,
  modelsInTest,
} from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { letterFile, patientOf, writeWordLetters } from '../../support/word-letters.ts';

const none = { train: 0, validation: 0, test: 0 };

it('previews the counts of a withdrawal, certifies it, and detects a modified audit log', async () => {
  const folder = temporaryFolder();
  const dataRoot = join(folder, 'data');
  const nowMs = (): number => Date.UTC(2026, 11, 1, 9);
  const service = createDataService({
    dataRoot,
    keystore: noKeystore,
    emit: () => {},
    nowMs,
    paths: [folder],
    ...modelsInTest,
    onTestRunImported: () => {},
  });
  onTestFinished(async () => await service.end());
  const { vault, datasets, withdrawals, audit } = service.handlers;
  expect(await audit.verify()).toEqual({ kind: 'empty' });
  expect(await audit.entries({ before: null, most: 10 })).toEqual([]);

  await vault.unlock({ passphrase });
  const data = service.vault.expectOpen();
  data.records.add(pilotStudy, nowMs());
  data.records.add(pilotApproval, nowMs());
  const source = join(folder, 'letters.csv');
  await writeFile(source, madeUpExport({ people: 40, bad: 0 }));
  const task = { dataset: 'letters', title: 'Letters', noun: 'letter', description: '', licence: '' };
  const columns = { hospital_no: 'person', letter_text: 'text', ward: 'answer' } as const;
  await importFile(
    data,
    source,
    questionAnswers({ task: { ...task, task: 'classification' }, fields: { columns: { ...columns } } }),
  );

  const request = { scope: 'list', keys: [String(firstPerson), 'nobody'], dataset: 'letters' } as const;
  const asked = { ...request, keys: [...request.keys] };
  expect(await withdrawals.consider(asked)).toMatchObject({
    people: 1,
    rows: 2,
    unmatched: [{ key: 'nobody' }],
    notUndone: [],
  });
  const mistyped = `${String(firstPerson).slice(0, -1)}x`;
  const slip = await withdrawals.consider({ scope: 'person', keys: [mistyped], dataset: null });
  expect(slip).toMatchObject({ people: 0, rows: 0, unmatched: [{ key: mistyped }] });
  expect(slip.unmatched[0]?.near).toContain(String(firstPerson));
  expect((await datasets.list())[0]?.withdrawn).toBe(0);
  const use = { version: 1, kind: 'train', study: 'pilot', startedAtMs: nowMs(), rowsUsed: 60, again: null } as const;
  const atWork = join(folder, 'at-work');
  await mkdir(atWork);
  data.datasets.recordUse('letters', { ...use, run: 'at-work', folder: atWork });
  data.datasets.recordUse('letters', { ...use, run: 'killed', folder });
  data.datasets.recordUse('letters', { ...use, run: 'deleted', folder: join(folder, 'nowhere') });
  const lock = await takeFolder(atWork, 'taken');
  const { signed } = await withdrawals.withdraw({ request: asked, hospital: 'Northern General' });
  expect(signed?.certificate).toMatchObject({ id: 'WC-0001', people: 1, rows: 2 });
  // Only one had a program at it; none of them goes on.
  expect(signed?.certificate.fromNowOn).toMatchObject({ runsStopped: [], runsStopping: ['at-work'] });
  expect(await withdrawals.list()).toEqual([signed]);
  lock.release();
  const [confirmed] = await withdrawals.list();
  expect(confirmed?.certificate.fromNowOn).toEqual({
    leftOutOfLoads: true,
    contentErased: false,
    runsStopped: ['at-work'],
  });
  expect(['at-work', 'killed', 'deleted'].map((run) => data.datasets.stoppedBy(run))).toEqual(
    Array.from({ length: 3 }, () => 'WC-0001'),
  );
  // Who resumes the killed one is told why it ended, as every record of a run is.
  const access = await datasetAccess(data, nowMs)({ dataset: 'letters', study: 'pilot', kind: 'train' });
  await expect(access.begin({ run: 'killed', folder, isResumed: true })).rejects.toMatchObject({
    code: 'not-permitted',
    withdrawal: 'WC-0001',
  });
  const [entry] = await datasets.list();
  // The key that nobody has is no person, and these two rows are in no count of what there is to learn from.
  expect(entry?.withdrawn).toBe(1);
  expect(rowsOf({ rows: entry?.rowsLeft ?? none }) + 2).toBe(rowsOf(entry?.card ?? { rows: none }));
  expect(await datasets.list()).toEqual([entry]);
  expect(await withdrawals.consider(asked)).toMatchObject({ people: 0, rows: 0 });

  const entries = await audit.entries({ before: null, most: 100 });
  expect(entries.map(({ event }) => event?.action)).toEqual(
    expect.arrayContaining(['dataset.signed', 'records.withdrawn', 'certificate.issued']),
  );
  expect(await audit.verify()).toMatchObject({ kind: 'intact', entries: entries.length });
  const { fileName } = await audit.export({ folder, isFhir: true });
  const exported = (await readFile(join(folder, fileName), 'utf8')).trim().split('\n');
  expect(exported).toHaveLength(entries.length);
  expect(JSON.parse(exported[0] ?? '')).toMatchObject({ resourceType: 'AuditEvent' });

  const ledger = join(dataRoot, 'ledger');
  const [segment = ''] = (await readdir(ledger)).filter((name) => /\d/.test(name)).toSorted();
  await appendFile(join(ledger, segment), '{"forged":true}\n');
  expect((await audit.verify()).kind).toBe('broken');
  await expect(audit.export({ folder, isFhir: false })).rejects.toMatchObject({ code: 'run-invalid' });
});

it('excludes one patient of a folder of Word letters from every load', async () => {
  const folder = temporaryFolder();
  const nowMs = (): number => Date.UTC(2026, 11, 1, 9);
  const service = createDataService({
    dataRoot: join(folder, 'data'),
    keystore: noKeystore,
    emit: () => {},
    nowMs,
    paths: [folder],
    ...modelsInTest,
    onTestRunImported: () => {},
  });
  onTestFinished(async () => await service.end());
  const { vault, withdrawals } = service.handlers;
  await vault.unlock({ passphrase });
  const data = service.vault.expectOpen();
  data.records.add(pilotStudy, nowMs());
  data.records.add(pilotApproval, nowMs());
  const letters = join(folder, 'Ward letters');
  await writeWordLetters(letters, 40);
  const task = { dataset: 'letters', title: 'Letters', noun: 'letter', description: '', licence: '' };
  const columns = { file: 'person', text: 'text', folder: 'answer' } as const;
  await importFile(
    data,
    letters,
    questionAnswers({ task: { ...task, task: 'classification' }, fields: { columns: { ...columns } } }),
  );
  const load = async (): Promise<readonly string[]> => {
    const opened = await datasetAccess(data, nowMs)({ dataset: 'letters', study: 'pilot', kind: 'train' });
    return Object.values((await opened.read()).examples).flatMap((part) => part.map(({ first }) => first));
  };
  const weight = `Weight ${55 + 7} kg`;
  const before = await load();
  expect(before).toHaveLength(40);
  expect(before.filter((text) => text.includes(weight))).toHaveLength(1);
  for (let letter = 0; letter < 40; letter++) expect(before.join('\n')).not.toContain(patientOf(letter));

  const request = { scope: 'person', keys: [letterFile(7)], dataset: null } as const;
  const { signed } = await withdrawals.withdraw({
    request: { ...request, keys: [...request.keys] },
    hospital: 'Northern General',
  });
  expect(signed?.certificate).toMatchObject({ people: 1, rows: 1 });
  const after = await load();
  expect(after).toHaveLength(39);
  expect(after.join('\n')).not.toContain(weight);
});
