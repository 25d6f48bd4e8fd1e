// Computes each row's split and shortened hashes of its person and text (registry/row-marks.ts) in a confined process, for a command that
// may not read rows itself. This is needed once for each dataset version whose file of marks is missing or damaged.

import { fileURLToPath } from 'node:url';
import { z } from 'zod';
import { Failure, failureFromRecord } from '../../common/base/failure.ts';
import { ownModule } from '../../common/base/source-program.ts';
import { failureSchema } from '../../common/schemas/results/run-record.ts';
import { nodeFork } from './node-fork.ts';
import { scrubbedEnvironment } from './scrubbed-environment.ts';
import type { SealedRows } from '../../common/schemas/datasets/dataset.ts';

const answerSchema = z.union([z.object({ marks: z.instanceof(Uint8Array) }), failureSchema]);
export type MarksAnswer = z.infer<typeof answerSchema>;

/** @throws Failure dataset-damaged, dataset-missing, not-confined, engine-failed. */
export async function markInConfinedProcess(rows: SealedRows): Promise<Uint8Array> {
  const child = nodeFork({
    modulePath: fileURLToPath(ownModule(import.meta.url, '../../programs/support/marks-process.ts', 'marks')),
    args: [],
    environment: scrubbedEnvironment(process.env),
    name: 'Cloister marks',
    onOutput: () => {},
  });
  const answered = new Promise<unknown>((resolve) => {
    child.onMessage(resolve);
    child.onExit(resolve);
  });
  child.send(rows);
  const { data: answer } = answerSchema.safeParse(await answered);
  child.kill();
  if (answer === undefined)
    throw new Failure('engine-failed', 'The process that counts the dataset’s rows stopped unexpectedly. Try again.');
  if ('code' in answer) throw failureFromRecord(answer);
  return answer.marks;
}
