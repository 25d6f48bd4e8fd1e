// Hidden states behind a cut, which stand for the words of texts, and how a batch of them gets into a program.

import type { CompiledProgram, RunInputs, RunOutputs } from '../../engine/executor.ts';
import { sharedFloats } from '../../engine/parameter-layout.ts';
import type { Bucket } from '../../model/model-definition.ts';
import type { EncodedText } from '../batching/encode.ts';

export type CutStates = {
  readonly cut: number;
  /** Of one text, or of one of its windows: [tokens, hidden]. */
  readonly read: (text: EncodedText) => Promise<Float32Array>;
};

/** For states that are kept text by text. Windows of a text are asked for one after another: the last text is held. */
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

/** They are with whoever lends the engine (lent-states.ts), who is told by `textCountInput` how many rows of a batch are texts. */
export type BorrowedStates = { readonly cut: number; readonly read: null };
export const textCountInput = 'textCount';

export class StateBatches {
  readonly #read: CutStates['read'] | null;
  readonly #hiddenSize: number;
  /** While no run reads them. Fresh memory for each batch would have V8 collect garbage all the time. */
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
