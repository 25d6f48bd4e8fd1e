import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  areSealedRecords,
  openRecords,
  openRecordsFile,
  sealRecords,
} from '../../../src-enclave/security/storage/sealed-records.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const key = new Uint8Array(32).fill(7);
const records = ['one', '', 'a third record'].map((text) => Buffer.from(text));
const damaged = expect.objectContaining({ code: 'dataset-damaged' });

describe('encrypted records', () => {
  it('are read one by one, from memory or a file, in any order', async () => {
    const bytes = sealRecords(key, { of: 'a test' }, records);
    const path = join(temporaryFolder(), 'records');
    writeFileSync(path, bytes);
    for (const opened of [await openRecords(bytes, key), await openRecordsFile(path, key)]) {
      expect(opened.about).toEqual({ of: 'a test' });
      expect(opened.count).toBe(3);
      for (const index of [2, 0, 1]) expect(await opened.read(index)).toEqual(records[index]);
    }
  });

  it('reveal no plaintext, and never encrypt to the same bytes twice', () => {
    const [one, two] = [1, 2].map(() => Buffer.from(sealRecords(key, { of: 'a test' }, records)));
    expect(one?.includes('record')).toBe(false);
    expect(one?.includes('test')).toBe(false);
    expect(one).not.toEqual(two);
    expect(one && areSealedRecords(one)).toBe(true);
    expect(areSealedRecords(Buffer.from('something else that is quite a bit longer than the head'))).toBe(false);
  });

  it('are refused with another key, and wherever a bit was changed', async () => {
    const bytes = sealRecords(key, null, records);
    await expect(openRecords(bytes, new Uint8Array(32))).rejects.toEqual(damaged);
    for (let place = 0; place < bytes.length; place++) {
      const altered = Uint8Array.from(bytes, (value, index) => (index === place ? value ^ 1 : value));
      const readAll = async (): Promise<void> => {
        const opened = await openRecords(altered, key);
        for (let index = 0; index < opened.count; index++) await opened.read(index);
      };
      await expect(readAll(), `byte ${place}`).rejects.toEqual(damaged);
    }
  });
});
