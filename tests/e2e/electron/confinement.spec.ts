// Confinement in a utility process of the real app, where Chromium's network service is one more way out.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { builtProgram } from '../../support/built-programs.ts';
import { allRefused, allWork, surroundingsIn } from '../../support/confinement.ts';
import { expect, test, withApp } from '../app/app-fixture.ts';

test(
  'a utility process and its workers cannot open a socket or a file outside their sandbox',
  { tag: '@electron-smoke' },
  async () => {
    test.skip(process.platform !== 'linux', 'seccomp and Landlock are of Linux');
    const folder = mkdtempSync(join(tmpdir(), 'cloister-test-'));
    const { args, close } = await surroundingsIn(folder);
    await withApp(async ({ electron, page }) => {
      const tried = async (rule: string): Promise<unknown> =>
        await electron?.electron.evaluate(
          async ({ utilityProcess }, given) => {
            const child = utilityProcess.fork(given.program, given.args, { env: { CLOISTER_CONFINEMENT: given.rule } });
            const said = await new Promise((resolve) => child.once('message', resolve).once('exit', resolve));
            child.kill();
            return said;
          },
          { program: builtProgram('confined-program'), args, rule },
        );
      const closed = { isNetworkClosed: true, areFilesClosed: true };
      expect(await tried('')).toMatchObject({ found: closed, here: allRefused, inWorker: allRefused });
      expect(await tried('off')).toMatchObject({ here: allWork, inWorker: allWork });

      await page.evaluate(() => (window.location.hash = '#/trust/computer'));
      await expect(page.getByText('A test confirmed that the isolated process cannot open connections')).toBeVisible();
      await expect(
        page.getByText('A test confirmed that the isolated process can open only its own files'),
      ).toBeVisible();

      // Without the dead end that main sets, the process finds the way through Chromium and says so.
      await electron?.electron.evaluate(async ({ app }) => await app.setProxy({ mode: 'direct' }));
      expect(await tried('')).toMatchObject({ found: { isNetworkClosed: false }, here: allRefused });
    }).finally(() => {
      close();
      rmSync(folder, { recursive: true, force: true });
    });
  },
);
