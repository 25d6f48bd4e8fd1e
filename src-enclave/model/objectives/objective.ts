// What is learned of a text, and the loss that says how far a model is from it. One objective for each kind of target (./index.ts).

import type { Graph, Tensor } from '../../tensor/graph.ts';

/** From `start` on, tokens are the completion, which is what the loss counts. */
export type Completion = {
  readonly kind: 'completion';
  readonly start: number;
  /** Of a conversation, the loss counts these instead: each answer from its first token to behind its last. `start` is the last one's. */
  readonly learned?: readonly (readonly [start: number, end: number])[];
};

export type Target =
  | { readonly kind: 'class'; readonly label: number }
  /** Any number of the classes, ascending. */
  | { readonly kind: 'labels'; readonly labels: readonly number[] }
  /** A class for each token (./token-tags.ts). */
  | { readonly kind: 'tokens'; readonly tags: Int16Array }
  | Completion;

export type Targeted = { readonly target: Target };
export type TargetedText = Targeted & { readonly ids: ArrayLike<number> };

export const classTarget = (label: number): Target => ({ kind: 'class', label });

/** −1 for a text that has not exactly one. */
export const classOf = ({ target }: Targeted): number => (target.kind === 'class' ? target.label : -1);

/** Its one class, or its several. */
export const labelsOf = ({ target }: Targeted): readonly number[] =>
  target.kind === 'class' ? [target.label] : target.kind === 'labels' ? target.labels : [];

/** A batch is padded to so many rows of so many tokens; `classes` is 0 for a language model. */
export type Grid = { readonly batch: number; readonly tokens: number; readonly classes: number };

export type Objective = {
  /** Rows of the loss that a text has. */
  readonly count: (text: TargetedText) => number;
  /** The targets of a batch as inputs of a program, and the rows of its loss, those that only fill it among them. */
  readonly collate: (
    texts: readonly TargetedText[],
    grid: Grid,
  ) => { readonly labelled: number; readonly inputs: Readonly<Record<string, Float32Array | Int32Array>> };
  /** For the fingerprint of what is trained on. */
  readonly numbers: (target: Target) => readonly number[];
};

export type Loss = { readonly loss: number; readonly slopes: Float64Array };

/** Of a head with one row of logits for each text. */
export type TextObjective = Objective & {
  /** [batch] of logits [batch, classes] and what `collate` gives. */
  readonly rowLosses: (graph: Graph, logits: Tensor) => Tensor;
  /** The same of one text, with its derivative by the logits. */
  readonly lossOf: (logits: Float64Array, text: Targeted) => Loss;
};

export function padded(values: readonly number[], length: number): Int32Array {
  const array = new Int32Array(length);
  array.set(values);
  return array;
}
