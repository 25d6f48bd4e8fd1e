// Implements IA3 (Liu et al. 2022) as PEFT does. Each output of a linear layer, or each input of a feed-forward layer, is multiplied by a
// trained factor.

import type { Graph, Tensor } from '../../tensor/graph.ts';
import { operators } from '../../tensor/operators.ts';
import type { LinearSite } from '../families/forward.ts';
import type { Adapter } from './adapter.ts';

export type Ia3Config = {
  readonly kind: 'ia3';
  /** The PEFT module path of each target layer, and whether its inputs or its outputs are scaled. */
  readonly targets: readonly { readonly module: string; readonly scales: 'inputs' | 'outputs' }[];
};

export const scaleName = (module: string): string => `base_model.model.${module}.ia3_l`;

export function ia3Adapter(
  { targets }: Ia3Config,
  sites: readonly LinearSite[],
  moduleName: (path: string) => string,
): Adapter {
  const scales = new Map(targets.map((target) => [target.module, target.scales]));
  const shapeOf = (site: LinearSite): readonly number[] =>
    scales.get(moduleName(site.path)) === 'inputs' ? [1, site.inputSize] : [site.outputSize, 1];
  return {
    parameters: sites
      .filter(({ path }) => scales.has(moduleName(path)))
      .map((site) => ({ name: scaleName(moduleName(site.path)), shape: shapeOf(site), init: { kind: 'ones' } })),
    virtualTokens: 0,
    hooks: (graph: Graph) => ({
      virtualTokens: 0,
      prefix: () => null,
      linear: (site, input, baseOutput) => {
        const module = moduleName(site.path);
        const what = scales.get(module);
        if (what === undefined) return baseOutput;
        const op = operators(graph);
        const numbers = graph.parameter(scaleName(module), shapeOf(site));
        if (what === 'outputs') return op.mul(baseOutput, op.reshape(numbers, [1, site.outputSize]));
        return linearOf(graph, baseOutput, op.mul(input, numbers));
      },
    }),
  };
}

function linearOf(graph: Graph, { node }: Tensor, rows: Tensor): Tensor {
  return graph.apply(node.operation, rows, ...node.inputs.slice(1));
}
