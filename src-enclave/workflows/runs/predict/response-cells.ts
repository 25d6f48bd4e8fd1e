// Writes the check of a generated response into the cells of a table of predictions.

import { writtenMessages } from '../../../common/i18n/generation-messages.ts';
import type { ResultLanguage } from '../../../common/i18n/result-numbers.ts';
import { messagesOf } from '../../../common/i18n/sentence.ts';
import type { Prediction } from './predict-texts.ts';

const words = messagesOf('table');
const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ');

/** Returns the unsupported words with their reasons, or an empty string if there are none. */
export function unsupportedWords(said: Prediction, language: ResultLanguage): string {
  if (said.kind !== 'written') return '';
  const { reasons } = writtenMessages[language];
  const marks = said.checked?.unsupported ?? [];
  return marks.map(({ kind, start, end }) => `${oneLine(said.answer.slice(start, end))} (${reasons[kind]})`).join(', ');
}

/** Returns one line for each statement, with the passage of the input that it most resembles. */
export function sourceLines(said: Prediction, language: ResultLanguage): string {
  if (said.kind !== 'written' || said.checked === undefined) return '';
  return said.checked.statements
    .map(({ start, end, source }) => `${said.answer.slice(start, end)} ← ${source ?? words[language].noSource}`)
    .map(oneLine)
    .join('\n');
}
