// Finds the single rows whose names and dates redaction would miss, because they are clearly in a language that it does not cover.
// It also samples the rows to judge the file as a whole, because a short text does not show its language.

import { noteOf, type DataNote } from '../../common/i18n/note-messages.ts';
import { coveredLanguages } from '../../common/schemas/datasets/import-steps.ts';
import { LanguageSample } from './language-sample.ts';

export type UnredactableTexts = {
  /** The sample of all rows whose first text is not empty, including those that are left out. */
  readonly languages: LanguageSample;
  /**
   * True if the row must be left out, in which case it is counted.
   * @param row Counted from 0.
   * @param sampled The text that stands for the row in the sample. By default, it is all its texts.
   */
  readonly leavesOut: (row: number, texts: readonly (string | null)[], sampled?: string) => boolean;
  readonly notes: () => DataNote[];
};

export async function unredactableTexts(): Promise<UnredactableTexts> {
  // The detector and the dictionaries are imported here because they take time to load.
  const { otherLanguageOf } = await import('./language-detector.ts');
  const rows: number[] = [];
  const languages = new LanguageSample();
  return {
    languages,
    leavesOut: (row, texts, sampled = texts.join(' ')) => {
      if (texts[0]?.trim()) languages.add(sampled);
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
