// Composes labelled sentences from the templates beside this file. `[name]` begins a list with one entry a line, `<name>` draws from that
// list, and `{a|b}` draws one alternative. «…» encloses a mention. It is affirmed, unless it was drawn within a class, as in `<N:name>`.

import { readFileSync } from 'node:fs';
import { expectDefined } from '../../src-enclave/common/base/expect.ts';
import type { Random } from '../../src-enclave/common/base/random.ts';
import type { Assertion } from '../../src-enclave/ml/training/assertion/assertion.ts';

const classes: Readonly<Record<string, Assertion>> = {
  A: 'affirmed',
  N: 'negated',
  U: 'uncertain',
  G: 'hypothetical',
  P: 'past',
  O: 'other',
  R: 'other-negated',
};

const lists = new Map(
  ['english.txt', 'other-languages.txt']
    .flatMap((file) =>
      readFileSync(new URL(file, import.meta.url), 'utf8')
        .split(/^\[(?=\w+\]$)/m)
        .slice(1),
    )
    .map((list) => {
      const [name = '', ...entries] = list.trim().split('\n');
      return [name.slice(0, -1), entries];
    }),
);

/** Returns a sentence of the named list in parts. A part that is a mention has an assertion. */
export function compose(list: string, random: Random): readonly { text: string; assertion: Assertion | undefined }[] {
  const pick = (from: readonly string[]): string => expectDefined(from[random.integer(from.length)], 'entry');
  const draw = (name: string, letter: string): string => {
    let entry = pick(expectDefined(lists.get(name), `list ${name}`));
    while (entry.includes('{')) entry = entry.replaceAll(/\{([^{}]*)\}/g, (_, all: string) => pick(all.split('|')));
    return entry
      .replaceAll('«', `«${letter}`)
      .replaceAll(/<(?:(\w):)?(\w+)>/g, (_, own: string | undefined, inner: string) => draw(inner, own ?? letter));
  };
  return (draw(list, 'A') + pick(['.', '.', '.', '']))
    .split(/[«»]/)
    .map((text, at) =>
      at % 2 ? { text: text.slice(1), assertion: classes[text.charAt(0)] } : { text, assertion: undefined },
    );
}
