// The login of a hospital's proxy in the app: kept as a secret, and given to the proxy that it is for.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { proxyLoginSchema } from '../../../src-main/contract/settings.ts';
import { proxyWithLogin } from '../../../src-main/services/proxy-login.ts';
import { SettingsStore } from '../../../src-main/services/settings-store.ts';
import type { Shell } from '../../../src-main/services/shell.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const secrets: Shell['secrets'] = {
  isEncrypted: async () => true,
  protect: async (text) => Buffer.from(text).reverse(),
  reveal: async (bytes) => Buffer.from(bytes).reverse().toString(),
};

it('the login is used only for its own proxy, and is not written to the settings file', async () => {
  const folder = temporaryFolder();
  const store = await SettingsStore.open(folder, secrets);
  await store.setProxyLogin(proxyLoginSchema.parse({ proxy: 'proxy.example:3128', name: 'an:na', password: '100%@x' }));
  const again = await SettingsStore.open(folder, secrets);
  expect(again.answer.settings.proxyWithLogin).toBe('http://proxy.example:3128');
  expect(await readFile(join(folder, 'settings.json'), 'utf8')).not.toMatch(/na|100/);
  const through = (address: string) =>
    proxyWithLogin({ proxyOf: async () => address }, () => again.proxyLogin())?.('wss://study.example');
  const { username, password, host } = new URL((await through('http://proxy.example:3128')) ?? '');
  expect([username, password].map(decodeURIComponent)).toEqual(['an:na', '100%@x']);
  expect(host).toBe('proxy.example:3128');
  for (const other of ['http://other.example:3128', 'https://proxy.example:3128', ''])
    expect(await through(other)).toBe(other);
  await again.setProxyLogin(null);
  expect(await through('http://proxy.example:3128')).toBe('http://proxy.example:3128');
});

it.each(['', 'http://', 'http://anna:x@proxy.example:1', 'socks5://proxy.example:1', 'http://proxy.example/x'])(
  'refuses %j as the address of a proxy',
  (proxy) => {
    expect(proxyLoginSchema.safeParse({ proxy, name: 'anna', password: '' }).success).toBe(false);
  },
);
