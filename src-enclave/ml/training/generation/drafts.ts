// Generates drafts of responses token by token, in batches as large as the memory allows. No draft depends on another one in its batch. The
// texts are patient data, so they are returned to the caller and go nowhere else.

import { expectDefined } from '../../../common/base/expect.ts';
import type { Decoding, Unfinished } from '../../../common/schemas/results/generation-metrics.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import type { TextTokenizer } from '../../model/tokenizer/text-tokenizer.ts';
import { planEvaluation } from '../batching/batches.ts';
import { longestOf, maxStepBytes, planByMemory, stepMemoryBudget, tokensWithin } from '../batching/step-memory.ts';
import type { AnsweringModel } from '../model-session.ts';
import { chooseFromLogits, type ChooseNext } from './generation.ts';
import { endsInRepeats, withoutRepeats } from './repeats.ts';
import { endsInLoop, nextLoopCheck } from './response-length.ts';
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

/** Returns the maximum prompt length in tokens. Without gradients, a text needs about a quarter of the memory. */
export function maxPromptTokens({ config, virtualTokens }: Pick<ModelDefinition, 'config' | 'virtualTokens'>): number {
  return Math.min(config.maxPositions - virtualTokens, tokensWithin(config, 4 * maxStepBytes), maxSplitPromptTokens);
}

export function stopIdsOf({ session, tokenizer }: Writer): ReadonlySet<number> {
  const { endId } = tokenizer.chat();
  return new Set([...(endId === null ? [] : [endId]), ...session.definition.config.eosTokenIds]);
}

export type Draws = { readonly sampling: Sampling; readonly seed: number };

/** A response while it is generated. `limit` is the most tokens that it may have. */
export type Draft = {
  readonly prompt: readonly number[];
  /** Returns the prompt as text. */
  readonly input: () => string;
  readonly limit: number;
  readonly draws: Draws;
  /** Chooses the next token, or null at the end. It expects `ids` to hold every token that it has chosen. */
  readonly choose: (logits: Float32Array) => number | null;
  readonly ids: number[];
  state: 'writing' | 'ended' | Unfinished;
  /** True if it replaces a flawed draft. Such a response is often wrong too, but in ways that the marks miss. */
  readonly isRedrafted?: true;
};

/** Replaces the tokens that mark the turns of a decoded prompt by line breaks. */
export function withoutSpecial(input: string, tokenizer: TextTokenizer): string {
  const spellings = tokenizer.specialIds.map((id) => tokenizer.decode([id], { keepSpecial: true }));
  return spellings
    .reduce((text, spelling) => (spelling === '' ? text : text.replaceAll(spelling, '\n')), input)
    .replaceAll(/\n\s*\n/gu, '\n')
    .trim();
}

const adjustments = { plain: null, summary: summaryAdjustment, auto: automaticAdjustment, drafts: automaticAdjustment };

export function newDraft(
  writer: Writer,
  prompt: readonly number[],
  maxNewTokens: number,
  draws: Draws = { sampling: greedy, seed: 0 },
): Draft {
  const [{ config, virtualTokens }, stopIds] = [writer.session.definition, stopIdsOf(writer)];
  const limit = Math.min(maxNewTokens, config.maxPositions - virtualTokens - prompt.length);
  const { tokenizer, decoding = 'plain' } = writer;
  const adjust = adjustments[decoding]?.(prompt, stopIds, tokenizer);
  const draw = chooseFromLogits(1, config.vocabSize, { ...draws, stopIds });
  const ids: number[] = [];
  let input: string | undefined;
  const draft: Draft = {
    prompt,
    input: () => (input ??= withoutSpecial(tokenizer.decode(prompt, { keepSpecial: true }), tokenizer)),
    limit,
    draws,
    ids,
    state: limit > 0 ? 'writing' : 'limit',
    choose: (logits) => {
      if (draft.state !== 'writing') return null;
      const mayEndStatement = decoding === 'drafts' && /[.!?\n]\s*$/u.test(tokenizer.decode(ids.slice(-1)));
      if (mayEndStatement && endsInRepeats(tokenizer.decode(ids), draft.input())) {
        draft.state = 'loop';
        return null;
      }
      adjust?.(logits, ids);
      return draw(logits)?.[0] ?? null;
    },
  };
  return draft;
}

/** Returns a draft's text as it is shown. */
export function responseOf({ tokenizer, decoding }: Writer, { ids, input }: Draft): string {
  const text = tokenizer.decode(ids).trim();
  return decoding === 'drafts' ? withoutRepeats(text, input()) : text;
}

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

/** Generates the next part of a batch of drafts in place, and yields after each token. */
export async function* extend(
  writer: Writer,
  drafts: readonly Draft[],
  signal?: AbortSignal,
): AsyncGenerator<void, void, void> {
  const { generator, definition } = writer.session;
  const { vocabSize } = definition.config;
  const maxNewTokens = Math.min(...drafts.map((draft) => nextPart(writer, draft)));
  // A server that keeps the model chooses the tokens itself, with these draws.
  const options = { maxNewTokens, stopIds: stopIdsOf(writer), ...expectDefined(drafts[0], 'draft').draws };
  const choose: ChooseNext = (logits) => {
    const next = drafts.map((draft, row) => draft.choose(logits.subarray(row * vocabSize, (row + 1) * vocabSize)));
    return next.every((id) => id === null) ? null : next;
  };
  const before = drafts.map(({ ids }) => ids.length);
  for await (const next of generator.generate(drafts.map(tokensSoFar), writer.parameters, options, signal, choose)) {
    for (const [row, id] of next.entries()) if (id !== null) drafts[row]?.ids.push(id);
    yield;
  }
  for (const [row, draft] of drafts.entries()) {
    const { ids, limit, state } = draft;
    if (state !== 'writing') continue;
    const start = before[row] ?? 0;
    const isChecked = ids.length === limit || ids.length === nextLoopCheck(start);
    if (ids.length < start + maxNewTokens) draft.state = 'ended';
    else if (isChecked && endsInLoop(ids)) draft.state = 'loop';
    else if (ids.length === limit) draft.state = 'limit';
  }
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

/** Generates the drafts until all have stopped. @throws Failure cancelled. */
export async function complete(
  writer: Writer,
  drafts: readonly Draft[],
  { signal, onHeartbeat, onWritten }: ProgressOptions,
): Promise<void> {
  for (;;) {
    const open = drafts.filter(({ state }) => state === 'writing');
    if (open.length === 0) return;
    const longestPart = open.reduce((most, draft) => Math.max(most, nextPart(writer, draft)), 0);
    for (const places of batchesOf(writer.session, open.map(tokensSoFar), longestPart)) {
      const batch = places.map((place) => expectDefined(open[place], 'draft'));
      onWritten?.(drafts.filter(({ state }) => state !== 'writing').length, drafts.length);
      for await (const _ of extend(writer, batch, signal)) onHeartbeat?.();
    }
  }
}
