// Sends saved files to the browser as attachments, and saved folders as zip files. The page names a download by a random ticket, never by
// a path, and a ticket is valid only in the session in which the file was saved.

import { randomBytes } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { lstat, readdir } from 'node:fs/promises';
import type { ServerResponse } from 'node:http';
import { basename, dirname, join, relative } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import { openAttachment, sendPage, type PlainPage } from './responses.ts';

const missingPage: PlainPage = {
  title: 'This download is not available',
  sentences: ['The file was moved or deleted, or it was saved in an earlier session. Save it again in Cloister.'],
};

export class Downloads {
  readonly #paths = new Map<string, string>();

  /** Returns the ticket with which the page can download a saved file or folder. */
  offer(path: string): string {
    const ticket = randomBytes(24).toString('base64url');
    this.#paths.set(ticket, path);
    return ticket;
  }

  /** Invalidates all tickets. The files are kept. */
  clear(): void {
    this.#paths.clear();
  }

  async send(ticket: string, response: ServerResponse): Promise<void> {
    const path = this.#paths.get(ticket);
    // Symbolic links are never followed, because the enclave could use one to expose a file outside its confinement.
    const found = path === undefined ? null : await lstat(path).catch(() => null);
    if (path !== undefined && found?.isFile() === true) {
      openAttachment(response, basename(path), found.size);
      await pipeline(createReadStream(path), response);
    } else if (path !== undefined && found?.isDirectory() === true) await sendZip(path, response);
    else sendPage(response, 404, missingPage);
  }
}

/** Streams a folder without compressing it, because model weights hardly shrink. A read error makes the browser's download fail. */
async function sendZip(folder: string, response: ServerResponse): Promise<void> {
  const listed = await readdir(folder, { recursive: true, withFileTypes: true });
  const paths = [folder, ...listed.map(({ parentPath, name }) => join(parentPath, name))];
  const entries = await Promise.all(paths.map(async (path) => ({ path, stats: await lstat(path) })));
  if (entries.some(({ stats }) => !stats.isFile() && !stats.isDirectory())) {
    sendPage(response, 404, missingPage);
    return;
  }
  const closed = new AbortController();
  const fail = (): void => void response.destroy();
  const zip = new ZipFile().on('error', fail);
  try {
    for (const { path, stats } of entries) {
      const name = relative(dirname(folder), path);
      const { mtime, mode, size } = stats;
      if (stats.isDirectory()) zip.addEmptyDirectory(name, { mtime, mode });
      else
        zip.addReadStreamLazy(name, { mtime, mode, size, compress: false }, (use) =>
          use(null, createReadStream(path, { signal: closed.signal }).on('error', fail)),
        );
    }
    zip.end();
    openAttachment(response, `${basename(folder)}.zip`, null);
    await pipeline(zip.outputStream, response);
  } finally {
    // yazl does not close the file that it is reading when the user cancels the download.
    closed.abort();
  }
}
