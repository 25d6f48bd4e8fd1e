// Nothing is computed twice that fits. A program with activation checkpointing (tensor/checkpoints.ts) reckons with an executor that
// keeps all it makes; this one keeps a fraction. Without its `after`, a block that is computed again is the same nodes as the first time.

import { memoryBytes } from '../../../base/memory.ts';
import type { Program } from '../../executor.ts';
import type { Plan } from './steps.ts';
import { translate, type Translated } from './translate.ts';

/** By the computer's whole memory, never by what is free just now: a run that goes on comes to the same plan. */
export const arenaRoom = (): number => Math.min(2e9, memoryBytes() / 8);

/** @param lean The plan of the program as it is. Of the blocks that it computes again, the last ones are kept, as many as fit. */
export function fittingPlan(
  program: Program,
  lean: Plan,
  planOf: (translated: Translated) => Plan,
  room = arenaRoom(),
): Plan {
  const repeats = program.graph.nodes.filter(({ operation }) => operation.kind === 'after');
  if (repeats.length === 0 || lean.arenaBytes >= room) return lean;
  const keeping = (count: number): Plan => planOf(translate(program, new Set(repeats.slice(0, count))));
  const whole = keeping(repeats.length);
  if (whole.arenaBytes <= room) return whole;
  const some = keeping(Math.floor((repeats.length * (room - lean.arenaBytes)) / (whole.arenaBytes - lean.arenaBytes)));
  return some.arenaBytes <= room ? some : lean;
}
