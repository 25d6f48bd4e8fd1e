// Generates text from encoded prompts, in batches or as a stream. The texts are patient data, so they are returned to the caller and go
// nowhere else.

import { expectDefined } from '../../../common/base/expect.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { Unfinished } from '../../../common/schemas/results/generation-metrics.ts';
import { completionStart } from '../../model/objectives/next-token.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { Answered } from '../evaluation/generation-metrics.ts';
import { bestDrafts, mayBeReplaced } from './best-draft.ts';
import {
  complete,
  extend,
  maxPromptTokens,
  newDraft,
  responseOf,
  stopIdsOf,
  type Draft,
  type Draws,
  type ProgressOptions,
  type Writer,
} from './drafts.ts';
import { settledPart, withoutRepeats } from './repeats.ts';
import { defaultResponseTokens } from './response-length.ts';

/**
 * Plain text has no reference response. The prompt is its first half, up to `after` tokens, and the model continues it for `tokens` tokens.
 */
const continuing = { after: 512, tokens: 64 };

/** Returns the tokens before the last response. For plain text, it returns all tokens except the end-of-text token. */
function promptOf(writer: Writer, text: EncodedText): readonly number[] {
  const [all, answerStart] = [Array.from(text.ids), completionStart(text)];
  if (answerStart > 0) return all.slice(0, answerStart);
  return all.length > 1 && stopIdsOf(writer).has(all.at(-1) ?? -1) ? all.slice(0, -1) : all;
}

const whyUnfinished = ({ state }: Draft): Unfinished | null => (state === 'limit' || state === 'loop' ? state : null);

const labelOf = ({ isRedrafted }: Draft) => isRedrafted && { isRedrafted };

/** Returns the part of a draft that can be shown, because nothing will change it. */
function finalPartOf(writer: Writer, draft: Draft): string {
  if (mayBeReplaced(writer, draft)) return '';
  const text = writer.tokenizer.decode(draft.ids).trimStart();
  // A character can span several tokens, and decodes as a replacement character until the last one arrives.
  if (text.endsWith('\uFFFD')) return '';
  return writer.decoding === 'drafts' ? withoutRepeats(settledPart(text), draft.input()) : text;
}

export type Streamed = Pick<Draft, 'isRedrafted'> & {
  readonly response: string;
  /** Null if the response has ended. */
  readonly unfinished: Unfinished | null;
};

/**
 * Streams one response as it is generated. The pieces concatenate to the whole text. A summary that may be replaced comes in one piece.
 * @param asked The prompt, encoded without truncation.
 * @throws Failure data-invalid if the prompt leaves no room for a response in the model's positions or in memory; cancelled.
 */
export async function* streamAnswer(
  writer: Writer,
  asked: EncodedText,
  how: Draws & { readonly maxNewTokens: number },
  signal?: AbortSignal,
): AsyncGenerator<string, Streamed, void> {
  const { definition } = writer.session;
  const positions = definition.config.maxPositions - definition.virtualTokens;
  const reserved = Math.min(how.maxNewTokens, defaultResponseTokens, Math.floor(positions / 4));
  const room = Math.min(positions - reserved, maxPromptTokens(definition));
  const prompt = promptOf(writer, asked);
  if (prompt.length > room) throw failureFor('data-invalid', 'promptTooLong', { tokens: prompt.length, limit: room });
  const first = newDraft(writer, prompt, how.maxNewTokens, { sampling: how.sampling, seed: how.seed });
  let shown = '';
  while (first.state === 'writing') {
    for await (const _ of extend(writer, [first], signal)) {
      const text = finalPartOf(writer, first);
      if (text.length <= shown.length || !text.startsWith(shown)) continue;
      yield text.slice(shown.length);
      shown = text;
    }
  }
  const [best = first] = await bestDrafts(writer, [first], { signal });
  const rest = responseOf(writer, best).slice(shown.length);
  if (rest !== '') yield rest;
  return { response: shown + rest, unfinished: whyUnfinished(best), ...labelOf(best) };
}

async function answersTo(
  writer: Writer,
  prompts: readonly (readonly number[])[],
  maxNewTokens: number,
  progress: ProgressOptions,
): Promise<readonly Draft[]> {
  const firsts = prompts.map((prompt) => newDraft(writer, prompt, maxNewTokens));
  await complete(writer, firsts, progress);
  return await bestDrafts(writer, firsts, progress);
}

/** Generates a response to each text. An unfinished one ends in “…”. @throws Failure cancelled. */
export async function writeAnswers(
  writer: Writer,
  asked: readonly EncodedText[],
  maxNewTokens: number,
  signal?: AbortSignal,
): Promise<readonly { readonly answer: string; readonly unfinished?: Unfinished; readonly isRedrafted?: true }[]> {
  const prompts = asked.map((text) => promptOf(writer, text));
  return (await answersTo(writer, prompts, maxNewTokens, { signal })).map((draft) => {
    const answer = responseOf(writer, draft);
    const unfinished = whyUnfinished(draft);
    return unfinished === null ? { answer, ...labelOf(draft) } : { answer: `${answer}…`, unfinished };
  });
}

/** Regenerates the last response of each text, and returns it with its prompt and reference. @throws Failure cancelled. */
export async function regenerateResponses(
  writer: Writer,
  texts: readonly EncodedText[],
  patience: ProgressOptions = {},
): Promise<readonly Answered[]> {
  const { tokenizer, session } = writer;
  const rows = texts.map((text) => {
    const [{ ids }, answerStart] = [text, completionStart(text)];
    const half = Math.min(Math.ceil(ids.length / 2), continuing.after, maxPromptTokens(session.definition) >> 1);
    const [start, end] = answerStart > 0 ? [answerStart, ids.length] : [half, half + continuing.tokens];
    return { prompt: Array.from(ids).slice(0, start), wanted: Array.from(ids).slice(start, end) };
  });
  const isPlain = texts.every((text) => completionStart(text) === 0);
  // Stop at twice the length of the longest reference, because a longer response is wrong however it continues.
  const room = isPlain ? continuing.tokens : rows.reduce((most, { wanted }) => Math.max(most, 2 * wanted.length), 32);
  const prompts = rows.map(({ prompt }) => prompt);
  const answers = await answersTo(writer, prompts, room, patience);
  return rows.map(({ prompt, wanted }, row) => {
    const draft = expectDefined(answers[row], 'draft');
    return {
      input: tokenizer.decode(prompt, { keepSpecial: true }),
      wanted: tokenizer.decode(wanted).trim(),
      written: isPlain ? tokenizer.decode(draft.ids.slice(0, wanted.length)).trim() : responseOf(writer, draft),
      ...labelOf(draft),
    };
  });
}
