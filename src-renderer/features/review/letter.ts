// What the review view shows of one letter, and what it needs from the queue that the letter comes from.

import type {
  CheckedResponse,
  Correction,
  EarlierValue,
  FailureRecord,
  FilledValue,
  LabelText,
  Span,
  TextPlace,
} from '../../../src-main/contract/index.ts';

/** A `passage` explains a prediction or matches a search, and the `current` one belongs to the field that has the focus. */
export type Mark = TextPlace & { readonly kind: 'passage' | 'current' | 'entity'; readonly label?: string | undefined };

/** In each kind of answer, `start` is the saved or predicted value. It is null if there is neither. `draft` is an unsaved change. */
export type LabelsAnswer = {
  readonly kind: 'labels';
  readonly names: readonly string[];
  readonly isSeveral: boolean;
  readonly start: readonly number[] | null;
  readonly draft?: readonly number[] | undefined;
  readonly probabilities?: ReadonlyMap<string, number>;
};

export type SpansAnswer = {
  readonly kind: 'spans';
  readonly names: readonly string[];
  readonly start: readonly Span[] | null;
  readonly draft?: readonly Span[] | undefined;
};

export type ResponseAnswer = {
  readonly kind: 'response';
  readonly start: string | null;
  readonly draft?: string | undefined;
  readonly predicted?: { readonly text: string; readonly checked: CheckedResponse | undefined } | undefined;
};

type Suggestion = Pick<FilledValue, 'value' | 'quote' | 'review'> & {
  readonly probability?: number | undefined;
  /** How many of the model's values for this field were right on filled forms. */
  readonly score?: { readonly right: number; readonly given: number };
};

export type FormValue = Pick<FilledValue, 'field'> & {
  /** Undefined if the form has not been filled. */
  readonly saved?: FilledValue['value'] | undefined;
  readonly draft?: string | undefined;
  readonly suggestion?: Suggestion | undefined;
  /** True if the saved value is not shown, because it may be an identifier. */
  readonly isHidden?: boolean;
};

export type FormAnswer = { readonly kind: 'form'; readonly values: readonly FormValue[] };

export type Letter = LabelText & {
  readonly row: number;
  /** Null if the letter can only be read. */
  readonly answer: LabelsAnswer | SpansAnswer | ResponseAnswer | FormAnswer | null;
  /** True if the answer starts from a prediction. */
  readonly isPredicted?: boolean;
  readonly marks?: readonly Mark[];
  readonly facts?: readonly { readonly term: string; readonly value: string }[];
  /** Says why nothing is predicted or marked. */
  readonly remark?: string | undefined;
  readonly warnings?: readonly string[];
  readonly history?: readonly EarlierValue[];
};

export type Value = Correction['value'];

export type Queue = {
  readonly dataset: string;
  /** Undefined while the first letter loads, and null after the last one. */
  readonly letter: Letter | null | undefined;
  /** The error of the last call, which means that its key press was not recorded. */
  readonly failure: FailureRecord | null;
  /** True while a key press is being carried out. */
  readonly isWaiting: boolean;
  readonly canUndo: boolean;
  /** True if letters with and without a prediction alternate, so that a habitual key press must not save an empty value. */
  readonly confirmsEmpty?: boolean;
  readonly isReadOnly?: boolean;
  readonly save: (value: Value) => void;
  /** Keeps an unfinished value, so that a skip, a reload or a crash loses none. */
  readonly keepDraft?: (value: Value) => void;
  readonly skip: () => void;
  readonly undo: () => void;
  /** Reads the current letter again. */
  readonly reload: () => void;
  /** Takes all texts off the screen, until `reload` has read them again. */
  readonly hide: () => void;
};

export type AnswerProps<Answer> = { readonly letter: Letter; readonly answer: Answer; readonly queue: Queue };

export const labelsIn = (value: Value): number[] =>
  typeof value === 'object' && 'labels' in value ? value.labels : [];

/** Returns the predicted labels, or null if the prediction has a label that is not among the `names`. */
export function predictedLabels(value: string, names: readonly string[]): readonly number[] | null {
  if (names.includes(value)) return [names.indexOf(value)];
  const predicted = names.filter((name) => `; ${value}; `.includes(`; ${name}; `));
  return predicted.toSorted().join('; ') === value ? predicted.map((name) => names.indexOf(name)) : null;
}
