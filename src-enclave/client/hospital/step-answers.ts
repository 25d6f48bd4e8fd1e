// A hospital's part where all train together step by step: it answers each step with the gradient of one of its batches. Only under
// noise is anything journalled: after a crash the server asks again, and the answer has the same bits.

import { expectDefined } from '../../base/expect.ts';
import { maskingOf, stepsCharged, type SharedNoise } from '../../federation/masked-part.ts';
import type { Stepping } from '../../federation/step-part.ts';
import { noiseKeyIn } from '../../privacy/noise-key.ts';
import { planNoise } from '../../privacy/plan-noise.ts';
import type { HospitalEvent } from '../../protocol/study/hospital-events.ts';
import type { InvitationBody, Recipe } from '../../protocol/study/study.ts';
import { isByPerson, learningUpTo } from '../../runs/plan/plan-dp-sgd.ts';
import { FrozenModel } from '../../training/head-first/frozen-model.ts';
import { StepGradients } from '../../training/federated/step-gradients.ts';
import { countLabels } from '../../training/collapse-detection.ts';
import type { DataQuestions } from './data-questions.ts';
import type { HospitalFolder } from './hospital-folder.ts';
import type { HospitalModel } from './hospital-model.ts';

type StepEvent = Extract<HospitalEvent, { kind: 'step' }>;

type Folder = Pick<HospitalFolder, 'path' | 'sums'>;

/** From the terms alone: every hospital works it out for itself. */
function noiseOf({ privacy, dpSgd }: Recipe, folder: Folder): SharedNoise | null {
  if (privacy === undefined) return null;
  const schedule = expectDefined(dpSgd, 'schedule of the noise');
  const { noiseMultiplier } = planNoise(schedule, privacy.epsilon, privacy.delta);
  return { ...schedule, noiseMultiplier, key: () => noiseKeyIn(folder.path), journal: folder.sums };
}

/** @param data Null: the rows are no registered dataset's, and nobody has to be asked. */
export function stepAnswers(
  { train, session, initial }: Pick<HospitalModel, 'train' | 'session' | 'initial'>,
  { terms, hospital, membership }: Pick<InvitationBody, 'terms' | 'hospital' | 'membership'>,
  folder: Folder,
  data: DataQuestions | null,
): Stepping<StepEvent> {
  const { hospitals, recipe, steps: plan } = terms;
  let read: FrozenModel | null = null;
  const frozen = async (): Promise<FrozenModel> => {
    if (read?.session !== session()) read = new FrozenModel(session(), await initial());
    return read;
  };
  const stream = hospitals.indexOf(hospital);
  const source = new StepGradients({ texts: train, seed: recipe.seed, stream, frozen: plan?.head && frozen });
  // The terms promise it to this hospital: a server that asks for fewer does not get them.
  const fewest = Math.min(plan?.leastRows ?? 1, train.length);
  const noise = noiseOf(recipe, folder);
  const whose = { party: hospital, sharesPeople: isByPerson(train) };
  return {
    rows: train.length,
    masking: maskingOf(terms, { membership, noise }),
    ...(plan?.restarts === undefined ? {} : { labels: countLabels(train, recipe.labels.length) }),
    answer: async function* (question, signal) {
      const since = performance.now();
      await data?.expectPermitted(noise && learningUpTo(noise, whose, stepsCharged(noise, question.part)));
      const { round, step, steps, before, ahead, rate } = question;
      const asked = { ...question, batch: Math.max(question.batch, fewest) };
      const { answer, told } = await source.answer(session(), asked, signal);
      const learningRate = rate * recipe.learningRate;
      const seconds = (performance.now() - since) / 1000;
      const drawn = noise === null && { passes: answer.examples / train.length };
      yield { kind: 'step', round, step, steps, before, ahead, ...drawn, ...told, learningRate, seconds };
      return answer;
    },
  };
}
