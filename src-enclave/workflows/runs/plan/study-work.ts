// Estimates one hospital's work in a study from the terms and the size of its data. It follows the server's plan of steps, and assumes
// that every hospital stays, that the linear stage fits well and that training is neither restarted nor shortened.

import { sumBy, sumOf } from '../../../common/base/sums.ts';
import { linearForm } from '../../../common/options/reading.ts';
import { usualAnswers } from '../../../common/schemas/results/generation-metrics.ts';
import { decodeTerms, type StudyTerms } from '../../../common/schemas/study/study.ts';
import { specOf, supports, isGenerative } from '../../../common/schemas/tasks/index.ts';
import { steppingOf } from '../../../ml/recipe/schedule.ts';
import { recipeOfTerms } from '../../../ml/recipe/stored.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { batchInStudy } from '../../../ml/training/batching/fitting-batch.ts';
import { windowsAtOnce } from '../../../ml/training/batching/window-steps.ts';
import { planTuning, type TuningPlan } from '../../../ml/training/linear/tuning-plan.ts';
import { quickCheckRows } from '../evaluation/evaluated-rows.ts';
import { evaluationBatch } from '../../../ml/training/evaluation/evaluation.ts';
import { keyWindows, promptTokens, responseCost, stepCost, assumedPassages } from './expected-work.ts';
import { scheduledNumbers } from '../../../ml/recipe/split.ts';

export type HospitalSize = {
  /** This hospital's training rows, or all of its rows if it only validates. */
  readonly rows: number;
  /** The training rows of all hospitals. */
  readonly allRows: number;
  /** The mean length of a row. */
  readonly tokens: number;
  readonly validates: boolean;
};

export type StudyWork = {
  /** The model reads each row as `windows` sequences of `sequence` tokens, and `atOnce` sequences together. */
  readonly windows: number;
  readonly sequence: number;
  readonly atOnce: number;
  readonly isTruncated: boolean;
  /** The forward passes over one row, and the passes with gradients. A pass over part of the row or of the layers counts in part. */
  readonly read: number;
  readonly trained: number;
  /** The synchronous steps in which this hospital takes part. */
  readonly steps: number;
  readonly isLengthOpen: boolean;
};

/** With the default split, the validation set and the test set each have this share of the training rows. */
export const heldOutShare = 1 / 8;
/** The share of a text's windows whose gradient is large enough for a backward pass (training/batching/window-steps.ts). */
const slopedShare = 0.6;

function readingOf(
  { recipe: { task, maxTokens, window, statements, extractor, form, question } }: StudyTerms,
  tokens: number,
) {
  const isContinued = extractor !== undefined || (isGenerative(task) && specOf(task).window !== null);
  const read = isContinued ? tokens : Math.min(tokens, maxTokens);
  const longest = window ?? maxTokens;
  const { passage, maxWhole } = assumedPassages(longest, Boolean(statements));
  const isPooled = read > maxWhole && supports(task, 'head-first');
  const sequence = isPooled ? passage : Math.min(read, longest);
  // Every passage has its own two special tokens.
  return {
    isPooled,
    isTruncated: read < tokens && !form,
    sequence: sequence + promptTokens(question),
    windows: read / (isPooled ? sequence - 2 : sequence),
  };
}

function courseOf(terms: StudyTerms, { rows, allRows }: HospitalSize, tuning: TuningPlan) {
  const { recipe, rounds, linear, split, isLinearOnly, isSecure, totalEpochs } = decodeTerms(terms);
  const plan = steppingOf(recipeOfTerms(terms), () => recipe.learningRate);
  if (isLinearOnly) return { epochs: 0, steps: 0, batch: 1 };
  if (recipe.dpSgd) {
    const { steps: count, sampleRate } = recipe.dpSgd;
    return { epochs: count * sampleRate, steps: plan ? count : 0, batch: Math.min(recipe.batch, rows * sampleRate) };
  }
  if (split?.schedule) return { ...scheduledNumbers(recipeOfTerms(terms), split.schedule.fitted, allRows), steps: 0 };
  if (plan === null) return { epochs: totalEpochs, steps: 0, batch: batchInStudy(terms, rows) };
  const tuningRounds = linear ? Math.max(1, rounds - 1) : rounds;
  const length = plan.lengthFor(allRows, { ...tuning, rounds: tuningRounds });
  const share = (length.batch * rows) / allRows;
  // Without secure aggregation, a hospital whose share is below the smallest batch skips steps.
  const batch = isSecure ? share : Math.max(plan.leastRows, share, plan.takesTurns ? length.batch / 2 : 0);
  return { epochs: length.passes, steps: Math.ceil((tuningRounds * length.steps * share) / batch), batch };
}

