// The generative extractor: a language model fills the form by constrained decoding (training/generation/form-responses.ts). A letter that
// does not fit into one prompt is read in overlapping windows, each with the whole form. Their responses are merged.

import { expectDefined } from '../../../common/base/expect.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { choicesOf, isSameValue } from '../../../common/schemas/tasks/fields/form.ts';
import type { Extracted, Field, FieldValue, Form } from '../../../common/schemas/tasks/fields/form.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import type { FreshText, Prompting } from '../batching/encode.ts';
import { generationBatchSize, type ProgressOptions } from '../generation/drafts.ts';
import { longestResponse, type ConstrainedWriter } from '../generation/constrained.ts';
import { encodeFilledForm, fillForms, formConstraint } from '../generation/form-responses.ts';
import type { FieldResponse, FormQuestion } from '../generation/form-responses.ts';
import { candidatesOf } from './candidates.ts';
import { Letter } from './letter.ts';
import { FieldReview, type Offer } from './review.ts';

type Window = Required<FormQuestion<Offer>>;

/** Adapters are trained on this wording, so it must not change. It comes before the letter, where a batch computes it only once. */
function instructionsOf({ fields }: Form): string {
  const lines = fields.map((field) => {
    const type = choicesOf(field)?.join(' or ') ?? (field.type === 'number' && field.unit ? field.unit : field.type);
    const about = [field.title, field.description].filter(Boolean).join('. ');
    return `${field.name} (${type})${about && `: ${about}`}`;
  });
  return `Quote these fields from the text as JSON, or null if not stated.\n${lines.join('\n')}\n\nText: `;
}

/** Returns a function that lists a field's candidates in a part of the letter. A choice has a quote only if that part spells it out. */
function offersOf(field: Field, letter: Letter): (range: TextRange) => readonly Offer[] {
  const choices = choicesOf(field);
  const { all } = candidatesOf(field, letter);
  return ({ start, end }) => {
    const inside = all.filter(({ quote }) => quote !== null && quote.start >= start && quote.end <= end);
    if (choices === null) return inside;
    return choices.map((value) => {
      const spelt = inside.find(({ quote }) => isSameValue(field, value, letter.text.slice(quote?.start, quote?.end)));
      return { value, quote: spelt?.quote ?? null, doubt: null };
    });
  };
}

/** The most characters that two windows share, so that a value at the end of one is whole in the next. */
const maxOverlap = 200;
const minWindowCharacters = 40;

/** Splits a range near its middle, after a sentence or else after a word. The second half begins a few words earlier. */
function halves(text: string, { start, end }: TextRange): readonly TextRange[] {
  const [middle, reach] = [(start + end) >> 1, (end - start) >> 3];
  const after = (from: number, length: number, ...breaks: readonly RegExp[]): number => {
    const found = breaks.map((one) => text.slice(from, from + length).search(one)).find((at) => at >= 0);
    return from + (found ?? 0);
  };
  const cut = after(middle - reach, 2 * reach, /(?<=[.!?] |\n)\P{N}/u, /(?<=\s)\S/);
  const overlap = Math.min(maxOverlap, reach);
  return [
    { start, end: cut },
    { start: after(cut - overlap, overlap, /(?<=\s)\S/), end },
  ];
}

/**
 * Returns the windows that cover a letter. Candidates are found in the whole letter, which settles how its numbers and dates are read.
 * @throws Failure option-invalid if the form alone fills a window.
 */
export function formWindows({ form, tokenizer, maxTokens, encodePrompt }: Prompting, text: string): readonly Window[] {
  const [letter, instructions] = [new Letter(text), instructionsOf(form)];
  const offers = form.fields.map((field) => offersOf(field, letter));
  const constraintOf = formConstraint(tokenizer, form.fields);
  const cover = (range: TextRange): readonly Window[] => {
    const prompt = encodePrompt(instructions + text.slice(range.start, range.end));
    if (prompt.length < maxTokens) {
      const window = { prompt, letter: text, candidates: offers.map((within) => within(range)) };
      const constraint = constraintOf(window);
      if (prompt.length + longestResponse(constraint) <= maxTokens) return [{ ...window, constraint }];
    }
    if (range.end - range.start >= 2 * minWindowCharacters) return halves(text, range).flatMap(cover);
    throw failureFor('option-invalid', 'formTooLong', { limit: maxTokens });
  };
  return cover({ start: 0, end: text.length });
}

