// Implements `cloister status`, which describes a server or a hospital in one sentence, based on its last status file and on whether it is
// still running.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { z } from 'zod';
import { orFail } from '../../../common/base/failure.ts';
import { isFolderTaken } from '../../../common/base/folder-lock.ts';
import { statusFileName, statusFileSchema } from '../../../common/ipc/status-file.ts';
import { plural } from '../../../reports/format.ts';
import type { Invocation } from '../invocation.ts';
import { withLocalTimes } from '../../../reports/local-time.ts';

type Status = z.infer<typeof statusFileSchema>;

/** @throws Failure run-missing, run-invalid. */
function readStatus(state: string): Status {
  const text = orFail(
    'run-missing',
    `No status found in ${state}. Pass the state folder of cloister serve or join.`,
    () => readFileSync(join(state, statusFileName), 'utf8'),
  );
  return orFail(
    'run-invalid',
    `Cannot read the status file in ${state}. Restart cloister serve or join with this state folder.`,
    () => statusFileSchema.parse(JSON.parse(text)),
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
      : `Not running. Start ${command} again to resume. Last status (${status.at}): ${status.sentence}`;
  const hospitals = running ? (status.hospitals ?? []) : [];
  print({ ...status, running, sentence }, [sentence, ...hospitals.map(describeHospital)].map(withLocalTimes));
}

function describeHospital(one: NonNullable<Status['hospitals']>[number]): string {
  const { hospital, isConnected, lastHeard, progress, rows } = one;
  if (one.hasLeft === true) return `  ${hospital}: has left the study, last seen ${lastHeard ?? 'at an unknown time'}`;
  const where = progress === null ? '' : `, round ${progress.round}, step ${progress.step} of ${progress.steps}`;
  const heard = lastHeard === null ? 'not seen yet' : `last seen ${lastHeard}${where}`;
  const size = rows === undefined ? '' : `, ${plural(rows, 'row', 'rows')}`;
  return `  ${hospital}: ${isConnected ? 'connected' : 'not connected'}, ${heard}${size}`;
}
