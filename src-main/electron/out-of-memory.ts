// Detects utility processes that ran out of memory. Electron reports this separately from the process's exit event and without a process
// ID, so each report is stored and attributed to the next process whose exit handler asks.

import type { App } from 'electron';

/** Electron's service name for processes started by `utilityProcess.fork`. */
const nodeService = 'node.mojom.NodeService';

/** Returns a function that returns true once for each out-of-memory exit. Call this before forking any process. */
export function watchOutOfMemoryExits(app: App): () => boolean {
  let deaths = 0;
  app.on('child-process-gone', (_event, { type, reason, serviceName }) => {
    if (type === 'Utility' && reason === 'oom' && serviceName === nodeService) deaths++;
  });
  return () => {
    const hasDied = deaths > 0;
    if (hasDied) deaths--;
    return hasDied;
  };
}
