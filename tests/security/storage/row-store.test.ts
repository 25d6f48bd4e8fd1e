import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { setImmediate as turn } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createRandom } from '../../../src-enclave/common/base/random.ts';
import { isStored, RowStore, withFields } from '../../../src-enclave/security/storage/row-store.ts';
import type { EncodedText } from '../../../src-enclave/ml/training/batching/encode.ts';
import { windowsOf } from '../../../src-enclave/ml/training/batching/windows.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { collectGarbage } from '../../../src-enclave/common/base/collect-garbage.ts';
import { hasProcFolder } from '../../support/capabilities.ts';

const rowOf = (row: number) => ({
  row,
  ids: new Uint16Array(row % 7).fill(row),
  values: Float64Array.of(row / 3, -0),
  source: [`Müller 患者 \ud800 ${'pain '.repeat(row)}`, null],
  ...(row % 2 === 0 && { more: { tags: Int8Array.of(1, -1) } }),
});
const storeOf = (bytes: number) => new RowStore<ReturnType<typeof rowOf>>(['ids', 'values', 'source', 'more'], bytes);

it('holds the first rows, and returns later ones from the disk unchanged, in any order', () => {
  const [store, rows] = [storeOf(5000), Array.from({ length: 600 }, (_, row) => rowOf(row))];
  const kept = rows.map((row) => store.keep(row));
  expect(kept[0]).toBe(rows[0]);
  expect(kept.slice(20).every(isStored)).toBe(true);
  for (const one of [...kept, ...createRandom(1, 'order').shuffle([...kept])])
    expect({ ...one }).toStrictEqual(rowOf(one.row));
});

it('changes a stored row without reading it into memory', () => {
  const changed = withFields(storeOf(0).keep(rowOf(3)), { row: 4, source: ['other'] });
  expect({ ...changed }).toEqual({ ...rowOf(3), row: 4, source: ['other'] });
  expect(Object.getOwnPropertyDescriptor(changed, 'ids')).not.toHaveProperty('value');
});

function filesOpenIn(folder: string): readonly string[] {
  return readdirSync('/proc/self/fd')
    .map((name) => `/proc/self/fd/${name}`)
    .filter((path) => {
      try {
        return readlinkSync(path).startsWith(folder);
      } catch {
        return false;
      }
    });
}

it.runIf(hasProcFolder)(
  'encrypts rows in an unlinked file, and closes it when its last row is garbage-collected',
  async () => {
    const folder = temporaryFolder();
    vi.stubEnv('TMPDIR', folder);
    onTestFinished(() => void vi.unstubAllEnvs());
    const rows = [new RowStore<{ text: string }>(['text'], 0).keep({ text: 'thrombosis' })];
    await turn();
    collectGarbage();
    await turn();
    expect(rows.map(({ text }) => text)).toEqual(['thrombosis']);
    expect(readdirSync(folder)).toEqual([]);
    expect(filesOpenIn(folder).map((path) => readFileSync(path, 'latin1'))).toEqual([
      expect.stringMatching(/^(?!.*thrombosis).{10}/s),
    ]);
    rows.length = 0;
    await expect.poll(() => (collectGarbage(), filesOpenIn(folder)), { timeout: 20_000 }).toEqual([]);
  },
);

it('remembers the windows of a stored text only while one is in use', async () => {
  const [ids, target] = [Uint16Array.of(1, 2, 3), { kind: 'class', label: 0 } as const];
  const text = new RowStore<EncodedText>(['ids'], 0).keep({ ids, typeIds: ids, target, windows: [2, 1] });
  const [used, all] = [windowsOf(text).slice(1), new WeakRef(windowsOf(text))];
  await turn();
  collectGarbage();
  expect(used.every((window) => windowsOf(text).includes(window))).toBe(true);
  used.length = 0;
  await turn();
  collectGarbage();
  expect(all.deref()).toBeUndefined();
});
