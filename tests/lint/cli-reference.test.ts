// Checks that docs/reference/cli.md matches the command line's own tables.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { allCommands, cliReference, referencePath } from '../../build/cli-reference.ts';

const page = readFileSync(referencePath, 'utf8');
const runnable = allCommands
  .filter(({ text }) => text.run !== undefined)
  .map(({ name, text }) => ({
    name,
    flags: (text.flags ?? []).flatMap(([, ...group]) => group.map(([syntax]) => syntax.replace(/ .*/, ''))),
  }));

it('docs/reference/cli.md is up to date', async () => {
  expect(page, 'Run `npm run docs:cli`.').toBe(await cliReference());
});

it('describes every flag in the section of its command', () => {
  const sections = page.split(/^#+ /m);
  const missing = runnable.flatMap(({ name, flags }) => {
    const section = sections.find((text) => text.startsWith(`${name}\n`)) ?? '';
    return flags
      .filter((flag) => flag !== '--json' && !new RegExp(`^\\| \`(--[a-z-]+, )?${flag}[\` ,]`, 'm').test(section))
      .map((flag) => `${name} ${flag}`);
  });
  expect(missing).toEqual([]);
});

it('every command accepts --json, as the reference says', () => {
  expect(runnable.filter(({ flags }) => !flags.includes('--json')).map(({ name }) => name)).toEqual([]);
});
