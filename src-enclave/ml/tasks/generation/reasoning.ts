// Decides what becomes of the reasoning in a row's responses, and reports what the trained model's prompt does not include.

import type { Message } from '../../../data/rows/conversation.ts';
import type { ReasoningFormat } from '../../model/tokenizer/reasoning-format.ts';
import type { Reading } from '../../../common/options/reading.ts';
import { noteOf, type DataNote } from '../../../common/i18n/note-words.ts';
import type { EncodedText } from '../../training/batching/encode.ts';

/** Separates the reasoning that a response begins with. The opening tag is missing if it was part of the prompt, as with DeepSeek-R1. */
function separated(turn: Message): Message {
  const end = turn.content.lastIndexOf('</think>');
  const inline = turn.content.slice(0, end).trimStart();
  if (end === -1 || inline.indexOf('<think>') > 0) return turn;
  const reasoning = [turn.reasoning ?? '', inline.replace(/^<think>/, '').trim()].join('\n').trim();
  return { ...turn, content: turn.content.slice(end + '</think>'.length).trimStart(), reasoning };
}

export type PreparedTurns = {
  readonly messages: readonly Message[];
  /** The reasoning block to write before the last response. Null if the model is not trained to reason. */
  readonly block: string | null;
};

/**
 * Prepares the turns of a row, which end with a response. Chat templates write reasoning only for the last response. A model that is
 * trained to reason therefore gets earlier responses with reasoning as context only, since they would teach it to skip its reasoning.
 * `leftOut` counts the responses whose reasoning is not trained on.
 */
export function withReasoning(
  turns: readonly Message[],
  format: ReasoningFormat,
  { thinking }: Reading,
): PreparedTurns & { readonly leftOut: number } {
  let [block, leftOut]: [string | null, number] = [null, 0];
  const messages = turns.map((turn, place): Message => {
    if (turn.role !== 'assistant' || turn.isContext) return turn;
    // For a model that knows no reasoning blocks, <think> is ordinary text in a response.
    const response = format.isNative || thinking === true ? separated(turn) : turn;
    const { reasoning = '' } = response;
    if (thinking === true && place === turns.length - 1) block = format.opening + reasoning + format.closing;
    else if (reasoning !== '') {
      leftOut++;
      if (thinking === true) return { ...turn, isContext: true };
    }
    return response;
  });
  return { messages, block, leftOut };
}

export const reasoningLeftOut = (texts: readonly EncodedText[]): number =>
  texts.reduce((sum, text) => sum + (text.reasoningLeftOut ?? 0), 0);

/** Returns notes on the reasoning and the system prompts in the training rows that the trained model does not keep. */
export function promptNotes(texts: readonly EncodedText[], { thinking, system }: Reading): readonly DataNote[] {
  const [count, withSystem] = [reasoningLeftOut(texts), texts.filter(({ hasOwnSystem }) => hasOwnSystem).length];
  const reasoning =
    thinking === true
      ? noteOf('reasoning-earlier-turns', { count })
      : noteOf('reasoning-left-out', { count }, 'To train on it, start the run or create the study with --thinking.');
  return [
    ...(count === 0 ? [] : [reasoning]),
    ...(withSystem === 0 || system !== undefined
      ? []
      : [noteOf('system-not-saved', { count: withSystem }, 'To save a default system prompt, pass --system.')]),
  ];
}
