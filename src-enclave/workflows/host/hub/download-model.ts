// Downloads a model from the hub into one of Cloister's folders. Repeating a call resumes the download at the same commit. The caller
// supplies the fetch function, because Electron's main process and the command line each have their own. Files are checked only against the
// hub's digests; the model store decides whether they form a valid model.

import { createHash } from 'node:crypto';
import { mkdir, readFile, rm } from 'node:fs/promises';
import { dirname, basename, join } from 'node:path';

import { expectRoom, type FreeBytes, freeDiskBytes } from '../../../common/base/disk-space.ts';
import { asFailure, Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { chooseFiles, shardFiles, type ChosenFile } from './choose-files.ts';
import { downloadFile, presentBytes } from './download-file.ts';
import { readState, writeState, type DownloadState } from './download-state.ts';
import { createHubClient, type HubClient, type HubFetch } from './hub-client.ts';
import type { ModelAtHub } from './hub-cache.ts';
import type { HubSubject } from './hub-errors.ts';
import { checkedRevision, parseHubId } from './hub-id.ts';
import { fileUrl, listFiles, resolveCommit, type HubFile } from './hub-listing.ts';
import { patient, type RetryPolicy } from './retry-delay.ts';
import { describeMirror, parseMirror, PUBLIC_HUB } from './mirror.ts';

export type HubRequest = {
  /** The model as `org/name`, `hf:org/name` or the URL of one of its pages. */
  readonly model: string;
  /** A branch, tag or commit. Defaults to the one in the URL, or else to `main`. */
  readonly revision?: string | null;
  /** The path of the .gguf file to use, if the repository holds several. */
  readonly file?: string | null;
  readonly mirror?: string | null;
};

type HubModelId = ModelAtHub & {
  /** The default name for the model. */
  readonly suggestedName: string;
  /** A name for the download folder that is unique to this request. */
  readonly folderName: string;
};

export type HubProgress = {
  /** The file's path in the repository. */
  readonly file: string;
  readonly fileBytes: number;
  readonly fileTotal: number;
  /** The bytes downloaded across all files, including those from earlier attempts. */
  readonly doneBytes: number;
  readonly totalBytes: number;
};

export type HubDownloadOptions = {
  /** The download folder, which is created if necessary. Nothing else may write to it, which `withDownloadFolder` ensures. */
  readonly folder: string;
  readonly fetch: HubFetch;
  /** The access token. It is sent only to the hub's own origin. */
  readonly token?: string | null;
  /** Called for every chunk that arrives. Throttle it if that is too often. */
  readonly onProgress?: (progress: HubProgress) => void;
  /** Called after the configuration and tokenizer have arrived, before the weights. If it throws, the download is aborted. */
  readonly beforeWeights?: (folder: string) => void | Promise<void>;
  readonly freeBytes?: FreeBytes;
  /** How long a server may send nothing. Defaults to one minute. */
  readonly silenceMs?: number;
  /** How often and how to retry when the hub is busy or the connection drops. */
  readonly patience?: Partial<RetryPolicy>;
  readonly signal?: AbortSignal;
};

export type DownloadedModel = {
  /** The path to pass to the model store: the folder, or the .gguf file in it. */
  readonly path: string;
  readonly kind: 'folder' | 'gguf';
  readonly origin: { readonly hub: string; readonly repo: string; readonly revision: string };
};

/**
 * Validates the user's input without using the network.
 * @throws Failure option-invalid.
 */
export function checkHubRequest({ model, revision, file, mirror }: HubRequest): HubModelId {
  const base = parseMirror(mirror ?? PUBLIC_HUB);
  const id = parseHubId(model, base);
  const hub = describeMirror(base);
  const chosenRevision = checkedRevision(revision ?? id.revision ?? 'main');
  const chosenFile = file ?? id.file;
  const name = id.repo.split('/').at(-1) ?? id.repo;
  const digest = createHash('sha256')
    .update(JSON.stringify([hub, chosenRevision, chosenFile]))
    .digest('hex');
  return {
    hub,
    repo: id.repo,
    revision: chosenRevision,
    file: chosenFile,
    suggestedName: chosenFile === null ? name : basename(chosenFile).replace(/\.gguf$/i, ''),
    folderName: `${id.repo.replace('/', '--').toLowerCase()}-${digest.slice(0, 8)}`,
  };
}

/**
 * Downloads a model's files, resuming an interrupted download in the same folder.
 * @throws Failure hub-offline, hub-missing, hub-forbidden, hub-invalid, hub-hash-mismatch, model-pickled, model-unsupported, model-corrupt,
 * option-invalid (several files to choose from, or a malformed token), disk-full, no-permission, cancelled. All except hub-hash-mismatch
 * and hub-invalid keep the downloaded data for the next call.
 */
export async function downloadModel(
  request: HubRequest,
  {
    folder,
    fetch,
    token,
    onProgress,
    beforeWeights,
    freeBytes,
    silenceMs,
    patience: chosen,
    signal,
  }: HubDownloadOptions,
): Promise<DownloadedModel> {
  const id = checkHubRequest(request);
  const mirror = parseMirror(id.hub);
  const subject = { repo: id.repo, revision: id.revision, page: new URL(id.repo, mirror).href };
  const patience = { ...patient, ...chosen };
  const client = createHubClient({
    fetch,
    mirror,
    token: checkedToken(token ?? null),
    signal,
    silenceMs: silenceMs ?? 60_000,
    patience,
  });
  try {
    await mkdir(folder, { recursive: true });
    const { state, files } = await begin(client, subject, folder, id);
    // The folder is named after the commit, so that files from different commits never mix.
    const target = join(folder, state.commit);
    await mkdir(target, { recursive: true });
    const fetchFiles = createFetcher({ client, patience, subject, folder, target, state, signal, onProgress });
    const choice = chooseFiles(files, id.repo, id.file);
    const { index } = choice;
    const light = [...(index === null ? [] : [index]), ...choice.small];
    let { weights } = choice;
    if (index !== null) {
      await fetchFiles([index], totalOf([index]), 0);
      weights = shardFiles(await readFile(join(target, index.name), 'utf8'), files, id.repo);
    }
    const totalBytes = totalOf([...light, ...weights]);
    const missingBytes = totalBytes - (await presentOf(target, [...light, ...weights]));
    await expectRoom(folder, missingBytes, `Downloading ${id.repo}`, freeBytes ?? freeDiskBytes);
    await fetchFiles(light, totalBytes, 0);
    if (choice.kind === 'folder') await beforeWeights?.(target);
    await fetchFiles(weights, totalBytes, totalOf(light));
    const [gguf] = choice.kind === 'gguf' ? weights : [];
    return {
      path: gguf === undefined ? target : join(target, gguf.name),
      kind: choice.kind,
      origin: { hub: id.hub, repo: id.repo, revision: state.commit },
    };
  } catch (error) {
    throw asFailure(error, `downloading ${id.repo}`, 'try again to resume the download');
  }
}

type Beginning = { readonly state: DownloadState; readonly files: readonly HubFile[] };

/** Returns the commit and its files. A resumed download keeps its commit; otherwise the revision is resolved now. */
async function begin(client: HubClient, subject: HubSubject, folder: string, id: HubModelId): Promise<Beginning> {
  const identity = { hub: id.hub, repo: id.repo, revision: id.revision };
  const earlier = await readState(folder, identity);
  if (earlier !== null) {
    try {
      return { state: earlier, files: await listFiles(client, subject, earlier.commit) };
    } catch (error) {
      // The commit may no longer exist if the repository's history was rewritten. In that case, start again.
      if (!(error instanceof Failure) || error.code !== 'hub-missing') throw error;
    }
  }
  const commit = await resolveCommit(client, subject);
  const files = await listFiles(client, subject, commit);
  if (earlier !== null && earlier.commit !== commit)
    await rm(join(folder, earlier.commit), { recursive: true, force: true });
  const state: DownloadState = { version: 1, ...identity, commit, tags: {} };
  await writeState(folder, state);
  return { state, files };
}

type FetcherParts = {
  readonly client: HubClient;
  readonly patience: RetryPolicy;
  readonly subject: HubSubject;
  readonly folder: string;
  readonly target: string;
  readonly state: DownloadState;
  readonly signal: AbortSignal | undefined;
  readonly onProgress: HubDownloadOptions['onProgress'];
};
type Fetcher = (files: readonly ChosenFile[], totalBytes: number, bytesBefore: number) => Promise<void>;

/** Returns a function that downloads files one at a time and saves their entity tags in the download state. */
function createFetcher(parts: FetcherParts): Fetcher {
  const { client, patience, subject, folder, target, state, signal, onProgress } = parts;
  let { tags } = state;
  return async (files, totalBytes, bytesBefore) => {
    let finished = bytesBefore;
    for (const { file, name } of files) {
      await mkdir(dirname(join(target, name)), { recursive: true });
      await downloadFile(client, {
        file,
        url: fileUrl(client.mirror, subject.repo, state.commit, file.path),
        subject: { ...subject, file: file.path },
        patience,
        path: join(target, name),
        tag: tags[name] ?? null,
        onTag: async (tag) => {
          tags = { ...tags, [name]: tag };
          await writeState(folder, { ...state, tags });
        },
        onBytes: (fileBytes) =>
          onProgress?.({
            file: file.path,
            fileBytes,
            fileTotal: file.sizeBytes,
            doneBytes: finished + fileBytes,
            totalBytes,
          }),
        signal,
      });
      finished += file.sizeBytes;
    }
  };
}

function totalOf(files: readonly ChosenFile[]): number {
  return files.reduce((sum, { file }) => sum + file.sizeBytes, 0);
}

async function presentOf(target: string, files: readonly ChosenFile[]): Promise<number> {
  const sizes = await Promise.all(files.map(({ name }) => presentBytes(join(target, name))));
  return sizes.reduce((sum, size) => sum + size, 0);
}

/** @throws Failure option-invalid, with a message that does not include the token. */
function checkedToken(token: string | null): string | null {
  if (token === null || /^[\x21-\x7e]{1,4096}$/.test(token)) return token;
  throw failureFor('option-invalid', 'hubTokenInvalid');
}
