// Implements `cloister model add`, which copies a model from this computer or downloads it from a model hub; it is loaded only when the
// command runs. After Ctrl-C, a download can be resumed with the same command, and a copy leaves nothing behind. The access token comes
// from a file or the environment, never from the command line, which other users of the machine can see.

import { existsSync } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';

import { dataFolders } from '../../../common/base/data-root.ts';
import { Failure } from '../../../common/base/failure.ts';
import { checkHubRequest, type HubRequest } from '../../../workflows/host/hub/download-model.ts';
import { isHubId, isHubName } from '../../../workflows/host/hub/hub-id.ts';
import { hubSilenceMs, withoutDownload } from '../../../workflows/host/hub/hub-cache.ts';
import { withDownloadFolder } from '../../../workflows/host/hub/partial-downloads.ts';
import { expectUsable } from '../../../ml/model/expect-usable.ts';
import type { CatalogueAddOptions, ModelSummary } from '../../../ml/model/store/model-catalogue.ts';
import { plural } from '../../../reports/format.ts';
import type { Invocation, GivenFlags } from '../invocation.ts';
import type { CliContext } from '../cli-context.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { watchInterrupts } from '../interrupts.ts';
import { reportError } from '../report-error.ts';
import { shellWord } from './run-to-end.ts';
import { createTransferPresenter, type TransferPresenter } from '../transfer-presenter.ts';

type Work = {
  readonly context: CliContext;
  readonly presenter: TransferPresenter;
  readonly signal: AbortSignal;
};

type HubFlags = { readonly request: HubRequest; readonly tokenFile: string | null };

const hubFlags = ['revision', 'file', 'mirror', 'tokenFile'] as const;
const MAX_TOKEN_FILE_BYTES = 10_000;

/**
 * Adds a model to the store. Errors are reported with `reportError` and returned as an exit code.
 * @param model A path or a hub id, as the user typed it.
 */
export async function addModel(model: string, { given, isJson, context, print }: Invocation): Promise<ExitCode> {
  const presenter = createTransferPresenter(context, isJson);
  const watch = watchInterrupts(context, () => presenter.note('Stopping. Press Ctrl-C again to quit immediately.'));
  const work = { context, presenter, signal: watch.signal };
  const isHub = isHubId(model) || (isHubName(model) && !existsSync(model));
  try {
    const name = textOf(given, 'name');
    const added = isHub
      ? await addFromHub(hubFlagsOf(model, given, context), name, work)
      : await addFromPath(model, given, name, work);
    presenter.close();
    print({ model: added }, `Added ${added.name}. Use it with: --model ${added.name}`);
    return exitCodes.ok;
  } catch (error) {
    presenter.close();
    const isCancelled = error instanceof Failure && error.code === 'cancelled';
    const hint = isHub
      ? `The partial download is kept. To resume, run: ${commandOf(model, given)}`
      : 'The model was not added.';
    return reportError(error, context, isJson, 'running cloister model add', isCancelled ? hint : null);
  } finally {
    watch.stop();
  }
}

async function addFromPath(
  path: string,
  given: GivenFlags,
  name: string | null,
  { context, presenter, signal }: Work,
): Promise<ModelSummary> {
  const stray = hubFlags.find((flag) => given[flag] !== undefined);
  if (stray !== undefined)
    throw new Failure(
      'option-invalid',
      `--${stray === 'tokenFile' ? 'token-file' : stray} applies only to models from the hub. Remove it, or specify the model as org/name.`,
    );
  const models = await context.commands.openModels(context.storeRoot);
  return models.add(path, { ...(name === null ? {} : { name }), ...copying(basename(path), presenter), signal });
}

async function addFromHub(
  { request, tokenFile }: HubFlags,
  name: string | null,
  { context, presenter, signal }: Work,
): Promise<ModelSummary> {
  const id = checkHubRequest(request);
  const token = await readToken(tokenFile, context.environment);
  const models = await context.commands.openModels(context.storeRoot);
  // Check the name first, so that a conflict is reported before the download.
  const chosenName = models.freeName(name ?? undefined, id.suggestedName);
  const cached = await withoutDownload(context.environment, id);
  if (cached !== null) {
    const { path, origin } = cached;
    presenter.note(`Using ${id.repo} (${origin.revision.slice(0, 12)}) from the local hub cache.`);
    return await models.add(path, { name: chosenName, origin, ...copying(id.repo, presenter), signal });
  }
  const folder = join(dataFolders(context.dataRoot).downloads, id.folderName);
  return await withDownloadFolder({ folder, repo: id.repo }, async () => {
    presenter.note(`Downloading ${id.repo} from ${id.hub}.`);
    const { path, origin } = await context.commands.downloadModel(request, {
      folder,
      token,
      onProgress: ({ file, doneBytes, totalBytes }) =>
        presenter.show({ phase: 'downloading', file, doneBytes, totalBytes }),
      beforeWeights: expectUsable,
      silenceMs: hubSilenceMs(context.environment),
      patience: {
        onWait: ({ seconds, status }) => {
          const why = status === null ? 'The connection was interrupted' : `The hub is busy (status ${status})`;
          presenter.note(`${why}. Retrying in ${plural(seconds, 'second', 'seconds')}.`);
        },
      },
      signal,
    });
    return await models.add(path, { name: chosenName, origin, move: true, ...copying(id.repo, presenter), signal });
  });
}

function copying(file: string, presenter: TransferPresenter): Pick<CatalogueAddOptions, 'onProgress'> {
  return { onProgress: (progress) => presenter.show({ ...progress, file }) };
}

function hubFlagsOf(model: string, given: GivenFlags, { environment }: CliContext): HubFlags {
  return {
    request: {
      model,
      revision: textOf(given, 'revision'),
      file: textOf(given, 'file'),
      mirror: textOf(given, 'mirror') ?? (environment['HF_ENDPOINT'] || null),
    },
    tokenFile: textOf(given, 'tokenFile'),
  };
}

async function readToken(file: string | null, environment: CliContext['environment']): Promise<string | null> {
  if (file === null) return environment['HF_TOKEN']?.trim() || null;
  const found = await stat(file).catch(() => null);
  if (found?.isFile() !== true || found.size > MAX_TOKEN_FILE_BYTES)
    throw new Failure(
      'option-invalid',
      `Cannot read an access token from ${basename(file)}. Pass a file that contains only the token.`,
    );
  const token = (await readFile(file, 'utf8')).trim();
  if (token === '')
    throw new Failure('option-invalid', `${basename(file)} is empty. Pass a file that contains the access token.`);
  return token;
}

function textOf(given: GivenFlags, flag: string): string | null {
  const value = given[flag];
  return typeof value === 'string' ? value : null;
}

function commandOf(model: string, given: GivenFlags): string {
  const flags = (['name', ...hubFlags] as const).flatMap((flag) => {
    const value = textOf(given, flag);
    return value === null ? [] : [`--${flag === 'tokenFile' ? 'token-file' : flag}`, shellWord(value)];
  });
  return ['cloister model add', shellWord(model), ...flags].join(' ');
}