/**
 * Returns a field's training target in each window, as `encodeFilledForm` takes it. Windows that quote the value learn it, and the others
 * learn "not stated". If no window spells out a choice, the evidence could be in any of them, so all learn it.
 */
function targetsOf(field: Field, value: FieldValue, offers: readonly (readonly Offer[])[]): readonly (number | null)[] {
  if (value === null) return offers.map(() => null);
  const places = offers.map((own) => own.findIndex((one) => isSameValue(field, one.value, value)));
  const isQuoted = places.map((place, window) => Boolean(offers[window]?.[place]?.quote));
  return isQuoted.includes(true) ? places.map((place, window) => (isQuoted[window] ? place : null)) : places;
}

/** Encodes a letter with its values as one training text, so that its windows count as one row for batches and for differential privacy. */
export function encodeForm(prompting: Prompting, text: string, values: readonly FieldValue[]): FreshText {
  const { fields } = prompting.form;
  const windows = formWindows(prompting, text);
  const targets = fields.map((field, at) =>
    targetsOf(
      field,
      values[at] ?? null,
      windows.map(({ candidates }) => candidates[at] ?? []),
    ),
  );
  const parts = windows.map((window, at) =>
    encodeFilledForm(
      window.constraint,
      targets.map((each) => each[at] ?? null),
    ),
  );
  let offset = 0;
  const learned = parts.flatMap((part) => {
    const before = offset;
    offset += part.ids.length;
    return part.learned.map(([start, end]) => [before + start, before + end] as const);
  });
  const ids = parts.flatMap((part) => part.ids);
  return {
    ids,
    typeIds: ids.map(() => 0),
    target: { kind: 'completion', start: expectDefined(windows[0], 'window').prompt.length, learned },
    ...(parts.length > 1 && { windows: parts.map((part) => part.ids.length) }),
  };
}

/**
 * Merges a field's responses in all windows. The most confident stated value wins, and a different value in another window lowers its
 * confidence. "Not stated" is as confident as its least confident window.
 */
export function mergeWindows(field: Field, responses: readonly FieldResponse<Offer>[], letter: Letter): Extracted {
  const [best, ...others] = responses
    .flatMap(({ candidate, confidence }) => (candidate === null ? [] : { ...candidate, confidence }))
    .toSorted((a, b) => b.confidence - a.confidence);
  const { value = null, quote = null, doubt = null } = best ?? {};
  const rival = others.find((one) => !isSameValue(field, one.value, value))?.confidence ?? 0;
  const confidence = best ? best.confidence * (1 - rival) : Math.min(...responses.map((one) => one.confidence));
  const offered = field.type === 'number' ? candidatesOf(field, letter).all : [];
  return new FieldReview(field, 0, null).mark(letter, { value, quote, doubt, confidence, others: offered });
}

/** Fills the form from each letter. @throws Failure option-invalid, data-invalid, cancelled. */
export async function generateForms(
  writer: ConstrainedWriter,
  prompting: Prompting,
  letters: readonly string[],
  progress: ProgressOptions = {},
): Promise<readonly (readonly Extracted[])[]> {
  const { form, tokenizer } = prompting;
  const forms: (readonly Extracted[])[] = [];
  // A letter's candidates take much more memory than its text, so only one batch of letters has them at a time.
  for (let first = 0; first < letters.length; first += generationBatchSize) {
    const windows = letters.slice(first, first + generationBatchSize).map((text) => formWindows(prompting, text));
    const responses = [...(await fillForms({ ...writer, tokenizer }, form.fields, windows.flat(), progress))];
    for (const own of windows.map(({ length }) => responses.splice(0, length))) {
      const letter = new Letter(expectDefined(letters[forms.length], 'letter'));
      forms.push(
        form.fields.map((field, at) =>
          mergeWindows(
            field,
            own.flatMap((window) => window[at] ?? []),
            letter,
          ),
        ),
      );
    }
  }
  return forms;
}
