// What reading a hospital's data came upon: a code with its arguments, whose words stand in en/notes.ts and de/notes.ts.

import { z } from 'zod';
import { formatIn } from './number-format.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { wordsFor } from './sentence.ts';

export const toldNoteSchema = z.object({
  code: z.string(),
  /** Names of files, columns and answers, and counts; never a text. */
  args: z.record(z.string(), z.union([z.string(), z.number()])).default({}),
});
export type ToldNote = Readonly<z.infer<typeof toldNoteSchema>>;
/** `message` is for a terminal. */
export const dataNoteSchema = toldNoteSchema.extend({ message: z.string() });
export type DataNote = Readonly<z.infer<typeof dataNoteSchema>>;

/** Null for a code of a newer Cloister. */
export function noteInWords({ code, args }: ToldNote, language: ResultLanguage): string | null {
  const named = (ids: string | number = ''): string =>
    formatIn(language).list(
      String(ids)
        .split(', ')
        .map((id) => wordsFor(`sourceKinds.${id}`, {}, language) ?? id),
    );
  const written = { kind: named(args['kind']), kinds: named(args['kinds']), line: String(args['line'] ?? '') };
  return wordsFor(`notes.${code}`, { ...args, ...written }, language);
}

/** @param more What a terminal says beside the words that all have: a place in the file, or a flag. */
export function noteOf<const Code extends string>(code: Code, args: ToldNote['args'] = {}, more = '') {
  return { code, message: `${noteInWords({ code, args }, 'en') ?? code} ${more}`.trim(), args };
}
