// Stores a browser's download as a user would: a file as it is, and a zip file unpacked.

import { createWriteStream } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { Download } from '@playwright/test';
import { fromBufferPromise } from 'yauzl';

export async function storeDownload(download: Download, folder: string): Promise<void> {
  const name = download.suggestedFilename();
  if (!name.endsWith('.zip')) return await download.saveAs(join(folder, name));
  const zip = await fromBufferPromise(await readFile(await download.path()));
  for await (const entry of zip.eachEntry()) {
    if (entry.fileName.endsWith('/')) continue;
    const path = join(folder, entry.fileName);
    await mkdir(dirname(path), { recursive: true });
    await pipeline(await zip.openReadStreamPromise(entry), createWriteStream(path));
  }
}
