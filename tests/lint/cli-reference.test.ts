// Checks that docs/cli.md matches the command line's own tables.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { allCommands, cliReference, referencePath } from '../../build/cli-reference.ts';
import { withAlias } from '../../src-enclave/programs/cli/flag-aliases.ts';

const page = readFileSync(referencePath, 'utf8');
const runnable = allCommands
  .filter(({ text }) => text.run !== undefined)
  .map(({ name, text }) => ({
    name,
    flags: (text.flags ?? []).flatMap(([, ...group]) =>
      group.map(([syntax]) => withAlias(syntax).replace(/[, ].*/, '')),
    ),
  }));

it('docs/cli.md is up to date', async () => {
  expect(page, 'Run `npm run docs:cli`.').toBe(await cliReference());
});

const describes = (section: string, flag: string): boolean => new RegExp(`^\\| \`${flag}[\` ,]`, 'm').test(section);

it('describes every flag in the section of its command, or lists it there as a shared flag', () => {
  const sectionOf = (name: string): string => page.split(/^#+ /m).find((text) => text.startsWith(`${name}\n`)) ?? '';
  const missing = runnable.flatMap(({ name, flags }) => {
    const listed = /^\[Shared flags\].*?\.$/ms.exec(sectionOf(name))?.[0] ?? '';
    return flags
      .filter((flag) => flag !== '--json')
      .filter((flag) => !describes(sectionOf(listed.includes(`\`${flag}\``) ? 'Shared flags' : name), flag))
      .map((flag) => `${name} ${flag}`);
  });
  expect(missing).toEqual([]);
});

it('every command accepts --json, as the reference says', () => {
  expect(runnable.filter(({ flags }) => !flags.includes('--json')).map(({ name }) => name)).toEqual([]);
});
