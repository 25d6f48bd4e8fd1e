// Of the blocks that activation checkpointing computes again, the kernels keep as many as there is room for.

import { expect, it } from 'vitest';
import type { Program } from '../../../src-enclave/engine/executor.ts';
import { fittingPlan } from '../../../src-enclave/engine/wasm/plan/fitting-plan.ts';
import { makePlan } from '../../../src-enclave/engine/wasm/plan/make-plan.ts';
import { translate, type Translated } from '../../../src-enclave/engine/wasm/plan/translate.ts';
import { checkpointedGradients } from '../../../src-enclave/tensor/checkpoints.ts';
import { earlierKeys } from '../../../src-enclave/tensor/operators.ts';
import { operatorProgram } from '../../support/programs.ts';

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
  const whole = { ...program, outputs: new Map() };
  return { whole, lean: { ...whole, graph, gradients: outputs.slice(1) } };
}

it('computes the less twice the more room there is, and nothing where all fits', () => {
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

it('needs memory in line with the length of a text', () => {
  const bytesAt = (tokens: number): number => planOf(translate(programs(tokens).whole)).arenaBytes;
  expect(bytesAt(6144) / bytesAt(1536)).toBeCloseTo(4, 1);
});
