// A study whose office is this computer, as the app follows it: real processes for the server, the hospitals and the office.

import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readInvitation } from '../../../src-enclave/security/channel/invitation.ts';
import { knownOffices, rememberOffice } from '../../../src-enclave/workflows/host/known-offices.ts';
import { startHospital } from '../../../src-enclave/workflows/host/hospital-host.ts';
import { readOfficeFolder, writeForOperator } from '../../../src-enclave/federation/server/office-folder.ts';
import { builtProgram } from '../../support/built-programs.ts';
import { startServer } from '../../support/federation/server-process.ts';
import { makeStudyOnDisk, simulatedPolicy } from '../../support/federation/study-on-disk.ts';
import { openApp } from '../../support/open-app.ts';
import { studyForm } from '../../support/study-form.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { planRun } from '../../support/planned-run.ts';

it('shows a study’s status, invites hospitals, continues without one, and keeps the result after the server stops', async () => {
  const study = await makeStudyOnDisk(temporaryFolder(), { hospitals: ['ash', 'birch', 'cedar'], rounds: 1 });
  const server = await startServer({ ...study, state: join(study.folder, 'state') });
  onTestFinished(async () => void (await server.end('SIGKILL')));
  const url = `ws://127.0.0.1:${server.port}`;
  await writeForOperator(readOfficeFolder(study.study), url, simulatedPolicy);
  const home = temporaryFolder();
  const app = await openApp(home);
  const { office } = app.api;
  expect(await office.list()).toEqual([]);
  // As cloister study does it, while the app is open.
  await rememberOffice(home, study.study);
  const shown = async () => (await office.list())[0];
  await expect.poll(async () => (await shown())?.state).toBe('connected');
  const { id = '', ...record } = (await shown()) ?? {};
  expect(record).toMatchObject({ study: { title: 'Small' }, view: { state: 'waiting' }, folderName: 'study' });
  expect(JSON.stringify(record)).not.toContain(study.study);

  await expect(office.order({ id, wish: { kind: 'without', hospital: 'elm' } })).rejects.toMatchObject({
    code: 'option-invalid',
  });
  await expect(office.invite({ id, hospital: 'elm' })).rejects.toMatchObject({ code: 'option-invalid' });
  expect(await office.invite({ id, hospital: 'ash' })).toMatchObject({
    folderName: 'send',
    fileName: 'ash.cloister-study',
  });
  const invitation = await readFile(join(study.study, 'send/ash.cloister-study'), 'utf8');
  expect(readInvitation(Buffer.from(invitation)).invitation).toMatchObject({ hospital: 'ash', server: url });

  const waits = new Map<string, readonly string[]>();
  for (const [hospital, text] of [
    ['ash', invitation],
    ['birch', study.invite('birch', url)],
  ] as const) {
    const other = startHospital({
      job: study.job(hospital, text),
      modulePath: builtProgram('hospital'),
      onEvent: (event) => void (event.kind === 'waiting' && waits.set(hospital, event.hospitals)),
    });
    onTestFinished(() => other.kill());
  }
  const awaited = async () => (await shown())?.view?.hospitals.flatMap((one) => (one.isAwaited ? [one.hospital] : []));
  await expect.poll(awaited, { timeout: 60_000 }).toEqual(['cedar']);
  await expect.poll(() => [...waits.values()]).toEqual([['cedar'], ['cedar']]);
  await office.order({ id, wish: { kind: 'without', hospital: 'cedar' } });
  await expect.poll(async () => (await shown())?.state, { timeout: 60_000 }).toBe('over');
  expect(await shown()).toMatchObject({ view: { state: 'finished', completed: [{ round: 1, hospitals: 2 }] } });
  expect(existsSync(join(study.study, 'results/SIMULATED-round-1/adapter_model.safetensors'))).toBe(true);
  expect(await readFile(join(study.study, 'results/SIMULATED-round-1/README.md'), 'utf8')).toMatch(/\| ash \| \d+ \|/);

  await server.end('SIGTERM');
  await office.tryAgain({ id });
  await expect.poll(async () => (await shown())?.state).toBe('over');
  await office.remove({ id });
  expect([await office.list(), await knownOffices(home)]).toEqual([[], []]);
  expect(await office.listRemoved()).toMatchObject([{ id }]);
  await office.restore({ id });
  await expect.poll(async () => (await shown())?.state).toBe('over');
  expect(await office.listRemoved()).toEqual([]);
});

