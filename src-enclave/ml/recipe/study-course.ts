// Estimates how a study reads a hospital's texts and how many steps it trains, from the terms and the size of the data. The estimates of
// its cost and of its pad books both build on this.

import { linearForm } from '../../common/options/reading.ts';
import { decodeTerms, type StudyTerms } from '../../common/schemas/study/study.ts';
import { isGenerative, specOf, supports } from '../../common/schemas/tasks/index.ts';
import { batchInStudy } from '../training/batching/fitting-batch.ts';
import { planTuning, type TuningPlan } from '../training/linear/tuning-plan.ts';
import { assumedPassages, promptTokens } from './assumed-reading.ts';
import { steppingOf } from './schedule.ts';
import { scheduledNumbers } from './split.ts';

export type HospitalSize = {
  /** This hospital's training rows, or all of its rows if it only validates. */
  readonly rows: number;
  /** The training rows of all hospitals. */
  readonly allRows: number;
  /** The mean length of a row. */
  readonly tokens: number;
  readonly validates: boolean;
};

/** The other hospitals are assumed to have the rows that the office expects, or else as many as this one. */
export const allRowsIn = ({ hospitals, expected }: StudyTerms, rows: number): number =>
  rows + (hospitals.length - 1) * (expected?.rows ?? rows);

export function readingOf(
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

export function courseOf(terms: StudyTerms, { rows, allRows }: HospitalSize, tuning: TuningPlan) {
  const { recipe, rounds, linear, split, isLinearOnly, isSecure, totalEpochs } = decodeTerms(terms);
  const plan = steppingOf(recipe, () => recipe.learningRate);
  if (isLinearOnly) return { epochs: 0, steps: 0, batch: 1 };
  if (recipe.dpSgd) {
    const { steps: count, sampleRate } = recipe.dpSgd;
    return { epochs: count * sampleRate, steps: plan ? count : 0, batch: Math.min(recipe.batch, rows * sampleRate) };
  }
  if (split?.schedule) return { ...scheduledNumbers(recipe, split.schedule.fitted, allRows), steps: 0 };
  if (plan === null) return { epochs: totalEpochs, steps: 0, batch: batchInStudy({ recipe, rounds }, rows) };
  const tuningRounds = linear ? Math.max(1, rounds - 1) : rounds;
  const length = plan.lengthFor(allRows, { ...tuning, rounds: tuningRounds });
  const share = (length.batch * rows) / allRows;
  // Without secure aggregation, a hospital whose share is below the smallest batch skips steps.
  const batch = isSecure ? share : Math.max(plan.leastRows, share);
  return { epochs: length.passes, steps: Math.ceil((tuningRounds * length.steps * share) / batch), batch };
}

export function tuningOf(terms: StudyTerms, { allRows, tokens }: HospitalSize): TuningPlan {
  const { mode, linear } = decodeTerms(terms);
  const { windows } = readingOf(terms, tokens);
  const counts = { rows: allRows, windows: allRows * windows };
  return planTuning(
    {
      ...linear,
      mode: mode === 'steps' ? 'synchronous' : mode,
    },
    linear ? { counts } : null,
  );
}

/** Returns the synchronous steps in which a hospital is expected to take part, and the rows and tokens that all hospitals train on. */
export function expectedExtent(terms: StudyTerms, size: HospitalSize) {
  const { windows, sequence } = readingOf(terms, size.tokens);
  const takesSteps = terms.recipe.federation.mode === 'steps' && !linearForm(terms.recipe);
  return {
    steps: takesSteps ? courseOf(terms, size, tuningOf(terms, size)).steps : 0,
    rows: size.allRows,
    tokens: size.allRows * Math.min(windows * sequence, size.tokens),
  };
}
