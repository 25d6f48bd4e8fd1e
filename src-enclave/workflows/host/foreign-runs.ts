// Defines what the file broker lets the enclave do in command-line runs and studies, which can be anywhere on disk and which a withdrawal
// in the app has to inspect (registry/run-traces.ts). The enclave may never read rows, hidden states or adapters there.

import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isLockFile } from '../../common/base/folder-lock.ts';
import { isUnder } from '../../security/confinement/allowed-paths.ts';
import { noiseKeyFile } from '../../security/privacy/noise-key.ts';
import { hiddenStatesFolder } from '../../security/storage/sent-states.ts';
import { studyEventsFile } from '../../security/storage/study-events.ts';

const isInRunFolder = (path: string): boolean =>
  isUnder(path, (folder) =>
    [
      ['options.json', 'metrics.jsonl'],
      ['study.json', studyEventsFile],
    ].some((names) => names.every((name) => existsSync(join(folder, name)))),
  );

/**
 * Returns true for a run's directories, its lock files and its log of study events, which shows the rounds it took part in.
 * @param path A path with symbolic links resolved, as for the functions below.
 */
export const isTraceOfRun = (path: string): boolean =>
  isInRunFolder(path) &&
  (isLockFile(basename(path)) || basename(path) === studyEventsFile || statSync(path).isDirectory());

export const isHiddenStatesPath = (path: string): boolean =>
  isInRunFolder(dirname(path)) && [path, dirname(path)].some((one) => basename(one) === hiddenStatesFolder);

export const isNoiseKey = (path: string): boolean => basename(path) === noiseKeyFile && isInRunFolder(dirname(path));
