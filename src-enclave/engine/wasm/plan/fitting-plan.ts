// Skips the recomputation of activation checkpointing (tensor/checkpoints.ts) as far as memory allows. Checkpointing assumes that every
// intermediate value takes memory, but the WebAssembly executor stores only a fraction of them. Ignoring the `after` node that delays a
// block's recomputation merges that recomputation with the forward pass.

import { memoryBytes } from '../../../base/memory.ts';
import type { Program } from '../../executor.ts';
import type { Plan } from './steps.ts';
import { translate, type Translated } from './translate.ts';

/** The arena's memory budget. It is based on total memory rather than free memory, so that a resumed run gets the same plan. */
export const arenaBudget = (): number => Math.min(2e9, memoryBytes() / 8);

/**
 * Returns a plan that keeps as many of the last checkpointed blocks as fit in `room`, instead of recomputing them.
 * @param lean The plan for the unchanged program.
 */
export function fittingPlan(
  program: Program,
  lean: Plan,
  planOf: (translated: Translated) => Plan,
  room = arenaBudget(),
): Plan {
  const repeats = program.graph.nodes.filter(({ operation }) => operation.kind === 'after');
  if (repeats.length === 0 || lean.arenaBytes >= room) return lean;
  const keeping = (count: number): Plan => planOf(translate(program, new Set(repeats.slice(0, count))));
  const whole = keeping(repeats.length);
  if (whole.arenaBytes <= room) return whole;
  const some = keeping(Math.floor((repeats.length * (room - lean.arenaBytes)) / (whole.arenaBytes - lean.arenaBytes)));
  return some.arenaBytes <= room ? some : lean;
}
