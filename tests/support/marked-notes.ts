// Made-up notes in which names, diseases and drugs are marked; some are longer than a window.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createRandom } from '../../src-enclave/common/base/random.ts';

const slots = [
  ['Dr. ', 'NAME', ['Okafor', 'Lindqvist', 'Tanaka', 'Brandt']],
  [' saw ', 'Disease', ['asthma', 'lung cancer', 'heart failure', 'diabetes']],
  [' and gave ', 'Drug', ['aspirin', 'insulin', 'morphine']],
] as const;

/** As `text` and `spans`; returns the file's path. `ending` is that of each sentence; `only` the one label to mark. */
export function writeMarkedNotes(folder: string, rows: number, { ending = '', only = '' } = {}): string {
  const random = createRandom(1, 'marked notes');
  const lines = Array.from({ length: rows }, (_, row) => {
    let text = ' ';
    const spans: object[] = [];
    for (let sentence = 0; sentence < (row % 8 === 0 ? 9 : 2); sentence++) {
      for (const [before, label, words] of slots) {
        const start = text.length + before.length;
        text += `${before}${words[random.integer(words.length)]}`;
        if (only === '' || label === only) spans.push({ start, end: text.length, label });
      }
      text += ` for ${2 + random.integer(900)} days${ending}. `;
    }
    return JSON.stringify({ text, spans });
  });
  const path = join(folder, 'notes.jsonl');
  writeFileSync(path, lines.join('\n'));
  return path;
}
