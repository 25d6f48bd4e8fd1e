// Plans a comparison of methods before anything is trained. It reads the rows once, finds the methods that cannot run on them, and
// estimates the time of the others.

import { Failure, recordOfFailure, type PlainFailure } from '../../common/base/failure.ts';
import { sumBy } from '../../common/base/sums.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { methodOptions, runOfMethod, type ComparedMethod } from '../../common/options/compared-methods.ts';
import { defaultCut } from '../../common/options/default-hyperparameters.ts';
import { linearForm } from '../../common/options/reading.ts';
import type { SimulateOptions } from '../../common/options/run-options.ts';
import type { OpenDatasets } from '../../data/registry/dataset-access.ts';
import { hasManyWindows, windowCount } from '../../ml/training/batching/windows.ts';
import { paceMeter, sequenceProducts } from '../runs/compute/measure-pace.ts';
import { chosenOptions } from '../runs/plan/chosen-options.ts';
import { expectedWork, shapeOfPlan } from '../runs/plan/expected-work.ts';
import { prepareRun } from '../runs/prepare-run.ts';
import type { PreparedRun } from '../runs/prepare/prepared-run.ts';
import type { DataControls } from '../runs/run-data.ts';
import { comparisonBasis } from './compared-run.ts';

type PlannedMethod = {
  readonly method: ComparedMethod;
  readonly seconds: number;
  readonly refusal: PlainFailure | null;
};

export type ComparisonPlan = {
  readonly basis: string;
  /** The registered dataset with its version. All runs use that version, so a file that is added meanwhile changes nothing. */
  readonly dataset: string | null;
  readonly methods: readonly PlannedMethod[];
};

/** The time for starting a run's parties, reading the rows and saving. */
const overheadSeconds = 10;
/** The pace is measured on full batches. A simulation has small, padded ones, and also encrypts, saves and selects its models. */
const simulationFactor = 2.5;
/** How many times longer a whole run takes with shielding, and a split run with SPF (docs/comparison.md). */
const shieldedFactor = 3;
const sparseFactor = 1.4;
/** The app plans once for its estimate and again at the start, so the measured speed is reused. */
const paceOf = paceMeter();

/** Returns the multiplications of a method's training and tests. @param prepared The plain run, whose epochs all methods get. */
function productsOf(method: ComparedMethod, options: SimulateOptions, prepared: PreparedRun): number {
  const { plan, texts } = prepared;
  const { config, head } = prepared.definition;
  const cut = options.method === 'split' ? (options.cut ?? defaultCut(plan.recipe.task, config.layers)) : 0;
  if (linearForm(plan.recipe)) return 0;
  const counts = { rows: texts.train.length, windows: windowCount(texts.train) };
  const { reading, training } = expectedWork({
    ...shapeOfPlan(plan, false),
    isLong: hasManyWindows(counts),
    windows: counts.windows / counts.rows,
    trainedShare: 1 - cut / config.layers,
  });
  const ofWindow = (tokens: number): number => sequenceProducts(config, tokens, head.kind === 'languageModel');
  const perRow = sumBy(texts.train, (text) => sumBy(text.windows ?? [text.ids.length], ofWindow)) / counts.rows;
  // Together, the hospitals read about as many rows alone as they do in the federation.
  if (method === 'local') return perRow * training.most;
  const { shielded, spf } = methodOptions[method];
  const validation = (plan.recipe.federation?.rounds ?? 0) * texts.validation.length;
  return perRow * (reading.most + training.most + validation) * (shielded ? shieldedFactor : spf ? sparseFactor : 1);
}

/**
 * @param optionsFor Returns the options of a method's run, or throws the Failure that refuses it.
 * @throws Failure if plain training is not possible with these rows and settings.
 */
export async function planComparison(
  methods: readonly ComparedMethod[],
  optionsFor: (method: ComparedMethod) => SimulateOptions,
  datasets: OpenDatasets,
  controls: DataControls = {},
): Promise<ComparisonPlan> {
  const { options } = await chosenOptions(optionsFor('plain'));
  const prepared = await prepareRun(options, datasets, undefined, controls);
  try {
    const pace = await paceOf({ ...options, ...prepared.computing });
    const hasBudget = (await prepared.registered?.hasBudget()) === true;
    const planned = (method: ComparedMethod): PlannedMethod => {
      try {
        if (method === 'local' && hasBudget) throw failureFor('not-permitted', 'localOnlyBudget');
        const products = productsOf(method, optionsFor(runOfMethod(method)), prepared);
        return { method, seconds: overheadSeconds + simulationFactor * pace * products, refusal: null };
      } catch (error) {
        if (!(error instanceof Failure)) throw error;
        return { method, seconds: 0, refusal: recordOfFailure(error) };
      }
    };
    return {
      basis: comparisonBasis(prepared),
      dataset: prepared.registered?.name ?? null,
      methods: methods.map(planned),
    };
  } finally {
    await prepared.dispose();
  }
}

const commonCauses: ReadonlySet<string> = new Set<Failure['code']>([
  'cancelled',
  'not-permitted',
  'run-invalid',
  'dataset-missing',
  'vault-locked',
  'disk-full',
  'data-folder-in-use',
]);

/** Returns true if a run's failure stops the whole comparison. After any other, such as a lack of memory, the remaining methods run. */
export const stopsComparison = (method: ComparedMethod, { code }: Pick<PlainFailure, 'code'>): boolean =>
  method === 'plain' || commonCauses.has(code);
