// Implements LoRA (Hu et al. 2021): y = W·x + s·B·A·x on selected linear layers, with s = alpha / r, or alpha / √r for rsLoRA
// (Kalajdzievski 2023). DoRA (Liu et al. 2024) uses only the direction of each output's weights in W + s·B·A, and trains their magnitude m
// separately. Targets, patterns and layers are matched as in PEFT.
// LoRA is the default adapter of both of the paper's methods (docs/architecture.md#the-paper). P-tuning v2 is in prefix.ts, and SPF in
// sparse.ts.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { Graph, Tensor } from '../../tensor/graph.ts';
import { operators } from '../../tensor/operators.ts';
import { applyDropout, type LinearSite } from '../families/forward.ts';
import type { Adapter, AdapterParameter, Initializer } from './adapter.ts';
import { moduleMatcher } from './module-pattern.ts';

export type LoraConfig = {
  readonly kind: 'lora';
  readonly rank: number;
  readonly alpha: number;
  readonly dropout: number;
  readonly isRankStabilized: boolean;
  /** Module names or path suffixes. `all-linear` selects every linear layer. */
  readonly targets: readonly string[] | 'all-linear';
  /** Rank overrides, keyed by module pattern (module-pattern.ts). The first match wins. */
  readonly rankPattern: Readonly<Record<string, number>>;
  readonly alphaPattern: Readonly<Record<string, number>>;
  readonly layersToTransform: readonly number[] | null;
  readonly trainsBiases?: boolean;
  /** True for DoRA, which trains the magnitudes of the weights separately from their directions. */
  readonly usesDora?: boolean;
};

export type LoraTarget = { readonly site: LinearSite; readonly rank: number; readonly scale: number };

function endsWithModule(path: string, name: string): boolean {
  return path === name || path.endsWith(`.${name}`);
}

function fromPattern(pattern: Readonly<Record<string, number>>, path: string, otherwise: number): number {
  return Object.entries(pattern).find(([key]) => moduleMatcher(key)?.(path) === true)?.[1] ?? otherwise;
}

/** Returns the zero-based index of the layer that contains a module, or null if the module is outside the layers. */
export function layerOf(path: string): number | null {
  const match = /\.(?:layers|layer|h|blocks)\.(\d+)\./.exec(path);
  return match?.[1] === undefined ? null : Number(match[1]);
}

/**
 * Returns the linear layers that a configuration adapts, each with its rank and scale.
 * @throws Failure adapter-invalid if a target matches no linear layer of the model, or if nothing is selected.
 */
export function selectLoraTargets(config: LoraConfig, sites: readonly LinearSite[]): readonly LoraTarget[] {
  const { targets, layersToTransform } = config;
  if (targets !== 'all-linear') {
    const missing = targets.filter((target) => !sites.some((site) => endsWithModule(site.path, target)));
    if (missing.length > 0) {
      const names = [...new Set(sites.map((site) => site.path.split('.').at(-1)))].join(', ');
      throw failureFor('adapter-invalid', 'targetsUnknown', {
        missing: missing.slice(0, 5).join(', ').slice(0, 200),
        available: names,
      });
    }
  }
  const selected = sites.filter((site) => {
    const layer = layerOf(site.path);
    const isTarget =
      targets === 'all-linear' ? !site.isEmbedding : targets.some((target) => endsWithModule(site.path, target));
    return isTarget && (layersToTransform === null || (layer !== null && layersToTransform.includes(layer)));
  });
  if (selected.length === 0) throw failureFor('adapter-invalid', 'targetsMatchNothing');
  return selected.map((site) => {
    const rank = fromPattern(config.rankPattern, site.path, config.rank);
    const alpha = fromPattern(config.alphaPattern, site.path, config.alpha);
    return { site, rank, scale: alpha / (config.isRankStabilized ? Math.sqrt(rank) : rank) };
  });
}

type LoraNames = { readonly a: string; readonly b: string; readonly bias: string; readonly magnitudes: string };

/** Returns the names of a module's trainable tensors. `path` is the PEFT module path. */
export function loraNames(path: string, isEmbedding = false): LoraNames {
  const module = `base_model.model.${path}`;
  return {
    a: `${module}.${isEmbedding ? 'lora_embedding_A' : 'lora_A.weight'}`,
    b: `${module}.${isEmbedding ? 'lora_embedding_B' : 'lora_B.weight'}`,
    bias: `${module}.base_layer.bias`,
    magnitudes: `${module}.lora_magnitude_vector.weight`,
  };
}

/**
 * Returns DoRA's factor m / ‖W + s·B·A‖ for each output, [1, out]. The gradient treats the norm as a constant (section 4.3 of the paper).
 * `direction` is [out, in], or [in, out] for an embedding table.
 */
function magnitudeFactor(graph: Graph, direction: Tensor, magnitudes: Tensor, isEmbedding = false): Tensor {
  const op = operators(graph);
  const shape = [1, ...magnitudes.shape];
  const norm = op.sqrt(op.reduceSum(op.mul(direction, direction), isEmbedding ? 0 : 1));
  return op.div(op.reshape(magnitudes, shape), op.stopGradient(op.reshape(norm, shape)));
}

