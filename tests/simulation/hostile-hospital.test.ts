// One hostile hospital of eight, with the built-in model, the sample and the defaults: how many points each attack costs, where hospitals
// train in steps and where they meet in rounds. Long: it is part of the soak. CLOISTER_ATTACKS=steps:reversed,rounds:sign picks some.

import { describe, expect, it, onTestFinished } from 'vitest';

import { combineRound } from '../../src-enclave/aggregation/combine-round.ts';
import type { Contribution } from '../../src-enclave/aggregation/contribution.ts';
import { expectDefined } from '../../src-enclave/base/expect.ts';
import type { NamedTensors } from '../../src-enclave/base/named-tensors.ts';
import { flatParameters, splitParameters } from '../../src-enclave/engine/parameter-layout.ts';
import { runFederation } from '../../src-enclave/federation/local-federation.ts';
import type { Stepping } from '../../src-enclave/federation/step-part.ts';
import { shapesOf } from '../../src-enclave/federation/tensor-checks.ts';
import { sha256OfJson } from '../../src-enclave/base/digest.ts';
import { defaultAggregation } from '../../src-enclave/protocol/wire/aggregation-rule.ts';
import {
  resolveRunOptions,
  simulateSchema,
  type SimulateOptions,
} from '../../src-enclave/protocol/options/run-options.ts';
import { trainerOptions } from '../../src-enclave/recipe/schedule.ts';
import { prepareRun, type PreparedRun } from '../../src-enclave/runs/prepare-run.ts';
import { runCoordinator } from '../../src-enclave/simulation/run-coordinator.ts';
import type { EncodedText } from '../../src-enclave/training/batching/encode.ts';
import { evaluateModel } from '../../src-enclave/training/evaluation/evaluation.ts';
import { StepGradients } from '../../src-enclave/training/federated/step-gradients.ts';
import { Trainer } from '../../src-enclave/training/trainer.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { classTarget, classOf } from '../../src-enclave/model/objectives/objective.ts';
import { singleLabelEvaluator } from '../../src-enclave/tasks/single-label/evaluator.ts';
import { plannedRecipe } from '../../src-enclave/protocol/results/run-events.ts';
import { withResolved } from '../../src-enclave/recipe/stored.ts';

const changed = (tensors: NamedTensors, change: (value: number, name: string, index: number) => number): NamedTensors =>
  new Map(
    [...tensors].map(([name, { shape, values }]) => [
      name,
      { shape, values: values.map((value, index) => change(value, name, index)) },
    ]),
  );

/** What it sends instead of its own: an adapter, or a gradient, which starts at zero. */
type Attack = (own: NamedTensors, start: NamedTensors) => NamedTensors;
const attacks: Readonly<Record<string, Attack>> = {
  sign: (own) => changed(own, (value) => -10 * value),
  huge: (own) => changed(own, (value) => 1e4 * value),
  collude: (own) => changed(own, (value) => value + 3),
  zero: (own) => changed(own, () => 0),
  free: (_, start) => start,
  reversed: (own, start) => changed(own, (value, name, index) => 2 * (start.get(name)?.values[index] ?? 0) - value),
  'wrong labels': (own) => own,
};

type Ready = { readonly prepared: PreparedRun; readonly options: SimulateOptions };
const wronged = (rows: readonly EncodedText[]): readonly EncodedText[] =>
  rows.map((row) => ({ ...row, target: classTarget(1 - classOf(row)) }));

async function inSteps({ prepared }: Ready, attack: string | null): Promise<NamedTensors> {
  const { definition, session, plan } = prepared;
  const hospitals = [...expectDefined(prepared.hospitals, 'hospitals')];
  const ids = hospitals.map(([id]) => id);
  const coordinator = runCoordinator(prepared, ids, { shared: null, coordinator: null });
  const participants = hospitals.map(([id, own], index) => {
    const isHostile = attack !== null && index === hospitals.length - 1;
    const texts = isHostile && attack === 'wrong labels' ? wronged(own) : own;
    const source = new StepGradients({ texts, seed: plan.seed, stream: index });
    const train: Stepping<number> = {
      rows: own.length,
      answer: async function* (question, signal) {
        const values = flatParameters(definition.layout, question.values);
        const { gradients, loss, examples } = await source.of(session, question, values, signal);
        yield loss;
        const honest = splitParameters(definition.layout, gradients);
        const gradient = isHostile
          ? expectDefined(attacks[attack], attack)(
              honest,
              changed(honest, () => 0),
            )
          : honest;
        return { gradient, examples, loss };
      },
    };
    return { id, termsHash: sha256OfJson(plan), expectedShapes: shapesOf(coordinator.adapter), train };
  });
  for await (const event of runFederation({ coordinator, participants })) expect(event.kind).not.toBe('warning');
  return coordinator.adapter;
}

