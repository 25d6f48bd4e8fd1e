// Tells the user which parts of the training conversations a trained model does not keep.

import type { Reading } from '../../../common/options/reading.ts';
import { noteOf, type DataNote } from '../../../common/i18n/note-messages.ts';
import type { EncodedText } from '../../training/batching/encode.ts';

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
