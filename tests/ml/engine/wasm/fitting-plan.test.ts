// Of the blocks that activation checkpointing computes again, the kernels keep as many as there is room for.

import { expect, it, onTestFinished } from 'vitest';
import { noWeights, type Program } from '../../../../src-enclave/ml/engine/executor.ts';
import { fittingPlan, planWithin } from '../../../../src-enclave/ml/engine/wasm/plan/fitting-plan.ts';
import { makePlan } from '../../../../src-enclave/ml/engine/wasm/plan/make-plan.ts';
import { translate, type Translated } from '../../../../src-enclave/ml/engine/wasm/plan/translate.ts';
import { WasmExecutor } from '../../../../src-enclave/ml/engine/wasm/wasm-executor.ts';
import { checkpointedGradients } from '../../../../src-enclave/ml/tensor/checkpoints.ts';
import { earlierKeys, operators } from '../../../../src-enclave/ml/tensor/operators.ts';
import { operatorProgram } from '../../../support/programs.ts';

const planOf = ({ values, results }: Translated) => makePlan(values, results, 1, new Map());

/** Eight blocks of attention, as they are and with checkpoints. */
function programs(tokens: number): { readonly whole: Program; readonly lean: Program } {
  const shape = [1, 1, tokens, 8];
  const { program, loss } = operatorProgram({
    name: 'blocks',
    parameters: { x: shape },
    build: (op, t, graph) => {
      const bias = op.expand(graph.scalar(0), [1, 1, 1, tokens]);
      let x = t('x');
      for (let block = 0; block < 8; block++) x = op.add(x, op.attention(op.tanh(x), x, x, bias, 1, earlierKeys));
      return x;
    },
  });
  const { graph, outputs } = checkpointedGradients(program.graph, [loss], loss, [program.graph.parameter('x', shape)]);
  const whole = { ...program, outputs: new Map([['loss', loss]]) };
  return { whole, lean: { ...whole, graph, outputs: new Map(), gradients: outputs.slice(1) } };
}

it('recomputes less the more memory there is, and nothing if everything fits', () => {
  const { whole, lean } = programs(512);
  const [least, most] = [planOf(translate(lean)), planOf(translate(whole))];
  const rooms = [least.arenaBytes, (least.arenaBytes + most.arenaBytes) / 2, most.arenaBytes];
  const passes = rooms.map((room) => {
    const { steps, arenaBytes } = fittingPlan(lean, least, planOf, room);
    expect(arenaBytes).toBeLessThanOrEqual(room);
    return steps.filter((step) => step.kind === 'attention' && step.backward === null).length;
  });
  expect(passes).toEqual([15, 12, 8]);
});

it('adds checkpoints to a step that does not fit, unless its gradients are not those of its loss', () => {
  const { whole, lean } = programs(512);
  const plan = planOf(translate(whole));
  const room = (planOf(translate(lean)).arenaBytes + plan.arenaBytes) / 2;
  expect(room).toBeLessThan(plan.arenaBytes);
  expect(planWithin(whole, plan, planOf, plan.arenaBytes)).toBe(plan);
  expect(planWithin(whole, plan, planOf, room).arenaBytes).toBeLessThanOrEqual(room);
  const scaled = { ...whole, gradients: whole.gradients.map((gradient) => operators(whole.graph).mul(gradient, 0.5)) };
  expect(planWithin(scaled, plan, planOf, room)).toBe(plan);
});

it('gives the same bits with any memory limit for a step', async () => {
  const { whole } = programs(128);
  const parameters = Float32Array.from({ length: whole.layout.length }, (_, index) => Math.sin(index));
  const results = [];
  for (const stepBytes of [undefined, 0.9 * planOf(translate(whole)).arenaBytes, 0]) {
    const executor = new WasmExecutor(noWeights, { threads: 2, stepBytes });
    onTestFinished(async () => await executor.dispose());
    const compiled = await executor.compile(whole);
    results.push(await compiled.run({ inputs: new Map(), parameters, dropout: { seed: 0, step: 0 } }));
  }
  expect(results[0]?.gradients.some((value) => value !== 0)).toBe(true);
  expect(results.slice(1)).toEqual([results[0], results[0]]);
});

it('needs memory in line with the length of a text', () => {
  const bytesAt = (tokens: number): number => planOf(translate(programs(tokens).whole)).arenaBytes;
  expect(bytesAt(6144) / bytesAt(1536)).toBeCloseTo(4, 1);
});
