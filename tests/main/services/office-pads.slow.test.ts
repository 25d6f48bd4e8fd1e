// The pad books that a study office creates in the app, for a server elsewhere.

import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { PadBook } from '../../../src-enclave/security/channel/pad-book.ts';
import { freePort } from '../../support/free-port.ts';
import { openApp } from '../../support/open-app.ts';
import { studyForm } from '../../support/study-form.ts';

const padIn = async (...path: string[]): Promise<Buffer> => await readFile(join(...path, 'pad.bin'));

it('creates, replaces and moves a pad book without leaving a copy', async () => {
  const { api, home, exportsFolder } = await openApp();
  const labels = ['chest', 'skin'].map((name) => ({ name, meaning: '' }));
  const { id } = await api.office.make(
    studyForm({ labels, channel: 'pad', serving: 'simulated', server: `ws://127.0.0.1:${await freePort()}` }),
  );
  const kept = join(home, 'offices/wards/pads');
  const book = { id, hospital: 'koln', megabytes: 1, isOwn: false };
  await expect(api.office.makePad({ ...book, hospital: '../send' })).rejects.toThrow('needs no pad book');
  await expect(api.office.movePads({ id })).rejects.toThrow('Create one first');
  expect(await api.office.makePad(book)).not.toHaveProperty('download');
  const first = await padIn(exportsFolder, 'wards-pad-koln');

  const inUse = await PadBook.open(join(kept, 'koln'));
  await expect(api.office.makePad(book)).rejects.toThrow('pause the study');
  await inUse.close();
  expect([await readdir(exportsFolder), await readdir(kept)]).toEqual([['wards-pad-koln'], ['koln']]);

  const second = await padIn(exportsFolder, (await api.office.makePad(book))?.fileName ?? '');
  await api.office.movePads({ id });
  const ofServer = await padIn(exportsFolder, 'wards-server-pads/koln');
  expect([ofServer.length, ofServer.equals(first), ofServer.equals(second)]).toEqual([2e6, false, true]);
  expect(await readdir(kept)).toEqual(['koln.moved']);
  expect((await api.office.pads({ id })).map(({ state }) => state)).toEqual(['none', 'none', 'moved']);
  const logged = (await api.app.activity()).filter(({ kind, outcome }) => kind === 'pad-created' && outcome === 'done');
  expect(logged.map(({ object }) => object)).toEqual(['koln', 'koln']);
});
