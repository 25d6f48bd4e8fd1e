// Starts the process that creates a study for the app or runs the study's server (programs/office/office-process.ts).

import { fileURLToPath } from 'node:url';
import { failureFromRecord } from '../../common/base/failure.ts';
import { ownModule } from '../../common/base/source-program.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { officeReplySchema, type OfficeReply, type OfficeWork } from '../../common/schemas/study/office-work.ts';
import type { Fork } from './enclave-process.ts';
import { scrubbedEnvironment } from './scrubbed-environment.ts';

const endMs = 10_000;
const ownProgram = fileURLToPath(ownModule(import.meta.url, '../../programs/office/office-process.ts', 'office'));

export type OfficeProcess = {
  /** Resolves with what the process created, or once its server is listening. Rejects with a Failure. */
  readonly done: Promise<Exclude<OfficeReply, { kind: 'failed' }>>;
  readonly ended: Promise<void>;
  /** Stops the process gracefully, and kills it if that takes too long. */
  readonly stop: () => Promise<void>;
};

export function startOfficeWork(work: OfficeWork, fork: Fork, onOutput: (line: string) => void): OfficeProcess {
  const child = fork({
    modulePath: ownProgram,
    args: [],
    environment: scrubbedEnvironment(process.env),
    name: work.kind === 'serve' ? 'Cloister server' : 'Cloister office',
    onOutput,
  });
  const ended = new Promise<void>((resolve) => child.onExit(() => resolve()));
  const done: OfficeProcess['done'] = new Promise((resolve, reject) => {
    child.onMessage((message) => {
      const { data } = officeReplySchema.safeParse(message);
      if (data === undefined) return;
      if (data.kind !== 'failed') return resolve(data);
      reject(failureFromRecord(data.failure));
    });
    child.onExit(() => reject(failureFor('engine-failed', 'officeProcessStopped')));
  });
  child.send(work);
  const stop = async (): Promise<void> => {
    child.send({ kind: 'stop' } satisfies OfficeWork);
    const kill = setTimeout(() => child.kill(), endMs);
    await ended;
    clearTimeout(kill);
  };
  return { done, ended, stop };
}

/** Does one piece of work in a process of its own, which then stops. @throws Failure. */
export async function runOfficeWork(...args: Parameters<typeof startOfficeWork>): OfficeProcess['done'] {
  const { done, stop } = startOfficeWork(...args);
  return await done.finally(() => void stop());
}
