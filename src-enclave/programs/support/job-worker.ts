// Runs jobs in a worker thread (base/parallel). It loads only the jobs that it is given, and receives its rows from the thread that
// started it.

import { parentPort } from 'node:worker_threads';
import { expectDefined } from '../../common/base/expect.ts';
import { asError, Failure, recordOfFailure } from '../../common/base/failure.ts';
import {
  doChunk,
  type Job,
  type JobName,
  type OpenJob,
  type WorkerReply,
  type WorkerRequest,
} from '../../common/base/parallel/job.ts';
import { createSerialQueue } from '../../common/base/serial-queue.ts';

export type Jobs = Readonly<Record<JobName, () => Promise<Job<unknown, unknown, unknown>>>>;

const linear = () => import('../../ml/training/linear/site-jobs.ts');
const manyLabels = () => import('../../ml/training/linear/many-labels/site-sums.ts');
/** The jobs of the linear stage that need no text. */
export const bagJobs = {
  'bag-terms': async () => (await linear()).bagTermsJob,
  features: async () => (await linear()).featuresJob,
  overlap: async () => (await linear()).overlapJob,
  ratios: async () => (await linear()).ratiosJob,
  gradient: async () => (await linear()).gradientJob,
  'word-logits': async () => (await linear()).wordLogitsJob,
  'column-gradient': async () => (await manyLabels()).columnGradientJob,
  'column-blend': async () => (await manyLabels()).columnBlendJob,
};

const port = expectDefined(parentPort, 'parent port');
const open = new Map<number, OpenJob<unknown, unknown>>();

async function answerOf(jobs: Partial<Jobs>, request: WorkerRequest): Promise<unknown> {
  const job = open.get(request.call);
  switch (request.kind) {
    case 'open':
      open.set(request.call, await (await expectDefined(jobs[request.name], 'job')()).open(request.context));
      return null;
    case 'chunk':
      return doChunk(expectDefined(job, 'job'), request.inputs);
    case 'close':
      open.delete(request.call);
      return job?.sums?.() ?? [];
  }
}

async function reply(jobs: Partial<Jobs>, request: WorkerRequest): Promise<void> {
  try {
    port.postMessage({ answer: await answerOf(jobs, request) } satisfies WorkerReply);
  } catch (error) {
    const failed = error instanceof Failure ? { failure: recordOfFailure(error) } : { error: asError(error) };
    port.postMessage(failed satisfies WorkerReply);
  }
}

export function serveJobs(jobs: Partial<Jobs>): void {
  // Fail loudly, or the sender of an unreadable request would wait for ever.
  port.on('messageerror', (error) => {
    throw error;
  });
  const inTurn = createSerialQueue();
  port.on('message', (request: WorkerRequest) => void inTurn(() => reply(jobs, request)));
}
