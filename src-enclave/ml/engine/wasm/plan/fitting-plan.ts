// Skips the recomputation of activation checkpointing (tensor/checkpoints.ts) as far as memory allows. Checkpointing assumes that every
// intermediate value takes memory, but the WebAssembly executor stores only a fraction of them. Ignoring the `after` node that delays a
// block's recomputation merges that recomputation with the forward pass.

import { memoryBytes } from '../../../../common/base/memory.ts';
import { gradients } from '../../../tensor/gradient.ts';
import { parametersOf, withCheckpoints } from '../../checkpointed-program.ts';
import type { Program } from '../../executor.ts';
import type { Plan } from './steps.ts';
import { translate, type Translated } from './translate.ts';

/** The arena's memory budget. It is based on total memory rather than free memory, so that a resumed run gets the same plan. */
export const arenaBudget = (memory = memoryBytes()): number => Math.min(2e9, memory / 8);

const repeatsOf = ({ graph }: Program) => graph.nodes.filter(({ operation }) => operation.kind === 'after');

/**
 * Returns a plan that keeps as many of the last checkpointed blocks as fit in `room`, instead of recomputing them.
 * @param lean The plan for the unchanged program.
 * @param known The plan that keeps all blocks, if the caller already has it.
 */
export function fittingPlan(
  program: Program,
  lean: Plan,
  planOf: (translated: Translated) => Plan,
  room = arenaBudget(),
  known?: Plan,
): Plan {
  const repeats = repeatsOf(program);
  if (repeats.length === 0 || lean.arenaBytes >= room) return lean;
  const keeping = (count: number): Plan => planOf(translate(program, new Set(repeats.slice(0, count))));
  const whole = known ?? keeping(repeats.length);
  if (whole.arenaBytes <= room) return whole;
  const some = keeping(Math.floor((repeats.length * (room - lean.arenaBytes)) / (whole.arenaBytes - lean.arenaBytes)));
  return some.arenaBytes <= room ? some : lean;
}

/**
 * Like `fittingPlan`, but also adds checkpoints to a program that has none and does not fit. That is possible only if its gradients are
 * those of its loss, which the clipped gradients of DP-SGD are not.
 */
export function planWithin(program: Program, plan: Plan, planOf: (translated: Translated) => Plan, room: number): Plan {
  const loss = program.outputs.get('loss');
  if (plan.arenaBytes <= room || loss === undefined || program.gradients.length === 0 || repeatsOf(program).length > 0)
    return fittingPlan(program, plan, planOf, room);
  // A graph returns the same tensor for the same computation.
  const plain = gradients(program.graph, loss, parametersOf(program));
  if (plain.some((gradient, index) => gradient !== program.gradients[index])) return plan;
  const lean = withCheckpoints(program, loss);
  return fittingPlan(lean, planOf(translate(lean)), planOf, room, plan);
}
