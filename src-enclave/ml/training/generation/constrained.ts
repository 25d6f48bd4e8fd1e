// Constrained decoding. A response is a series of slots, and each slot is filled with one of a given list of token sequences. The model is
// consulted only where the remaining sequences differ. The tokens in between are forced, and are fed to it together.

import { expectDefined } from '../../../common/base/expect.ts';
import { throwIfCancelled } from '../../../common/base/failure.ts';
import { sumBy } from '../../../common/base/sums.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { ModelSession } from '../model-session.ts';
import { batchesOf, maxPromptTokens, type ProgressOptions } from './drafts.ts';
import { maxFedTokens } from './text-batch.ts';

type Tokens = readonly number[];

/** One part of a response: the forced tokens `lead`, then one of the options, of which there must be at least one. */
export type Slot = { readonly lead: Tokens; readonly options: readonly Tokens[] };
export type Constrained = { readonly prompt: Tokens; readonly slots: readonly Slot[] };

/** The index of the chosen option, and its probability among the slot's options, given the earlier slots. */
export type Choice = { readonly option: number; readonly confidence: number };

/** The model must have all its layers in this process. */
export type ConstrainedWriter = {
  readonly session: Pick<ModelSession, 'definition' | 'generator'>;
  readonly parameters: Float32Array;
};

/** Feeding several tokens for each text pays off if the texts have at least this many waiting, on average. */
const minWaitingTokens = 3;

/**
 * Walks through the slots by greedy decoding. It appends the response's tokens to `waiting`, and pauses whenever it needs the logits that
 * follow them. Of options with the same tokens, or whose tokens begin another's, the first or shorter one is taken.
 */
function* walk(slots: readonly Slot[], waiting: number[]): Generator<void, readonly Choice[], Float32Array> {
  const choices: Choice[] = [];
  for (const { lead, options } of slots) {
    waiting.push(...lead);
    let [live, confidence] = [[...options.keys()], 1];
    for (let depth = 0; ; depth++) {
      const option = live.find((one) => options[one]?.length === depth);
      if (option !== undefined) {
        choices.push({ option, confidence });
        break;
      }
      const allowed = [...new Set(live.map((one) => expectDefined(options[one]?.[depth], 'token')))];
      let best = expectDefined(allowed[0], 'option');
      if (allowed.length > 1) {
        const logits = yield;
        const of = (id: number): number => logits[id] ?? -Infinity;
        best = allowed.reduce((most, id) => (of(id) > of(most) ? id : most));
        confidence /= sumBy(allowed, (id) => Math.exp(of(id) - of(best)));
      }
      waiting.push(best);
      live = live.filter((one) => options[one]?.[depth] === best);
    }
  }
  return choices;
}

export const longestResponse = ({ slots }: Constrained): number =>
  sumBy(slots, ({ lead, options }) => lead.length + options.reduce((most, { length }) => Math.max(most, length), 0));

/** Returns whether the model has room for the prompt and for the longest response that the slots allow. */
export function hasRoomFor({ definition }: ConstrainedWriter['session'], asked: Constrained): boolean {
  const positions = definition.config.maxPositions - definition.virtualTokens;
  return asked.prompt.length <= Math.min(maxPromptTokens(definition), positions - longestResponse(asked));
}

async function chooseInBatch(
  { session: { generator, definition }, parameters }: ConstrainedWriter,
  batch: readonly Constrained[],
  { signal, onHeartbeat }: ProgressOptions,
): Promise<readonly (readonly Choice[])[]> {
  const rows = batch.map(({ prompt, slots }) => {
    const waiting = [...prompt];
    const walker = walk(slots, waiting);
    return { waiting, walker, state: walker.next() };
  });
  // A text that leaves the model no choice is not computed.
  const open = rows.filter(({ state }) => !state.done);
  if (open.length > 0) {
    const { vocabSize } = definition.config;
    const prompts = open.map(({ waiting }) => waiting.splice(0));
    const longest = Math.max(...batch.map((asked) => asked.prompt.length + longestResponse(asked)));
    const maxNewTokens = longest - Math.max(...prompts.map(({ length }) => length));
    const texts = generator.open(prompts, parameters, { maxNewTokens, feedsSeveral: true });
    try {
      for (let logits = await texts.read(null, signal); ;) {
        for (const [at, row] of open.entries())
          if (!row.state.done && row.waiting.length === 0)
            row.state = row.walker.next(logits.subarray(at * vocabSize, (at + 1) * vocabSize));
        const queues = open.map(({ state, waiting }) => (state.done ? [] : waiting));
        const counts = queues.flatMap(({ length }) => (length > 0 ? Math.min(length, maxFedTokens) : []));
        if (counts.length === 0) break;
        throwIfCancelled(signal);
        onHeartbeat?.();
        logits =
          texts.canFeed && sumBy(counts, (count) => count) >= minWaitingTokens * counts.length
            ? await texts.feed(queues, signal)
            : await texts.advance(
                queues.map((queue) => queue.shift() ?? null),
                null,
                signal,
              );
      }
    } finally {
      generator.close(texts);
    }
  }
  return rows.map(({ state }) => (state.done ? state.value : []));
}

/**
 * Fills the slots of each response, in batches as large as the memory allows.
 * @throws Failure data-invalid unless `hasRoomFor` holds for every prompt; cancelled.
 */
export async function chooseOptions(
  writer: ConstrainedWriter,
  asked: readonly Constrained[],
  progress: ProgressOptions = {},
): Promise<readonly (readonly Choice[])[]> {
  const tooLong = asked.find((one) => !hasRoomFor(writer.session, one));
  if (tooLong) throw failureFor('data-invalid', 'promptFillsModel', { tokens: tooLong.prompt.length });
  const mostTokens = asked.reduce((most, one) => Math.max(most, longestResponse(one)), 0);
  const prompts = asked.map(({ prompt }) => prompt);
  const chosen = asked.map((): readonly Choice[] => []);
  for (const places of batchesOf(writer.session, prompts, mostTokens)) {
    const batch = places.map((place) => expectDefined(asked[place], 'prompt'));
    const found = await chooseInBatch(writer, batch, progress);
    for (const [row, place] of places.entries()) chosen[place] = expectDefined(found[row], 'choices');
  }
  return chosen;
}
