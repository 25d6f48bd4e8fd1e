// From what a person chose in the app to the options of a run, the same that the command line gives.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { trialSource, type RunChoice } from './run-files.ts';
import type { FoldedOptions } from '../../runs/evaluation/cross-validation.ts';
import { usualFolds } from '../../runs/plan/expected-work.ts';
import type { Task } from '../../protocol/results/run-events.ts';
import { mostTrialRows, type KeptTrial } from '../../protocol/results/trial.ts';
import {
  resolveRunOptions,
  simulateSchema,
  trainSchema,
  type SimulateOptions,
} from '../../protocol/options/run-options.ts';
import { fewestInSum } from '../../protocol/wire/aggregation-rule.ts';

export type ChoiceSurroundings = {
  readonly cores: number;
  readonly modelsFolder: string;
  /** Of the dataset that is chosen. */
  readonly datasetTask?: Task | undefined;
};

const partitions = { alike: 'iid', different: 'dirichlet:0.5', 'very-different': 'dirichlet:0.1' } as const;

/** An earlier start came far enough that the run in this folder can be gone on with. */
export function canContinue(folder: string): boolean {
  return existsSync(join(folder, 'options.json'));
}

/** A trial reads its file as the command line does; nothing but columns, shares and counts is kept of it. */
function rowsOf(trial: KeptTrial, folder: string, crossValidates: boolean) {
  const { reading, task, text, pair, answer } = trial.choice;
  // Where folds test on all rows, the model that is kept learns from as many as it can.
  const test = crossValidates ? 10 : Math.round(100 * trial.testShare);
  return {
    ...reading,
    task,
    text,
    pair,
    data: trialSource(folder, trial),
    label: answer,
    split: `${100 - test}/0/${test}`,
    maskIdentifiers: true,
    mostRows: mostTrialRows,
    ignoreCase: true,
  };
}

/** Options of the run in `folder`: those that continue it when it was begun, else those that begin it. */
export function optionsOf(
  { trial, ...choice }: RunChoice,
  folder: string,
  { cores, modelsFolder, datasetTask }: ChoiceSurroundings,
): SimulateOptions | FoldedOptions {
  // The form shows it, so no recipe changes it.
  const named = ['adapter'];
  const surroundings = { cores, storeRoot: modelsFolder, datasetTask, given: named };
  const place = {
    sample: 'letters',
    ...(trial === undefined || 'dataset' in trial
      ? {}
      : rowsOf(trial, folder, choice.kind === 'train' && choice.crossValidates)),
    out: folder,
    resume: canContinue(folder) ? folder : false,
  };
  if (choice.kind === 'train') {
    const { kind, crossValidates, ...same } = choice;
    const choices = trainSchema.parse({ ...same, ...place, folds: crossValidates ? usualFolds : null });
    return { ...resolveRunOptions(kind, choices, surroundings), foldsIfFew: usualFolds };
  }
  const { kind, data, budgetSeconds, method: chosen, ...same } = choice;
  const { kind: method, isMasked, ...ofMethod } = { isMasked: false, ...chosen };
  const masks = isMasked && same.hospitals >= fewestInSum && { together: 'steps', aggregate: 'secure' };
  const federation = { ...ofMethod, ...masks, method, partition: partitions[data], budget: budgetSeconds };
  // The sample letters are different enough where each stays with its hospital.
  const given = data === 'different' ? named : [...named, 'partition'];
  return resolveRunOptions(kind, simulateSchema.parse({ ...same, ...federation, ...place }), {
    ...surroundings,
    given,
  });
}
