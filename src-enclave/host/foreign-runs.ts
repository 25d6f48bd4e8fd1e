// Runs and studies of the command line lie anywhere, and a withdrawal in the app has to look at them (registry/run-traces.ts). This
// is what the door lets the enclave do there: never read rows, states or adapters.

import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { isLockFile } from '../base/folder-lock.ts';
import { isUnder } from '../confinement/places.ts';
import { noiseKeyFile } from '../privacy/noise-key.ts';
import { hiddenStatesFolder } from '../storage/sent-states.ts';
import { studyEventsFile } from '../storage/study-events.ts';

const isOfRun = (path: string): boolean =>
  isUnder(path, (folder) =>
    [
      ['options.json', 'metrics.jsonl'],
      ['study.json', studyEventsFile],
    ].some((names) => names.every((name) => existsSync(join(folder, name)))),
  );

/** Its folders, who is at work in it, and which rounds it was in. @param path Without links, as for the next. */
export const isTraceOfRun = (path: string): boolean =>
  isOfRun(path) && (isLockFile(basename(path)) || basename(path) === studyEventsFile || statSync(path).isDirectory());

export const isOfHiddenStates = (path: string): boolean =>
  isOfRun(dirname(path)) && [path, dirname(path)].some((one) => basename(one) === hiddenStatesFolder);

export const isNoiseKey = (path: string): boolean => basename(path) === noiseKeyFile && isOfRun(dirname(path));
