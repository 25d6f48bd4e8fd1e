// Saves a file generated in the renderer as a browser download. In Electron, the main process decides whether to allow it and where it
// goes.

export function startDownload(url: string, name: string): void {
  const anchor = document.createElement('a');
  anchor.href = url;
  anchor.download = name;
  anchor.click();
}

/** @param name A file name without a folder. The main process checks its extension. */
export function saveFile(name: string, content: Blob): void {
  const url = URL.createObjectURL(content);
  startDownload(url, name);
  // Once the download has started it holds its own reference to the data, so the URL can be revoked.
  setTimeout(() => URL.revokeObjectURL(url), 10_000);
}
