// Decides what becomes of the reasoning in a row's responses.

import type { Message } from '../../../data/rows/conversation.ts';
import type { ReasoningFormat } from '../../model/tokenizer/reasoning-format.ts';
import type { Reading } from '../../../common/options/reading.ts';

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
