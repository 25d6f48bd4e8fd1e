// Downloads one model file from the hub to NAME.part, resuming any earlier attempt. The file is renamed to NAME only once its digest
// matches the listing, so a file with the final name can be relied on.

import { createHash, type Hash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open, rm, stat, writeFile } from 'node:fs/promises';

import { Failure, throwIfCancelled } from '../../../common/base/failure.ts';
import { rename } from '../../../common/base/rename.ts';
import { writeAll } from '../../../common/base/write-all.ts';
import { failureFor, failureMessage } from '../../../common/i18n/failure-messages.ts';
import type { HubClient, HubResponse } from './hub-client.ts';
import { LostConnection, type HubSubject } from './hub-errors.ts';
import type { HubFile } from './hub-listing.ts';
import { waitForHub, type RetryPolicy } from './retry-delay.ts';

type FileDownload = {
  readonly file: HubFile;
  readonly url: URL;
  readonly subject: HubSubject;
  readonly patience: RetryPolicy;
  /** The file's final path, without the .part suffix. */
  readonly path: string;
  /** The entity tag (ETag) under which an earlier attempt downloaded the .part file. Null if there is none. */
  readonly tag: string | null;
  readonly onTag: (tag: string) => Promise<void>;
  readonly onBytes: (doneBytes: number) => void;
  readonly signal: AbortSignal | undefined;
};

const partOf = (path: string): string => `${path}.part`;

export async function presentBytes(path: string): Promise<number> {
  const whole = await sizeOf(path);
  return whole ?? (await sizeOf(partOf(path))) ?? 0;
}

/** @throws Failure from the hub client, or hub-hash-mismatch. File system errors are passed on unchanged. */
export async function downloadFile(client: HubClient, download: FileDownload): Promise<void> {
  const { file, path, patience, onBytes, signal } = download;
  const part = partOf(path);
  if ((await sizeOf(path)) === file.sizeBytes) {
    onBytes(file.sizeBytes);
    return;
  }
  const progress = await continuePart(part, file, signal);
  onBytes(progress.done);
  if (file.sizeBytes === 0) await writeFile(part, '');
  // Only attempts without any progress count towards the retry limit. A transfer that breaks off after delivering bytes is always resumed.
  for (let tries = 0; progress.done < file.sizeBytes;) {
    const before = progress.done;
    try {
      await transfer(client, download, progress);
    } catch (error) {
      if (error instanceof Failure && error.code === 'hub-invalid') await rm(part, { force: true });
      tries = progress.done > before ? 0 : tries + 1;
      if (!(error instanceof LostConnection) || tries > patience.maxRetries) throw error;
      if (tries > 0) await waitForHub(patience, tries - 1, { status: null, headers: null }, signal);
    }
  }
  if (progress.hash.digest('hex') !== file.digest.hex) {
    await rm(part, { force: true });
    throw failureFor('hub-hash-mismatch', 'hubChecksumDiffers', { name: nameOf(file) });
  }
  await rename(part, path);
}

type Progress = { done: number; hash: Hash; tag: string | null; mayContinue: boolean };

async function continuePart(part: string, file: HubFile, signal: AbortSignal | undefined): Promise<Progress> {
  const progress: Progress = { done: 0, hash: startHash(file), tag: null, mayContinue: true };
  const size = (await sizeOf(part)) ?? 0;
  if (size === 0 || size > file.sizeBytes) {
    await rm(part, { force: true });
    return progress;
  }
  for await (const chunk of createReadStream(part, { highWaterMark: 1 << 20 })) {
    throwIfCancelled(signal);
    progress.hash.update(chunk);
    progress.done += chunk.length;
  }
  return progress;
}

async function transfer(client: HubClient, download: FileDownload, progress: Progress): Promise<void> {
  const { file, url, subject, path, onBytes, signal } = download;
  const response = await client.get(url, subject, rangeHeaders(download, progress));
  const isContinued = response.status === 206 && startsAt(response, progress.done, file.sizeBytes);
  if (!isContinued && response.status !== 200) {
    await response.discard();
    // The server's range response is unusable, so request the whole file once more.
    if (!progress.mayContinue) throw notAsListed(file);
    progress.mayContinue = false;
    await transfer(client, download, progress);
    return;
  }
  if (!isContinued) Object.assign(progress, { done: 0, hash: startHash(file) });
  const target = await open(partOf(path), isContinued ? 'r+' : 'w');
  try {
    progress.tag = strongTag(response.headers.get('etag'));
    if (progress.tag !== null && progress.tag !== download.tag) await download.onTag(progress.tag);
    onBytes(progress.done);
    for await (const chunk of response.chunks()) {
      throwIfCancelled(signal);
      if (progress.done + chunk.byteLength > file.sizeBytes) throw notAsListed(file);
      await writeAll(target, chunk, progress.done);
      progress.hash.update(chunk);
      progress.done += chunk.byteLength;
      onBytes(progress.done);
    }
    // If a body with a Content-Length ended normally, the server has no more bytes to send.
    if (progress.done < file.sizeBytes && response.headers.has('content-length')) throw notAsListed(file);
    if (progress.done < file.sizeBytes)
      throw new LostConnection(failureMessage('hubDownloadLost', { name: nameOf(file) }));
    await target.sync();
  } finally {
    await response.discard();
    await target.close();
  }
}

function rangeHeaders({ tag }: FileDownload, progress: Progress): Readonly<Record<string, string>> {
  if (progress.done === 0 || !progress.mayContinue) return {};
  const known = progress.tag ?? tag;
  const range = { range: `bytes=${progress.done}-` };
  // Without an entity tag, the final digest still detects a mix of two versions of the file.
  return known === null ? range : { ...range, 'if-range': known };
}

function startsAt({ headers }: HubResponse, offset: number, sizeBytes: number): boolean {
  const encoding = headers.get('content-encoding') ?? 'identity';
  const range = /^bytes (\d+)-\d+\/(\d+|\*)$/.exec(headers.get('content-range') ?? '');
  const isWhole = range?.[2] === '*' || Number(range?.[2]) === sizeBytes;
  return encoding === 'identity' && range !== null && Number(range[1]) === offset && isWhole;
}

// A weak entity tag does not guarantee identical bytes and must not be used in If-Range.
function strongTag(tag: string | null): string | null {
  return tag !== null && /^"[\x21\x23-\x7e]{0,400}"$/.test(tag) ? tag : null;
}

function startHash({ digest, sizeBytes }: HubFile): Hash {
  if (digest.kind === 'sha256') return createHash('sha256');
  return createHash('sha1').update(`blob ${sizeBytes}\0`);
}

async function sizeOf(path: string): Promise<number | null> {
  const found = await stat(path).catch(() => null);
  return found?.isFile() === true ? found.size : null;
}

function nameOf({ path }: HubFile): string {
  return path.split('/').at(-1) ?? path;
}

function notAsListed(file: HubFile): Failure {
  return failureFor('hub-invalid', 'hubSizeDiffers', { name: nameOf(file) });
}
