// Converts the user's choices in the app to the same run options that the command line produces.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { testRunSource, type RunChoice } from './run-files.ts';
import type { FoldedOptions } from '../../../workflows/runs/evaluation/cross-validation.ts';
import { defaultFolds } from '../../../workflows/runs/plan/expected-work.ts';
import type { Task } from '../../../common/schemas/results/run-events.ts';
import { generativeHeldOut, maxTestRunRows, type KeptTestRun } from '../../../common/schemas/results/test-run.ts';
import {
  resolveRunOptions,
  simulateSchema,
  trainSchema,
  type SimulateOptions,
} from '../../../common/options/run-options.ts';
import { isShieldedInRounds, simulatesSecurely } from '../../../common/options/combinations/choices.ts';
import { studyDefaults } from '../../../common/options/study-defaults.ts';
import { isLinearExtractor } from '../../../common/schemas/tasks/fields/options.ts';
import { hasFields, isGenerative } from '../../../common/schemas/tasks/index.ts';
import { inComparison } from '../../../workflows/simulation/compared-run.ts';

export type ChoiceSurroundings = {
  readonly cores: number;
  readonly modelsFolder: string;
  /** The task of the chosen dataset. */
  readonly datasetTask?: Task | undefined;
};

const partitions = { alike: 'iid', different: 'dirichlet:0.5', 'very-different': 'dirichlet:0.1' } as const;

/** True if an earlier start got far enough for the run in this folder to be resumed. */
export function canContinue(folder: string): boolean {
  return existsSync(join(folder, 'options.json'));
}

/**
 * Returns the data options of a test run, which reads its file as the command line does. The run keeps only column names, proportions and
 * counts from the file.
 */
function rowsOf(trial: KeptTestRun, folder: string, crossValidates: boolean) {
  const { reading, task, text, pair, answer, answers } = trial.choice;
  // Cross-validation already tests on all rows, so the test set is small and the final model trains on as many rows as possible.
  const test = crossValidates ? 10 : Math.round(100 * trial.testShare);
  return {
    ...reading,
    task,
    text,
    pair,
    data: testRunSource(folder, trial),
    ...(isGenerative(task)
      ? { answer, split: `${100 - 2 * generativeHeldOut}/${generativeHeldOut}/${generativeHeldOut}` }
      : { label: answer, split: `${100 - test}/0/${test}`, ignoreCase: true }),
    ...answers,
    maskIdentifiers: answers?.keepIdentifiers !== true,
    mostRows: maxTestRunRows,
    // The file was checked when the test run was started, while the user could still answer.
    confirmReading: true,
  };
}

/** Names the choices that an extractor may not support, so that they are refused instead of ignored. */
function extractorChoices({ epsilon, maxTokens }: Pick<RunChoice, 'epsilon' | 'maxTokens'>): string[] {
  return [...(epsilon === null ? [] : ['epsilon']), ...(maxTokens === null ? [] : ['maxTokens'])];
}

/** Returns the options for the run in `folder`, which resume the run if it has already started. */
export function optionsOf(
  { trial, ...choice }: RunChoice,
  folder: string,
  { cores, modelsFolder, datasetTask }: ChoiceSurroundings,
): SimulateOptions | FoldedOptions {
  const isForm = datasetTask !== undefined && hasFields(datasetTask);
  // The form shows the adapter, so it counts as chosen by the user and no recipe overrides it.
  const named = isForm ? extractorChoices(choice) : ['adapter'];
  // The linear extractor would ignore the adapter, and a comparison would then show it as P-tuning v2.
  if (isForm && 'comparison' in choice && choice.adapter === 'prefix') named.push('adapter');
  if (!isForm && !('comparison' in choice) && choice.adapter === 'prefix') named.push('virtualTokens');
  const surroundings = { cores, storeRoot: modelsFolder, datasetTask, given: named };
  const place = {
    sample: choice.sample ?? 'letters',
    ...(trial === undefined || 'dataset' in trial
      ? {}
      : rowsOf(trial, folder, choice.kind === 'train' && choice.crossValidates)),
    out: folder,
    resume: canContinue(folder) ? folder : false,
  };
  if (choice.kind === 'train') {
    const { kind, crossValidates, ...same } = choice;
    const choices = trainSchema.parse({ ...same, ...place, folds: crossValidates ? defaultFolds : null });
    return { ...resolveRunOptions(kind, choices, surroundings), ...(!isForm && { foldsIfFew: defaultFolds }) };
  }
  const { kind, data, budgetSeconds, usesProtocol, comparison, method: chosen, ...same } = choice;
  const { kind: method, isMasked, ...ofMethod } = { isMasked: false, ...chosen };
  const masks = simulatesSecurely(choice) && { together: studyDefaults.together, secureAggregation: true };
  // A named option that is off counts as declined.
  if (!isMasked && method !== 'split') named.push('secureAggregation');
  const how = method === 'shielded' && !isShieldedInRounds(chosen) ? { shielded: true } : { method };
  const federation = { ...ofMethod, ...masks, ...how, partition: partitions[data], budget: budgetSeconds };
  // If the user wants hospitals with different data, `partition` does not count as chosen: the sample letters already differ enough when
  // each stays with its own hospital.
  const given = data === 'different' ? named : [...named, 'partition'];
  // The linear extractor cannot be combined with one-time pads. As with `--demo`, they also give way to a full disk.
  const isLinear = isForm && isLinearExtractor({ task: datasetTask, model: choice.model });
  const pads = usesProtocol === true && !isLinear && { channel: 'pad' };
  const choices = simulateSchema.parse({ ...same, ...federation, ...pads, ...place });
  const options = resolveRunOptions(kind, choices, { ...surroundings, given });
  if (comparison) return inComparison(options, comparison.basis);
  return pads ? { ...options, demoDefaults: { applied: ['channel'], notes: [] } } : options;
}
