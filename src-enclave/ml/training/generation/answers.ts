// Generates text from encoded prompts, in batches or as a stream. The texts are patient data, so they are returned to the caller and go
// nowhere else.

import { expectDefined } from '../../../common/base/expect.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { Decoding, Unfinished } from '../../../common/schemas/results/generation-metrics.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import { completionStart } from '../../model/objectives/next-token.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { EncodedText } from '../batching/encode.ts';
import { planEvaluation } from '../batching/batches.ts';
import { longestOf, maxStepBytes, planByMemory, stepMemoryBudget, tokensWithin } from '../batching/step-memory.ts';
import type { Answered } from '../evaluation/generation-metrics.ts';
import type { AnsweringModel } from '../model-session.ts';
import { chooseFromLogits, type ChooseNext } from './generation.ts';
import { defaultResponseTokens, endsInLoop, nextLoopCheck } from './response-length.ts';
import { greedy, type Sampling } from './sampling.ts';
import { automaticAdjustment, summaryAdjustment } from './summary-decoding.ts';

export type Writer = {
  readonly session: AnsweringModel;
  readonly tokenizer: TextTokenizer;
  readonly parameters: Float32Array;
  /** The default is `plain`. A server that keeps the model does not get the prompt's tokens, so it always decodes in that way. */
  readonly decoding?: Decoding | undefined;
};

export type ProgressOptions = {
  readonly signal?: AbortSignal | undefined;
  readonly onHeartbeat?: (() => void) | undefined;
  /** Called before each batch, with the number of responses that have ended and their total. */
  readonly onWritten?: ((done: number, responses: number) => void) | undefined;
};

/** The longest prompt that the messages of a split study can carry. */
const maxSplitPromptTokens = 8192;
/** The number of responses that are generated in one batch, sharing each pass over the weights. */
export const generationBatchSize = 16;
/**
 * Plain text has no reference response. The prompt is its first half, up to `after` tokens, and the model continues it for `tokens` tokens.
 */
const continuing = { after: 512, tokens: 64 };

/** Returns the maximum prompt length in tokens. Without gradients, a text needs about a quarter of the memory. */
export function maxPromptTokens({ config, virtualTokens }: Pick<ModelDefinition, 'config' | 'virtualTokens'>): number {
  return Math.min(config.maxPositions - virtualTokens, tokensWithin(config, 4 * maxStepBytes), maxSplitPromptTokens);
}

function stopIdsOf({ session, tokenizer }: Writer): ReadonlySet<number> {
  const { endId } = tokenizer.chat();
  return new Set([...(endId === null ? [] : [endId]), ...session.definition.config.eosTokenIds]);
}

/** Returns the tokens before the last response. For plain text, it returns all tokens except the end-of-text token. */
function promptOf(writer: Writer, text: EncodedText): readonly number[] {
  const [all, answerStart] = [Array.from(text.ids), completionStart(text)];
  if (answerStart > 0) return all.slice(0, answerStart);
  return all.length > 1 && stopIdsOf(writer).has(all.at(-1) ?? -1) ? all.slice(0, -1) : all;
}

/** A response while it is generated. `limit` is the most tokens that it may have. */
type Draft = {
  readonly prompt: readonly number[];
  readonly limit: number;
  readonly ids: number[];
  state: 'writing' | 'ended' | Unfinished;
};

function newDraft({ session: { definition } }: Writer, prompt: readonly number[], maxNewTokens: number): Draft {
  const limit = Math.min(maxNewTokens, definition.config.maxPositions - definition.virtualTokens - prompt.length);
  return { prompt, limit, ids: [], state: limit > 0 ? 'writing' : 'limit' };
}

const whyUnfinished = ({ state }: Draft): Unfinished | null => (state === 'limit' || state === 'loop' ? state : null);

const tokensSoFar = ({ prompt, ids }: Draft): readonly number[] => [...prompt, ...ids];

/**
 * Returns the number of tokens in a draft's next part. Most responses end within the first part, so a high limit needs no large key-value
 * cache. Each part reads the earlier ones again. There is only one part if that would not fit, or would cost a split study more messages.
 */
function nextPart({ session }: Writer, { prompt, limit, ids }: Draft): number {
  const end = nextLoopCheck(ids.length);
  const canContinue = !session.isCut && prompt.length + end <= maxPromptTokens(session.definition);
  return (canContinue ? Math.min(limit, end) : limit) - ids.length;
}

type Draws = { readonly sampling: Sampling; readonly seed: number };

/** Returns the function that chooses the next token of each draft. It expects the drafts to hold every token that it has chosen. */
function chooserFor(writer: Writer, drafts: readonly Draft[], draws: Draws): ChooseNext {
  const [{ vocabSize }, stopIds] = [writer.session.definition.config, stopIdsOf(writer)];
  const choose = chooseFromLogits(drafts.length, vocabSize, { ...draws, stopIds });
  const { decoding = 'plain' } = writer;
  if (decoding === 'plain') return choose;
  const adjustment = decoding === 'auto' ? automaticAdjustment : summaryAdjustment;
  const adjusters = drafts.map(({ prompt }) => adjustment(prompt, stopIds, writer.tokenizer));
  return (logits) => {
    for (const [row, { ids }] of drafts.entries())
      adjusters[row]?.(logits.subarray(row * vocabSize, (row + 1) * vocabSize), ids);
    return choose(logits);
  };
}

