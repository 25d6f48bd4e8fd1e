// The entry point of Electron's main process. Each user can run one instance; launching a second brings the first one's window to the
// front.

import { mkdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { app, dialog, protocol } from 'electron';
import { dataFolders, dataRoot } from '../../src-enclave/common/base/data-root.ts';
import { Failure } from '../../src-enclave/common/base/failure.ts';
import { openLog } from '../log/log.ts';
import { privilegedScheme } from './app-protocol.ts';
import { CloisterApp } from './cloister-app.ts';
import { isCheckAsked, runCheck } from './check-program.ts';
import { limitChromium } from './chromium-limits.ts';
import { refuseClientCertificates } from './client-certificates.ts';
import { watchFaults } from './faults.ts';
import { messagesFor } from './messages.ts';

/** Must match `appId` in electron-builder.yml. */
const appId = 'org.cloister.app';

protocol.registerSchemesAsPrivileged([privilegedScheme]);
limitChromium(app);
refuseClientCertificates(app);
// The installer's shortcuts use the same ID. Windows uses it to associate notifications and windows with the app.
app.setAppUserModelId(appId);

/** Shows a startup error in a system dialog, since there is no window yet, and exits. */
function giveUp(error: unknown): void {
  const sentence =
    error instanceof Failure ? error.message : 'Part of the installation is missing or damaged. CL-APP-001';
  dialog.showErrorBox(messagesFor('system', app.getLocale()).cannotStart, sentence);
  app.exit(1);
}

async function start(): Promise<void> {
  const root = resolve(dataRoot(process.env, process.platform, app.getPath('home')));
  const args = process.argv.slice(1);
  if (isCheckAsked(args)) return await runCheck(args, root);
  const chromiumFolder = join(dataFolders(root).app, 'chromium');
  mkdirSync(chromiumFolder, { recursive: true, mode: 0o700 });
  app.setPath('userData', chromiumFolder);
  app.setPath('sessionData', chromiumFolder);
  if (!app.requestSingleInstanceLock()) {
    app.exit(0);
    return;
  }
  watchFaults(app, await openLog(dataFolders(root).app));
  const cloister = new CloisterApp(root);
  await app.whenReady();
  await cloister.open();
}

start().catch(giveUp);
