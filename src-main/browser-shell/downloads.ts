// Sends saved files to the browser as attachments, and saved folders as zip files. The page names a download by a random ticket, never by
// a path, and a ticket is valid only in the session in which the file was saved. A saved file is a plain copy that no withdrawal reaches, so
// it is deleted after its download.

import { randomBytes } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { lstat, readdir, rm } from 'node:fs/promises';
import type { ServerResponse } from 'node:http';
import { basename, dirname, join, relative } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import { openAttachment, sendPage, type PlainPage } from './responses.ts';

const missingPage: PlainPage = {
  title: 'This download is not available',
  sentences: ['The file has already been downloaded, or it was saved too long ago. Save it again in Cloister.'],
};

/** A file that no page has downloaded is deleted after this time. */
const maxWaitMs = 3_600_000;

type Offer = { readonly path: string; readonly expiry: NodeJS.Timeout; readonly onDeleted: () => void };

export class Downloads {
  /** Holds the files until they are downloaded. It is created on demand. */
  readonly folder: string;
  readonly #offers = new Map<string, Offer>();

  constructor(folder: string) {
    this.folder = folder;
  }

  /** Returns the ticket with which the page can download a saved file or folder once. */
  offer(path: string, onDeleted = (): void => {}): string {
    const ticket = randomBytes(24).toString('base64url');
    const expiry = setTimeout(() => void this.#delete(ticket), maxWaitMs).unref();
    this.#offers.set(ticket, { path, expiry, onDeleted });
    return ticket;
  }

  /** Invalidates all tickets, and deletes their files. */
  async clear(): Promise<void> {
    await Promise.all([...this.#offers.keys()].map((ticket) => this.#delete(ticket)));
  }

  /** Deletes what an earlier launch has left. Call it only if no other process is using the data folder. */
  async removeLeftovers(): Promise<void> {
    await rm(this.folder, { recursive: true, force: true });
  }

  /** An interrupted download keeps its ticket, so that the browser can try again. */
  async send(ticket: string, response: ServerResponse): Promise<void> {
    const path = this.#offers.get(ticket)?.path;
    // Symbolic links are never followed, because the enclave could use one to expose a file outside its confinement.
    const found = path === undefined ? null : await lstat(path).catch(() => null);
    if (path !== undefined && found?.isFile() === true) {
      openAttachment(response, basename(path), found.size);
      // Without `end`, a browser that has all bytes could disconnect during the read that finds the file's end, and seem to have failed.
      await pipeline(createReadStream(path, { end: Math.max(0, found.size - 1) }), response);
    } else if (path !== undefined && found?.isDirectory() === true) await sendZip(path, response);
    else sendPage(response, 404, missingPage);
    await this.#delete(ticket);
  }

  async #delete(ticket: string): Promise<void> {
    const offer = this.#offers.get(ticket);
    if (offer === undefined) return;
    this.#offers.delete(ticket);
    clearTimeout(offer.expiry);
    offer.onDeleted();
    // Anything that cannot be deleted now is retried at the next launch.
    await rm(offer.path, { recursive: true, force: true }).catch(() => {});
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
