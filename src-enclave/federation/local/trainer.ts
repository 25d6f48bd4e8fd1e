// The training that one hospital does on its own rows: the gradient of a step (FedSGD) or a whole round (FedAvg). The caller passes in
// how to save checkpoints and report progress.

import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { flatParameters, splitParameters, type ParameterLayout } from '../../ml/engine/parameter-layout.ts';
import type { MessageOf } from '../coordinators/common-coordinator.ts';
import { maskingOf, type DistributedDpSgd, type MaskingOptions } from '../participants/secure-fedsgd-participant.ts';
import type { ParticipantOptions, Train } from '../participants/participant.ts';
import type { Stepping } from '../participants/fedsgd-participant.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { policyOf, type RecordedPolicy } from '../../common/options/tuning-policy.ts';
import type { StudyRecipe } from '../../common/schemas/study/study.ts';
import type { LinearTerms } from '../../common/wire/linear-sums.ts';
import type { Membership } from '../../common/wire/masked-steps.ts';
import { trainerOptions, type TrainerNumbers } from '../../ml/recipe/schedule.ts';
import type { EncodedText } from '../../ml/training/batching/encode.ts';
import { countLabels } from '../../ml/training/collapse-detection.ts';
import { roundRules, reportedLabelCounts } from '../../ml/training/federated/round-rules.ts';
import { StepGradients } from '../../ml/training/federated/step-gradients.ts';
import type { FrozenModel } from '../../ml/training/head-first/frozen-model.ts';
import type { ModelSession } from '../../ml/training/model-session.ts';
import type { TimedStep } from '../../ml/training/resumable-training.ts';
import { Trainer, type TrainerOptions } from '../../ml/training/trainer.ts';
import { linearSums, type LinearHost } from './linear-sums.ts';
import { dpSgdOptions, type SiteNoise } from './site-noise.ts';
import type { SumTerms } from '../../common/schemas/study/contributors.ts';
import { rateDivisorFor } from '../../ml/training/linear/tuning-plan.ts';
import { ownLabelOffsets } from '../../ml/training/linear/site-intercepts.ts';
import type { Described } from '../../ml/training/head-first/description-start.ts';

/** One hospital in a federation: its rows, and the settings that it trains with. */
export type Site = SumTerms & {
  readonly recipe: Pick<StudyRecipe, 'federation'> & Described;
  /** The hospital's name. Its position in `hospitals` selects its stream of random numbers. */
  readonly name: string;
  readonly texts: readonly EncodedText[];
  readonly classes: number;
  readonly numbers: TrainerNumbers & RecordedPolicy;
  /** Null if the site trains without differential privacy. */
  readonly noise: SiteNoise | null;
};

/** A finished step. `step` and `steps` count within the round; `before` and `ahead` are the steps of earlier and later rounds. */
type AnsweredStep = TimedStep & Readonly<Record<'round' | 'before' | 'ahead', number>>;

type StepHost<Event> = Pick<MaskingOptions, 'isCompressed' | 'onMemberRows'> & {
  /** The secret that rows are sampled with. Without it they follow from the seed alone, as in a simulation. */
  readonly samplingSecret?: string | undefined;
  readonly session: () => ModelSession;
  /** Returns the model before any training. It is given if the head is fitted first. */
  readonly frozen: (() => Promise<FrozenModel>) | undefined;
  /**
   * The minimum batch size, which overrides a smaller request from the server. It does not apply under secure aggregation, where the
   * hospital selects a step's rows itself (`Draw` in step-gradients.ts).
   */
  readonly minRows: number;
  readonly sendsLabelCounts: boolean;
  /** Required for secure aggregation. */
  readonly membership: Membership | undefined;
  /** Stores the last DP-SGD step that the hospital responded to, so that it cannot release a second result for that step after a restart. */
  readonly journal: DistributedDpSgd['journal'];
  /**
   * What the hospital needs for the linear stage, which fits linear models before fine-tuning. Without that stage, it is given
   * only if secure sums choose the kept round.
   */
  readonly linear: LinearHost<Event> | undefined;
  /** Called before the gradient is sent. `rows` is the number of rows or, under DP-SGD, people that it was computed from. */
  readonly report: (step: AnsweredStep, rows: number) => AsyncIterable<Event> | Iterable<Event>;
};

/** What a hospital needs for the linear stage, in either training mode. */
type SiteHost<Event> = Pick<StepHost<Event>, 'frozen' | 'membership' | 'linear'>;

const sumsOf = <Event>(site: Site, host: SiteHost<Event>) => host.linear && linearSums(site, host.linear, host);

/**
 * Returns the functions with which a hospital responds to the server in synchronous training. The same request always gets the same
 * gradient, bit for bit.
 */
