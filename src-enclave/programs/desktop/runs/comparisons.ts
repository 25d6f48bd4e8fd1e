// Runs the app's comparisons of methods. Each method is an ordinary run that records its comparison, and the next one starts when it ends.
// Pausing, restarts, withdrawals and deletion therefore work as for any run.

import { randomUUID } from 'node:crypto';
import { failureFromRecord } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { ResultLanguage } from '../../../common/i18n/result-numbers.ts';
import type { ComparisonSource, ComparisonView } from '../../../common/ipc/comparison-calls.ts';
import type { Handlers } from '../../../common/ipc/contract.ts';
import type { EnclaveContract } from '../../../common/ipc/enclave-contract.ts';
import { simulationChoiceSchema } from '../../../common/ipc/run-calls.ts';
import {
  comparedMethods,
  methodOptions,
  runOfMethod,
  withPlain,
  type ComparedMethod,
} from '../../../common/options/compared-methods.ts';
import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import type { RunSummary } from '../../../common/schemas/results/run-record.ts';
import type { OpenDatasets } from '../../../data/registry/dataset-access.ts';
import { comparisonPage, comparisonView } from '../../../reports/comparison/comparison-view.ts';
import { methodResults } from '../../../reports/comparison/method-results.ts';
import { planComparison, stopsComparison, type ComparisonPlan } from '../../../workflows/simulation/plan-comparison.ts';
import { sanitiseFailure } from '../../support/sanitise-errors.ts';
import type { optionsOf } from './choice-options.ts';
import { testRunSource, type RunChoice, type RunFiles, type StoredComparison } from './run-files.ts';
import type { RunManager } from './run-manager.ts';

type Parts = {
  readonly runs: () => RunManager;
  readonly files: RunFiles;
  readonly optionsFor: (choice: RunChoice, folder: string) => ReturnType<typeof optionsOf>;
  readonly openDataset: OpenDatasets;
  /** @throws Failure if this process may not read rows, or does not know the model. */
  readonly expectReady: (model: string) => Promise<unknown>;
};

type Settings = StoredComparison['settings'];

type Comparison = Omit<StoredComparison, 'method'>;

function choiceFor(method: ComparedMethod, comparison: Comparison): RunChoice {
  const { settings, methods } = comparison;
  const { adapter = 'lora', shielded, method: split, spf } = methodOptions[method];
  const own = { isMasked: false, cut: null, spf: null, ...settings.method };
  return {
    ...settings,
    adapter,
    local: method === 'plain' && methods.includes('local'),
    comparison: { ...comparison, method },
    method: split
      ? { kind: split, cut: own.cut, spf: spf === undefined ? null : (own.spf ?? spf) }
      : { kind: shielded ? 'shielded' : 'federated', isMasked: own.isMasked === true },
  };
}

