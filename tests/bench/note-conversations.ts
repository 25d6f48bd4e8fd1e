// Reads MTS-Dialog (Ben Abacha et al. 2023) as conversations that ask for one section of a note.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

const rowSchema = z.object({
  id: z.string(),
  part: z.string(),
  text: z.string(),
  label: z.string(),
  answer: z.string(),
});

/** Returns the first rows of a part, or of a test set such as `TestSet-2`, whose dialogue and section have at most `maxCharacters`. */
export function noteConversations(dataFolder: string, wanted: string, count: number, maxCharacters = Infinity) {
  return readFileSync(join(dataFolder, 'mts-dialog.jsonl'), 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => rowSchema.parse(JSON.parse(line)))
    .filter(({ id, part }) => part === wanted || id.startsWith(wanted))
    .filter(({ text, answer }) => text.length + answer.length <= maxCharacters)
    .slice(0, count)
    .map(({ text, label, answer }) => [
      { role: 'system', content: `Write the section ${label} of the clinical note.` },
      { role: 'user', content: text },
      { role: 'assistant', content: answer },
    ]);
}

type Parts<Row> = Readonly<Record<'train' | 'val' | 'test', readonly Row[]>>;

/** Writes the conversations to `rows.jsonl` in a folder, and returns the row numbers of each part, as a split file has them. */
export function writeConversations(folder: string, { train, val, test }: Parts<readonly object[]>): Parts<number> {
  const all = [...train, ...val, ...test];
  writeFileSync(join(folder, 'rows.jsonl'), all.map((messages) => `${JSON.stringify({ messages })}\n`).join(''));
  const places = [...all.keys()];
  return { train: places.splice(0, train.length), val: places.splice(0, val.length), test: places };
}
