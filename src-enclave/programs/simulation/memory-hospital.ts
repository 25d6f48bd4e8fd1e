// Runs a virtual hospital in this process with the code of a real one. It supplies what a study process gets from its parent.

import { expectDefined } from '../../common/base/expect.ts';
import type { AskLender } from '../../ml/engine/remote/remote-executor.ts';
import { unlessCancelled } from '../../ml/engine/unless-cancelled.ts';
import type { MemoryServer } from '../../workflows/simulation/memory-server.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import type { VirtualHospital } from '../../workflows/simulation/placement.ts';
import { grantedKey, type DataQuestions } from '../hospital/data-questions.ts';
import type { Connect } from '../hospital/hospital-connection.ts';
import { runHospital } from '../hospital/hospital-enclave.ts';
import { failureOf } from '../hospital/relay-pipe.ts';

export type MemoryHospital = VirtualHospital & Pick<DataQuestions, 'openData'>;

function connectTo(server: MemoryServer, onBytes: VirtualHospital['onBytes']): Connect {
  return async (_address, signal) => {
    signal.throwIfAborted();
    const { pipe, closed } = server.connect();
    signal.addEventListener('abort', pipe.close, { once: true });
    void closed.then(() => signal.removeEventListener('abort', pipe.close));
    const explain = async (given?: AbortSignal): Promise<never> => {
      given?.throwIfAborted();
      throw failureOf(await closed, 'The connection to the simulated server was closed.');
    };
    return {
      clockSkewMs: null,
      pipe: {
        send: async (bytes) => {
          await pipe.send(bytes).catch(() => explain());
          onBytes(bytes.length, 0);
        },
        receive: async (given) => {
          const bytes = await pipe.receive(given).catch(() => explain(given));
          onBytes(0, bytes.length);
          return bytes;
        },
        close: pipe.close,
      },
    };
  };
}

/** Copies the engine's outputs, which it may overwrite when it computes for the next hospital. */
const lenderOf =
  (compute: VirtualHospital['compute']): AskLender =>
  async (request) => {
    const answer = await compute(request);
    if (answer.kind !== 'ran') return answer;
    return { ...answer, outputs: new Map([...answer.outputs].map(([name, values]) => [name, values.slice()])) };
  };

/**
 * @param onNews Receives the events that happen now, without those that the hospital replays from its journal.
 * @throws Failure, or the signal's reason.
 */
export async function runInMemory(
  { job, turns, data, grantKey, compute, onDisclosed, onEvent, onBytes, openData }: MemoryHospital,
  server: MemoryServer,
  onNews: (event: HospitalEvent) => void,
  signal: AbortSignal,
): Promise<void> {
  let turn = Promise.resolve(() => {});
  try {
    await runHospital(job, {
      signal,
      connect: connectTo(server, onBytes),
      data: {
        folderKey: async () => await grantedKey(grantKey),
        openData,
        expectPermitted: async (learning = null) =>
          await expectDefined(data, 'registered dataset').expectPermitted(learning),
      },
      ...(job.isEngineLent && { lender: lenderOf(compute) }),
      takeTurn: async () => {
        if (job.hasTurns) turn = turns.take();
        return await unlessCancelled(turn, signal);
      },
      log: async (disclosures) => onDisclosed(disclosures),
      emit: (event, atMs, isReplayed) => {
        onEvent(event, atMs, isReplayed);
        if (!isReplayed) onNews(event);
      },
    });
  } finally {
    // A hospital that ends while it holds or awaits a turn must not block the others.
    void turn.then((endTurn) => endTurn());
  }
}
