// Reads MTS-Dialog (Ben Abacha et al. 2023) as conversations that ask for one section of a note.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';

const rowSchema = z.object({ part: z.string(), text: z.string(), label: z.string(), answer: z.string() });

/** Returns the first rows of a part whose dialogue and section together have at most `maxCharacters`. */
export function noteConversations(dataFolder: string, wanted: string, count: number, maxCharacters = Infinity) {
  return readFileSync(join(dataFolder, 'mts-dialog.jsonl'), 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => rowSchema.parse(JSON.parse(line)))
    .filter(({ part, text, answer }) => part === wanted && text.length + answer.length <= maxCharacters)
    .slice(0, count)
    .map(({ text, label, answer }) => [
      { role: 'system', content: `Write the section ${label} of the clinical note.` },
      { role: 'user', content: text },
      { role: 'assistant', content: answer },
    ]);
}
