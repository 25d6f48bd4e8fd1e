// Finds the single rows whose names and dates redaction would miss, because they are clearly in a language that it does not cover.
// `LanguageSample` judges a file as a whole, and also one of texts that are too short to be judged here.

import { noteOf, type DataNote } from '../../common/i18n/note-messages.ts';
import { coveredLanguages } from '../../common/schemas/datasets/import-steps.ts';

export type UnredactableTexts = {
  /** True if the row must be left out, in which case it is counted. @param row Counted from 0. */
  readonly leavesOut: (row: number, texts: readonly (string | null)[]) => boolean;
  readonly notes: () => DataNote[];
};

export async function unredactableTexts(): Promise<UnredactableTexts> {
  // The detector and the dictionaries are imported here because they take time to load.
  const { otherLanguageOf } = await import('./language-detector.ts');
  const rows: number[] = [];
  return {
    leavesOut: (row, texts) => {
      const isUncovered = texts.some((text) => text !== null && otherLanguageOf(text, coveredLanguages) !== null);
      if (isUncovered) rows.push(row);
      return isUncovered;
    },
    notes: () => {
      const [first] = rows;
      return first === undefined ? [] : [noteOf('rows-unredactable', { rows: rows.length, first: String(first + 1) })];
    },
  };
}
