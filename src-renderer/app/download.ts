// Downloads what the browser shell has saved. In Electron a saved file has no download ticket, so these functions do nothing.

import type { Saved } from '../../src-main/contract/index.ts';
import { startDownload } from '../components/charts/save-file.ts';

export function downloadSaved({ download }: Saved): void {
  // The empty name lets the response name the file.
  if (download !== undefined) startDownload(`/download/${encodeURIComponent(download)}`, '');
}

/** Downloads a file that was announced to every open tab. The first tab takes a lock and keeps it, so the file is downloaded once. */
export function downloadInOneTab(saved: Saved): void {
  if (saved.download === undefined) return;
  void navigator.locks.request(saved.download, { ifAvailable: true }, async (lock) => {
    if (lock === null) return;
    downloadSaved(saved);
    await new Promise(() => {});
  });
}
