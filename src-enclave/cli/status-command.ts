// Implements `cloister status`, which describes a server or a hospital in one sentence, based on its last status file and on whether it is
// still running.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { z } from 'zod';
import { orFail } from '../base/failure.ts';
import { isFolderTaken } from '../base/folder-lock.ts';
import { statusFileName, statusFileSchema } from '../protocol/contracts/status-file.ts';
import { plural } from '../report/format.ts';
import type { Invocation } from './asked.ts';

type Status = z.infer<typeof statusFileSchema>;

/** @throws Failure run-missing, run-invalid. */
function readStatus(state: string): Status {
  const text = orFail('run-missing', `Nothing has run in ${state} yet. Give the state folder of serve or join.`, () =>
    readFileSync(join(state, statusFileName), 'utf8'),
  );
  return orFail('run-invalid', `The status in ${state} cannot be read. Start the program there again.`, () =>
    statusFileSchema.parse(JSON.parse(text)),
  );
}

/** @throws Failure run-missing, run-invalid. */
export async function showStatus(state: string, { print }: Pick<Invocation, 'print'>): Promise<void> {
  const status = readStatus(state);
  // Check the folder's lock rather than the process id in the status file, because process ids are reused.
  const running = await isFolderTaken(state);
  const command = status.role === 'server' ? 'cloister serve' : 'cloister join';
  const sentence =
    running || status.isFinished
      ? status.sentence
      : `Not running: it ended after ${status.at}, and goes on when ${command} is started again. Then: ${status.sentence}`;
  const hospitals = running ? (status.hospitals ?? []) : [];
  print({ ...status, running, sentence }, [sentence, ...hospitals.map(describeHospital)]);
}

function describeHospital(one: NonNullable<Status['hospitals']>[number]): string {
  const { hospital, isConnected, lastHeard, progress, rows } = one;
  if (one.hasLeft === true) return `  ${hospital}: has left the study, last heard ${lastHeard ?? 'long ago'}`;
  const where = progress === null ? '' : `, round ${progress.round}, step ${progress.step} of ${progress.steps}`;
  const heard = lastHeard === null ? 'not heard of yet' : `last heard ${lastHeard}${where}`;
  const size = rows === undefined ? '' : `, ${plural(rows, 'row', 'rows')}`;
  return `  ${hospital}: ${isConnected ? 'connected' : 'not connected'}, ${heard}${size}`;
}
