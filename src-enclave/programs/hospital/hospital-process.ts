// The entry point of a hospital's enclave process for a study. It receives its job from the parent process, and asks the parent for
// everything external, such as network access and its turn to compute.

import { z } from 'zod';
import { Arrivals } from '../../common/base/message-queue.ts';
import { asError, Failure, isAbort } from '../../common/base/failure.ts';
import { guardRows } from '../../security/confinement/row-guard.ts';
import type { LoggedDisclosure } from '../../common/schemas/study/disclosures.ts';
import {
  askingJobSchema,
  hospitalJobSchema,
  leavingJobSchema,
  officeJobSchema,
  studyStartSchema,
} from '../../common/schemas/study/hospital-job.ts';
import type { FromEnclave, HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import type { OfficeOrder } from '../../common/schemas/study/office.ts';
import { confineHospital } from '../support/confined.ts';
import { endOnBug, watchForBugs } from '../support/uncaught-errors.ts';
import { openParentPort } from '../../common/base/enclave-port.ts';
import { workerPool } from '../../common/base/parallel/worker-pool.ts';
import { enclaveExitCodes } from '../support/exit-codes.ts';
import { jobOfStudy } from '../../workflows/runs/study-job.ts';
import { compareWithLocalOnly } from './local-only-comparison.ts';
import { DataPort } from './data-questions.ts';
import { EnginePort } from './engine-questions.ts';
import { askServer } from './query-split-model.ts';
import { runHospital } from './hospital-enclave.ts';
import { notifyLeaving } from './hospital-leaving.ts';
import { RelayPort } from './relay-pipe.ts';

guardRows();
watchForBugs();

const port = openParentPort();
if (port === null) process.exit(enclaveExitCodes.badStart);
const stop = new AbortController();
const stopping = (): void => stop.abort(new Failure('cancelled', 'Stopped on request.'));
port.onClose(() => {
  stopping();
  // Exit even if work is still running. The parent is gone, and everything important is journalled.
  setTimeout(() => process.exit(enclaveExitCodes.ok), 2000).unref();
});
const post = (message: FromEnclave): void => port.send(message);
const relay = new RelayPort({ post, onMessage: (listener) => port.onMessage(listener) });
const turns: (() => void)[] = [];
const data = new DataPort(post, stop.signal);
const engine = new EnginePort(post);
let checkServer: () => void = () => {};
const orders = new Arrivals<OfficeOrder>();

relay.onOther((message) => {
  switch (message.kind) {
    case 'turn':
      turns.shift()?.();
      return;
    case 'stop':
      return stopping();
    case 'check-server':
      return checkServer();
    case 'order':
      return orders.push(message.order);
    case 'data-granted':
    case 'round-permitted':
    case 'data-refused':
      return data.take(message);
    case 'engine-answered':
    case 'engine-failed':
      return engine.take(message);
    case 'begin':
      void begin(message.job);
      return;
    case 'opened':
    case 'arrived':
    case 'sent':
    case 'evidence':
    case 'closed':
  }
});

function reportBytesSent(): void {
  post({ kind: 'counted', sent: relay.sent });
}

async function takeTurn(hasTurns: boolean): Promise<() => void> {
  if (!hasTurns) return () => {};
  await new Promise<void>((resolve, reject) => {
    turns.push(resolve);
    stop.signal.addEventListener('abort', () => reject(asError(stop.signal.reason)), { once: true });
    post({ kind: 'turn-wanted' });
  });
  return () => post({ kind: 'turn-over' });
}

/** One message serves every failed write, because repeating the command always resumes from there. */
const diskFull =
  'The disk is full. Free some space and run the same command again. Training will resume from the last step, with no progress lost.';

async function begin(given: unknown): Promise<void> {
  try {
    const start = studyStartSchema.safeParse(given);
    const job = start.success
      ? await jobOfStudy(start.data)
      : z.union([leavingJobSchema, askingJobSchema, officeJobSchema, hospitalJobSchema]).parse(given);
    if ('data' in job) await confineHospital(job);
    // The virtual hospitals of a simulation already work side by side.
    if ('data' in job) workerPool.threads = job.data.rows === null ? job.threads : 1;
    const surroundings = {
      connect: async (server: string, signal: AbortSignal) => await relay.connect(server, signal),
      loadFlower: async () => (await import('./flower-link.ts')).FlowerLink,
      emit: (event: HospitalEvent, atMs: number) => {
        post({ kind: 'event', event, atMs });
        // Report the byte counts now, because a process that is killed cannot report what it has sent since its last count.
        if (event.kind === 'published' || event.kind === 'contributed') reportBytesSent();
      },
      log: async (disclosures: readonly LoggedDisclosure[]) => await data.logDisclosures(disclosures, relay.sent),
      signal: stop.signal,
    };
    if ('isOffice' in job) {
      // Hospitals do not need to load the office's reports.
      const { runOffice } = await import('../office/office-run.ts');
      await runOffice(job, { ...surroundings, orders, tell: (news) => post({ kind: 'office', news }) });
    } else if ('isLeaving' in job) await notifyLeaving(job, surroundings);
    else if ('isAsking' in job) await askServer(job, surroundings, (answer) => post({ kind: 'answered', answer }));
    else if (job.isComparing === true) await compareWithLocalOnly(job, { ...surroundings, data });
    else
      await runHospital(job, {
        ...surroundings,
        data,
        ...(job.isEngineLent === true && { lender: engine.ask }),
        takeTurn: async () => await takeTurn(job.hasTurns),
        onCheckServer: (listener) => (checkServer = listener),
      });
  } catch (error) {
    if (!isAbort(error, stop.signal)) {
      if (!(error instanceof Failure)) return endOnBug(error);
      post({ kind: 'failed', code: error.code, message: error.code === 'disk-full' ? diskFull : error.message });
    }
  }
  reportBytesSent();
  // Delay the exit, so that the last messages are delivered.
  setTimeout(() => process.exit(enclaveExitCodes.ok), 100);
}
