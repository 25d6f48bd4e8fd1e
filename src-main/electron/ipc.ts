// Routes the window's IPC calls to the services. A call is rejected unread unless it comes from our own page in the main frame of our own
// window.

import { ipcMain, type BrowserWindow, type IpcMainInvokeEvent } from 'electron';
import type { Reply } from '../../src-enclave/common/ipc/contract.ts';
import type { AppServices } from '../services/app-services.ts';
import { callChannel, dropChannel, notifyChannel } from './channels.ts';
import { isTrustedSender } from './security.ts';

const refusal: Reply = { ok: false, code: 'not-allowed', detail: 'Only Cloister’s own window may make this request.' };

const noFile: Reply = { ok: false, code: 'ticket-unknown', detail: 'The dropped file no longer exists.' };

function isFrom(window: BrowserWindow | null, { sender, senderFrame }: IpcMainInvokeEvent): boolean {
  return isTrustedSender({
    isOwnWindow: window !== null && !window.isDestroyed() && sender === window.webContents,
    isMainFrame: senderFrame !== null && senderFrame.parent === null,
    url: senderFrame?.url ?? null,
  });
}

/**
 * Starts serving the window's calls and forwarding the services' notifications to it. Calls that arrive before the services are ready wait
 * for them.
 */
export function serveWindow(currentWindow: () => BrowserWindow | null, services: Promise<AppServices>): void {
  ipcMain.handle(callChannel, async (event, name: unknown, input: unknown): Promise<Reply> => {
    if (!isFrom(currentWindow(), event)) return refusal;
    return (await services).dispatch(name, input);
  });
  ipcMain.handle(dropChannel, async (event, path: unknown): Promise<Reply> => {
    if (!isFrom(currentWindow(), event)) return refusal;
    // A `File` that the page constructed itself has no path.
    if (typeof path !== 'string' || path === '') return noFile;
    try {
      return { ok: true, value: await (await services).issueTicket(path, false) };
    } catch {
      return noFile;
    }
  });
  void services.then(({ listen }) =>
    listen((name, payload) => {
      const window = currentWindow();
      if (window !== null && !window.isDestroyed() && !window.webContents.isCrashed())
        window.webContents.send(notifyChannel, name, payload);
    }),
  );
}
