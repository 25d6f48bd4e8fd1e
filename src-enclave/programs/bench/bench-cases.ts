// Defines the cases that the benchmark times, and their inputs. Token ids and labels follow the same fixed rule as in pytorch_peer.py, so
// that both sides do the same work.

import type { Program } from '../../ml/engine/executor.ts';
import { elementCount } from '../../common/base/named-tensors.ts';
import { expectDefined } from '../../common/base/expect.ts';
import type { AdapterConfig, Bucket } from '../../ml/model/model-definition.ts';
import { lowerGraph } from '../../ml/tensor/lowering.ts';
import { reachableNodes } from '../../ml/tensor/graph.ts';

type CaseShape = {
  readonly adapter: 'lora' | 'prefix';
  readonly rank: number;
  readonly alpha: number;
  readonly targets: readonly string[];
  readonly virtual_tokens: number;
  readonly batch: number;
  readonly length: number;
  readonly labelled: number;
};

export type BenchCase = {
  readonly name: string;
  readonly model: 'language' | 'encoder';
  readonly shape: CaseShape;
  /** The target for the fastest arithmetic: the maximum ratio of our time to the peer's time. */
  readonly target: number;
  /** True if the case measures inference instead of training: `shape.batch` letters at a time go through the frozen encoder. */
  readonly isReading?: true;
};

const allLinears = ['q_proj', 'k_proj', 'v_proj', 'o_proj', 'gate_proj', 'up_proj', 'down_proj'];
const lora: CaseShape = {
  adapter: 'lora',
  rank: 8,
  alpha: 16,
  targets: ['q_proj', 'v_proj'],
  virtual_tokens: 16,
  batch: 4,
  length: 128,
  labelled: 1,
};

const encoder: CaseShape = { ...lora, targets: ['query', 'value'] };
/** One long text in which an eighth of the tokens are labelled, as in a question followed by its response. */
const letter: CaseShape = { ...lora, batch: 1, labelled: 1 / 8 };

const stepOf = (name: string, model: BenchCase['model'], shape: CaseShape, target = 0.55): BenchCase => ({
  name,
  model,
  shape,
  target,
});

export const benchCases: readonly BenchCase[] = [
  stepOf('Built-in encoder, LoRA q,v 16x128', 'encoder', { ...encoder, batch: 16 }),
  stepOf('Built-in encoder, LoRA q,v 4x512', 'encoder', { ...encoder, length: 512 }),
  { ...stepOf('Reading 100 letters', 'encoder', { ...encoder, batch: 100 }, 0.55), isReading: true },
  stepOf('LoRA q,v 4x128', 'language', lora),
  stepOf('LoRA q,v 2x256', 'language', { ...lora, batch: 2, length: 256 }),
  stepOf('LoRA q,v 1x1024', 'language', { ...letter, length: 1024 }),
  stepOf('LoRA q,v 1x2048', 'language', { ...letter, length: 2048 }),
  stepOf('LoRA all linears 4x128', 'language', { ...lora, targets: allLinears }),
  stepOf('Prefix 16 4x128', 'language', { ...lora, adapter: 'prefix' }, 0.65),
  stepOf('LoRA q,v 4x128, 25 % labelled', 'language', { ...lora, labelled: 0.25 }),
];

export function adapterConfig(shape: CaseShape): AdapterConfig {
  return shape.adapter === 'prefix'
    ? { kind: 'prefix', virtualTokens: shape.virtual_tokens, projectionSize: null }
    : {
        kind: 'lora',
        rank: shape.rank,
        alpha: shape.alpha,
        dropout: 0,
        isRankStabilized: false,
        targets: shape.targets,
        rankPattern: {},
        alphaPattern: {},
        layersToTransform: null,
      };
}

type CaseInputs = {
  readonly bucket: Bucket;
  readonly inputs: ReadonlyMap<string, Float32Array | Int32Array>;
};

/** Builds the input tensors of a case. Positions start at `virtualTokens`, because the virtual tokens come first. */
export function caseInputs(benchCase: BenchCase, vocabulary: number, virtualTokens: number): CaseInputs {
  const { batch, length, labelled } = benchCase.shape;
  const ids = Int32Array.from({ length: batch * length }, (_, i) => ((i * 7919 + 13) % (vocabulary - 10)) + 5);
  const inputs = new Map<string, Float32Array | Int32Array>([
    ['ids', ids],
    ['mask', new Int32Array(ids.length).fill(1)],
    ['positions', ids.map((_, i) => virtualTokens + (i % length))],
  ]);
  if (benchCase.model === 'encoder') {
    inputs.set('typeIds', new Int32Array(ids.length));
    inputs.set(
      'labels',
      Int32Array.from({ length: batch }, (_, i) => i % 2),
    );
    inputs.set('rowWeights', new Float32Array(batch).fill(1 / batch));
    return { bucket: { batch, tokens: length, labelled: batch }, inputs };
  }
  const every = Math.round(1 / labelled);
  // The label at position t is compared with the output at t − 1; position 0 has none before it.
  const positions = Array.from(ids, (_, i) => i).filter((i) => i % length > 0 && (i % length) % every === every - 1);
  inputs.set(
    'rows',
    Int32Array.from(positions, (position) => position - 1),
  );
  inputs.set(
    'labels',
    Int32Array.from(positions, (position) => expectDefined(ids[position], 'id')),
  );
  inputs.set('rowWeights', new Float32Array(positions.length).fill(1 / positions.length));
  return { bucket: { batch, tokens: length, labelled: positions.length }, inputs };
}

/** Counts the floating-point operations (multiplications and additions) in all matrix products of a program. */
export function productOperations(program: Program): number {
  const { graph, outputs } = lowerGraph(program.graph, [...program.outputs.values(), ...program.gradients]);
  let operations = 0;
  for (const { operation, inputs, outputs: results } of reachableNodes(graph, outputs)) {
    if (operation.kind !== 'matmul' && operation.kind !== 'frozenLinear') continue;
    const isInnerFirst = operation.kind === 'matmul' && operation.transposeA;
    const inner = expectDefined(inputs[0]?.shape.at(isInnerFirst ? -2 : -1), 'inner size');
    operations += 2 * inner * elementCount(expectDefined(results[0], 'product').shape);
  }
  return operations;
}
