// Converts text to token IDs and back for one model. It adds special tokens and truncates in the same way as Hugging Face's tokenizers, so
// callers never need to truncate IDs themselves.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { Message } from '../../../data/rows/conversation.ts';
import { templateOf, renderConversation, type ReasoningBlock, type RenderedConversation } from './chat-conversation.ts';
import { chatFormat, type ChatFormat, type ChatSource } from './chat-format.ts';
import { withFixedTemplate } from './fixed-template.ts';
import { reasoningFormat, type ReasoningFormat } from './reasoning-format.ts';
import { specialCount, type SpecialTemplate, type TemplatePiece } from './template.ts';

export type Encoded = { readonly ids: readonly number[]; readonly truncated: boolean };
export type EncodedPair = Encoded & { readonly typeIds: readonly number[] };

/** Which text of a pair is truncated if the pair is too long. The names follow Hugging Face's truncation strategies. */
export type PairCut = 'longest-first' | 'second-only' | 'first-only';

type Chat = ChatFormat & {
  /** The token that ends a response, or null if the tokenizer defines none. */
  readonly endId: number | null;
  readonly reasoning: ReasoningFormat;
};

export interface TextTokenizer {
  readonly vocabSize: number;
  /** The IDs of the special tokens, such as [CLS] and <|im_end|>, in ascending order. */
  readonly specialIds: readonly number[];
  /** Set if the tokenizer was loaded from a model. Returns a text from which another thread builds the same one (`restoreTokenizer`). */
  readonly serialise?: () => string;
  /** Returns the ID of a token such as `[PAD]`, or null if it is not in the vocabulary. */
  tokenId(token: string): number | null;
  /**
   * Encodes one text. Special-token strings within it become special tokens, and `addSpecialTokens` adds the model's own around it. The end
   * of the text is truncated so that there are at most `maxTokens` IDs in total.
   * @throws RangeError if `maxTokens` leaves no room for the special tokens.
   */
  encode(text: string, options: { readonly addSpecialTokens: boolean; readonly maxTokens?: number }): Encoded;
  /**
   * Encodes two texts with the model's special tokens, in at most `maxTokens` IDs in total.
   * @throws Failure data-invalid if the text to be truncated (`first-only`, `second-only`) is too short to make the pair fit.
   */
  encodePair(
    first: string,
    second: string,
    options: { readonly maxTokens: number; readonly cut: PairCut },
  ): EncodedPair;
  /** Like `encodePair`, for one or two texts that are already encoded without special tokens. A single text gets type ID 0 throughout. */
  join(
    first: readonly number[],
    second: readonly number[] | null,
    options: { readonly maxTokens: number; readonly cut: PairCut },
  ): EncodedPair;
  /**
   * Returns the model's format for one question and its response.
   * @throws Failure model-unsupported if its chat template cannot be used.
   */
  chat(): Chat;
  /** Renders all turns with the model's chat template. @throws The same failures as `renderConversation`. */
  conversation(messages: readonly Message[], block?: ReasoningBlock): RenderedConversation;
  /** Decodes IDs to text. Special tokens are kept only if `keepSpecial` is set, and unknown IDs are skipped. */
  decode(ids: readonly number[], options?: { readonly keepSpecial?: boolean }): string;
}

/** The basic operations that a tokenizer file provides: encoding without added special tokens or truncation, and decoding. */
export type TokenizerCore = {
  readonly vocabSize: number;
  readonly specialIds: readonly number[];
  readonly template: SpecialTemplate;
  tokenId(token: string): number | null;
  plainIds(text: string): readonly number[];
  plainText(ids: readonly number[], keepSpecial: boolean): string;
};

export function makeTextTokenizer(core: TokenizerCore, chatSource: ChatSource): TextTokenizer {
  const { template } = core;
  const hasToken = (token: string): boolean => core.tokenId(token) !== null;
  let chat: Chat | null = null;
  const [plain, thinking] = [withFixedTemplate(chatSource, false), withFixedTemplate(chatSource, true)];
  const readChat = (): Chat => {
    const format = chatFormat(plain, hasToken);
    const special = new Set(core.specialIds);
    const endId = core.plainIds(format.after).find((id) => special.has(id)) ?? core.tokenId(chatSource.eosToken);
    return { ...format, endId, reasoning: reasoningFormat(thinking, chatFormat(thinking, hasToken)) };
  };
  const join: TextTokenizer['join'] = (first, second, { maxTokens, cut }) => {
    if (second === null) {
      const room = roomIn(maxTokens, template.single);
      const { ids } = filled(template.single, first.slice(0, room), []);
      return { ids, typeIds: ids.map(() => 0), truncated: first.length > room };
    }
    const [firstLength, secondLength] = pairLengths(first.length, second.length, roomIn(maxTokens, template.pair), cut);
    const truncated = firstLength + secondLength < first.length + second.length;
    return { ...filled(template.pair, first.slice(0, firstLength), second.slice(0, secondLength)), truncated };
  };
  return {
    vocabSize: core.vocabSize,
    specialIds: core.specialIds,
    tokenId: (token) => core.tokenId(token),
    encode(text, { addSpecialTokens, maxTokens = Number.POSITIVE_INFINITY }) {
      const all = core.plainIds(text);
      if (!addSpecialTokens) return { ids: all.slice(0, roomIn(maxTokens, [])), truncated: all.length > maxTokens };
      const { ids, truncated } = join(all, null, { maxTokens, cut: 'first-only' });
      return { ids, truncated };
    },
    encodePair: (first, second, options) => join(core.plainIds(first), core.plainIds(second), options),
    join,
    chat: () => (chat ??= readChat()),
    conversation(messages, block) {
      const source = block === undefined ? plain : thinking;
      return renderConversation({ ...source, template: templateOf(source, hasToken) }, messages, block);
    },
    decode: (ids, options) => (ids.length === 0 ? '' : core.plainText(ids, options?.keepSpecial ?? false)),
  };
}

function roomIn(maxTokens: number, pieces: readonly TemplatePiece[]): number {
  const room = maxTokens - specialCount(pieces);
  if (!(room >= 0)) throw new RangeError(`maxTokens ${maxTokens} leaves no room for the special tokens`);
  return room;
}

/** Returns the two lengths after truncation to `room` tokens, as truncate_encodings in tokenizers computes them. */
function pairLengths(first: number, second: number, room: number, cut: PairCut): readonly [number, number] {
  const surplus = first + second - room;
  if (surplus <= 0) return [first, second];
  switch (cut) {
    case 'first-only':
      return [remainder(first, surplus), second];
    case 'second-only':
      return [first, remainder(second, surplus)];
    case 'longest-first': {
      const shorter = Math.min(first, second);
      const longer = shorter > room ? shorter : Math.max(shorter, room - shorter);
      const half = Math.floor(room / 2);
      const [short, long] = shorter + longer > room ? [half, half + (room % 2)] : [shorter, longer];
      return first > second ? [long, short] : [short, long];
    }
  }
}

function remainder(length: number, surplus: number): number {
  if (length > surplus) return length - surplus;
  throw failureFor('data-invalid', 'pairNotTruncatable');
}

function filled(
  pieces: readonly TemplatePiece[],
  first: readonly number[],
  second: readonly number[],
): { readonly ids: readonly number[]; readonly typeIds: readonly number[] } {
  const ids: number[] = [];
  const typeIds: number[] = [];
  for (const piece of pieces) {
    const part = piece.kind === 'special' ? piece.ids : piece.kind === 'first' ? first : second;
    for (const id of part) {
      ids.push(id);
      typeIds.push(piece.typeId);
    }
  }
  return { ids, typeIds };
}
