// Applies activation checkpointing (tensor/checkpoints.ts) to a training program.

import { expectDefined } from '../../common/base/expect.ts';
import { checkpointedGradients } from '../tensor/checkpoints.ts';
import type { Tensor } from '../tensor/graph.ts';
import type { Program } from './executor.ts';

/** Returns the program's parameters as tensors, in layout order. */
export const parametersOf = ({ graph, layout }: Program): readonly Tensor[] =>
  layout.entries.map(({ name, shape }) => graph.parameter(name, shape));

/** Returns a program with the same outputs, whose gradients are those of `loss`, computed with activation checkpointing. */
export function withCheckpoints(program: Program, loss: Tensor): Program {
  const names = [...program.outputs.keys()];
  const lean = checkpointedGradients(program.graph, [...program.outputs.values()], loss, parametersOf(program));
  return {
    ...program,
    graph: lean.graph,
    outputs: new Map(names.map((name, index) => [name, expectDefined(lean.outputs[index], name)])),
    gradients: lean.outputs.slice(names.length),
  };
}
