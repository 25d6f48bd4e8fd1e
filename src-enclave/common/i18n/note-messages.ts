// The notes that arise from reading a hospital's data. A note is a code with arguments, and its text is in en/notes.ts and de/notes.ts.

import type { z } from 'zod';
import type { codedNoteSchema, dataNoteSchema } from '../schemas/datasets/notes.ts';
import { formatIn } from './number-format.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { messageFor, terminalMessageFor } from './sentence.ts';
import type { Catalogue } from './en/index.ts';
import type { KeyIn } from './message.ts';

/** The code of a new note. A stored one may come from another release. */
export type NoteCode = KeyIn<Catalogue['notes']>;
export type CodedNote = Readonly<z.infer<typeof codedNoteSchema>>;
export type DataNote = Readonly<z.infer<typeof dataNoteSchema>>;

function writtenArgs(args: CodedNote['args'], language: ResultLanguage): CodedNote['args'] {
  const named = (ids: string | number = ''): string =>
    formatIn(language).list(
      String(ids)
        .split(', ')
        .map((id) => messageFor(`sourceKinds.${id}`, {}, language) ?? id),
    );
  return { ...args, kind: named(args['kind']), kinds: named(args['kinds']), line: String(args['line'] ?? '') };
}

/** Returns a note's text, or null for an unknown code from a newer version of Cloister. */
export function renderNote({ code, args }: CodedNote, language: ResultLanguage): string | null {
  return messageFor(`notes.${code}`, writtenArgs(args, language), language);
}

/** Creates a note. @param more Extra text for the terminal only, such as a position in the file or a flag. */
export function noteOf<const Code extends NoteCode>(code: Code, args: CodedNote['args'] = {}, more = '') {
  const text = terminalMessageFor(`notes.${code}`, writtenArgs(args, 'en')) ?? code;
  return { code, message: `${text} ${more}`.trim(), args };
}
