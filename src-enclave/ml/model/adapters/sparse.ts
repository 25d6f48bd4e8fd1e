// Implements SPF, sparsification parameter fine-tuning (arXiv 2401.09796). It trains the attention heads and the rows of the first FFN
// layer whose weights have the largest L1 norms, and leaves the rest frozen. The trained and saved parameter is a delta to those rows that
// starts at zero, so no base weights are copied.
// The paper's method 2 trains SPF together with LoRA (docs/architecture.md#the-paper). That method begins in
// ml/training/activations/front-model.ts.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { operators, scatterColumns } from '../../tensor/operators.ts';
import type { LinearSite } from '../families/forward.ts';
import type { Adapter, AdapterParameter } from './adapter.ts';
import { layerOf } from './lora.ts';
import { expectDefined } from '../../../common/base/expect.ts';

export type SparseConfig = {
  /** The fraction of each layer's heads and FFN rows to train. At least one of each is trained. */
  readonly ratio: number;
  /** The name of the rule in `rankings` that selects the rows. */
  readonly ranking: 'separate' | 'joint';
};

/** The indices of the trained output rows in ascending order, keyed by the module path of their linear layer. */
export type SparseRows = ReadonlyMap<string, readonly number[]>;

/** Path suffixes of the query, key and value projections, and of the FFN's up-projections (which are ranked together). */
const headModules = ['query', 'key', 'value', 'q_proj', 'k_proj', 'v_proj', 'q_lin', 'k_lin', 'v_lin'];
const wideningModules = ['intermediate.dense', 'gate_proj', 'up_proj', 'ffn.lin1'];

const isOneOf = (names: readonly string[], path: string): boolean => names.some((name) => path.endsWith(`.${name}`));

/** Returns the L1 norm of each group of `rows` consecutive rows, in float64. */
function groupNorms(weight: Float32Array, rowLength: number, rows: number): Float64Array {
  const size = rowLength * rows;
  return Float64Array.from({ length: weight.length / size }, (_, group) => {
    let sum = 0;
    for (let at = group * size, end = at + size; at < end; at++) sum += Math.abs(weight[at] ?? 0);
    return sum;
  });
}

/**
 * Plans and terms store only the name of their rule, and a resumed run selects its rows again. Never edit a released rule: add one with a
 * new name. `joinsHeads` ranks the heads of Q, K and V by the sum over all three instead of independently.
 */
const rankings = {
  separate: { score: groupNorms, joinsHeads: false },
  joint: { score: groupNorms, joinsHeads: true },
} as const;

/** Returns the indices of the top `ratio` of the scores (at least one), in ascending order. Ties go to the lower index. */
export function highest(scores: Float64Array, ratio: number): readonly number[] {
  const count = Math.max(1, Math.floor(ratio * scores.length + 1e-9));
  return Array.from(scores, (_, index) => index)
    .sort((left, right) => (scores[right] ?? 0) - (scores[left] ?? 0) || left - right)
    .slice(0, count)
    .sort((left, right) => left - right);
}

function sumOf(all: readonly Float64Array[]): Float64Array {
  const [first = new Float64Array()] = all;
  return first.map((_, index) => all.reduce((sum, norms) => sum + (norms[index] ?? 0), 0));
}

const rowsOfGroups = (groups: readonly number[], size: number): readonly number[] =>
  groups.flatMap((group) => Array.from({ length: size }, (_, row) => group * size + row));

/**
 * Selects the rows to train by ranking the pretrained weights of each layer. With grouped-query attention, `separate` ranks the key and
 * value heads among themselves, and `joint` selects a key-value head together with all its query heads.
 * @param sites The linear layers of the trained part of the model, in forward order.
 * @param readWeight Its result is used only until its next call.
 * @throws Failure adapter-invalid if the family fuses query, key and value into one matrix, or has module names that are not listed above.
 */
export function selectSparseRows(
  { ratio, ranking }: SparseConfig,
  sites: readonly LinearSite[],
  headDim: number,
  readWeight: (name: string) => Float32Array,
): SparseRows {
  const { score, joinsHeads } = rankings[ranking];
  const selected = new Map<string, readonly number[]>();
  for (const number of new Set(sites.map(({ path }) => layerOf(path)))) {
    const layer = sites.filter(({ path }) => number !== null && layerOf(path) === number);
    const heads = layer.filter(({ path }) => isOneOf(headModules, path));
    const widening = layer.filter(({ path }) => isOneOf(wideningModules, path));
    if (heads.length !== 3 || widening.length === 0) continue;
    const norms = (site: LinearSite, rows: number): Float64Array =>
      score(readWeight(`${site.path}.weight`), site.inputSize, rows);
    const fewest = Math.min(...heads.map(({ outputSize }) => outputSize)) / headDim;
    const groupRows = ({ outputSize }: LinearSite): number => (joinsHeads ? outputSize / fewest : headDim);
    const together = joinsHeads ? highest(sumOf(heads.map((site) => norms(site, groupRows(site)))), ratio) : null;
    for (const site of heads) {
      const size = groupRows(site);
      selected.set(site.path, rowsOfGroups(together ?? highest(norms(site, size), ratio), size));
    }
    const rows = highest(sumOf(widening.map((site) => norms(site, 1))), ratio);
    for (const site of widening) selected.set(site.path, rows);
  }
  if (selected.size === 0) throw failureFor('adapter-invalid', 'spfUnsupported');
  return selected;
}

export const sparseName = (module: string): string => `${module}.delta`;

/** Creates an SPF adapter. `moduleName` converts a checkpoint's module path to PEFT's. */
export function sparseAdapter(
  rows: SparseRows,
  sites: readonly LinearSite[],
  moduleName: (path: string) => string,
  isUnderDora = false,
): Adapter {
  const parameters = sites.flatMap(({ path, inputSize }): AdapterParameter[] => {
    const chosen = rows.get(path);
    return chosen
      ? [{ name: sparseName(moduleName(path)), shape: [chosen.length, inputSize], init: { kind: 'zeros' } }]
      : [];
  });
  return {
    parameters,
    virtualTokens: 0,
    hooks: (graph) => ({
      virtualTokens: 0,
      prefix: () => null,
      linear: (site, input, baseOutput) => {
        const chosen = rows.get(site.path);
        if (!chosen) return baseOutput;
        const op = operators(graph);
        const indices = graph.constant(`rows of ${site.path}`, [chosen.length], Int32Array.from(chosen));
        const delta = graph.parameter(sparseName(moduleName(site.path)), [chosen.length, site.inputSize]);
        // DoRA takes the norms of the matrix in this product, so that matrix must include the delta.
        if (isUnderDora) {
          const [, weight, bias] = baseOutput.node.inputs;
          const trained = op.add(expectDefined(weight, 'weight'), op.scatterAddRows(indices, delta, site.outputSize));
          return op.matmul(input, trained, { transposeB: true }, bias ?? null);
        }
        // A separate product avoids keeping a float32 copy of every changed matrix until the backward pass.
        const change = op.matmul(input, delta, { transposeB: true });
        return op.add(baseOutput, scatterColumns(op, indices, change, site.outputSize));
      },
    }),
  };
}
