// Virtual hospitals that train in this process, round by round or together step by step.

import { expectDefined } from '../base/expect.ts';
import type { NamedTensors } from '../base/named-tensors.ts';
import { flatParameters, splitParameters } from '../engine/parameter-layout.ts';
import type { Stepping, TrainingResult } from '../federation/participant.ts';
import type { RunEvent } from '../protocol/run-events.ts';
import type { SimulateOptions } from '../protocol/run-options.ts';
import { glanceRows } from '../runs/evaluated-rows.ts';
import { roundTrainer } from '../runs/trainer-options.ts';
import { hiddenRound } from '../runs/personal-privacy.ts';
import type { PreparedRun } from '../runs/prepare-run.ts';
import type { RunContext } from '../runs/run-context.ts';
import type { EncodedText } from '../training/encode.ts';
import { roundRules, toldLabels } from '../training/round-rules.ts';
import { linearSchedule, type Schedule } from '../training/schedule.ts';
import { StepGradients } from '../training/step-gradients.ts';
import { Trainer, type TrainerSnapshot } from '../training/trainer.ts';
import { countLabels } from '../training/watch.ts';
import { coordinatedRounds } from './coordinated-rounds.ts';
import { measured } from './measured.ts';
import type { RunRounds } from './simulation-parts.ts';

export type VirtualHospital = {
  readonly id: string;
  readonly index: number;
  readonly texts: readonly EncodedText[];
  /** Over all rounds. */
  readonly schedule: Schedule;
};

export function hospitalsOf(
  { hospitals, plan }: PreparedRun,
  { rounds, epochs, batch }: SimulateOptions,
): readonly VirtualHospital[] {
  return [...expectDefined(hospitals, 'hospitals')].map(([id, texts], index) => {
    // Together, a round may be a part of a pass.
    const steps = Math.round(rounds * epochs) * Trainer.stepsPerEpoch(texts.length, batch);
    return { id, index, texts, schedule: linearSchedule(steps, plan.training.warmupFraction) };
  });
}

export const roundsOfHospitals: RunRounds = async function* (context, options, followRound) {
  const firstRounds = new Map<string, TrainerSnapshot>();
  const participants = hospitalsOf(context.prepared, options).map((hospital) => ({
    id: hospital.id,
    train:
      options.together === 'steps'
        ? stepping(context, hospital)
        : (round: number, _: number, adapter: NamedTensors, __?: AbortSignal, allLabels?: readonly number[]) =>
            trainRound(context, options, hospital, { round, adapter, allLabels: allLabels ?? null, firstRounds }),
  }));
  yield* coordinatedRounds(context, { participants, followRound });
  return firstRounds;
};

type Round = {
  readonly round: number;
  readonly adapter: NamedTensors;
  readonly allLabels: readonly number[] | null;
  /** Where each hospital stood after its first, if it would stand there alone too. */
  readonly firstRounds: Map<string, TrainerSnapshot>;
};

async function* trainRound(
  context: RunContext,
  { aggregate, rounds, epochs, batch, local }: SimulateOptions,
  { id, index, texts, schedule }: VirtualHospital,
  { round, adapter, allLabels, firstRounds }: Round,
): AsyncGenerator<RunEvent, TrainingResult, void> {
  const { prepared, state, folder } = context;
  const { plan, definition } = prepared;
  const hidden = await hiddenRound(plan, { folder: folder.path, hospital: id, round, rounds });
  const start = flatParameters(definition.layout, adapter);
  const classes = prepared.labels.length;
  const options = {
    ...roundTrainer(plan, index, round, schedule),
    ...roundRules(aggregate, { round, start, texts, allLabels }, classes),
    ...hidden?.options,
  };
  const perRound = options.privacy?.steps ?? epochs * Trainer.stepsPerEpoch(texts.length, batch);
  const trainer = yield* context.train(
    { name: `federated ${round} ${id}`, isRound: true, learningOf: hidden?.learningOf },
    texts,
    options,
    { initial: start },
    (step, seconds) => ({
      kind: 'step',
      setting: 'federated',
      hospital: id,
      round,
      ...step,
      step: (round - 1) * perRound + step.step,
      steps: rounds * perRound,
      seconds,
    }),
  );
  state.progress = null;
  if (round === 1 && local && options.roundRules === undefined && !hidden) firstRounds.set(id, trainer.snapshot());
  if (prepared.texts.validation.length > 0) {
    const evaluation = await context.evaluate(trainer.parameters, 'validation', glanceRows);
    yield* context.emit(measured('federated', id, round, 'validation', evaluation));
  }
  return {
    adapter: splitParameters(definition.layout, trainer.parameters),
    examples: texts.length,
    loss: hidden ? 0 : trainer.meanLoss,
    ...toldLabels(aggregate, texts, classes),
  };
}

/** What a hospital does in each step: its event is in the run's folder before the answer is on its way. */
function stepping(context: RunContext, { id, index, texts }: VirtualHospital): Stepping<RunEvent> {
  const { session, plan } = context.prepared;
  const source = new StepGradients({ texts, seed: plan.seed, stream: index });
  return {
    rows: texts.length,
    ...(plan.training.restarts === undefined ? {} : { labels: countLabels(texts, plan.data.labels.length) }),
    answer: async function* (question, signal) {
      const since = performance.now();
      const { round, step, steps, before, ahead, rate } = question;
      const { answer, told } = await source.answer(session, question, signal);
      yield* context.emit({
        kind: 'step',
        setting: 'federated',
        hospital: id,
        round,
        step: before + step,
        steps: before + steps + ahead,
        before,
        ahead,
        ...told,
        learningRate: rate * plan.training.learningRate,
        seconds: (performance.now() - since) / 1000,
      });
      return answer;
    },
  };
}
