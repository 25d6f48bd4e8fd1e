// Lets the process that lends an executor also cache the hidden states. A simulation needs the states of every text anyway for its
// local-only comparison, so they are computed once and never sent between processes.

import { expectDefined } from '../../base/expect.ts';
import type { Executor, RunInputs } from '../../engine/executor.ts';
import { StateBatches, textCountInput, type CutStates } from './cut-states.ts';
import type { EncodedText } from '../batching/encode.ts';
import { classTarget } from '../../model/objectives/objective.ts';

const wordsOf = ({ ids, typeIds }: EncodedText): string => `${[...ids].join()} ${[...typeIds].join()}`;

/** Reconstructs one text from a batch's inputs, with a placeholder label. */
function textAt(inputs: RunInputs['inputs'], row: number, tokens: number): EncodedText {
  const ofRow = (name: string): readonly number[] => [
    ...expectDefined(inputs.get(name), name).subarray(row * tokens, (row + 1) * tokens),
  ];
  const length = ofRow('mask').lastIndexOf(1) + 1;
  return { ids: ofRow('ids').slice(0, length), typeIds: ofRow('typeIds').slice(0, length), target: classTarget(0) };
}

/**
 * Wraps an executor so that it supplies the hidden states for sessions that borrow them.
 * @param texts The text objects that `states` is keyed by. The states of any other text are computed every time.
 */
export function withStates(
  executor: Executor,
  states: CutStates,
  texts: readonly EncodedText[],
  hiddenSize: number,
): Executor {
  const known = new Map(texts.map((text) => [wordsOf(text), text]));
  const batches = new StateBatches(states, hiddenSize);
  return {
    name: executor.name,
    dispose: async () => await executor.dispose(),
    compile: async (program) => {
      const [batch = 0, tokens = 0] = program.graph.nodes.flatMap(({ operation }) =>
        operation.kind === 'input' && operation.name === 'mask' ? operation.shape : [],
      );
      const compiled = await executor.compile(program);
      return {
        dispose: async () => await compiled.dispose(),
        run: async (given, signal) => {
          const count = given.inputs.get(textCountInput)?.[0];
          if (count === undefined) return await compiled.run(given, signal);
          const asked = Array.from({ length: count }, (_, row) => textAt(given.inputs, row, tokens));
          const own = asked.map((text) => known.get(wordsOf(text)) ?? text);
          return await batches.run(compiled, own, { batch, tokens }, given, signal);
        },
      };
    },
  };
}
