// Derives from a study's terms how many requests an honest server can send to a hospital.

import type { ResponseLimits } from '../../common/schemas/study/response-limits.ts';
import { decodeTerms, summedStageOf, type StudyTerms } from '../../common/schemas/study/study.ts';
import { lengthDefaults } from '../../common/options/tuning-policy.ts';
import { isForManyLabels, type LinearTerms } from '../../common/wire/linear-sums.ts';
import { maxExtractorSums } from '../training/fields/fit-extractor.ts';
import { maxBlendSums } from '../training/linear/fit-blend.ts';
import { settings } from '../training/linear/parts.ts';
import { maxVocabularySums } from '../training/linear/fit-vocabulary.ts';
import { maxTermSums } from '../training/linear/many-labels/sizes.ts';

/** Adds the steps that can follow from the loss: a restart repeats at most the first round, and the last round can be doubled. */
function withExtensions(terms: StudyTerms, planned: number): number {
  const { rounds, linear, restarts, fitted } = decodeTerms(terms);
  const tuningRounds = Math.max(1, linear ? rounds - 1 : rounds);
  const repeated = restarts + (fitted.includes('epochs') && rounds > 1 ? 1 : 0);
  return rounds + (tuningRounds + repeated) * Math.ceil(planned / tuningRounds);
}

/** Smaller batches and more epochs are chosen only while there are too few steps, and each such change at most doubles them. */
const maxAdaptedSteps = ({ recipe }: StudyTerms): number => 2 * lengthDefaults(recipe).enoughSteps;

/** Returns an upper bound for the steps of synchronous training on at most `rows` rows, with every restart and extension. */
export function maxSteps(terms: StudyTerms, rows: number): number {
  const { recipe, steps, fitted, totalEpochs } = decodeTerms(terms);
  if (steps === undefined) return 0;
  if (recipe.dpSgd !== undefined) return recipe.dpSgd.steps;
  const maxEpochs = fitted.includes('epochs') ? lengthDefaults(recipe).maxEpochs : 0;
  const minBatch = fitted.includes('batch') ? Math.min(recipe.batch, 2 * steps.leastRows) : recipe.batch;
  const adapted = Math.max(totalEpochs, maxEpochs) * Math.ceil(rows / minBatch);
  const planned = Math.max(totalEpochs * Math.ceil(rows / recipe.batch), Math.min(maxAdaptedSteps(terms), adapted));
  return (steps.head?.steps ?? 0) + withExtensions(terms, planned);
}

/** This allowance covers repeated steps, and a row count that was randomised before the server planned with it. */
const allowance = 1.25;

function gradientLimits(terms: StudyTerms): Pick<ResponseLimits, 'gradients' | 'gradientsPerThousandRows'> {
  const { recipe, steps, fitted, totalEpochs } = decodeTerms(terms);
  if (steps === undefined) return { gradients: 0, gradientsPerThousandRows: 0 };
  if (recipe.dpSgd !== undefined) return { gradients: recipe.dpSgd.steps, gradientsPerThousandRows: 0 };
  const limitFor = (planned: number): number => Math.ceil(allowance * withExtensions(terms, planned));
  const perThousand = totalEpochs * Math.ceil(1000 / recipe.batch);
  const isAdapted = fitted.includes('epochs') || fitted.includes('batch');
  return {
    gradients: limitFor(Math.max(perThousand, isAdapted ? maxAdaptedSteps(terms) : 0)),
    gradientsPerThousandRows: limitFor(perThousand),
  };
}

/** Returns the sums of one fit: the counts, the vocabulary, the counts by label, the gradients, the blend and its histogram. */
function sumsOfFit({ recipe: { form, labels } }: StudyTerms, linear: LinearTerms): number {
  if (form !== undefined) return maxExtractorSums(form);
  const gradients = Math.max(...Object.values(settings).map(({ maxEvaluations }) => maxEvaluations));
  const ofTerms = isForManyLabels(linear) ? maxTermSums(labels.length) : maxVocabularySums(labels.length) + 3;
  return 1 + (linear.words ? ofTerms : 0) + gradients + maxBlendSums + 1;
}

/** Model selection takes the losses of two earlier models, three blends and a histogram (training/linear/choose-model.ts). */
const sumsOfChoice = 2 + 3 * maxBlendSums + 1;

/** Returns the limits for new terms, and for terms that state none. */
export function responseLimitsOf(terms: StudyTerms): ResponseLimits {
  const linear = summedStageOf(terms);
  // Without a linear stage, a round's adapter is scored, and sometimes the kept one too (training/federated/choose-round.ts).
  const sumsOfRound = decodeTerms(terms).hasValidationSums ? 2 : 0;
  // Each hospital that the study can do without may drop out of a step, and come back.
  const dispensable = Math.max(0, terms.hospitals.length - terms.minimumHospitals) + (terms.mayAddHospitals ? 5 : 0);
  return {
    ...gradientLimits(terms),
    // A restarted server fits again from the beginning. Its requests can differ once, for example if the hospitals have begun to take turns.
    linearSums: linear ? 2 * sumsOfFit(terms, linear) : 0,
    validationSums: 2 * (linear && !linear.isFinal ? sumsOfChoice : sumsOfRound),
    repeats: 3 + 2 * dispensable,
    rollbacks: 10,
  };
}
