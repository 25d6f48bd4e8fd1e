// Training gives the same model whether its texts, tokens, vectors and features are in memory or on disk.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { isStored, RowStore } from '../../../src-enclave/security/storage/row-store.ts';
import { cliHere } from '../../support/cli-here.ts';
import { longLetters, writeLongLetters } from '../../support/long-letters.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';

/** Leaves no store any memory. Returns the names of the fields that have been stored. */
function storeEveryRow(): ReadonlySet<string> {
  const [stores, fields] = [new WeakMap<object, RowStore<object>>(), new Set<string>()];
  // oxlint-disable-next-line typescript/unbound-method -- it is called with another store as `this`
  const { keep } = RowStore.prototype;
  const spy = vi.spyOn(RowStore.prototype, 'keep').mockImplementation(function (this: RowStore<object>, row: object) {
    stores.set(this, stores.get(this) ?? new RowStore<object>(this.fields, 0));
    const kept: object = keep.call(stores.get(this), row);
    if (isStored(kept)) for (const field of this.fields) fields.add(field);
    return kept;
  });
  onTestFinished(() => spy.mockRestore());
  return fields;
}

it.each([
  ['train --epochs 1', ['first', 'ids', 'values', 'places']],
  ['simulate --hospitals 2 --rounds 2 --epochs 1', ['first', 'ids', 'values', 'places']],
])('%s learns the same from rows on disk', { timeout: 240_000 }, async (command, stored) => {
  const folder = temporaryFolder();
  const flags = ['--model', await writeTinyModel(join(folder, 'tiny')), ...writeLongLetters(folder, longLetters(40))];
  const learn = async (out: string) => {
    const words = [...command.split(' '), ...flags, '--threads', '1', '--out', out];
    const { exitCode, lines } = await cliHere(words, folder, join(folder, 'store'));
    expect(exitCode, lines.at(-1)).toBe(0);
    const files = globSync(join(folder, out, 'adapter', '{*.safetensors,decision.json}')).toSorted();
    const losses = lines.filter((line) => line.includes('"kind":"step"')).map((line) => /"loss":[^,]+/.exec(line)?.[0]);
    expect(Math.min(files.length, losses.length)).toBeGreaterThan(0);
    return { files: files.map((file) => readFileSync(file, 'base64')), losses: new Set(losses) };
  };
  const inMemory = await learn('held');
  const fields = storeEveryRow();
  expect(await learn('stored')).toEqual(inMemory);
  expect([...fields]).toEqual(expect.arrayContaining(stored));
});
