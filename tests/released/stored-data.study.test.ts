// What a released version left on a disk opens, whole, and gives the results that it gave.

import { cpSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { cliHere } from '../support/cli-here.ts';

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-released-'));
  cpSync(join(import.meta.dirname, '../fixtures/released/stored'), folder, { recursive: true });
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** What it printed last, which is the result or the error. */
async function cloister(words: string): Promise<unknown> {
  const { lines } = await cliHere(words.split(' '), folder, join(folder, 'home'));
  return JSON.parse(lines.at(-1) ?? 'null');
}

const opened = '--passphrase-file passphrase.txt';
const permitted = `--dataset pairs --study pilot ${opened}`;

it.each([
  [`dataset list ${opened}`, { datasets: [{ state: 'ready', card: { dataset: 'pairs', version: 1 } }] }],
  [`dataset show pairs ${opened}`, { misread: [{ code: 'misread-markup' }, { code: 'misread-exports' }] }],
  [`dataset verify pairs ${opened}`, { isWhole: true }],
  [`consent check ${permitted}`, { permission: { kind: 'permitted', consent: 'pairs-v1-pilot' } }],
  ['audit verify --head audit-head.json', { verdict: 'intact', deposited: 'contained' }],
  ['pad status pads/a', { side: 'a', left: { send: 1000, receive: 1000 } }],
  ['status server-state', { running: false }],
])('cloister %s', async (words, result) => {
  expect(await cloister(words)).toMatchObject({ kind: 'result', ...result });
});

it('a new passphrase replaces the key of the stored data, which the following tests then use', async () => {
  writeFileSync(join(folder, 'next.txt'), 'another long passphrase');
  expect(await cloister(`vault passphrase ${opened} --new-passphrase-file next.txt`)).toMatchObject({ kind: 'result' });
  renameSync(join(folder, 'next.txt'), join(folder, 'passphrase.txt'));
  expect(await cloister(`dataset verify pairs ${opened}`)).toMatchObject({ isWhole: true });
});

it('a stored adapter gives the same test result as before', async () => {
  // Rounding to integers moves it by less than a thousandth, by how much depends on the processor.
  const test = { examples: 14, accuracy: 0.5, loss: expect.closeTo(0.7107, 2) };
  expect(await cloister(`evaluate ${permitted} --adapter finished-adapter --threads 1`)).toMatchObject({ test });
});

it('a killed training run resumes and gives the result of an uninterrupted one', async () => {
  const test = { examples: 14, accuracy: 0.5, loss: expect.closeTo(0.6963, 3) };
  expect(await cloister(`train --resume interrupted ${opened}`)).toMatchObject({ kind: 'result', test });

  // Once it has finished, its result names the folder in which it now lies.
  renameSync(join(folder, 'interrupted'), join(folder, 'moved'));
  expect(await cloister(`train --resume moved ${opened}`)).toMatchObject({ test, out: 'moved' });
});
