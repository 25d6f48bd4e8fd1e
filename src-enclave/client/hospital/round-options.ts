// How a hospital trains in the rounds of a study: as the terms say, and with noise that hides the people in its data where the terms,
// or the hospital itself, ask for it.

import { isDeepStrictEqual } from 'node:util';
import { Failure } from '../../base/failure.ts';
import { noiseKeyIn } from '../../privacy/noise-key.ts';
import { planNoise } from '../../privacy/plan-noise.ts';
import type { HospitalJob } from '../../protocol/study/hospital-job.ts';
import type { Learning, WantedPrivacy } from '../../protocol/dp/dp-plan.ts';
import type { InvitationBody, StudyTerms } from '../../protocol/study/study.ts';
import { trainerOptions } from '../../runs/plan/trainer-options.ts';
import {
  expectDpCompatible,
  planDpSgd,
  hiding,
  isByPerson,
  learningUpTo,
  strictest,
} from '../../runs/plan/plan-dp-sgd.ts';
import { batchInStudy } from '../../training/batching/fitting-batch.ts';
import { textsByPerson } from '../../training/dp/dp-sgd.ts';
import { scheduleOf } from '../../training/dp/dp-recipe.ts';
import { roundRules } from '../../training/federated/round-rules.ts';
import { Trainer } from '../../training/trainer.ts';
import type { HospitalModel } from './hospital-model.ts';
import type { RoundTrainingOptions } from './round-training.ts';

type Training = {
  readonly invitation: Pick<InvitationBody, 'terms' | 'hospital'>;
  readonly job: Pick<HospitalJob, 'privacy'>;
  readonly model: Pick<HospitalModel, 'train' | 'labels' | 'definition'>;
  /** Of this hospital in the study: the key of its noise is kept there. */
  readonly folder: string;
};

/** What of noise is wanted here. @throws Failure option-invalid where this study cannot have it. */
export function privacyHere(
  { recipe, steps, aggregation }: StudyTerms,
  { privacy }: Pick<HospitalJob, 'privacy'>,
): WantedPrivacy | null {
  const wanted = strictest(recipe.privacy, privacy);
  if (recipe.split !== undefined && !isDeepStrictEqual(wanted, recipe.privacy ?? null))
    throw new Failure(
      'option-invalid',
      'In a split study the server adds the noise, as the terms say, and no hospital can ask for more. Ask its office for other terms, or leave --epsilon out.',
    );
  if (steps !== undefined && !isDeepStrictEqual(wanted, recipe.privacy ?? null))
    throw new Failure(
      'option-invalid',
      'In steps all hospitals share one noise, and these terms have less than is asked for here, or none. Ask their office for a study with this --epsilon, or leave --epsilon out.',
    );
  if (wanted !== null && aggregation !== 'fedavg' && aggregation.adjustsLosses === true && privacy !== undefined)
    throw new Failure(
      'option-invalid',
      'In this study hospitals tell how many rows have each label, and no noise hides that. Ask its office for one without --aggregate adjusted, or leave --epsilon out.',
    );
  return wanted;
}

/** All that the server of a split study is going to learn from what a hospital sends; null without noise. */
export function learningOfServer({ terms: { recipe }, hospital }: Training['invitation']): Learning | null {
  const { privacy, dpSgd } = recipe;
  if (privacy === undefined || dpSgd === undefined) return null;
  const noise = planNoise(dpSgd, privacy.epsilon, privacy.delta);
  return learningUpTo(noise, { party: hospital, sharesPeople: false }, noise.steps);
}

type Rounds = Pick<RoundTrainingOptions, 'trainerOptions'> & {
  /** What people have told of themselves when a round has ended; null where no noise hides them. */
  readonly learningOf: (round: number) => Learning | null;
};

/** @throws Failure option-invalid. */
export function roundOptions({ invitation: { terms, hospital }, job, model, folder }: Training): Rounds {
  const { recipe, hospitals, rounds } = terms;
  const { epochs } = recipe;
  const { train: texts, labels, definition } = model;
  const wanted = privacyHere(terms, job);
  const batchSize = batchInStudy(terms, texts.length);
  const people = textsByPerson(texts).length;
  const schedule = scheduleOf(recipe, people, rounds);
  if (wanted !== null) expectDpCompatible(definition);
  const noise = wanted && planDpSgd(people, schedule, wanted);
  const steps = noise?.steps ?? rounds * epochs * Trainer.stepsPerEpoch(texts.length, batchSize);
  const ofRound: Rounds['trainerOptions'] = async (round, start, allLabels) => {
    if (noise !== null && round > rounds)
      throw new Failure(
        'not-permitted',
        `The server asks for round ${round}, and ε was planned for ${rounds}. Nothing was sent. Tell the study office.`,
      );
    return {
      ...trainerOptions({ ...recipe, batch: batchSize }, steps, hospitals.indexOf(hospital), round),
      ...roundRules(terms.aggregation, { round, start, texts, allLabels }, labels.length),
      ...(noise && hiding(noise, { clipNorm: schedule.clipNorm, key: await noiseKeyIn(folder), rounds })),
    };
  };
  const learningOf: Rounds['learningOf'] = (round) =>
    noise && learningUpTo(noise, { party: hospital, sharesPeople: isByPerson(texts) }, (noise.steps / rounds) * round);
  return { trainerOptions: ofRound, learningOf };
}
