// Connects each command to the module that does its work, imported only when the command runs.

import { flushCompileCache } from 'node:module';
import { keepYoungHeapSmall } from '../base/source-program.ts';
import type { EvaluateOptions, SimulateOptions, TrainOptions } from '../protocol/options/run-options.ts';
import type { OpenEngine } from '../runs/compute/run-engine.ts';
import type { CommandTable } from './commands.ts';

/** Local sockets that lead to accelerators of other computers, by the addresses of those. */
type Relayed = ReadonlyMap<string, string>;

/** Engines of runs on this computer, with accelerators. @param ledger Folder of the audit log. */
export async function localEngines(ledger: string, relayed: Relayed = new Map()): Promise<OpenEngine> {
  const { anyEngine } = await import('../runs/compute/shielded-engine.ts');
  const { startAccelerators } = await import('../host/accelerator-host.ts');
  const { openAuditLog } = await import('../ledger/audit-log.ts');
  return anyEngine({ start: startAccelerators, relayed, log: openAuditLog(ledger, () => Date.now()) });
}

/** Once for each computer and driver, before a run. Whoever chose what computes does not wait for it. */
async function findWhatIsFast({
  engine,
  arithmetic,
  storeRoot,
  threads,
}: SimulateOptions | TrainOptions): Promise<void> {
  if (engine !== 'auto' || arithmetic !== 'auto') return;
  const { probeGpu, tryIntegersApart } = await import('../host/probes.ts');
  const { areIntegersTried } = await import('../engine/choose-arithmetic.ts');
  if (!(await areIntegersTried(storeRoot))) await tryIntegersApart(storeRoot);
  await probeGpu(storeRoot, threads);
}

/** That rows of a registered dataset were read, without their text. */
async function logShown(ledger: string, { dataset, study }: EvaluateOptions, rows: number): Promise<void> {
  if (dataset === null || study === null) return;
  const { openAuditLog } = await import('../ledger/audit-log.ts');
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

/** @param ledger Folder of the audit log. */
export function connectedCommands(ledger: string, relayed?: Relayed): CommandTable {
  return {
    async *simulate(options, signal, datasets, onReading) {
      const { simulate } = await import('../simulation/simulate.ts');
      const { roundsOnProcesses } = await import('../simulation/process-rounds.ts');
      const openEngine = await localEngines(ledger, relayed);
      // Node would write it when this process ends: at the first time, server and hospitals would each compile the same sources.
      flushCompileCache();
      await findWhatIsFast(options);
      keepYoungHeapSmall();
      yield* simulate(options, signal, { runRounds: roundsOnProcesses, datasets, openEngine, onReading });
    },
    async *train(options, signal, datasets, onReading) {
      const { train } = await import('../runs/train.ts');
      await findWhatIsFast(options);
      yield* train(options, signal, datasets, await localEngines(ledger, relayed), onReading);
    },
    async *evaluate(options, signal, datasets, onReading) {
      const { evaluate } = await import('../runs/evaluation/evaluate.ts');
      for await (const event of evaluate(options, signal, datasets, onReading)) {
        if (event.kind === 'result' && event.shown !== undefined) await logShown(ledger, options, event.shown.length);
        yield event;
      }
    },
    async *generate(...asked) {
      const { writeAnswer } = await import('../runs/predict/write-answer.ts');
      yield* writeAnswer(...asked);
    },
    async openModels(storeRoot) {
      const { assetPath } = await import('../base/assets.ts');
      const { openModelCatalogue } = await import('../model/store/model-catalogue.ts');
      const embedded = { 'minilm-med': assetPath('models', 'minilm-med') };
      return openModelCatalogue({ root: storeRoot, embedded, now: () => new Date() });
    },
    async downloadModel(request, options) {
      const { downloadModel } = await import('../host/hub/download-model.ts');
      const { nodeFetch } = await import('../host/hub/node-fetch.ts');
      return downloadModel(request, { ...options, fetch: nodeFetch });
    },
  };
}
