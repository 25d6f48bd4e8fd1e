// Reads sentences with one «mention» each. Those of the fixture are made up and model-labelled, and no training template produces them.

import { readFileSync } from 'node:fs';

export const withMention = (marked: string) => ({
  text: marked.replaceAll(/[«»]/g, ''),
  mention: { start: marked.indexOf('«'), end: marked.indexOf('»') - 1 },
});

/** Each line of the file has an assertion, a tab and a sentence. */
export const assertedSentences = (file: string | URL = new URL('../fixtures/forms/assertions.tsv', import.meta.url)) =>
  readFileSync(file, 'utf8')
    .trim()
    .split('\n')
    .map((line) => {
      const [wanted = '', marked = ''] = line.split('\t');
      return { wanted, ...withMention(marked) };
    });