export function stepTrainer<Event>(site: Site, host: StepHost<Event>): Stepping<Event> {
  const { texts, numbers, noise } = site;
  const stream = site.hospitals.indexOf(site.name);
  const gradients = new StepGradients({
    texts,
    seed: numbers.seed,
    stream,
    frozen: host.frozen,
    secret: host.samplingSecret,
  });
  const minBatch = Math.min(host.minRows, texts.length);
  return {
    rows: texts.length,
    masking: maskingOf(site, {
      membership: host.membership,
      isCompressed: host.isCompressed,
      onMemberRows: host.onMemberRows,
      noise: noise && { ...noise, journal: host.journal },
    }),
    ...(host.sendsLabelCounts && { labels: countLabels(texts, site.classes) }),
    linear: sumsOf(site, host),
    answer: async function* (question, signal) {
      const { round, step, steps, before, ahead, rate } = question;
      const startMs = performance.now();
      const batch = Math.max(question.batch, minBatch);
      const session = host.session();
      const { readsKeyPassages } = question;
      const labelOffsets = question.labelOffsets && ownLabelOffsets(question.labelOffsets, texts, host.linear?.terms);
      const { answer, told } = await gradients.answer(
        session,
        { ...question, batch, readsKeyPassages, labelOffsets },
        signal,
      );
      const learningRate = rate * numbers.learningRate;
      const seconds = (performance.now() - startMs) / 1000;
      // `answer.examples` counts words or response tokens if the task's loss does.
      const { draw } = question;
      const rows = draw?.kind === 'people' ? answer.examples : (draw?.count ?? Math.min(batch, texts.length));
      yield* host.report({ round, step, steps, before, ahead, ...told, learningRate, seconds }, rows);
      return answer;
    },
  };
}

export type LocalRound = {
  /** The round, counted from 1. */
  readonly round: number;
  /** The shared adapter that the round starts from. */
  readonly adapter: NamedTensors;
  readonly options: TrainerOptions;
};

/** Trains a round from its last checkpoint. It returns null if the round must not be trained again. */
export type RunRound<Event> = (
  round: LocalRound,
  signal?: AbortSignal,
) => AsyncGenerator<Event, Pick<Trainer, 'parameters' | 'meanLoss'> | null, void>;

/** Returns the number of optimiser steps that the site takes in each round. */
function stepsPerRound({ texts, numbers, noise, recipe }: Site): number {
  return noise
    ? noise.steps / recipe.federation.rounds
    : numbers.epochs * Trainer.stepsPerEpoch(texts.length, numbers.batch);
}

type StageHost = { readonly terms: LinearTerms; readonly frozen: () => Promise<FrozenModel> };

/** Applies what the linear stage found to a round's options. @param found Undefined if the stage was abandoned. */
async function afterLinearStage(
  options: TrainerOptions,
  { texts, classes, noise }: Site,
  { terms, frozen }: StageHost,
  found: MessageOf<'announce'>['afterLinear'],
): Promise<TrainerOptions> {
  const isUsed = found !== undefined && noise === null;
  const learningRate = options.learningRate / rateDivisorFor(terms, !isUsed || found.hasRandomHead);
  if (!isUsed) return { ...options, learningRate };
  const model = found.readsKeyPassages && (await frozen());
  const offsets = found.labelOffsets?.length === classes && {
    labelOffsets: Float32Array.from(ownLabelOffsets(found.labelOffsets, texts, terms)),
  };
  return {
    ...options,
    learningRate,
    roundRules: { ...offsets, ...options.roundRules },
    passagesBy: model,
  };
}

/**
 * Returns the function with which a hospital trains one round (FedAvg). That function throws Failure not-permitted for a round that the
 * privacy budget was not planned for.
 */
export function roundTrainer<Event>(
  site: Site,
  layout: ParameterLayout,
  runRound: RunRound<Event>,
  stage?: StageHost,
): Train<Event> {
  const { texts, classes, numbers, noise } = site;
  const { rounds, aggregation } = site.recipe.federation;
  const steps = stepsPerRound(site);
  const warmup = steps === 1 && policyOf(numbers).skipsSingleStepWarmup ? 0 : numbers.warmup;
  return async function* (round, _rounds, adapter, signal, allLabels, afterLinear) {
    if (noise !== null && round > rounds)
      throw failureFor('not-permitted', 'roundBeyondBudget', { round: String(round), rounds: String(rounds) });
    const start = flatParameters(layout, adapter);
    const usual = {
      ...trainerOptions({ ...numbers, warmup }, rounds * steps, site.hospitals.indexOf(site.name), round),
      ...roundRules(aggregation, { round, start, texts, allLabels: allLabels ?? null }, classes),
      ...(noise && { privacy: await dpSgdOptions(noise, steps) }),
    };
    const options = stage ? await afterLinearStage(usual, site, stage, afterLinear) : usual;
    const trained = yield* runRound({ round, adapter, options }, signal);
    if (trained === null) return { adapter, examples: texts.length, loss: 0 };
    return {
      adapter: splitParameters(layout, trained.parameters),
      examples: texts.length,
      // The loss is not protected by differential privacy, so 0 is sent in its place.
      loss: noise ? 0 : trained.meanLoss,
      ...reportedLabelCounts(aggregation, texts, classes),
    };
  };
}

/** Returns a hospital's parts in training in rounds. With differential privacy it abstains from the linear stage, whose sums are exact. */
export function roundParts<Event>(
  site: Site,
  layout: ParameterLayout,
  runRound: RunRound<Event>,
  host: SiteHost<Event>,
): Pick<ParticipantOptions<Event>, 'train' | 'linear'> {
  const stage = host.linear?.terms && host.frozen && { terms: host.linear.terms, frozen: host.frozen };
  return {
    train: roundTrainer(site, layout, runRound, stage),
    linear: host.linear && (site.noise === null ? sumsOf(site, host) : null),
  };
}