it('creates a study from the form, and runs its server whenever the app is open', async () => {
  const other = createServer().listen(0, '127.0.0.1');
  await once(other, 'listening');
  const address = other.address();
  const form = studyForm({ server: `ws://127.0.0.1:${typeof address === 'object' ? address?.port : 0}` });
  const first = await openApp();
  expect(await first.api.office.draft(form)).toMatchObject({ problem: { code: 'portTaken' } });
  await once(other.close(), 'close');
  const { id, files, serving } = await first.api.office.make(form);
  expect(serving?.state).toBe('listening');
  expect(files).toEqual([
    'koln.cloister-study',
    'st-anna.cloister-study',
    'wards.cloister-server',
    'weissensee.cloister-study',
  ]);
  const { fileName = '' } = (await first.api.office.save({ id, what: { file: 'koln.cloister-study' } })) ?? {};
  expect(readInvitation(await readFile(join(first.exportsFolder, fileName))).invitation.terms).toMatchObject({
    recipe: { labels: ['chest', 'skin, hair'], federation: { aggregation: { secure: true } } },
    meanings: { chest: 'Heart or lungs; not ribs' },
  });
  await expect(first.api.office.save({ id, what: { file: '../office-key.pem' } })).rejects.toThrow(
    'folder does not contain',
  );
  const forOperator = await first.ticket(join(first.home, 'offices/wards/send/wards.cloister-server'));
  await expect(first.api.studies.open({ ticket: forOperator })).rejects.toThrow('for the server’s operator');
  for (const hospital of ['St. Mary’s Hospital', 'st-marys-hospital'])
    expect(await first.api.office.invite({ id, hospital })).toMatchObject({
      fileName: 'st-marys-hospital.cloister-study',
    });
  await first.api.office.invite({ id, hospital: 'st-luke' });
  for (const hospital of ['St Marys Hospital', 'St. Luke', 'KÖLN', '…'])
    await expect(first.api.office.invite({ id, hospital })).rejects.toMatchObject({ code: 'option-invalid' });
  await first.dispose();

  const { api } = await openApp(first.home);
  const shown = async () => (await api.office.list())[0];
  await expect.poll(shown).toMatchObject({ state: 'connected', serving: { state: 'listening' } });
  expect((await shown())?.names).toMatchObject({ koln: 'Köln', 'st-marys-hospital': 'St. Mary’s Hospital' });
  await api.studies.closeGate();
  expect(await shown()).toMatchObject({ state: 'stopped', serving: null });
});

it('passes the recipe of a simulation on to a study, except for what the form changes', async () => {
  const home = temporaryFolder();
  const flags = { hospitals: '3', maxTokens: '16', rank: '2', frozenLayers: '5', out: join(home, 'runs', 'earlier') };
  const { recipe } = await planRun('simulate', flags, join(home, 'models'));
  const { api } = await openApp(home);
  const labels = ['false', 'true'].map((name) => ({ name, meaning: '' }));
  const form = studyForm({
    like: 'earlier',
    task: 'pair',
    labels,
    adapter: 'lora',
    serving: 'simulated',
  });
  expect(await api.office.draft(form)).toMatchObject({
    terms: { recipe: { rank: 2, frozenLayers: 5, learningRate: recipe.learningRate, whole: true } },
    differences: ['reading', 'wordCounts'],
  });
});

it('lets the form replace the method of a split simulation', async () => {
  const home = temporaryFolder();
  const flags = { method: 'split', cut: '5', spf: '0.5', maxTokens: '16', out: join(home, 'runs', 'earlier') };
  await planRun('simulate', flags, join(home, 'models'));
  const { api } = await openApp(home);
  const form = studyForm({ like: 'earlier', task: 'pair', adapter: 'lora', serving: 'simulated', feasibility: true });
  expect(await api.office.draft({ ...form, method: { kind: 'split', cut: null, spf: 0.25 } })).toMatchObject({
    terms: { recipe: { split: { cut: 3 }, sparse: { ratio: 0.25 } } },
  });
  const shielded = await api.office.draft({ ...form, method: { kind: 'shielded' } });
  expect(shielded).toMatchObject({ terms: { shielded: true }, differences: expect.arrayContaining(['mode']) });
  for (const key of ['split', 'sparse']) expect(shielded).not.toHaveProperty(['terms', 'recipe', key]);
});
