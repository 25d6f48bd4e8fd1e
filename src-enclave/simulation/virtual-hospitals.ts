// Virtual hospitals that train in this process, round by round or together step by step.

import { generateKeyPairSync, type KeyObject } from 'node:crypto';
import { expectDefined } from '../base/expect.ts';
import type { NamedTensors } from '../base/named-tensors.ts';
import { membershipOf } from '../channel/membership.ts';
import { flatParameters, splitParameters } from '../engine/parameter-layout.ts';
import { maskingOf, stepsCharged } from '../federation/masked-part.ts';
import type { TrainingResult } from '../federation/participant.ts';
import type { Stepping } from '../federation/step-part.ts';
import { noiseKeyIn } from '../privacy/noise-key.ts';
import type { RunEvent } from '../protocol/results/run-events.ts';
import type { SimulateOptions } from '../protocol/options/run-options.ts';
import { glanceRows } from '../runs/evaluation/evaluated-rows.ts';
import { trainerOptions } from '../runs/plan/trainer-options.ts';
import { hiddenRound, learningUpTo, whose } from '../runs/plan/plan-dp-sgd.ts';
import type { RunContext } from '../runs/run-context.ts';
import type { EncodedText } from '../training/batching/encode.ts';
import { roundRules, toldLabels } from '../training/federated/round-rules.ts';
import { StepGradients } from '../training/federated/step-gradients.ts';
import { Trainer } from '../training/trainer.ts';
import { countLabels } from '../training/collapse-detection.ts';
import { coordinatedRounds } from './coordinated-rounds.ts';
import { measured } from './measured.ts';
import type { RunRounds } from './simulation-parts.ts';
import { plannedRecipe } from '../protocol/results/run-events.ts';

type VirtualHospital = {
  readonly id: string;
  readonly index: number;
  readonly texts: readonly EncodedText[];
};

export const roundsOfHospitals: RunRounds = async function* (context, options, followRound) {
  const hospitals = [...expectDefined(context.prepared.hospitals, 'hospitals')];
  const office = generateKeyPairSync('ed25519').privateKey;
  const participants = hospitals
    .map(([id, texts], index) => ({ id, index, texts }))
    .map((hospital) => ({
      id: hospital.id,
      train:
        options.together === 'steps'
          ? stepping(context, hospital, office)
          : (round: number, _: number, adapter: NamedTensors, __?: AbortSignal, allLabels?: readonly number[]) =>
              trainRound(context, options, hospital, { round, adapter, allLabels: allLabels ?? null }),
    }));
  yield* coordinatedRounds(context, { participants, followRound });
};

type Round = {
  readonly round: number;
  readonly adapter: NamedTensors;
  readonly allLabels: readonly number[] | null;
};

async function* trainRound(
  context: RunContext,
  { aggregate, rounds, epochs, batch }: SimulateOptions,
  { id, index, texts }: VirtualHospital,
  { round, adapter, allLabels }: Round,
): AsyncGenerator<RunEvent, TrainingResult, void> {
  const { prepared, state, folder } = context;
  const { plan, definition } = prepared;
  const hidden = await hiddenRound(plan, { folder: folder.path, hospital: id, round, rounds });
  const start = flatParameters(definition.layout, adapter);
  const classes = prepared.labels.length;
  const steps = hidden?.steps ?? rounds * epochs * Trainer.stepsPerEpoch(texts.length, batch);
  const options = {
    ...trainerOptions(plannedRecipe(plan), steps, index, round),
    ...roundRules(aggregate, { round, start, texts, allLabels }, classes),
    ...hidden?.options,
  };
  const perRound = options.privacy?.steps ?? epochs * Trainer.stepsPerEpoch(texts.length, batch);
  const trainer = yield* context.train(
    { name: `federated ${round} ${id}`, isRound: true, learningOf: hidden?.learningOf },
    texts,
    options,
    { initial: start },
    (step) => ({
      kind: 'step',
      setting: 'federated',
      hospital: id,
      round,
      ...step,
      step: (round - 1) * perRound + step.step,
      steps: rounds * perRound,
    }),
  );
  state.progress = null;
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
function stepping(context: RunContext, { id, index, texts }: VirtualHospital, office: KeyObject): Stepping<RunEvent> {
  const { session, plan, frozen, registered } = context.prepared;
  const read = frozen === null ? undefined : () => Promise.resolve(frozen);
  const source = new StepGradients({ texts, seed: plan.seed, stream: index, frozen: read });
  const { aggregation, hospitals } = expectDefined(plan.federation, 'federation');
  const all = { aggregation, hospitals: hospitals.map((hospital) => hospital.id), minimumHospitals: hospitals.length };
  const noisy = plan.privacy?.parties[id];
  const key = (): Promise<Uint8Array> => noiseKeyIn(context.folder.path);
  const noise = plan.privacy && noisy ? { ...noisy, clipNorm: plan.privacy.mostLength, key, journal: null } : null;
  let charged = 0;
  return {
    rows: texts.length,
    masking: maskingOf(all, { membership: membershipOf(office, id), noise }),
    ...(plan.training.restarts === undefined ? {} : { labels: countLabels(texts, plan.data.labels.length) }),
    answer: async function* (question, signal) {
      if (noisy && question.part >= charged) {
        charged = stepsCharged(noisy, question.part);
        await registered?.spend(learningUpTo(noisy, whose(plan, id), charged));
      }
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
