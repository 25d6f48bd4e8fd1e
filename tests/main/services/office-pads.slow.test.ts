// The pad books that a study office creates in the app, and that a hospital opens there.

import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { freePort } from '../../support/free-port.ts';
import { openApp } from '../../support/open-app.ts';
import { studyForm } from '../../support/study-form.ts';

async function padStudy() {
  const app = await openApp();
  const labels = ['chest', 'skin'].map((name) => ({ name, meaning: '' }));
  const form = studyForm({
    labels,
    channel: 'pad',
    serving: 'simulated',
    server: `ws://127.0.0.1:${await freePort()}`,
  });
  const { id } = await app.api.office.make(form);
  return { ...app, id, kept: join(app.home, 'offices/wards/pads'), order: { id, megabytes: 2, isOwn: false } };
}

it('creates each party’s folder without keeping a pad, and a hospital only has to open its own', async () => {
  const { api, id, order, kept, exportsFolder, ticket } = await padStudy();
  await expect(api.office.makePads({ ...order, hospitals: ['../send'] })).rejects.toThrow('needs no pad book');
  await expect(api.office.movePads({ id })).rejects.toThrow('Create one first');
  const saved = await api.office.makePads({ ...order, hospitals: ['koln'] });
  expect(saved).toEqual({ folderName: 'exports', fileName: 'wards-for-koln, wards-operator', checkedAccuracy: null });
  expect(await readdir(kept)).toEqual(['koln.moved']);
  expect((await api.office.pads({ id })).map(({ state }) => state)).toEqual(['none', 'none', 'moved']);

  const { termsHash } = await api.studies.open({ ticket: await ticket(join(exportsFolder, 'wards-for-koln')) });
  const book = { owner: { termsHash, hospital: 'koln' }, halfBytes: 2e6, state: 'ready' };
  expect(await api.pads.list()).toMatchObject([book]);

  await api.office.makePads({ ...order, hospitals: ['koln'] });
  await api.studies.open({ ticket: await ticket(join(exportsFolder, 'wards-for-koln/koln.cloister-study')) });
  expect(await api.pads.list()).toMatchObject([book, book]);
  expect(await readdir(join(exportsFolder, 'wards-operator/pads'))).toHaveLength(2);
  const logged = (await api.app.activity()).filter(({ kind, outcome }) => kind === 'pad-created' && outcome === 'done');
  expect(logged.map(({ object }) => object)).toEqual(['koln', 'koln']);
});
