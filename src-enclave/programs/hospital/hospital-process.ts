// The entry point of a hospital's enclave process for a study. It receives its job from the parent process, and asks the parent for
// everything external, such as network access and its turn to compute.

import { z } from 'zod';
import { asError } from '../../common/base/failure.ts';
import type { LoggedDisclosure } from '../../common/schemas/study/disclosures.ts';
import {
  askingJobSchema,
  fetchingJobSchema,
  hospitalJobSchema,
  leavingJobSchema,
  studyStartSchema,
} from '../../common/schemas/study/hospital-job.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import { confineHospital } from '../support/confined.ts';
import { workerPool } from '../../common/base/parallel/worker-pool.ts';
import { jobOfStudy } from '../../workflows/runs/study-job.ts';
import { compareWithLocalOnly } from './local-only-comparison.ts';
import { DataPort } from './data-questions.ts';
import { EnginePort } from './engine-questions.ts';
import { fetchOffers } from './fetch-offers.ts';
import { askServer } from './query-split-model.ts';
import { runHospital } from './hospital-enclave.ts';
import { notifyLeaving } from './hospital-leaving.ts';
import { openStudyProcess } from './study-process.ts';

const { post, relay, signal, stop, reportBytesSent, runToExit } = openStudyProcess();
const turns: (() => void)[] = [];
const data = new DataPort(post, signal);
const engine = new EnginePort(post);
let checkServer: () => void = () => {};

relay.onOther((message) => {
  switch (message.kind) {
    case 'turn':
      turns.shift()?.();
      return;
    case 'stop':
      return stop();
    case 'check-server':
      return checkServer();
    case 'data-granted':
    case 'round-permitted':
    case 'sum-judged':
    case 'data-refused':
      return data.take(message);
    case 'engine-answered':
    case 'engine-failed':
      return engine.take(message);
    case 'begin':
      void runToExit(async () => await begin(message.job));
      return;
    case 'order':
    case 'opened':
    case 'arrived':
    case 'sent':
    case 'evidence':
    case 'closed':
  }
});

async function takeTurn(hasTurns: boolean): Promise<() => void> {
  if (!hasTurns) return () => {};
  await new Promise<void>((resolve, reject) => {
    turns.push(resolve);
    signal.addEventListener('abort', () => reject(asError(signal.reason)), { once: true });
    post({ kind: 'turn-wanted' });
  });
  return () => post({ kind: 'turn-over' });
}

async function begin(given: unknown): Promise<void> {
  const connect = async (server: string, connecting: AbortSignal) => await relay.connect(server, connecting);
  if (fetchingJobSchema.safeParse(given).success)
    return post({ kind: 'offers-fetched', fetched: await fetchOffers(data, connect, signal) });
  const start = studyStartSchema.safeParse(given);
  const job = start.success
    ? await jobOfStudy(start.data)
    : z.union([leavingJobSchema, askingJobSchema, hospitalJobSchema]).parse(given);
  if ('data' in job) await confineHospital(job);
  // The virtual hospitals of a simulation already work side by side.
  if ('data' in job) workerPool.threads = job.data.rows === null ? job.threads : 1;
  const surroundings = {
    connect,
    loadFlower: async () => (await import('./flower-link.ts')).FlowerLink,
    emit: (event: HospitalEvent, atMs: number, isReplayed?: true) => {
      post({ kind: 'event', event, atMs, isReplayed });
      // Report the byte counts now, because a process that is killed cannot report what it has sent since its last count.
      if (event.kind === 'published' || event.kind === 'contributed') reportBytesSent();
    },
    log: async (disclosures: readonly LoggedDisclosure[]) => await data.logDisclosures(disclosures, relay.sent),
    signal,
  };
  if ('isLeaving' in job) await notifyLeaving(job, surroundings, await data.folderKey());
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
}
