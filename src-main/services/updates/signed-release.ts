// What a release is, in the words of whoever made it: the file that electron-builder writes beside the installers, with their
// names and hashes, and beside that an Ed25519 signature of its bytes. The key that it must be made with came with the
// program that is installed, so nobody between the makers and this computer can put another program in its place.

import { createHash, verify, type KeyObject } from 'node:crypto';
import { createWriteStream } from 'node:fs';
import { Readable, Transform } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { ReleaseSource } from './release-source.ts';
import { UpdateFailure } from './release-source.ts';

const signatureEnding = '.sig';

/** A description has a few hundred bytes. */
const largestBytes = 100_000;
const answerMs = 30_000;
/** A download that says nothing for so long is taken for lost. */
const silenceMs = 60_000;

async function readSmall(source: ReleaseSource, name: string): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of source.read(name, AbortSignal.timeout(answerMs))) {
    size += chunk.length;
    if (size > largestBytes) throw new UpdateFailure('damaged');
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** The text of a file whose signature is right. @throws UpdateFailure. */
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
  /** As the description has it: base64. */
  readonly sha512: string;
  readonly sizeBytes: number;
};

/** Saves a file whose hash is that of the description. @throws UpdateFailure; what the signal's reason is. */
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