/** Generates the next part of a batch of drafts in place, and yields after each token. */
async function* extend(
  writer: Writer,
  drafts: readonly Draft[],
  { sampling, seed }: Draws,
  signal?: AbortSignal,
  choose = chooserFor(writer, drafts, { sampling, seed }),
): AsyncGenerator<void, void, void> {
  const maxNewTokens = Math.min(...drafts.map((draft) => nextPart(writer, draft)));
  const options = { maxNewTokens, stopIds: stopIdsOf(writer), sampling, seed };
  const before = drafts.map(({ ids }) => ids.length);
  const prompts = drafts.map(tokensSoFar);
  for await (const next of writer.session.generator.generate(prompts, writer.parameters, options, signal, choose)) {
    for (const [row, id] of next.entries()) if (id !== null) drafts[row]?.ids.push(id);
    yield;
  }
  for (const [row, draft] of drafts.entries()) {
    const { ids, limit } = draft;
    const start = before[row] ?? 0;
    const isChecked = ids.length === limit || ids.length === nextLoopCheck(start);
    if (ids.length < start + maxNewTokens) draft.state = 'ended';
    else if (isChecked && endsInLoop(ids)) draft.state = 'loop';
    else if (ids.length === limit) draft.state = 'limit';
  }
}

/** `unfinished` is null if the response has ended. */
export type Streamed = { readonly response: string; readonly unfinished: Unfinished | null };

/**
 * Streams one response as it is generated. The pieces concatenate to the whole text.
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
  const draft = newDraft(writer, prompt, how.maxNewTokens);
  // All parts draw from one stream of random numbers.
  const choose = chooserFor(writer, [draft], how);
  let shown = '';
  while (draft.state === 'writing') {
    for await (const _ of extend(writer, [draft], how, signal, choose)) {
      const text = writer.tokenizer.decode(draft.ids).trimStart();
      // A character can span several tokens, and decodes as a replacement character until the last one arrives.
      if (text.endsWith('\uFFFD') || !text.startsWith(shown)) continue;
      if (text.length > shown.length) yield text.slice(shown.length);
      shown = text;
    }
  }
  return { response: shown, unfinished: whyUnfinished(draft) };
}

/**
 * Returns the indices of the prompts in each generation batch. A batch is limited by the memory for its key-value cache, of which the engine
 * holds a second copy.
 */
export function batchesOf(
  { definition, isCut }: Pick<AnsweringModel, 'definition' | 'isCut'>,
  prompts: readonly (readonly number[])[],
  maxNewTokens: number,
) {
  const texts = prompts.map((ids) => ({
    ids,
    typeIds: [],
    target: { kind: 'completion', start: ids.length } as const,
  }));
  if (isCut) return planByMemory(definition, texts, generationBatchSize);
  const { config, virtualTokens } = definition;
  const bytesPerToken = 2 * 2 * Float32Array.BYTES_PER_ELEMENT * config.layers * config.keyValueHeads * config.headDim;
  const lengths = texts.map(({ ids }) => ids.length);
  return planEvaluation(lengths, generationBatchSize).flatMap((places) => {
    const longest = longestOf(places.flatMap((place) => texts[place] ?? []));
    const tokens = Math.min(config.maxPositions, virtualTokens + longest + maxNewTokens);
    const atOnce = Math.max(1, Math.floor(stepMemoryBudget(config) / (tokens * bytesPerToken)));
    return Array.from({ length: Math.ceil(places.length / atOnce) }, (_, part) =>
      places.slice(part * atOnce, (part + 1) * atOnce),
    );
  });
}

/** Generates responses by greedy decoding, in batches as large as the memory allows. No response depends on another prompt. */
async function answersTo(
  writer: Writer,
  prompts: readonly (readonly number[])[],
  maxNewTokens: number,
  { signal, onHeartbeat, onWritten }: ProgressOptions,
): Promise<readonly Draft[]> {
  const drafts = prompts.map((prompt) => newDraft(writer, prompt, maxNewTokens));
  for (;;) {
    const open = drafts.filter(({ state }) => state === 'writing');
    if (open.length === 0) return drafts;
    const longestPart = open.reduce((most, draft) => Math.max(most, nextPart(writer, draft)), 0);
    for (const places of batchesOf(writer.session, open.map(tokensSoFar), longestPart)) {
      const batch = places.map((place) => expectDefined(open[place], 'draft'));
      onWritten?.(drafts.filter(({ state }) => state !== 'writing').length, drafts.length);
      for await (const _ of extend(writer, batch, { sampling: greedy, seed: 0 }, signal)) onHeartbeat?.();
    }
  }
}

/** Generates responses by greedy decoding. An unfinished one ends in “…”. @throws Failure cancelled. */
export async function writeAnswers(
  writer: Writer,
  asked: readonly EncodedText[],
  maxNewTokens: number,
  signal?: AbortSignal,
): Promise<readonly { readonly answer: string; readonly unfinished?: Unfinished }[]> {
  const prompts = asked.map((text) => promptOf(writer, text));
  return (await answersTo(writer, prompts, maxNewTokens, { signal })).map((draft) => {
    const answer = writer.tokenizer.decode(draft.ids).trim();
    const unfinished = whyUnfinished(draft);
    return unfinished === null ? { answer } : { answer: `${answer}…`, unfinished };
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
  return rows.map(({ prompt, wanted }, row) => ({
    input: tokenizer.decode(prompt, { keepSpecial: true }),
    wanted: tokenizer.decode(wanted).trim(),
    written: tokenizer.decode(answers[row]?.ids.slice(0, isPlain ? wanted.length : room) ?? []).trim(),
  }));
}
