// Words the notes on a row's prediction, for the app's table and for exported files.

import type { PredictionNotes } from '../schemas/datasets/dataset-table.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { messagesOf } from './sentence.ts';

export function sayRowNotes(notes: PredictionNotes, language: ResultLanguage): string[] {
  const words = messagesOf('table')[language];
  const texts = { ...words, ...words.unlike, ...words.unfinished };
  return notes.map((note) => texts[note]);
}
