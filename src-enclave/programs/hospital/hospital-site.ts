// Derives how a hospital trains in a study from the terms. It uses differential privacy if the terms or the hospital itself ask for it.

import { isDeepStrictEqual } from 'node:util';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { noiseKeyIn } from '../../security/privacy/noise-key.ts';
import { planNoise } from '../../security/privacy/plan-noise.ts';
import type { HospitalJob } from '../../common/schemas/study/hospital-job.ts';
import type { PrivacySpend, WantedPrivacy } from '../../common/schemas/dp/dp-plan.ts';
import { decodeTerms, summedStageOf, type InvitationBody, type StudyTerms } from '../../common/schemas/study/study.ts';
import { expectDpCompatible, isByPerson, strictest } from '../../workflows/runs/plan/plan-dp-sgd.ts';
import { batchInStudy } from '../../ml/training/batching/fitting-batch.ts';
import { textsByPerson } from '../../ml/training/dp/dp-sgd.ts';
import { scheduleOf } from '../../ml/training/dp/dp-recipe.ts';
import type { HospitalModel } from './hospital-model.ts';
import { privacySpent } from '../../federation/local/site-noise.ts';
import type { LinearHost } from '../../federation/local/linear-sums.ts';
import type { HospitalEvent, WorkEvent } from '../../common/schemas/study/hospital-events.ts';
import type { HospitalFolder } from './hospital-folder.ts';
import type { Site } from '../../federation/local/trainer.ts';
import { swapWarning } from './swap-warning.ts';
import { trainerNumbers } from '../../ml/recipe/schedule.ts';

type Training = {
  readonly invitation: Pick<InvitationBody, 'terms' | 'hospital' | 'validates'>;
  readonly job: Pick<HospitalJob, 'privacy'>;
  readonly model: Pick<HospitalModel, 'train' | 'definition'>;
  /** This hospital's state folder for the study, which holds its DP noise key. */
  readonly folder: string;
};

/**
 * Returns the stricter of the terms' and the hospital's own differential privacy settings, or null if neither has any.
 * @throws Failure option-invalid if this study cannot honour the hospital's own setting.
 */
export function effectivePrivacy(terms: StudyTerms, { privacy }: Pick<HospitalJob, 'privacy'>): WantedPrivacy | null {
  const { mode, aggregation, privacy: required } = decodeTerms(terms);
  const wanted = strictest(required, privacy);
  if (mode === 'split' && !isDeepStrictEqual(wanted, required ?? null))
    throw failureFor('option-invalid', 'ownPrivacyInSplit');
  if (mode === 'steps' && !isDeepStrictEqual(wanted, required ?? null))
    throw failureFor('option-invalid', 'ownPrivacyInSteps');
  if (wanted !== null && aggregation !== 'fedavg' && aggregation.adjustsLosses === true && privacy !== undefined)
    throw failureFor('option-invalid', 'ownPrivacyWithLabelCounts');
  return wanted;
}

/**
 * Returns the privacy cost that this hospital plans for the study, with no step taken yet. Returns null if its rows are used without
 * differential privacy, as a validator's always are.
 */
export function plannedPrivacySpend(training: Training): PrivacySpend | null {
  const { terms, hospital, validates } = training.invitation;
  const { mode, privacy } = decodeTerms(terms);
  const { dpSgd } = terms.recipe;
  if (validates) return null;
  // In a split study, the server adds the DP noise.
  const ofServer = mode === 'split' &&
    privacy &&
    dpSgd && { ...planNoise(dpSgd, privacy.epsilon, privacy.delta), party: hospital, sharesPeople: false };
  const noise = mode === 'split' ? ofServer : hospitalSite(training).noise;
  return noise ? privacySpent(noise, 0) : null;
}

/** Describes this hospital for the local trainer. @throws Failure option-invalid. */
export function hospitalSite({ invitation: { terms, hospital }, job, model, folder }: Training): Site {
  const { recipe } = terms;
  const { rounds } = recipe.federation;
  const { train: texts, definition } = model;
  const wanted = effectivePrivacy(terms, job);
  if (wanted !== null) expectDpCompatible(definition);
  const schedule = scheduleOf(recipe, textsByPerson(texts).length, rounds);
  const noise = wanted && {
    ...planNoise(schedule, wanted.epsilon, wanted.delta),
    clipNorm: schedule.clipNorm,
    fixedLabel: schedule.fixedLabel,
    sharedDirection: schedule.sharedDirection,
    key: () => noiseKeyIn(folder),
    party: hospital,
    sharesPeople: isByPerson(texts),
  };
  const numbers = { ...trainerNumbers(recipe), batch: batchInStudy({ recipe, rounds }, texts.length) };
  return { ...terms, name: hospital, texts, classes: recipe.labels.length, numbers, noise };
}

/** Returns what this hospital needs for the sums of the linear stage or of the kept round, or undefined if the terms have neither. */
export function linearHostOf(
  { heldOut, session, evaluator }: Pick<HospitalModel, 'heldOut' | 'session' | 'evaluator'>,
  terms: StudyTerms,
  folder: Pick<HospitalFolder, 'linear' | 'linearKey'>,
  onProgress?: (event: WorkEvent) => void,
): LinearHost<Extract<HospitalEvent, { kind: 'status' | 'warning' }>> | undefined {
  const stage = summedStageOf(terms);
  if (!stage && !decodeTerms(terms).hasValidationSums) return undefined;
  return {
    terms: stage,
    model: { session, evaluator },
    form: terms.recipe.form,
    validation: heldOut,
    journal: folder.linear,
    keyJournal: folder.linearKey,
    status: (message) => [{ kind: 'status', message }],
    onSwapped: (swapped) => [swapWarning(terms.recipe.labels, swapped, 'training')],
    onProgress,
  };
}
