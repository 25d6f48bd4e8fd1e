import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { setStartAtLogin } from '../../../src-main/electron/login-item.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const appIn = (folder: string) => ({
  isPackaged: true,
  getLoginItemSettings: () => ({ status: 'enabled' }),
  getPath: () => folder,
  setLoginItemSettings: vi.fn<() => void>(),
});

it('writes and removes an autostart file on Linux, in which the path stays one argument', async () => {
  const app = appIn(temporaryFolder());
  const file = join(app.getPath(), 'autostart/cloister.desktop');
  const linux = (APPIMAGE: string) => ({ platform: 'linux', execPath: '/mount/cloister', env: { APPIMAGE } }) as const;
  await setStartAtLogin(app, linux('/my $apps/100%/"a"'), true);
  expect(readFileSync(file, 'utf8').split('\n')).toContain(String.raw`Exec="/my \\$apps/100%%/\\"a\\""`);
  await setStartAtLogin(app, linux('/a'), false);
  await expect(setStartAtLogin(app, linux('/a\nExec=b'), true)).rejects.toMatchObject({ code: 'option-invalid' });
  expect(existsSync(file)).toBe(false);
});

it.each(['win32', 'darwin'] as const)('uses Electron’s login item settings on %s', async (platform) => {
  const app = appIn(temporaryFolder());
  await setStartAtLogin(app, { platform, execPath: 'cloister', env: {} }, true);
  expect(app.setLoginItemSettings).toHaveBeenCalledWith({ openAtLogin: true });
});

it('reports that macOS has not enabled the login item', async () => {
  const app = { ...appIn(temporaryFolder()), getLoginItemSettings: () => ({ status: 'requires-approval' }) };
  await expect(setStartAtLogin(app, { platform: 'darwin', execPath: 'cloister', env: {} }, true)).rejects.toThrow(
    /Login Items/,
  );
});
