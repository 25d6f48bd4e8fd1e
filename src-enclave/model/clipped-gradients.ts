// A training step whose gradients say only so much about each person: those of a person's texts are added up and shortened before
// they meet the others'. The noise that belongs to them is the trainer's.

import type { Program } from '../engine/executor.ts';
import { expectDefined } from '../base/expect.ts';
import { clippedSums, exampleGradients } from '../tensor/example-gradients.ts';
import { operators } from '../tensor/operators.ts';

type Sizes = { readonly batch: number; readonly tokens: number; readonly packed?: number };

/**
 * More inputs, float32: `people` [batch, batch], a row for each person with a 1 at each of their texts, and `clipNorm` [1, 1].
 * More outputs: `lengths` [batch, 1], those that the people's gradients had. The loss must be a sum over texts.
 * @throws TypeError for an adapter whose gradients cannot be told apart by text.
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
