// Defines the hidden states at a cut, which replace a text's tokens as input to the later layers, and feeds batches of them to a program.

import type { CompiledProgram, RunInputs, RunOutputs } from '../../engine/executor.ts';
import { sharedFloats } from '../../engine/parameter-layout.ts';
import type { Bucket } from '../../model/model-definition.ts';
import type { EncodedText } from '../batching/encode.ts';

export type CutStates = {
  readonly cut: number;
  /** Returns the states of a text or of one of its windows, with the shape [tokens, hidden]. */
  readonly read: (text: EncodedText) => Promise<Float32Array>;
};

/**
 * Adapts a reader of whole texts so that it also reads windows. A text's windows are requested consecutively, so the last text is cached.
 */
export function readingWindows(readText: CutStates['read'], hiddenSize: number): CutStates['read'] {
  let last: { readonly text: EncodedText; readonly states: Float32Array } | null = null;
  return async (text) => {
    if (text.within === undefined) return await readText(text);
    const { text: whole, start } = text.within;
    const held = last?.text === whole ? last : { text: whole, states: await readText(whole) };
    last = held;
    return held.states.subarray(start * hiddenSize, (start + text.ids.length) * hiddenSize);
  };
}

/**
 * Hidden states that are cached by the process whose executor this session uses (shared-activations.ts). The input `textCountInput` tells
 * that process how many rows of a batch are real texts.
 */
export type BorrowedStates = { readonly cut: number; readonly read: null };
export const textCountInput = 'textCount';
/** The input that tells a lender that only the head's input vectors are needed, and for how many texts. Engines ignore it. */
export const vectorCountInput = 'vectorCount';

export class StateBatches {
  readonly #read: CutStates['read'] | null;
  readonly #hiddenSize: number;
  /** Buffers that are not in use. Allocating one for each batch would keep V8's garbage collector busy. */
  readonly #free: Float32Array[] = [];

  constructor({ read }: CutStates | BorrowedStates, hiddenSize: number) {
    this.#read = read;
    this.#hiddenSize = hiddenSize;
  }

  async run(
    program: CompiledProgram,
    texts: readonly EncodedText[],
    { batch, tokens }: Pick<Bucket, 'batch' | 'tokens'>,
    given: RunInputs,
    signal?: AbortSignal,
  ): Promise<RunOutputs> {
    const runWith = async (name: string, values: Float32Array | Int32Array): Promise<RunOutputs> =>
      await program.run({ ...given, inputs: new Map(given.inputs).set(name, values) }, signal);
    if (this.#read === null) return await runWith(textCountInput, Int32Array.of(texts.length));
    const rowLength = tokens * this.#hiddenSize;
    const length = batch * rowLength;
    const free = this.#free.pop();
    const memory = free !== undefined && free.length >= length ? free : sharedFloats(length);
    const hidden = memory.subarray(0, length).fill(0);
    try {
      for (const [row, text] of texts.entries()) hidden.set(await this.#read(text), row * rowLength);
      return await runWith('hidden', hidden);
    } finally {
      this.#free.push(memory);
    }
  }
}