async function inRounds({ prepared, options }: Ready, attack: string | null): Promise<NamedTensors> {
  const { definition, session, plan } = prepared;
  const hospitals = [...expectDefined(prepared.hospitals, 'hospitals')];
  let adapter = splitParameters(definition.layout, prepared.initial);
  for (let round = 1; round <= options.rounds; round++) {
    const contributions: Contribution[] = [];
    for (const [index, [participant, own]] of hospitals.entries()) {
      const isHostile = attack !== null && index === hospitals.length - 1;
      const rows = isHostile && attack === 'wrong labels' ? wronged(own) : own;
      const perRound = options.epochs * Trainer.stepsPerEpoch(own.length, options.batch);
      const steps = options.rounds * perRound;
      const initial = flatParameters(definition.layout, adapter);
      const trainer = new Trainer(session, rows, trainerOptions(plannedRecipe(plan), steps, index, round), { initial });
      for await (const step of trainer.run()) expect(step.loss).toBeGreaterThanOrEqual(0);
      const trained = splitParameters(definition.layout, trainer.parameters);
      const tensors = isHostile ? expectDefined(attacks[attack], attack)(trained, adapter) : trained;
      contributions.push({ participant, examples: own.length, tensors });
    }
    ({ adapter } = combineRound(adapter, contributions, defaultAggregation, null));
  }
  return adapter;
}

/** The sample at eight hospitals, as a first simulation has it. What its frozen layers make of the texts is computed once. */
async function prepareSample(together: 'steps' | 'rounds'): Promise<Ready> {
  const choices = simulateSchema.parse({ hospitals: 8, together, partition: 'iid', maxTokens: 48, cut: 3 });
  const around = { cores: 2, storeRoot: temporaryFolder(), given: [] };
  const options = resolveRunOptions('simulate', choices, around);
  const prepared = await prepareRun(options, null);
  return { prepared, options: withResolved(options, prepared.recipe) };
}

async function accuracyUnder(ready: Ready, attack: string | null): Promise<number> {
  const { session, definition, texts, labels } = ready.prepared;
  const adapter = ready.options.together === 'steps' ? await inSteps(ready, attack) : await inRounds(ready, attack);
  const parameters = flatParameters(definition.layout, adapter);
  const { metrics } = await evaluateModel(session, texts.test, singleLabelEvaluator(labels), parameters, 16);
  return 100 * (metrics.accuracy ?? 0);
}

const chosen = process.env['CLOISTER_ATTACKS']?.split(',');

describe.runIf(process.env['CLOISTER_SOAK'] === '1').each(['steps', 'rounds'] as const)('in %s', (together) => {
  // A gradient starts at zero: whoever sends back what it got sends zeros.
  const all = Object.keys(attacks).filter((attack) => together === 'rounds' || attack !== 'free');
  const own = all.filter((attack) => chosen?.includes(`${together}:${attack}`) ?? true);

  it.runIf(own.length > 0)('one hostile hospital of eight costs at most 2 points, whatever it does', async () => {
    const ready = await prepareSample(together);
    onTestFinished(() => ready.prepared.dispose());
    const calm = await accuracyUnder(ready, null);
    const lost: Record<string, number> = {};
    for (const attack of own) {
      lost[attack] = calm - (await accuracyUnder(ready, attack));
      process.stdout.write(`${together}: ${calm.toFixed(1)} %, ${attack} costs ${lost[attack].toFixed(1)} points\n`);
    }
    expect(Math.max(...Object.values(lost))).toBeLessThanOrEqual(2);
  });
});
