// Measures how many points of accuracy one malicious hospital of eight costs, with the built-in model on question pairs. It is part of the
// soak, and checks the figures in docs/accuracy.md#attacks.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';

import { combineRound } from '../../../src-enclave/ml/aggregation/combine-round.ts';
import type { Contribution } from '../../../src-enclave/ml/aggregation/contribution.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import type { NamedTensors } from '../../../src-enclave/common/base/named-tensors.ts';
import { flatParameters, splitParameters } from '../../../src-enclave/ml/engine/parameter-layout.ts';
import { runFederation } from '../../support/federation/local-federation.ts';
import type { Stepping } from '../../../src-enclave/federation/participants/fedsgd-participant.ts';
import { shapesOf } from '../../../src-enclave/federation/shared/tensor-checks.ts';
import { sha256OfJson } from '../../../src-enclave/common/base/digest.ts';
import {
  aggregationText,
  defaultAggregation,
  type AggregationRule,
} from '../../../src-enclave/common/wire/aggregation-rule.ts';
import {
  resolveRunOptions,
  simulateSchema,
  type SimulateOptions,
} from '../../../src-enclave/common/options/run-options.ts';
import { trainerOptions, trainerNumbers } from '../../../src-enclave/ml/recipe/schedule.ts';
import { prepareRun } from '../../../src-enclave/workflows/runs/prepare-run.ts';
import type { PreparedRun } from '../../../src-enclave/workflows/runs/prepare/prepared-run.ts';
import { systemClock } from '../../../src-enclave/common/base/clock.ts';
import { openCoordinator } from '../../../src-enclave/federation/coordinators/open-coordinator.ts';
import { coordinatorPlan } from '../../../src-enclave/federation/server/stepping-plan.ts';
import { tensorRates } from '../../../src-enclave/ml/training/optimizer/tensor-rates.ts';
import type { EncodedText } from '../../../src-enclave/ml/training/batching/encode.ts';
import { evaluateModel } from '../../../src-enclave/ml/training/evaluation/evaluation.ts';
import { StepGradients } from '../../../src-enclave/ml/training/federated/step-gradients.ts';
import { countLabels } from '../../../src-enclave/ml/training/collapse-detection.ts';
import { Trainer } from '../../../src-enclave/ml/training/trainer.ts';
import { isSoak } from '../../support/soak.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { classTarget, classOf } from '../../../src-enclave/ml/model/objectives/objective.ts';
import { singleLabelEvaluator } from '../../../src-enclave/ml/tasks/single-label/evaluator.ts';
import { withResolved } from '../../../src-enclave/ml/recipe/stored.ts';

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

type Ready = { readonly prepared: PreparedRun; readonly options: SimulateOptions; readonly rule: AggregationRule };
const wronged = (rows: readonly EncodedText[]): readonly EncodedText[] =>
  rows.map((row) => ({ ...row, target: classTarget(1 - classOf(row)) }));

function coordinatorOf({ recipe, definition, initial }: PreparedRun, participants: readonly string[]) {
  const { rounds, aggregation } = expectDefined(recipe.federation, 'federation');
  const initialAdapter = splitParameters(definition.layout, initial);
  const options = {
    participants,
    rounds,
    quorum: participants.length,
    planHash: sha256OfJson(recipe),
    initialAdapter,
    deadlineMs: null,
    clock: systemClock,
    aggregation: aggregation === 'fedavg' ? undefined : aggregation,
  };
  return openCoordinator(options, coordinatorPlan(recipe, tensorRates(definition, recipe), initialAdapter), null);
}

