// Reads release files from the folder or URL where the IT department publishes them. Files are requested by bare name only, so a release
// manifest cannot point anywhere else.

import { createReadStream } from 'node:fs';
import { basename, join } from 'node:path';
import { hasCode } from '../../../src-enclave/common/base/failure.ts';
import type { Updates } from '../../contract/updates.ts';

type Problem = NonNullable<Updates['problem']>;

/** A failed update check or download. The renderer translates its `problem` code into a message. */
export class UpdateFailure extends Error {
  override readonly name = 'UpdateFailure';
  readonly problem: Problem;

  constructor(problem: Problem, options?: ErrorOptions) {
    super(problem, options);
    this.problem = problem;
  }
}

export type ReleaseSource = {
  /**
   * Streams a file by name.
   * @throws UpdateFailure unreachable, nothing-there, also during iteration.
   */
  readonly read: (name: string, signal: AbortSignal) => AsyncIterable<Uint8Array>;
};

/** @param place The update source setting: a URL or a folder. It must not be empty. */
export function releaseSource(place: string, fetchFile: typeof fetch): ReleaseSource {
  const isAddress = /^https?:\/\//i.test(place);
  return {
    read: (name, signal) => {
      if (name === '' || basename(name) !== name || name.includes('\\')) throw new UpdateFailure('damaged');
      return isAddress ? readAddress(place, name, signal, fetchFile) : readFolder(join(place, name), signal);
    },
  };
}

async function* readFolder(path: string, signal: AbortSignal): AsyncIterable<Uint8Array> {
  try {
    for await (const chunk of createReadStream(path, { signal })) yield new Uint8Array(chunk);
  } catch (error) {
    signal.throwIfAborted();
    throw new UpdateFailure(hasCode(error, 'ENOENT') ? 'nothing-there' : 'unreachable', { cause: error });
  }
}

async function* readAddress(
  base: string,
  name: string,
  signal: AbortSignal,
  fetchFile: typeof fetch,
): AsyncIterable<Uint8Array> {
  try {
    const response = await fetchFile(new URL(encodeURIComponent(name), base.replace(/\/*$/, '/')), {
      redirect: 'manual',
      signal,
    });
    if (response.status === 404) throw new UpdateFailure('nothing-there');
    if (response.status !== 200 || response.body === null) throw new UpdateFailure('unreachable');
    yield* response.body;
  } catch (error) {
    signal.throwIfAborted();
    throw error instanceof UpdateFailure ? error : new UpdateFailure('unreachable', { cause: error });
  }
}
