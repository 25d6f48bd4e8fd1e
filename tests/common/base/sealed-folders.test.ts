import { randomBytes } from 'node:crypto';
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import {
  sealFolder,
  deriveFolderKey,
  holdRootKey,
  fromStored,
} from '../../../src-enclave/common/base/sealed-folders.ts';
import { writeFileAtomically } from '../../../src-enclave/common/base/atomic-file.ts';
import { isSealedFile, readStored, readTextIfThere } from '../../../src-enclave/common/base/read-if-exists.ts';
import { magicBytes } from '../../../src-enclave/common/base/sealed-bytes.ts';
import { noiseKeyIn } from '../../../src-enclave/security/privacy/noise-key.ts';
import { openJournal } from '../../../src-enclave/common/base/journal.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

function sealedFolder(path = temporaryFolder()) {
  const root = randomBytes(32);
  const release = sealFolder(path, deriveFolderKey(root, 'study'), (file) => file === 'plain.json');
  onTestFinished(release);
  return { path, root, release, at: (name: string) => join(path, name) };
}

it.each([0, 1, 2 ** 22, 2 ** 25 + 1])('encrypts a new kind of file of %i bytes, and reads it back', async (size) => {
  const [{ at }, content] = [sealedFolder(), randomBytes(size)];
  for (const name of ['new-feature', 'plain.json'])
    await writeFileAtomically(at(name), [content.subarray(0, 7), content.subarray(7)]);
  expect([isSealedFile(at('new-feature')), readFileSync(at('plain.json')).equals(content)]).toEqual([true, true]);
  expect((await readStored(at('new-feature'))).equals(content)).toBe(true);
});

it('refuses to read a file without its root key or with another, and reads it with the right one', async () => {
  const { at, root, release } = sealedFolder();
  await writeFileAtomically(at('secret'), 'fever');
  release();
  await expect(readStored(at('secret'))).rejects.toThrow(/key of (the|other) stored data/);
  onTestFinished(sealFolder(temporaryFolder(), deriveFolderKey(root, 'another study'), () => false));
  await expect(readStored(at('secret'))).rejects.toThrow('other stored data');
  onTestFinished(holdRootKey(root));
  expect(await readTextIfThere(at('secret'))).toBe('fever');
});

it('refuses a file that was changed, cut or renamed', async () => {
  const { at } = sealedFolder();
  await writeFileAtomically(at('secret'), 'fever');
  const bytes = readFileSync(at('secret'));
  renameSync(at('secret'), at('renamed'));
  await expect(readStored(at('renamed'))).rejects.toThrow('is damaged');
  for (let place = magicBytes; place < bytes.length; place++)
    for (const damaged of [bytes.subarray(0, place), bytes.with(place, (bytes[place] ?? 0) ^ 1)])
      expect(() => fromStored(at('secret'), Uint8Array.from(damaged))).toThrow('is damaged');
});

it('encrypts an earlier release’s noise key without changing it', async () => {
  const path = temporaryFolder();
  const key = Buffer.from(await noiseKeyIn(path));
  const { at } = sealedFolder(path);
  expect([await noiseKeyIn(path), await noiseKeyIn(path), readFileSync(at('noise-key')).includes(key)]).toEqual([
    key,
    key,
    false,
  ]);
});

it('keeps an earlier release’s checkpoint wherever its encryption is interrupted', async () => {
  const path = temporaryFolder();
  const journal = await openJournal(path, 'training');
  for (const text of ['older weights', 'newer weights']) await journal.write([Buffer.from(text)]);
  const { at } = sealedFolder(path);
  const slots = () => [readFileSync(at('training.0')), readFileSync(at('training.1'))] as const;
  const [, plain] = slots();
  await openJournal(path, 'training');
  const [first, second] = slots();
  for (const length of [0, 30, 60, 100, first.length - 1, first.length])
    for (const left of [
      [first.subarray(0, length), plain],
      [first, second.subarray(0, length)],
    ]) {
      for (const [slot, bytes] of left.entries()) writeFileSync(at(`training.${slot}`), bytes);
      const entry = await (await openJournal(path, 'training')).read();
      expect(new TextDecoder().decode(entry?.bytes)).toBe('newer weights');
      expect(Buffer.concat(slots()).includes('weights')).toBe(false);
    }
});