export function createComparisons({ runs, files, optionsFor, openDataset, expectReady }: Parts) {
  function settingsOf(source: ComparisonSource): Settings {
    const choice: RunChoice = 'run' in source ? runs().choice(source.run) : source.choice;
    const fixed = { kind: 'simulate', compare: false, budgetSeconds: null, usesProtocol: false };
    const settings = simulationChoiceSchema.strip().parse({ data: 'alike', ...choice, ...fixed });
    const { trial } = choice;
    if (trial === undefined || 'dataset' in trial || !('run' in source)) return settings;
    // The file is not copied, so it is still deleted together with its test run.
    return { ...settings, trial: { ...trial, path: testRunSource(files.folder(source.run), trial) } };
  }

  async function plan(settings: Settings, methods: readonly ComparedMethod[]): Promise<ComparisonPlan> {
    if (runs().isWorking) throw failureFor('run-busy', 'otherRunActive');
    await expectReady(settings.model);
    const optionsOfMethod = (method: ComparedMethod) => {
      // Planning writes nothing, so the comparison needs no id, and this folder is never created.
      const comparison = { id: '', basis: '', methods: [...methods], settings };
      const options = optionsFor(choiceFor(method, comparison), files.folder('planned'));
      if (options.command !== 'simulate') throw new TypeError('a comparison consists of simulations');
      return options;
    };
    return await planComparison(methods, optionsOfMethod, openDataset);
  }

  /** Returns a comparison with the run of each of its methods. @throws Failure run-missing. */
  function find(id: string) {
    const members = runs()
      .list()
      .flatMap((run) => {
        const choice = runs().choice(run.id);
        return choice.kind === 'simulate' && choice.comparison?.id === id ? { run, comparison: choice.comparison } : [];
      });
    const comparison = members[0]?.comparison;
    if (comparison === undefined) throw failureFor('run-missing', 'runGone');
    const runOf = (method: ComparedMethod) => members.find((one) => one.comparison.method === runOfMethod(method))?.run;
    return { comparison, methods: comparison.methods.map((method) => ({ method, run: runOf(method) })) };
  }

  async function begin(settings: Settings, { basis, dataset, methods: planned }: ComparisonPlan) {
    const id = randomUUID();
    const methods = planned.filter(({ refusal }) => refusal === null).map(({ method }) => method);
    await runs().start(choiceFor('plain', { id, basis, methods, settings: { ...settings, dataset } }));
    return { id };
  }

  /** Starts or resumes the first of these methods that has no result. */
  async function proceed({ comparison, methods }: ReturnType<typeof find>): Promise<void> {
    const next = methods.find(({ run }) => run?.state !== 'finished');
    if (next)
      await (next.run ? runs().resume(next.run.id) : runs().start(choiceFor(runOfMethod(next.method), comparison)));
  }

  /** Returns null until plain training has finished. */
  async function viewOf(id: string, language: ResultLanguage): Promise<ComparisonView | null> {
    const { comparison, methods } = find(id);
    const events = new Map<ComparedMethod, readonly RunEvent[]>();
    for (const { method, run } of methods)
      if (run?.state === 'finished') events.set(method, await files.events(run.id));
    const results = methodResults(comparison.methods, events);
    return results && comparisonView(results, language);
  }

  const handlers: Handlers<EnclaveContract>['comparisons'] = {
    plan: async (source) => {
      const settings = settingsOf(source);
      const methods = (await plan(settings, comparedMethods)).methods.map(({ refusal, ...planned }) => ({
        ...planned,
        refusal: refusal && sanitiseFailure(failureFromRecord(refusal)),
      }));
      return { methods, spendsEpsilon: settings.epsilon !== null };
    },
    start: async ({ source, methods }) => {
      const settings = settingsOf(source);
      return await begin(settings, await plan(settings, withPlain(methods)));
    },
    resume: async ({ id }) => {
      const { settings, methods, basis } = find(id).comparison;
      const planned = await plan(settings, methods);
      if (planned.basis !== basis) return await begin(settings, planned);
      await proceed(find(id));
      return { id };
    },
    get: async ({ id, language }) => ({
      methods: find(id).methods.map(({ method, run }) => ({ method, run: run?.id ?? null })),
      view: await viewOf(id, language),
    }),
    report: async ({ id, language }) => {
      const view = await viewOf(id, language);
      if (view === null) throw failureFor('run-missing', 'runGone');
      return { html: comparisonPage(view, language) };
    },
  };

  /** Continues the comparison of a run that has ended, unless the run was stopped or the others would fail too. */
  async function afterRun({ id, comparison: compared, state, failure }: RunSummary): Promise<void> {
    if (compared === undefined) return;
    const { comparison, methods } = find(compared);
    const place = methods.findLastIndex(({ run }) => run?.id === id);
    const continues = failure ? !stopsComparison(methods[place]?.method ?? 'plain', failure) : state === 'finished';
    if (continues) await proceed({ comparison, methods: methods.slice(place + 1) });
  }

  return { handlers, afterRun };
}
