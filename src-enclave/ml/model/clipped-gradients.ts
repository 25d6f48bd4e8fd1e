// Adds per-person gradient clipping for DP-SGD to a training program. The gradients of each person's texts are summed and clipped before
// they are added to the others. The trainer adds the noise.

import type { Program } from '../engine/executor.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { clippedSums, exampleGradients } from '../tensor/example-gradients.ts';
import { operators } from '../tensor/operators.ts';

type Sizes = { readonly batch: number; readonly tokens: number; readonly packed?: number };

/**
 * Returns the program with clipped gradients. The loss must be a sum over texts.
 * It gains two float32 inputs: `people` [batch, batch], with one row per person and a 1 for each of their texts, and `clipNorm` [1, 1]. It
 * gains the output `lengths` [batch, 1], the norm of each person's gradient before clipping.
 * @throws TypeError if per-text gradients cannot be computed for the adapter.
 */
export function withClippedGradients(program: Program, { batch, tokens, packed }: Sizes): Program {
  const { graph, layout, outputs } = program;
  const op = operators(graph);
  const targets = layout.entries.map(({ name, shape }) => graph.parameter(name, shape));
  const rows = graph.nodes.find(({ operation }) => operation.kind === 'input' && operation.name === 'rows');
  const byText = exampleGradients(graph, expectDefined(outputs.get('loss'), 'loss'), targets, {
    batch,
    packing:
      packed === undefined
        ? null
        : {
            packed,
            gridRows: graph.input('gridRows', [batch * tokens], 'int32'),
            packedRows: graph.input('packedRows', [packed], 'int32'),
          },
    picked: rows?.outputs[0] ?? null,
  });
  const clipping = { people: graph.input('people', [batch, batch]), most: graph.input('clipNorm', [1, 1]) };
  const { sums, lengths } = clippedSums(graph, byText, clipping);
  return {
    ...program,
    outputs: new Map([...outputs, ['lengths', lengths]]),
    gradients: sums.map((sum, index) => op.reshape(sum, expectDefined(targets[index], 'target').shape)),
  };
}
