// What masks cost a step: the table of docs/speed.md. The product's coordinators and the steps of its hospitals, with the built-in
// model and the usual adapter on the sample pairs, plain and masked steps in turns. Each party's CPU time is measured, and the delay of
// the line is added; the channel's own sealing is left out.
// Usage: node tests/bench/masked-steps.ts [--hospitals 4,32] [--steps 24] [--delay 100]

import { parseArgs } from 'node:util';
import { assetPath } from '../../src-enclave/common/base/assets.ts';
import { systemClock as clock } from '../../src-enclave/common/base/clock.ts';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import { splitParameters } from '../../src-enclave/ml/engine/parameter-layout.ts';
import type { OutgoingFrame } from '../../src-enclave/federation/coordinators/coordinator-step.ts';
import { maskingOf } from '../../src-enclave/federation/participants/secure-fedsgd-participant.ts';
import { openCoordinator } from '../../src-enclave/federation/coordinators/open-coordinator.ts';
import { FedSgdParticipant } from '../../src-enclave/federation/participants/fedsgd-participant.ts';
import { shapesOf } from '../../src-enclave/federation/shared/tensor-checks.ts';
import { resolveRunOptions, trainSchema } from '../../src-enclave/common/options/run-options.ts';
import { defaultAggregation } from '../../src-enclave/common/wire/aggregation-rule.ts';
import { decodeFrame, encodeFrame } from '../../src-enclave/common/wire/federation-messages.ts';
import { prepareRun } from '../../src-enclave/workflows/runs/prepare-run.ts';
import { StepGradients } from '../../src-enclave/ml/training/federated/step-gradients.ts';
import { steppingPlan } from '../../src-enclave/ml/training/federated/stepping-plan.ts';
import { deliver, planHash } from '../federation/toy-federation.ts';
import { invited } from '../security/secagg/step-views.ts';

const { values } = parseArgs({
  options: {
    hospitals: { type: 'string', default: '4,32' },
    steps: { type: 'string', default: '24' },
    delay: { type: 'string', default: '100' },
  },
});
const [steps, delayMs, warmSteps] = [Number(values.steps), Number(values.delay), 8];
const surroundings = { cores: 1, storeRoot: assetPath('models'), given: [] };
const options = resolveRunOptions('train', trainSchema.parse({ arithmetic: 'float32', engine: 'onnx' }), surroundings);
const prepared = await prepareRun(options, null);
const { session, definition, initial, texts } = prepared;
const initialAdapter = splitParameters(definition.layout, initial);

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

type Cost = { slowestMs: number; allMs: number; up: number; down: number; asked: number };

/** Each call takes one step of 16 rows. */
function federationOf(count: number, usesSecureAggregation: boolean): () => Promise<Cost> {
  const ids = Array.from({ length: count }, (_, place) => `hospital-${place}`);
  const aggregation = { ...defaultAggregation, ...(usesSecureAggregation && { secure: true as const }) };
  const plan = steppingPlan({ task: 'pair', rounds: 1, passes: 100, batch: 16, open: [], usesSecureAggregation });
  const study = { participants: ids, rounds: 1, quorum: 3, planHash, initialAdapter, deadlineMs: null, clock };
  const coordinator = openCoordinator({ ...study, aggregation }, { ...plan, rateOf: () => 2e-3 }, null);
  const terms = { recipe: { federation: { aggregation } }, hospitals: ids, minimumHospitals: 3 };
  let questions: readonly OutgoingFrame[] = [];
  const hospitals = new Map(
    ids.map((participant, stream) => {
      const own = texts.train.filter((_, row) => row % count === stream);
      const masking = maskingOf(terms, { membership: invited(participant), noise: null });
      const part = new FedSgdParticipant(
        { rows: own.length, masking },
        { participant, planHash },
        shapesOf(initialAdapter),
      );
      const join = encodeFrame({ kind: 'join', participant, planHash, ...part.joining }, null);
      questions = deliver(coordinator, participant, join).frames;
      return [participant, { part, source: new StepGradients({ texts: own, seed: 1, stream }) }];
    }),
  );
  return async () => {
    const cost = { slowestMs: 0, allMs: 0, up: 0, down: 0, asked: questions.length };
    let serverMs = 0;
    for (const { to, frame } of questions) {
      const begun = cpuMs();
      const { part, source } = expectDefined(hospitals.get(to), 'hospital');
      const { message, tensors } = decodeFrame(frame);
      if (message.kind !== 'step') throw new Error(`${message.kind} is no step`);
      const task = expectDefined(part.taskOf(message, expectDefined(tensors, 'values')), 'task');
      const answer = await task.frameOf(task.asked && (await source.answer(session, task.asked)).answer);
      const answered = cpuMs();
      questions = deliver(coordinator, to, answer).frames;
      serverMs += cpuMs() - answered;
      cost.slowestMs = Math.max(cost.slowestMs, answered - begun);
      cost.allMs += answered - begun;
      cost.up += answer.length;
      cost.down += frame.length;
    }
    return { ...cost, slowestMs: cost.slowestMs + serverMs, allMs: cost.allMs + serverMs };
  };
}

const print = (...cells: readonly string[]): boolean => process.stdout.write(`| ${cells.join(' | ')} |\n`);
const columns = ['hospitals', 'step', 'a computer each, ms', 'one core for all, ms', 'asked', 'each sends, gets, kB'];
print(...columns);
print(...columns.map(() => '---'));
for (const count of values.hospitals.split(',').map(Number)) {
  const ways = [false, true].map((usesSecureAggregation) => ({
    usesSecureAggregation,
    step: federationOf(count, usesSecureAggregation),
    costs: [] as Cost[],
  }));
  for (let step = -warmSteps; step < steps; step++)
    for (const way of ways) {
      const cost = await way.step();
      if (step >= 0) way.costs.push(cost);
    }
  for (const { usesSecureAggregation, costs } of ways) {
    const mean = (name: keyof Cost): number => costs.reduce((sum, cost) => sum + cost[name], 0) / costs.length;
    const times = (['slowestMs', 'allMs'] as const).map((name) => (mean(name) + delayMs).toFixed(0));
    const bytes = (['up', 'down'] as const).map((name) => (mean(name) / mean('asked') / 1000).toFixed(0));
    print(`${count}`, usesSecureAggregation ? 'masked' : 'plain', ...times, mean('asked').toFixed(1), bytes.join(', '));
  }
}
await prepared.dispose();
