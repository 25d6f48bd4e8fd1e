// Writes uncaught errors and crashes of Electron's processes to the redacted log. Nothing is sent anywhere. The app keeps going, because
// runs live in another process and the window can be reloaded.

import type { App } from 'electron';
import type { Log } from '../log/log.ts';

export function watchFaults(app: App, log: Log): void {
  process.on('uncaughtException', (error) => log.bug('main', error));
  process.on('unhandledRejection', (error) => log.bug('main-promise', error));
  app.on('render-process-gone', (_event, _contents, { reason, exitCode }) =>
    log.warn('window-gone', { reason, exitCode }),
  );
  app.on('child-process-gone', (_event, { type, reason, exitCode }) =>
    log.warn('child-gone', { type, reason, exitCode }),
  );
}
