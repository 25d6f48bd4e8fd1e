// Runs a study's server in this process and connects hospitals to it by in-memory pipes. The pipes carry the same encrypted records as a
// socket would. This module must not import network code, because the app's enclave loads it.

import { mkdir } from 'node:fs/promises';
import { systemClock } from '../../common/base/clock.ts';
import { Failure } from '../../common/base/failure.ts';
import type { SerialQueue } from '../../common/base/serial-queue.ts';
import { ChannelError } from '../../security/channel/errors.ts';
import { memoryTransport, type Transport } from '../../security/channel/transport.ts';
import { outlierSchema, type Outlier } from '../../federation/coordinators/coordinator-snapshot.ts';
import { openServerLayers, type BorrowedEngine } from '../runs/split/server-layers-training.ts';
import type { ServerLayersWork } from '../../federation/server/server-layers.ts';
import { readStudyFiles } from '../../federation/server/study-files.ts';
import { StudyServer } from '../../federation/server/study-server.ts';
import type { StudyServerOptions } from '../../federation/server/study-server-options.ts';
import type { SimulatedStudy } from './simulated-study.ts';
import type { ThreadChoice } from '../../common/options/threads.ts';

type MemoryServerOptions = Pick<StudyServerOptions, 'makeEvidence'> &
  ThreadChoice & {
    readonly storeRoot: string;
    readonly borrowed?: BorrowedEngine;
    /** In split training, the server takes each step in a turn of this queue. */
    readonly inTurn: SerialQueue;
    readonly onOutlier: (outlier: Outlier) => void;
  };

export type MemoryServer = {
  /** Returns the hospital's end of a new connection. `closed` resolves to the server's reason for ending it. */
  readonly connect: () => { readonly pipe: Transport; readonly closed: Promise<string> };
  /** Drops all connections, as a network failure would. */
  readonly disconnect: () => void;
  readonly close: () => Promise<void>;
};

/** How often the server re-examines what it is waiting for, as `cloister serve` does. */
const recheckMs = 2000;

function takingTurns(layers: ServerLayersWork, inTurn: SerialQueue): ServerLayersWork {
  return {
    ...layers,
    train: async function* (...round) {
      const steps = layers.train(...round);
      for (;;) {
        const next = await inTurn(() => steps.next());
        if (next.done === true) return next.value;
        yield next.value;
      }
    },
  };
}

export async function openMemoryServer(
  study: SimulatedStudy,
  { makeEvidence, inTurn, onOutlier, ...computer }: MemoryServerOptions,
): Promise<MemoryServer> {
  const { terms, serverState: folder } = study;
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const layers =
    terms.recipe.federation.mode === 'split'
      ? await openServerLayers(terms, { ...computer, folder, keepsCheckpoint: true })
      : null;
  let server: StudyServer;
  try {
    server = StudyServer.open({
      ...readStudyFiles(study.folder),
      policyBytes: Buffer.from(study.policyText),
      folder,
      padsFolder: study.pads?.serverFolder ?? null,
      makeEvidence,
      clock: systemClock,
      log: (event, { hospital, ...fields }) => {
        if (event === 'contribution-stands-out') onOutlier(outlierSchema.parse({ ...fields, participant: hospital }));
      },
      serverLayers: layers && takingTurns(layers, inTurn),
    });
  } catch (error) {
    await layers?.close();
    throw error;
  }
  const timer = setInterval(server.announceWaiting, recheckMs).unref();
  const open = new Map<Transport, Promise<string>>();
  const disconnect = (): void => {
    for (const pipe of open.keys()) pipe.close();
  };
  return {
    connect: () => {
      const { client: pipe, server: serverEnd } = memoryTransport();
      const closed = server
        .serve(serverEnd)
        .then(
          () => 'transport-closed',
          (error: unknown) => (error instanceof ChannelError || error instanceof Failure ? error.code : 'internal'),
        )
        .finally(() => open.delete(pipe));
      open.set(pipe, closed);
      return { pipe, closed };
    },
    disconnect,
    close: async () => {
      clearInterval(timer);
      disconnect();
      await Promise.all(open.values());
      server.close();
      if (layers) await inTurn(layers.close);
    },
  };
}
