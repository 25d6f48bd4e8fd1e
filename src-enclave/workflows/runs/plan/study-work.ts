// Estimates one hospital's work in a study from the terms and the size of its data. It follows the server's plan of steps, and assumes
// that every hospital stays, that the linear stage fits well and that training is neither restarted nor shortened.

import { sumBy, sumOf } from '../../../common/base/sums.ts';
import { linearForm } from '../../../common/options/reading.ts';
import { usualAnswers } from '../../../common/schemas/results/generation-metrics.ts';
import { decodeTerms, type StudyTerms } from '../../../common/schemas/study/study.ts';
import { isGenerative } from '../../../common/schemas/tasks/index.ts';
import { allRowsIn, courseOf, readingOf, tuningOf, type HospitalSize } from '../../../ml/recipe/study-course.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { windowsAtOnce } from '../../../ml/training/batching/window-steps.ts';
import { quickCheckRows } from '../evaluation/evaluated-rows.ts';
import { evaluationBatch } from '../../../ml/training/evaluation/evaluation.ts';
import { keyWindows, responseCost, stepCost } from './expected-work.ts';

export type StudyWork = {
  /** The model reads each row as `windows` sequences of `sequence` tokens, and `atOnce` sequences together. */
  readonly windows: number;
  readonly sequence: number;
  readonly atOnce: number;
  readonly isTruncated: boolean;
  /** The forward passes over one row, and the passes with gradients. A pass over part of the row or of the layers counts in part. */
  readonly read: number;
  readonly trained: number;
  readonly isLengthOpen: boolean;
};

/** With the default split, the validation set and the test set each have this share of the training rows. */
export const heldOutShare = 1 / 8;
/** The share of a text's windows whose gradient is large enough for a backward pass (training/batching/window-steps.ts). */
const slopedShare = 0.6;

/** Returns the forward passes of the final test. A generative model is compared with its untrained self. */
function testing({ recipe: { task, extractor } }: StudyTerms, rows: number): number {
  if (extractor) return responseCost * rows;
  return (
    rows + (isGenerative(task) ? Math.min(rows, quickCheckRows) + 2 * responseCost * Math.min(rows, usualAnswers) : 0)
  );
}

export function studyWork(terms: StudyTerms, size: HospitalSize, layers: number): StudyWork {
  const { mode, recipe, rounds, split, linear, fitted, privacy, keepsModel } = decodeTerms(terms);
  const { rows } = size;
  const { isPooled, isTruncated, windows, sequence } = readingOf(terms, size.tokens);
  const heldOut = heldOutShare * rows;
  const idle = {
    isTruncated,
    windows,
    sequence,
    atOnce: evaluationBatch,
    read: 0,
    trained: 0,
    isLengthOpen: false,
  };
  if (linearForm(recipe)) return idle;
  if (size.validates) return { ...idle, read: testing(terms, rows) };
  if (mode === 'split') {
    const evaluated = testing(terms, heldOut) + (privacy ? rounds : 1) * heldOut;
    return { ...idle, read: ((rows + heldOut) * split.cut) / layers + (keepsModel ? 0 : evaluated) };
  }
  const tuning = tuningOf(terms, size);
  const course = courseOf(terms, size, tuning);
  // A head is trained on cached vectors, so each text is read once.
  if (recipe.adapter === 'head' && (privacy || course.epochs === 0))
    return { ...idle, read: rows + (rounds + 1) * heldOut };
  const frozenShare = recipe.frozenLayers / layers;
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
    isLengthOpen: !privacy && fitted.includes('epochs') && !isGenerative(recipe.task),
  };
}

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
