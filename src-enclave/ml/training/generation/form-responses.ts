// Lets a generative model fill a form. The response is a JSON object with one key for each field, such as
// {"weight": "154 lb", "smoker": false, "drug": null}. A number, date or text is written as the letter has it, and must be one of the
// candidates that the caller found there. Training targets and constrained decoding use the same tokens, which are built here.

import { expectDefined } from '../../../common/base/expect.ts';
import { commonPrefixLength } from '../../model/tokenizer/chat-conversation.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { TextRange } from '../../../common/schemas/tasks/spans/words.ts';
import type { ProgressOptions } from './drafts.ts';
import { chooseOptions, type Constrained, type ConstrainedWriter, type Slot } from './constrained.ts';

type Field = { readonly name: string; readonly type: 'number' | 'date' | 'text' | 'category' | 'boolean' };

/** A value that a field may take. A candidate for a number, date or text must have a quote. */
type Offered = { readonly value: number | string | boolean | null; readonly quote: TextRange | null };

export type FormQuestion<Candidate extends Offered> = {
  /** The tokens up to the start of the response. They should include the letter. */
  readonly prompt: readonly number[];
  readonly letter: string;
  /** The candidates of each field. Of those that are written alike, the first is returned. "Not stated" is always allowed too. */
  readonly candidates: readonly (readonly Candidate[])[];
  /** The result of `formConstraint` for this question, if the caller already has it. */
  readonly constraint?: Constrained;
};

/** `candidate` is null for "not stated". */
export type FieldResponse<Candidate> = { readonly candidate: Candidate | null; readonly confidence: number };

/**
 * Words, numbers and marks are tokenised one by one. Quotations that begin alike then begin with the same tokens, and no text can turn into
 * a special token.
 */
const unit = / ?(?:[\u3400-\u9FFF]|[\p{L}\p{M}]+|\d+|\S)/gu;

/** Returns a function that tokenises a piece from the middle of a text. It remembers its results, so it must not outlive its letters. */
function pieceEncoder(tokenizer: TextTokenizer): (piece: string) => readonly number[] {
  const plain = (text: string): readonly number[] => tokenizer.encode(text, { addSpecialTokens: false }).ids;
  const [known, before] = [new Map<string, readonly number[]>(), plain('\n')];
  const encode = (piece: string): readonly number[] => {
    // SentencePiece puts a space before a text, so the piece is encoded after a line break unless the two merge.
    const ids = plain(`\n${piece}`);
    return commonPrefixLength(ids, before) === before.length ? ids.slice(before.length) : plain(piece);
  };
  return (piece) => known.get(piece) ?? expectDefined(known.set(piece, encode(piece)).get(piece), 'tokens');
}

/** Returns a function that gives a question's slots. Option 0 of each is "not stated", and option n is candidate n − 1. */
export function formConstraint(
  tokenizer: TextTokenizer,
  fields: readonly Field[],
): (question: FormQuestion<Offered>) => Constrained {
  const encode = pieceEncoder(tokenizer);
  const inString = (text: string): readonly number[] =>
    (text.replaceAll(/\s+/g, ' ').trim().match(unit) ?? []).flatMap((one) => encode(JSON.stringify(one).slice(1, -1)));
  const slotOf = ({ name, type }: Field, at: number, { letter, candidates }: FormQuestion<Offered>): Slot => {
    const end = at + 1 < fields.length ? ',' : '}';
    const bare = (word: string): readonly number[] => [...encode(` ${word}`), ...encode(end)];
    const quoted = (range: TextRange): string => letter.slice(range.start, range.end);
    const options = expectDefined(candidates[at], 'candidates').map(({ value, quote }) => {
      if (type === 'boolean') return bare(String(value));
      const text = type === 'category' ? String(value) : quoted(expectDefined(quote ?? undefined, 'quote'));
      return [...encode(' "'), ...inString(text), ...encode(`"${end}`)];
    });
    return {
      lead: [...encode(at === 0 ? '{"' : ' "'), ...inString(name), ...encode('":')],
      options: [bare('null'), ...options],
    };
  };
  return (question) => ({ prompt: question.prompt, slots: fields.map((field, at) => slotOf(field, at, question)) });
}

/**
 * Encodes a training example. The loss counts only the values, because everything else is forced.
 * @param truth For each field, the index of the right candidate, null for "not stated", or -1 if no candidate has the true value. The
 * last is written as "not stated" but is not learned.
 * @returns The tokens, and the spans of them that are learned. If no value is, the opening brace is, so that no batch has an empty loss.
 */
export function encodeFilledForm({ prompt, slots }: Constrained, truth: readonly (number | null)[]) {
  const ids = [...prompt];
  const learned = slots.flatMap(({ lead, options }, at) => {
    const start = ids.push(...lead);
    const end = ids.push(...expectDefined(options[(truth[at] ?? -1) + 1], 'option'));
    return truth[at] === -1 ? [] : [[start, end] as const];
  });
  return { ids, learned: learned.length > 0 ? learned : [[prompt.length, prompt.length + 1] as const] };
}

/**
 * Fills the form for each question by constrained decoding. The options of all questions are in memory at once, so pass a few batches at
 * a time.
 * @throws Failure data-invalid if a prompt is too long for the model; cancelled.
 */
export async function fillForms<Candidate extends Offered>(
  writer: ConstrainedWriter & { readonly tokenizer: TextTokenizer },
  fields: readonly Field[],
  questions: readonly FormQuestion<Candidate>[],
  progress: ProgressOptions = {},
): Promise<readonly (readonly FieldResponse<Candidate>[])[]> {
  const constraintOf = formConstraint(writer.tokenizer, fields);
  const constraints = questions.map((question) => question.constraint ?? constraintOf(question));
  const chosen = await chooseOptions(writer, constraints, progress);
  return chosen.map((choices, row) =>
    choices.map(({ option, confidence }, at) => ({
      candidate: questions[row]?.candidates[at]?.[option - 1] ?? null,
      confidence,
    })),
  );
}
