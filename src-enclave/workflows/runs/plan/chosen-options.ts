// Determines the effective options of a run. A resumed run gets the options that it began with.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { failureFor, terminalOr } from '../../../common/i18n/failure-messages.ts';
import type { SimulateOptions, TrainOptions } from '../../../common/options/run-options.ts';
import { splitBeside } from '../run-data.ts';
import { readRunPlan } from '../folder/read-plan.ts';
import { newestRun, readRunOptions } from '../folder/run-folder.ts';
import { consentOptions } from '../../../common/options/table.ts';
import { flagOf } from '../../../common/options/option.ts';
import type { RunPlan } from '../../../common/schemas/results/run-plan.ts';
import { isBuiltInModel, isDistilledModel } from '../../../common/options/built-in-models.ts';
import { newRunId, runsFolder, reserveRunFolder } from '../folder/run-names.ts';
import { linearStageOf } from '../../../common/schemas/recipe.ts';

/** Options that control where and how a run executes, not what it computes. They may differ when a run is resumed. */
const free: ReadonlySet<string> = new Set(['resume', 'out', 'storeRoot', 'given', 'budget', 'faults']);

/**
 * Options that keep their saved value on resuming unless the user gives a new one. Files may have moved, so their content is compared when
 * the folder is opened, not their path. Every accelerator gives bit-identical results. The answers about refusals may change, as long as the
 * same rows are left out.
 */
export const movable: ReadonlySet<string> = new Set([
  'data',
  'labelTable',
  'dataset',
  'split',
  'accelerator',
  'idKind',
  'predictions',
  'id',
  ...Object.keys(consentOptions),
]);

type Options = SimulateOptions | TrainOptions;

/**
 * Returns the options to use. With --resume, the saved options apply wherever the user gave none.
 * @throws Failure option-invalid if the user changed an option that affects the results.
 */
export async function chosenOptions<T extends Options>(options: T): Promise<{ options: T; resumed: string | null }> {
  if (options.resume.kind === 'no') {
    const drawn = options.epsilon === null ? options : { ...options, splitsByHash: true, hashesTexts: true };
    return { options: drawn, resumed: null };
  }
  const path = await earlierFolder(options.resume);
  const saved = await readRunOptions(path, options.command);
  const current: Readonly<Record<string, unknown>> = options;
  for (const name of options.given) {
    if (name === 'arithmetic' && current[name] === 'auto') continue;
    // Any --sample is accepted, because the resumed run's own data takes precedence.
    if (name === 'sample') continue;
    // A run that started from a folded adapter saved its distilled encoder, even if --model named another built-in one.
    if (name === 'model' && isBuiltInModel(options.model) && isDistilledModel(saved[name])) continue;
    // A rule that the user named has had secure aggregation added by default.
    const value = current[name];
    const isSecureRule = name === 'aggregate' && saved['secureAggregation'] === true && typeof value === 'object';
    const stated = isSecureRule ? { ...value, secure: true } : value;
    if (
      !free.has(name) &&
      !movable.has(name) &&
      name in saved &&
      !isDeepStrictEqual(saved[name], JSON.parse(JSON.stringify(stated ?? null)))
    ) {
      throw failureFor('option-invalid', 'runOptionDiffers', { flag: terminalOr(flagOf(name)), path });
    }
  }
  const kept = Object.fromEntries(
    Object.entries(saved).filter(([name]) => !free.has(name) && !(movable.has(name) && options.given.includes(name))),
  );
  if (saved['isOfFormerSample'] === true && options.data !== null && !options.given.includes('split'))
    kept['split'] = { kind: 'file', path: splitBeside(options.data) };
  if (options.resume.kind !== 'again') return { options: { run: newRunId(path), ...options, ...kept }, resumed: path };
  const { run: _run, again: _again, comparedOn: _comparedOn, partitionsPeople: _partition, ...same } = kept;
  // When a run is repeated after a withdrawal, `--from` names the retrained version of its starting adapter and overrides the saved path.
  const parent = options.from === null ? {} : { from: options.from };
  // The stored batch size and rates of a retired recipe are final, and today's must not adapt them a second time.
  const fixed = saved['hasRetiredRecipe'] === true && {
    open: [saved['open']].flat().filter((name) => name === 'epochs'),
  };
  // The earlier run's file of predictions is not replaced, and nobody has asked for another export.
  const unexported = { predictions: null, id: null };
  return {
    options: { ...options, ...same, ...fixed, ...parent, ...unexported, ...(!options.words && { words: false }) },
    resumed: null,
  };
}

/**
 * Returns the chosen options of a run that is about to start. A new run also gets its folder and name, because the audit log may have to
 * name it as soon as its engine opens.
 * @throws The failures of `chosenOptions` and `reserveRunFolder`.
 */
export async function startingOptions<T extends Options>(given: T): Promise<{ options: T; resumed: string | null }> {
  const { options, resumed } = await chosenOptions(given);
  if (resumed !== null) return { options, resumed };
  const out = options.out ?? (await reserveRunFolder(options.command));
  return { options: { ...options, out, run: options.run ?? newRunId(out) }, resumed };
}

async function earlierFolder(resume: Exclude<Options['resume'], { kind: 'no' }>): Promise<string> {
  return resume.kind === 'latest' ? await newestRun(runsFolder) : resume.path;
}

/** Returns the plan of the run that is resumed or repeated. It is null for a new run, and for one that stopped before saving its plan. */
export async function earlierPlan({ resume, words }: Options): Promise<RunPlan | null> {
  if (resume.kind === 'no') return null;
  const path = await earlierFolder(resume);
  const plan = existsSync(join(path, 'plan.json')) ? await readRunPlan(path) : null;
  return plan && resume.kind === 'again' && !words ? withoutWordModels(plan) : plan;
}

/** Returns the plan whose recipe a run keeps. A run that repeats one with a retired recipe gets today's. */
export async function planToKeep(options: Options): Promise<RunPlan | null> {
  return options.resume.kind === 'again' && options.hasRetiredRecipe ? null : await earlierPlan(options);
}

/** Returns true if the run fits word models that it could do without. The linear extractor consists of nothing else. */
export const hasWordModels = (plan: RunPlan): boolean =>
  plan.recipe.form === undefined && linearStageOf(plan.recipe)?.words === true;

function withoutWordModels(plan: RunPlan): RunPlan {
  if (!hasWordModels(plan)) return plan;
  const copy = structuredClone(plan);
  for (const stage of [copy.recipe.headFirst, linearStageOf(copy.recipe)]) if (stage) stage.words = false;
  return copy;
}
