// Connects each command to the module that does its work, imported only when the command runs.

import { flushCompileCache } from 'node:module';
import { keepHeapFlat } from '../../../common/base/source-program.ts';
import type { EvaluateOptions } from '../../../common/options/run-options.ts';
import type { OpenEngine } from '../../../workflows/runs/compute/run-engine.ts';
import type { RunRounds } from '../../../workflows/simulation/simulation-parts.ts';
import type { CommandTable } from '../commands.ts';

/** Maps the address of each remote accelerator to the local socket that relays to it. */
type Relayed = ReadonlyMap<string, string>;

/**
 * Returns the function that opens engines for runs on this computer, including engines that use accelerators.
 * @param ledger The folder of the audit log.
 */
export async function localEngines(ledger: string, relayed: Relayed = new Map()): Promise<OpenEngine> {
  const { anyEngine } = await import('../../../workflows/runs/compute/shielded-engine.ts');
  const { startAccelerators } = await import('../../../workflows/host/accelerator-host.ts');
  const { openAuditLog } = await import('../../../security/ledger/audit-log.ts');
  return anyEngine({ start: startAccelerators, relayed, log: openAuditLog(ledger, () => Date.now()) });
}

/** Records in the audit log that rows of a registered dataset were shown. The entry does not contain their text. */
async function logShown(ledger: string, { dataset, study }: EvaluateOptions, rows: number): Promise<void> {
  if (dataset === null || study === null) return;
  const { openAuditLog } = await import('../../../security/ledger/audit-log.ts');
  await openAuditLog(ledger, () => Date.now()).append({
    action: 'rows.shown',
    role: 'steward',
    outcome: 'done',
    study,
    object: { kind: 'dataset', id: dataset.split('@')[0] ?? dataset },
    ids: { kind: 'answers' },
    counts: { rows },
  });
}

/** Shielded hospitals run in this process, which owns the accelerators, unless pads or faults need real connections. */
const runRounds: RunRounds = async function* (context, options, followRound) {
  const isInMemory = options.shielding !== null && options.channel !== 'pad' && options.faults.length === 0;
  const rounds = isInMemory
    ? (await import('../../simulation/memory-placement.ts')).roundsInMemory
    : (await import('../../../workflows/simulation/process-rounds.ts')).roundsOnProcesses;
  yield* rounds(context, options, followRound);
};

/** @param ledger The folder of the audit log. */
export function connectedCommands(ledger: string, relayed?: Relayed): CommandTable {
  return {
    async *simulate(options, signal, datasets, onReading) {
      const { simulate } = await import('../../../workflows/simulation/simulate.ts');
      const openEngine = await localEngines(ledger, relayed);
      // Node writes its compile cache only at exit. Flush it now, or on the first run the server and every hospital process would each
      // compile the same sources.
      flushCompileCache();
      keepHeapFlat();
      yield* simulate(options, signal, { runRounds, datasets, openEngine, onReading });
    },
    async *train(options, signal, datasets, onReading) {
      const { train } = await import('../../../workflows/runs/train.ts');
      yield* train(options, signal, datasets, await localEngines(ledger, relayed), onReading);
    },
    async *evaluate(options, signal, datasets, onReading) {
      const { evaluate } = await import('../../../workflows/runs/evaluation/evaluate.ts');
      for await (const event of evaluate(options, signal, datasets, onReading)) {
        if (event.kind === 'result' && event.shown !== undefined) await logShown(ledger, options, event.shown.length);
        yield event;
      }
    },
    async *generate(...asked) {
      const { writeAnswer } = await import('../../../workflows/runs/predict/generate-response.ts');
      yield* writeAnswer(...asked);
    },
    async openModels(storeRoot) {
      const { embeddedModels } = await import('../../../ml/model/built-in.ts');
      const { openModelCatalogue } = await import('../../../ml/model/store/model-catalogue.ts');
      return openModelCatalogue({ root: storeRoot, embedded: embeddedModels(), now: () => new Date() });
    },
    async downloadModel(request, options) {
      const { downloadModel } = await import('../../../workflows/host/hub/download-model.ts');
      const { nodeFetch } = await import('../../../workflows/host/hub/node-fetch.ts');
      return downloadModel(request, { ...options, fetch: nodeFetch });
    },
  };
}