/** Returns the forward passes of the final test. A generative model is compared with its untrained self. */
function testing({ recipe: { task, extractor } }: StudyTerms, rows: number): number {
  if (extractor) return responseCost * rows;
  return (
    rows + (isGenerative(task) ? Math.min(rows, quickCheckRows) + 2 * responseCost * Math.min(rows, usualAnswers) : 0)
  );
}

export function studyWork(terms: StudyTerms, size: HospitalSize, layers: number): StudyWork {
  const { mode, recipe, rounds, split, linear, fitted, frozenLayers, isSecure, privacy, keepsModel } =
    decodeTerms(terms);
  const { rows, allRows } = size;
  const { isPooled, isTruncated, windows, sequence } = readingOf(terms, size.tokens);
  const heldOut = heldOutShare * rows;
  const idle = {
    isTruncated,
    windows,
    sequence,
    atOnce: evaluationBatch,
    read: 0,
    trained: 0,
    steps: 0,
    isLengthOpen: false,
  };
  if (linearForm(recipe)) return idle;
  if (size.validates) return { ...idle, read: testing(terms, rows) };
  if (mode === 'split') {
    const evaluated = testing(terms, heldOut) + (privacy ? rounds : 1) * heldOut;
    return { ...idle, read: ((rows + heldOut) * split.cut) / layers + (keepsModel ? 0 : evaluated) };
  }
  const counts = { rows: allRows, windows: allRows * windows };
  const tuning = planTuning(
    {
      ...linear,
      tuningPolicy: recipeOfTerms(terms).tuningPolicy,
      mode: mode === 'steps' ? 'synchronous' : mode,
      usesSecureAggregation: isSecure,
    },
    linear ? { counts } : null,
  );
  const course = courseOf(terms, size, tuning);
  // A head is trained on cached vectors, so each text is read once.
  if (recipe.adapter === 'head' && (privacy || course.epochs === 0))
    return { ...idle, steps: course.steps, read: rows + (rounds + 1) * heldOut };
  const frozenShare = frozenLayers / layers;
  const stepWindows = tuning.readsKeyPassages ? Math.min(windows, keyWindows) : windows;
  // The local-only model of a pooled comparison is assumed to take as many epochs as the study.
  const trainings = terms.counts?.alone ? 2 : 1;
  const seen = (trainings * rows * course.epochs * (1 - frozenShare) * stepWindows) / windows;
  const validated =
    rounds * heldOut + (mode === 'steps' ? 0 : rounds * Math.min(heldOut, quickCheckRows) + (linear ? heldOut : 0));
  const isHeadOnly = recipe.adapter === 'head';
  return {
    ...idle,
    atOnce: Math.ceil(isPooled ? Math.min(windowsAtOnce, course.batch * stepWindows) : course.batch),
    read: (linear ? 1 : frozenShare) * rows + (isPooled || isHeadOnly ? seen : 0) + validated + testing(terms, heldOut),
    trained: isHeadOnly ? 0 : seen * (isPooled ? slopedShare : 1),
    steps: course.steps,
    isLengthOpen: !privacy && fitted.includes('epochs') && !isGenerative(recipe.task),
  };
}

/** The other hospitals are assumed to have the rows that the office expects, or else as many as this one. */
export const allRowsIn = ({ hospitals, expected }: StudyTerms, rows: number): number =>
  rows + (hospitals.length - 1) * (expected?.rows ?? rows);

/** Returns a hospital's work in forward passes over its training texts, once it has read them. */
export function studyPasses(terms: StudyTerms, texts: readonly EncodedText[], layers: number): number {
  const rows = texts.length;
  if (rows === 0) return 0;
  const tokens = sumBy(texts, (text) => sumOf(text.windows ?? [text.ids.length])) / rows;
  const { read, trained } = studyWork(
    terms,
    { rows, allRows: allRowsIn(terms, rows), tokens, validates: false },
    layers,
  );
  return (read + stepCost * trained) / rows;
}