/**
 * Applies DoRA to a linear layer, given LoRA's additions to its output (`added`) and to its matrix (`change`). The bias is not rescaled.
 */
function withMagnitudes(graph: Graph, { node }: Tensor, added: Tensor, change: Tensor, magnitudes: Tensor): Tensor {
  const op = operators(graph);
  const [input, weight, bias] = node.inputs;
  if (!input || !weight) throw new TypeError(`DoRA needs a linear layer, got ${node.operation.kind}`);
  const factor = magnitudeFactor(graph, op.add(weight, change), magnitudes);
  const scaled = op.mul(op.add(graph.apply(node.operation, input, weight), added), factor);
  return bias ? op.add(scaled, bias) : scaled;
}

/**
 * Creates a LoRA adapter, initialised as in PEFT. For a linear layer, A [r, in] is drawn with kaiming_uniform(a = √5) and B [out, r] is
 * zero; for embeddings, A is zero and B is normal. `moduleName` converts a checkpoint's module path to PEFT's.
 */
export function loraAdapter(
  config: LoraConfig,
  sites: readonly LinearSite[],
  moduleName: (path: string) => string = (path) => path,
): Adapter {
  const targets = selectLoraTargets(config, sites);
  const byPath = new Map(targets.map((target) => [target.site.path, target]));
  const parameters = targets.flatMap(({ site, rank }): AdapterParameter[] => {
    const { inputSize, outputSize, path, isEmbedding = false } = site;
    const names = loraNames(moduleName(path), isEmbedding);
    const drawn = { kind: 'uniform', bound: 1 / Math.sqrt(inputSize) } as const;
    const [a, b]: readonly [Initializer, Initializer] = isEmbedding
      ? [{ kind: 'zeros' }, { kind: 'normal', deviation: 1 }]
      : [drawn, { kind: 'zeros' }];
    const vector = (name: string, init: Initializer): AdapterParameter => ({ name, shape: [outputSize], init });
    const magnitudes = { kind: 'lengths', weight: `${path}.weight`, of: isEmbedding ? 'columns' : 'rows' } as const;
    return [
      { name: names.a, shape: [rank, inputSize], init: a },
      { name: names.b, shape: [outputSize, rank], init: b },
      ...(config.usesDora ? [vector(names.magnitudes, magnitudes)] : []),
      ...(config.trainsBiases && site.hasBias ? [vector(names.bias, { kind: 'weight', weight: `${path}.bias` })] : []),
    ];
  });
  const trained = (graph: Graph, { site, rank }: LoraTarget) => {
    const names = loraNames(moduleName(site.path), site.isEmbedding);
    const outputs = [site.outputSize];
    return {
      a: graph.parameter(names.a, [rank, site.inputSize]),
      b: graph.parameter(names.b, [site.outputSize, rank]),
      magnitudes: config.usesDora ? graph.parameter(names.magnitudes, outputs) : null,
      biasChange:
        config.trainsBiases && site.hasBias
          ? operators(graph).sub(graph.parameter(names.bias, outputs), graph.weight(`${site.path}.bias`, outputs))
          : null,
    };
  };
  return {
    parameters,
    virtualTokens: 0,
    hooks: (graph: Graph, training: boolean) => ({
      virtualTokens: 0,
      prefix: () => null,
      linear: (site, input, baseOutput) => {
        const target = byPath.get(site.path);
        if (!target) return baseOutput;
        const op = operators(graph);
        const { a, b, magnitudes, biasChange } = trained(graph, target);
        const { scale: alpha } = target;
        const dropped = applyDropout(graph, input, training ? config.dropout : 0, `lora ${site.path}`);
        const low = op.matmul(dropped, a, { transposeB: true }); // [rows, rank]
        const added = op.matmul(low, b, { transposeB: true, alpha });
        const adapted = magnitudes
          ? // Delay B·A until this layer runs. Otherwise it would be computed for all layers at once.
            withMagnitudes(graph, baseOutput, added, op.matmul(b, op.after(a, low), { alpha }), magnitudes)
          : op.add(baseOutput, added);
        return biasChange ? op.add(adapted, biasChange) : adapted;
      },
      words: (site, ids, embedded) => {
        const target = byPath.get(site.path);
        if (!target) return embedded;
        const op = operators(graph);
        const { a, b, magnitudes } = trained(graph, target);
        const { scale: alpha } = target;
        const low = op.gather(op.transpose(a, [1, 0]), op.reshape(ids, [embedded.shape[0] ?? 0])); // [batch·tokens, rank]
        const adapted = op.add(embedded, op.matmul(low, b, { transposeB: true, alpha }));
        if (!magnitudes) return adapted;
        const table = graph.weight(`${site.path}.weight`, [site.inputSize, site.outputSize]);
        const direction = op.add(table, op.matmul(a, b, { transposeA: true, transposeB: true, alpha }));
        return op.mul(adapted, magnitudeFactor(graph, direction, magnitudes, true));
      },
    }),
  };
}
