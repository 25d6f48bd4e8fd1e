// Every line of help exists in both languages, and every section has a title and something to read.

import { beforeAll, describe, expect, it } from 'vitest';
import { currentTexts, changeLocale } from '../../../src-renderer/i18n/use-texts.ts';
import { helpSections, type HelpTree } from '../../../src-renderer/features/help/help-sections.ts';

const trees: readonly HelpTree[] = ['guide', 'holds', 'notHolds', 'limits'];

beforeAll(() => changeLocale('en'));

describe.each(['en', 'de'] as const)('help in %s', (locale) => {
  it.each(trees)('has every line of %s', (tree) => {
    changeLocale(locale);
    const say = currentTexts().say;
    expect(helpSections(tree).length).toBeGreaterThan(3);
    for (const { title, lines } of helpSections(tree)) {
      expect(lines).not.toEqual([]);
      expect(say(title), title).not.toBe(title);
      for (const line of lines) {
        expect(say(line), line).not.toBe(line);
        expect(say(line), line).toMatch(/\.$/);
        expect(say(line), line).not.toContain('{{');
      }
    }
  });
});
