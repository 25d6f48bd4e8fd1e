// Derives a help topic's sections, and their order, from the English texts, so that a new line needs no change to the page's code.

import { en } from '../../../src-main/contract/screen-texts.ts';
import type { Tree } from '../../../src-main/contract/index.ts';

export type HelpSection = {
  readonly id: string;
  readonly title: string;
  readonly lines: readonly string[];
};

export type HelpTree = 'guide' | 'holds' | 'notHolds' | 'limits';

export function helpSections(tree: HelpTree): readonly HelpSection[] {
  const branches: Tree = en.help[tree];
  return Object.entries(branches).flatMap(([id, section]) =>
    typeof section === 'string'
      ? []
      : [
          {
            id,
            title: `help.${tree}.${id}.title`,
            lines: Object.keys(section)
              .filter((name) => name !== 'title')
              .map((name) => `help.${tree}.${id}.${name}`),
          },
        ],
  );
}
