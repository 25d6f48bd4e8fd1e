// Electron's preload script. It runs in a sandboxed, isolated context and exposes a bridge that forwards calls and notifications without
// interpreting them.

import { contextBridge, ipcRenderer, webUtils } from 'electron';
import type { Bridge } from '../contract/index.ts';
import { callChannel, dropChannel, notifyChannel } from '../electron/channels.ts';

const listeners = new Set<(name: string, payload: unknown) => void>();

ipcRenderer.on(notifyChannel, (_event, name: string, payload: unknown) => {
  for (const listener of listeners) listener(name, payload);
});

const bridge: Bridge = {
  call: (name, input) => ipcRenderer.invoke(callChannel, name, input),
  listen: (listener) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  },
};

contextBridge.exposeInMainWorld('cloister', bridge);
// Lets the page exchange a dropped file for an opaque handle (a ticket). The file's path goes only to the main process.
contextBridge.exposeInMainWorld('cloisterFiles', {
  ticket: (file: File): Promise<unknown> => ipcRenderer.invoke(dropChannel, webUtils.getPathForFile(file)),
});
