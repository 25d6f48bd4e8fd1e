import { chmod, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { settingsSchema } from '../../../src-main/contract/settings.ts';
import { SettingsStore } from '../../../src-main/services/settings-store.ts';
import type { Shell } from '../../../src-main/services/shell.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { areModesEnforced } from '../../support/capabilities.ts';
import { expectOwnerOnly } from '../../support/file-modes.ts';

const secrets: Shell['secrets'] = {
  isEncrypted: async () => false,
  protect: async (text) => Buffer.from(text, 'utf8'),
  reveal: async (bytes) => Buffer.from(bytes).toString('utf8'),
};
const defaults = settingsSchema.parse({});

async function folderWith(text: string): Promise<string> {
  const folder = temporaryFolder();
  await writeFile(join(folder, 'settings.json'), text);
  return folder;
}

describe('settings', () => {
  it('survive a restart, and concurrent changes are all saved', async () => {
    const folder = temporaryFolder();
    const store = await SettingsStore.open(folder, secrets);
    await Promise.all([
      store.change({ theme: 'dark' }),
      store.change({ zoom: 1.5 }),
      store.change({ charts: 'table' }),
    ]);
    const again = await SettingsStore.open(folder, secrets);
    expect(again.settings).toEqual({ ...defaults, theme: 'dark', zoom: 1.5, charts: 'table' });
    expectOwnerOnly(join(folder, 'settings.json'));
  });

  it('report which keys changed, and notify no listener if none did', async () => {
    const folder = temporaryFolder();
    const store = await SettingsStore.open(folder, secrets);
    let told = 0;
    store.listen(() => told++);
    expect(await store.change({ theme: 'system', zoom: 2 })).toEqual(['zoom']);
    expect(await store.change({ zoom: 2 })).toEqual([]);
    expect(told).toBe(1);
  });

  it('stay unchanged if they cannot be written', async () => {
    const folder = join(temporaryFolder(), 'app');
    const store = await SettingsStore.open(folder, secrets);
    await rm(folder, { recursive: true });
    await expect(store.change({ zoom: 2 })).rejects.toThrow('ENOENT');
    expect(store.settings).toEqual(defaults);
    await mkdir(folder);
    expect(await store.change({ zoom: 2 })).toEqual(['zoom']);
  });

  it.each(['{"theme": 7', '[]', '7', '', 'null'])(
    'that are not a JSON object (%s) are replaced by the defaults, and the file is kept as .damaged',
    async (text) => {
      const folder = await folderWith(text);
      expect((await SettingsStore.open(folder, secrets)).settings).toEqual(defaults);
      expect(await readFile(join(folder, 'settings.json.damaged'), 'utf8')).toBe(text);
    },
  );

  it('keep their valid values if one value is invalid', async () => {
    const text = '{"theme": "sepia", "zoom": 1.25, "__proto__": {"charts": "table"}}';
    const folder = await folderWith(text);
    expect((await SettingsStore.open(folder, secrets)).settings).toEqual({ ...defaults, zoom: 1.25 });
    expect(await readFile(join(folder, 'settings.json.damaged'), 'utf8')).toBe(text);
  });

  it('with unknown keys from another version are not treated as damaged', async () => {
    const folder = await folderWith('{"zoom": 1.25, "later": true}');
    expect((await SettingsStore.open(folder, secrets)).settings).toEqual({ ...defaults, zoom: 1.25 });
    expect(await readdir(folder)).toEqual(['settings.json']);
  });

  it.runIf(areModesEnforced)('fail to open, instead of being reset, if the file is not readable', async () => {
    const folder = await folderWith('{"zoom": 1.25}');
    await chmod(join(folder, 'settings.json'), 0);
    await expect(SettingsStore.open(folder, secrets)).rejects.toMatchObject({ code: 'no-permission' });
  });
});

it('the hub token is stored in an owner-only file, and not in the settings', async () => {
  const folder = temporaryFolder();
  const store = await SettingsStore.open(folder, secrets);
  await store.setHubToken('hf_planted');
  expectOwnerOnly(join(folder, 'hub-token.bin'));
  expect(await (await SettingsStore.open(folder, secrets)).hubToken()).toBe('hf_planted');
  expect(JSON.stringify([store.answer, store.settings])).not.toContain('planted');
  await store.setHubToken(null);
  expect(await (await SettingsStore.open(folder, secrets)).hubToken()).toBe(null);
});
