// Defines a text's training target and the interface of the objectives that compute a loss from it. There is one objective for each kind of
// target (./index.ts).

import type { Graph, Tensor } from '../../tensor/graph.ts';

/** A position in a response, and the tokens that would make the response false there (./corruption-loss.ts). */
export type Corruption = readonly [position: number, ...wrongIds: number[]];

/** The tokens from `start` onwards are the completion. Only they count towards the loss. */
export type Completion = {
  readonly kind: 'completion';
  readonly start: number;
  /** For a conversation, the loss counts these spans instead: one [start, end) per response. `start` above is that of the last response. */
  readonly learned?: readonly (readonly [start: number, end: number])[];
  readonly corruptions?: readonly Corruption[];
};

export type Target =
  | { readonly kind: 'class'; readonly label: number }
  /** Any number of class indices, in ascending order. */
  | { readonly kind: 'labels'; readonly labels: readonly number[] }
  /** A class for each token (./token-tags.ts). */
  | { readonly kind: 'tokens'; readonly tags: Int16Array }
  | Completion;

export type Targeted = { readonly target: Target };
export type TargetedText = Targeted & { readonly ids: ArrayLike<number> };

export const classTarget = (label: number): Target => ({ kind: 'class', label });

/** Returns a text's class, or −1 if its target is not of the single-class kind. */
export const classOf = ({ target }: Targeted): number => (target.kind === 'class' ? target.label : -1);

/** Returns a text's classes for a single-class or multi-label target, and an empty list for any other. */
export const labelsOf = ({ target }: Targeted): readonly number[] =>
  target.kind === 'class' ? [target.label] : target.kind === 'labels' ? target.labels : [];

/** The padded shape of a batch, and the number of classes (0 for a language model). */
export type Grid = { readonly batch: number; readonly tokens: number; readonly classes: number };

export type Objective = {
  /** Returns the number of loss terms that a text contributes. */
  readonly count: (text: TargetedText) => number;
  /** Converts a batch's targets to program inputs. `labelled` is the number of loss rows, including padding rows. */
  readonly collate: (
    texts: readonly TargetedText[],
    grid: Grid,
  ) => {
    readonly labelled: number;
    readonly wrongTokens?: number;
    readonly inputs: Readonly<Record<string, Float32Array | Int32Array>>;
  };
  /** Encodes a target as numbers, for the fingerprint of the training data. */
  readonly numbers: (target: Target) => readonly number[];
};

export type Loss = { readonly loss: number; readonly slopes: Float64Array };

/** The objective of a head that outputs one row of logits per text. */
export type TextObjective = Objective & {
  /** Builds the per-text losses [batch] from the logits [batch, classes] and the inputs that `collate` provides. */
  readonly rowLosses: (graph: Graph, logits: Tensor) => Tensor;
  /** Computes the same loss directly for one text, with its gradient with respect to the logits. */
  readonly lossOf: (logits: Float64Array, text: Targeted) => Loss;
};

export function padded(values: readonly number[], length: number): Int32Array {
  const array = new Int32Array(length);
  array.set(values);
  return array;
}
