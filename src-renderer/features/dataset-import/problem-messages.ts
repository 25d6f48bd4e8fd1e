// Translates import problems, which the validation rules report as codes with names and counts, into messages.

import {
  renderNote,
  messageFor,
  type DataNote,
  type ImportProblem,
  type ReadingFacts,
} from '../../../src-main/contract/index.ts';
import { useTexts } from '../../i18n/use-texts.ts';

type ProblemWords = (problem: ImportProblem) => string;

export function useProblemMessages(): ProblemWords {
  const { say, format, language } = useTexts();
  return ({ code, args }) => {
    const values = Object.entries(args).map(([name, value]) => {
      if (typeof value === 'number') return [name, name === 'percent' ? String(value) : format.count(value)];
      if (name === 'use') return [name, say(`importing.fields.uses.${value}`)];
      if (name === 'language') return [name, new Intl.DisplayNames(language, { type: 'language' }).of(value)];
      if (name === 'classes')
        return [name, format.list(value.split(', ').map((one) => say(`governance.classes.${one}`)))];
      if (/^\d{4}-\d{2}-\d{2}$/.test(value)) return [name, format.dateOf(new Date(`${value}T00:00:00`))];
      return [name, value];
    });
    const count = Object.values(args).find((value) => typeof value === 'number') ?? 0;
    return say(`importProblems.rules.${code}`, { ...Object.fromEntries(values), count });
  };
}

/** Returns a function that explains why a row could not be read. It returns an empty string if there is no error. */
export function useRowErrorMessages(): (error: ReadingFacts['firstRowErrors'][number] | undefined) => string {
  const { language } = useTexts();
  return (error) =>
    error === undefined ? '' : (messageFor(`importProblems.rows.${error.kind}`, {}, language) ?? error.message);
}

/**
 * Returns a function that translates a file reader's note. It falls back to the stored message, because a newer version of Cloister may
 * have written an unknown code.
 */
export function useNoteMessages(): (note: DataNote) => string {
  const { language } = useTexts();
  return (note) => renderNote(note, language) ?? note.message;
}
