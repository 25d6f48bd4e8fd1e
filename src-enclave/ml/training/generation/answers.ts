// Generates text from encoded prompts, in batches or as a stream. The texts are patient data, so they are returned to the caller and go
// nowhere else.

import { expectDefined } from '../../../common/base/expect.ts';
import { Failure } from '../../../common/base/failure.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import { completionStart } from '../../model/objectives/next-token.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import type { EncodedText } from '../batching/encode.ts';
import { planEvaluation } from '../batching/batches.ts';
import { longestOf, maxStepBytes, planByMemory, stepMemoryBudget, tokensWithin } from '../batching/step-memory.ts';
import type { Answered } from '../evaluation/generation-metrics.ts';
import type { AnsweringModel } from '../model-session.ts';
import { greedy, type Sampling } from './sampling.ts';

export type Writer = {
  readonly session: AnsweringModel;
  readonly tokenizer: TextTokenizer;
  readonly parameters: Float32Array;
};

export type ProgressOptions = {
  readonly signal?: AbortSignal | undefined;
  readonly onHeartbeat?: (() => void) | undefined;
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

/**
 * Streams one response as it is generated. The pieces concatenate to the whole text. Returns false if a token limit cut it off.
 * @param asked The prompt, encoded without truncation.
 * @throws Failure data-invalid if the prompt leaves no room for a response in the model's positions or in memory; cancelled.
 */
export async function* streamAnswer(
  writer: Writer,
  asked: EncodedText,
  how: { readonly maxNewTokens: number; readonly sampling: Sampling; readonly seed: number },
  signal?: AbortSignal,
): AsyncGenerator<string, boolean, void> {
  const { definition } = writer.session;
  const positions = definition.config.maxPositions - definition.virtualTokens;
  const room = Math.min(positions - Math.min(how.maxNewTokens, Math.floor(positions / 4)), maxPromptTokens(definition));
  const prompt = promptOf(writer, asked);
  if (prompt.length > room)
    throw new Failure(
      'data-invalid',
      `The prompt has ${prompt.length.toLocaleString('en')} tokens, but this model accepts at most ${room.toLocaleString('en')}, to leave room for the response. Shorten the prompt, or split it into parts.`,
    );
  const written: number[] = [];
  let shown = '';
  const options = { ...how, stopIds: stopIdsOf(writer) };
  for await (const [next] of writer.session.generator.generate([prompt], writer.parameters, options, signal)) {
    if (next === undefined || next === null) return true;
    written.push(next);
    const text = writer.tokenizer.decode(written).trimStart();
    // A character can span several tokens, and decodes as a replacement character until the last one arrives.
    if (text.endsWith('\uFFFD') || !text.startsWith(shown)) continue;
    if (text.length > shown.length) yield text.slice(shown.length);
    shown = text;
  }
  return written.length < Math.min(how.maxNewTokens, positions - prompt.length);
}

/**
 * Returns the indices of the prompts in each generation batch. A batch is limited by the memory for its key-value cache, of which the engine
 * holds a second copy.
 */
export function batchesOf(
  { definition, isCut }: Pick<AnsweringModel, 'definition' | 'isCut'>,
  prompts: readonly (readonly number[])[],
  mostTokens: number,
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
    const tokens = Math.min(config.maxPositions, virtualTokens + longest + mostTokens);
    const atOnce = Math.max(1, Math.floor(stepMemoryBudget(config) / (tokens * bytesPerToken)));
    return Array.from({ length: Math.ceil(places.length / atOnce) }, (_, part) =>
      places.slice(part * atOnce, (part + 1) * atOnce),
    );
  });
}

/** Generates responses by greedy decoding, in batches as large as the memory allows. */
async function answersTo(
  writer: Writer,
  prompts: readonly (readonly number[])[],
  mostTokens: number,
  { signal, onHeartbeat }: ProgressOptions,
): Promise<readonly { readonly ids: readonly number[]; readonly hasEnded: boolean }[]> {
  const { session, parameters } = writer;
  const { config, virtualTokens } = session.definition;
  const answers = prompts.map(() => ({ ids: Array<number>(), hasEnded: false }));
  for (const places of batchesOf(session, prompts, mostTokens)) {
    const some = places.map((place) => expectDefined(prompts[place], 'prompt'));
    const own = places.map((place) => expectDefined(answers[place], 'answer'));
    const left = config.maxPositions - virtualTokens - Math.max(...some.map(({ length }) => length));
    const maxNewTokens = Math.min(mostTokens, left);
    const options = { maxNewTokens, stopIds: stopIdsOf(writer), sampling: greedy, seed: 0 };
    for await (const next of session.generator.generate(some, parameters, options, signal)) {
      for (const [row, id] of next.entries()) if (id !== null) own[row]?.ids.push(id);
      onHeartbeat?.();
    }
    for (const answer of own) answer.hasEnded = answer.ids.length < maxNewTokens;
  }
  return answers;
}

/** Generates responses by greedy decoding. One that was cut off at the token limit ends in “…”. @throws Failure cancelled. */
export async function writeAnswers(
  writer: Writer,
  asked: readonly EncodedText[],
  mostTokens: number,
  signal?: AbortSignal,
): Promise<readonly string[]> {
  const prompts = asked.map((text) => promptOf(writer, text));
  return (await answersTo(writer, prompts, mostTokens, { signal })).map(
    ({ ids, hasEnded }) => `${writer.tokenizer.decode(ids).trim()}${hasEnded ? '' : '…'}`,
  );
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