async function inSteps({ prepared }: Ready, attack: string | null): Promise<NamedTensors> {
  const { definition, session, plan } = prepared;
  const hospitals = [...expectDefined(prepared.hospitals, 'hospitals')];
  const ids = hospitals.map(([id]) => id);
  const coordinator = coordinatorOf(prepared, ids);
  const participants = hospitals.map(([id, own], index) => {
    const isHostile = attack !== null && index === hospitals.length - 1;
    const texts = isHostile && attack === 'wrong labels' ? wronged(own) : own;
    const source = new StepGradients({ texts, seed: plan.recipe.seed, stream: index });
    const train: Stepping<number> = {
      rows: own.length,
      ...(plan.recipe.restarts !== null && { labels: countLabels(texts, prepared.labels.length) }),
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

async function inRounds({ prepared, options, rule }: Ready, attack: string | null): Promise<NamedTensors> {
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
      const trainer = new Trainer(session, rows, trainerOptions(trainerNumbers(plan.recipe), steps, index, round), {
        initial,
      });
      for await (const step of trainer.run()) expect(step.loss).toBeGreaterThanOrEqual(0);
      const trained = splitParameters(definition.layout, trainer.parameters);
      const tensors = isHostile ? expectDefined(attacks[attack], attack)(trained, adapter) : trained;
      contributions.push({ participant, examples: own.length, tensors });
    }
    ({ adapter } = combineRound(adapter, contributions, rule, null));
  }
  return adapter;
}

/** Prepares eight hospitals. The output of the frozen layers is computed once for all attacks. */
async function prepareHospitals(flags: object, rule = defaultAggregation): Promise<Ready> {
  const given = { ...flags, secureAggregation: false };
  const choices = simulateSchema.parse({ hospitals: 8, partition: 'iid', maxTokens: 48, cut: 3, ...given });
  const around = { cores: 2, storeRoot: temporaryFolder(), given: Object.keys(given) };
  const options = resolveRunOptions('simulate', choices, around);
  const prepared = await prepareRun(options, null);
  onTestFinished(() => prepared.dispose());
  return { prepared, options: withResolved(options, prepared.recipe), rule };
}

async function accuracyUnder(ready: Ready, attack: string | null): Promise<number> {
  const { session, definition, texts, labels } = ready.prepared;
  const adapter = ready.options.together === 'steps' ? await inSteps(ready, attack) : await inRounds(ready, attack);
  const parameters = flatParameters(definition.layout, adapter);
  const { metrics } = await evaluateModel(session, texts.test, singleLabelEvaluator(labels), parameters, 16);
  return 100 * (metrics.accuracy ?? 0);
}

/** Returns the points of accuracy that each attack costs. */
async function costsOf(ready: Ready, tried: readonly string[]): Promise<readonly number[]> {
  const calm = await accuracyUnder(ready, null);
  const setting = `${ready.options.together}, ${ready.rule.rule}: ${calm.toFixed(1)} %`;
  const costs: number[] = [];
  for (const attack of tried) {
    const cost = calm - (await accuracyUnder(ready, attack));
    process.stdout.write(`${setting}, ${attack} costs ${cost.toFixed(1)} points\n`);
    costs.push(cost);
  }
  return costs;
}

const outlying = ['sign', 'huge', 'collude'];
/** These updates have an ordinary norm, so clipping does not weaken them. */
const inconspicuous = ['zero', 'reversed', 'wrong labels'];
const publicData = join(import.meta.dirname, '../../../../shared/data');

describe.runIf(isSoak)('one malicious hospital of eight costs at most 2 points', () => {
  it.runIf(existsSync(publicData))('in synchronous training on RQE, if the public datasets are available', async () => {
    const { train, val, test } = JSON.parse(readFileSync(join(publicData, 'splits.json'), 'utf8')).rqe;
    const split = join(temporaryFolder(), 'split.json');
    writeFileSync(split, JSON.stringify({ train, val, test }));
    const data = {
      data: join(publicData, 'rqe_train.csv'),
      task: 'pair',
      text: 'chq',
      pair: 'faq',
      label: 'entails',
      split,
    };
    // A learning rate turns off the linear stage, whose sums one hospital can corrupt (docs/security.md).
    const ready = await prepareHospitals({ ...data, together: 'steps', learningRate: 0.002 });
    expect(Math.max(...(await costsOf(ready, [...outlying, ...inconspicuous])))).toBeLessThanOrEqual(2);
  });

  it('in rounds, if its update is an outlier or unchanged', async () => {
    const ready = await prepareHospitals({ together: 'rounds' });
    expect(Math.max(...(await costsOf(ready, [...outlying, 'free'])))).toBeLessThanOrEqual(2);
    // The default rule does not limit these. Their cost is printed for the docs.
    await costsOf(ready, inconspicuous);
  });

  it('in rounds under a Byzantine-robust rule, even if its update has an ordinary norm', async () => {
    const ready = await prepareHospitals({ together: 'rounds' }, aggregationText.parse('multi-krum'));
    expect(Math.max(...(await costsOf(ready, inconspicuous)))).toBeLessThanOrEqual(2);
  });
});
