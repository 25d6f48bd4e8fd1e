// A segment is the part of a program that the enclave computes between two requests to the accelerator. Its inputs are named only by
// position, so layers that differ only in their weights share one program, which is compiled once.

import { expectDefined } from '../../../common/base/expect.ts';
import { Graph, type GraphNode, type Tensor } from '../../tensor/graph.ts';
import type { Program } from '../executor.ts';

type SegmentValue = { readonly name: string; readonly tensor: Tensor };

export type SegmentProgram = Segment & {
  /** A cache key that is equal for identical programs. */
  readonly key: string;
  readonly program: Program;
  readonly outputs: readonly SegmentValue[];
};

export type Segment = {
  readonly inputs: readonly SegmentValue[];
};

type OpenSegment = Segment & {
  /** Builds the program whose outputs are the tensors that `isKept` selects. Returns null if there are none. */
  readonly keeping: (isKept: (tensor: Tensor) => boolean) => SegmentProgram | null;
};

/** @param isRepeated Whether a value from another stage is recomputed here instead of being passed in. */
export function buildSegment(
  source: Graph,
  nodes: readonly GraphNode[],
  isRepeated: (tensor: Tensor) => boolean,
): OpenSegment {
  const graph = new Graph();
  const inputs: SegmentValue[] = [];
  const built = new Map<Tensor, Tensor>();

  const read = (tensor: Tensor): Tensor => {
    const known = built.get(tensor);
    if (known) return known;
    const { operation } = tensor.node;
    if (operation.kind === 'constant') {
      const constant = graph.constant(operation.label, operation.shape, source.table(operation.label));
      built.set(tensor, constant);
      return constant;
    }
    if (isRepeated(tensor)) {
      add(tensor.node);
      return expectDefined(built.get(tensor), operation.kind);
    }
    const name = `in_${inputs.length}`;
    inputs.push({ name, tensor });
    const input = graph.input(name, tensor.shape, tensor.dtype);
    built.set(tensor, input);
    return input;
  };
  const add = (node: GraphNode): void => {
    const outputs = graph.applyAll(node.operation, ...node.inputs.map(read));
    for (const [index, output] of node.outputs.entries())
      built.set(output, expectDefined(outputs[index], node.operation.kind));
  };
  for (const node of nodes) add(node);

  return {
    inputs,
    keeping: (isKept) => {
      const outputs = nodes
        .flatMap((node) => node.outputs)
        .filter(isKept)
        .map((tensor, index) => ({ name: `out_${index}`, tensor }));
      if (outputs.length === 0) return null;
      const results = new Map(outputs.map(({ name, tensor }) => [name, expectDefined(built.get(tensor), name)]));
      const place = ({ node, index }: Tensor): string => `${node.id}.${index}`;
      const steps = graph.nodes.map(
        ({ operation, inputs: from }) => `${JSON.stringify(operation)} ${from.map(place).join()}`,
      );
      return {
        inputs,
        outputs,
        key: [...steps, [...results.values()].map(place).join()].join('\n'),
        program: { graph, outputs: results, layout: { entries: [], length: 0 }, gradients: [] },
      };
    },
  };
}
