// Lets the process that lends an executor also cache the hidden states and the head's input vectors. A simulation needs them for every text
// anyway, for its evaluations and its local-only comparison, so they are computed once.

import { crc32 } from 'node:zlib';
import { expectDefined } from '../../../common/base/expect.ts';
import type { CompiledProgram, Executor, Program, RunInputs } from '../../engine/executor.ts';
import { StateBatches, textCountInput, vectorCountInput, type CutStates } from './cut-states.ts';
import type { EncodedText } from '../batching/encode.ts';
import { joined } from '../batching/window-steps.ts';
import { windowsOf } from '../batching/windows.ts';
import type { FrozenModel } from '../head-first/frozen-model.ts';
import { classTarget } from '../../model/objectives/objective.ts';

const wordsOf = ({ ids, typeIds }: EncodedText): string => `${[...ids].join()} ${[...typeIds].join()}`;

/** An entry of the index takes about 40 bytes. Further windows are not indexed, so they are computed again. */
const maxIndexedWindows = 2 ** 22;

/** Returns a function that finds a window among these texts by its tokens. The index holds hashes, so that tokens can stay on disk. */
function windowFinder(texts: readonly EncodedText[]) {
  const hashOf = ({ ids }: EncodedText): number => crc32(Int32Array.from(ids)) | 0;
  const owners = new Map<number, EncodedText>();
  for (const text of texts) {
    if (owners.size >= maxIndexedWindows) break;
    const { ids, windows = [ids.length] } = text;
    const all = Int32Array.from(ids);
    let end = 0;
    for (const length of windows) owners.set(crc32(all.subarray(end, (end += length))) | 0, text);
  }
  return (window: EncodedText) => {
    const [text, words] = [owners.get(hashOf(window)), wordsOf(window)];
    const isSame = (own: EncodedText): boolean => own.ids.length === window.ids.length && wordsOf(own) === words;
    const place = text ? windowsOf(text).findLastIndex(isSame) : -1;
    return text && place >= 0 ? { text, place } : undefined;
  };
}

/** Returns the shape [batch, tokens] of a program's texts. */
const gridOf = ({ graph }: Program): readonly number[] =>
  graph.nodes.flatMap(({ operation }) =>
    operation.kind === 'input' && operation.name === 'mask' ? operation.shape : [],
  );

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
 * @param texts The texts whose windows `states` is keyed by. The states of any other text are computed every time.
 */
export function withStates(
  executor: Executor,
  states: CutStates,
  texts: readonly EncodedText[],
  hiddenSize: number,
): Executor {
  // A session with many texts borrows no states, so the index is built only when it is needed.
  let known: ReadonlyMap<string, EncodedText> | undefined;
  const batches = new StateBatches(states, hiddenSize);
  return {
    name: executor.name,
    dispose: async () => await executor.dispose(),
    compile: async (program) => {
      const [batch = 0, tokens = 0] = gridOf(program);
      const compiled = await executor.compile(program);
      return {
        dispose: async () => await compiled.dispose(),
        run: async (given, signal) => {
          const count = given.inputs.get(textCountInput)?.[0];
          if (count === undefined) return await compiled.run(given, signal);
          const asked = Array.from({ length: count }, (_, row) => textAt(given.inputs, row, tokens));
          known ??= new Map(texts.flatMap(windowsOf).map((text) => [wordsOf(text), text]));
          const own = asked.map((text) => known?.get(wordsOf(text)) ?? text);
          return await batches.run(compiled, own, { batch, tokens }, given, signal);
        },
      };
    },
  };
}

/**
 * Wraps an executor so that requests for the vectors of these texts' windows are served from the frozen model's cache. If several texts
 * share a window, the last of them is encoded for it.
 */
export function withVectors(executor: Executor, frozen: FrozenModel, texts: readonly EncodedText[]): Executor {
  const find = windowFinder(texts);
  const { width } = frozen.features;
  return {
    name: executor.name,
    dispose: async () => await executor.dispose(),
    compile: async (program) => {
      const [, tokens = 0] = gridOf(program);
      let compiled: CompiledProgram | null = null;
      return {
        dispose: async () => await compiled?.dispose(),
        run: async (given, signal) => {
          const [length = 0] = given.inputs.get(vectorCountInput) ?? [];
          const asked = Array.from({ length }, (_, row) => find(textAt(given.inputs, row, tokens)));
          if (length === 0 || !asked.every((one) => one !== undefined))
            return await (compiled ??= await executor.compile(program)).run(given, signal);
          const vectors = await frozen.vectorsAt(
            given.parameters,
            asked.map(({ text }) => text),
            { signal },
          );
          const rows = asked.map(({ text, place }) => vectors.get(text).subarray(place * width, (place + 1) * width));
          return { outputs: new Map([['pooled', joined(rows)]]), gradients: new Float32Array(0) };
        },
      };
    },
  };
}
