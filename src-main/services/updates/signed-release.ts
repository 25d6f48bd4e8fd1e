// Verifies releases. A release has a manifest, in which electron-builder lists the installers' names and hashes, and a detached Ed25519
// signature of that manifest. The public key ships with the installed app, so nobody between the publisher and this computer can substitute
// another program.

import { createHash, verify, type KeyObject } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { Readable, Transform } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { ReleaseSource } from './release-source.ts';
import { UpdateFailure } from './release-source.ts';

const signatureEnding = '.sig';

/** The size limit for a manifest or signature. A real manifest has a few hundred bytes. */
const maxManifestBytes = 100_000;
const responseTimeoutMs = 30_000;
/** A download that receives no data for this long is aborted. */
const silenceMs = 60_000;

async function readSmall(source: ReleaseSource, name: string): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of source.read(name, AbortSignal.timeout(responseTimeoutMs))) {
    size += chunk.length;
    if (size > maxManifestBytes) throw new UpdateFailure('damaged');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/**
 * Reads a file, verifies its signature and returns its text.
 * @throws UpdateFailure.
 */
export async function readSigned(source: ReleaseSource, name: string, key: KeyObject): Promise<string> {
  const bytes = await readSmall(source, name);
  const signature = await readSmall(source, name + signatureEnding).catch((error: unknown) => {
    if (error instanceof UpdateFailure && error.problem === 'nothing-there') throw new UpdateFailure('not-signed');
    throw error;
  });
  if (!verify(null, bytes, key, signature)) throw new UpdateFailure('not-signed');
  return bytes.toString('utf8');
}

type Wanted = {
  readonly name: string;
  /** The expected SHA-512 from the manifest, in base64. */
  readonly sha512: string;
  readonly sizeBytes: number;
};

/**
 * Downloads a file to `path` and verifies its hash against the manifest's.
 * @throws UpdateFailure, or the signal's abort reason.
 */
export async function saveRelease(
  source: ReleaseSource,
  { name, sha512, sizeBytes }: Wanted,
  path: string,
  { signal, onFraction }: { readonly signal: AbortSignal; readonly onFraction: (fraction: number) => void },
): Promise<void> {
  const hash = createHash('sha512');
  const silence = new AbortController();
  const either = AbortSignal.any([signal, silence.signal]);
  const listen = (): NodeJS.Timeout => setTimeout(() => silence.abort(new UpdateFailure('unreachable')), silenceMs);
  let timer = listen();
  let size = 0;
  const measure = new Transform({
    transform(chunk: Uint8Array, _encoding, done) {
      clearTimeout(timer);
      timer = listen();
      hash.update(chunk);
      size += chunk.length;
      onFraction(Math.min(1, size / sizeBytes));
      done(null, chunk);
    },
  });
  try {
    await pipeline(Readable.from(source.read(name, either)), measure, createWriteStream(path), { signal: either });
  } catch (error) {
    either.throwIfAborted();
    throw error;
  } finally {
    clearTimeout(timer);
  }
  if (hash.digest('base64') !== sha512) throw new UpdateFailure('damaged');
}
