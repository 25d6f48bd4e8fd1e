// Generates docs/cli.md from the tables that also define `--help`. `npm run docs:cli` writes the page, and
// tests/lint/cli-reference.test.ts fails when it is out of date. Nothing here reads the environment, so every machine writes the same page.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatPage } from './format-page.ts';
import { examplesFor, examplesSection, type Examples } from '../src-enclave/programs/cli/command-help.ts';
import { withAlias } from '../src-enclave/programs/cli/flag-aliases.ts';
import { jsonFlag } from '../src-enclave/programs/cli/flags.ts';
import { programNotes } from '../src-enclave/programs/cli/help-texts.ts';
import { descriptionOf, type CommandText } from '../src-enclave/programs/cli/program-parts.ts';
import { commandsByRole } from '../src-enclave/programs/cli/program.ts';

export const referencePath = join(import.meta.dirname, '../docs/cli.md');

/** A command with its full name, such as `cloister model add`. */
type NamedCommand = {
  readonly name: string;
  readonly depth: number;
  readonly text: CommandText;
  readonly examples: Examples;
};

const flatten = (texts: readonly CommandText[], parent?: NamedCommand): NamedCommand[] =>
  texts.flatMap((text) => {
    const name = `${parent?.name ?? 'cloister'} ${text.name}`;
    const examples = text.examples ?? examplesFor(name.replace('cloister ', ''), parent?.text.examples);
    const command = { name, depth: parent === undefined ? 0 : parent.depth + 1, text, examples };
    return [command, ...flatten(text.commands ?? [], command)];
  });

/** Escapes help text for Markdown, and sets the flags that it mentions as code. */
const prose = (text: string): string =>
  text.replaceAll(/[\\`*_<[\]|]/g, String.raw`\$&`).replaceAll(/(?<![\w-])--[a-z][a-z\d-]*/g, '`$&`');
const code = (text: string): string => `\`${text.replaceAll('|', String.raw`\|`)}\``;
const link = (name: string): string => `[${code(name)}](#${name.replaceAll(' ', '-')})`;
const fenced = (text: string): string => `\`\`\`text\n${text.trim()}\n\`\`\``;

function table(header: readonly string[], rows: readonly (readonly string[])[]): string[] {
  if (rows.length === 0) return [];
  return [[header, header.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n')];
}

export const allCommands: readonly NamedCommand[] = commandsByRole.flatMap(({ commands }) => flatten(commands));

/** A flag as one command lists it. */
type Listed = { readonly heading: string; readonly name: string; readonly row: readonly string[] };

/** Returns a command's flags, except `--json`. */
const flagsOf = ({ flags = [] }: CommandText): readonly Listed[] =>
  flags.flatMap(([heading, ...group]) =>
    group
      .filter((flag) => flag !== jsonFlag)
      .map(([syntax, description, otherwise = '']) => ({
        heading: heading.replace(/:$/, ''),
        name: withAlias(syntax).replace(/[, ].*/, ''),
        row: [code(withAlias(syntax)), prose(description), prose(otherwise)],
      })),
  );

const wordingOf = ({ row }: Listed): string => row.join('\n');

/** Returns the commonest wording of each flag that several commands share, by that wording. */
function findSharedFlags(): ReadonlyMap<string, Listed> {
  const all = allCommands.flatMap(({ text }) => flagsOf(text));
  const shared = [...Map.groupBy(all, ({ name }) => name).values()].flatMap((uses) => {
    const [commonest = []] = [...Map.groupBy(uses, wordingOf).values()].toSorted((a, b) => b.length - a.length);
    return commonest.length > 1 ? commonest.slice(0, 1) : [];
  });
  return new Map(shared.map((flag) => [wordingOf(flag), flag]));
}

const sharedFlags = findSharedFlags();

function flagTable(rows: readonly (readonly string[])[]): string[] {
  const hasDefaults = rows.some((row) => row.at(-1) !== '');
  const shown = (cells: readonly string[]): readonly string[] => (hasDefaults ? cells : cells.slice(0, -1));
  return table(shown(['flag', 'description', 'default']), rows.map(shown));
}

/** As in the help, groups with the same heading are merged. */
const flagTables = (flags: readonly Listed[]): string[] =>
  [...Map.groupBy(flags, ({ heading }) => heading)].flatMap(([heading, group]) => [
    `**${prose(heading)}**`,
    ...flagTable(group.map(({ row }) => row)),
  ]);

function flagBlocks(text: CommandText): string[] {
  const flags = flagsOf(text);
  const shared = flags.filter((flag) => sharedFlags.has(wordingOf(flag)));
  const own = flags.filter((flag) => !shared.includes(flag));
  const names = shared.map(({ name }) => code(name)).join(', ');
  return [...flagTables(own), ...(names === '' ? [] : [`[Shared flags](#shared-flags): ${names}.`])];
}

function commandBlocks({ name, depth, text, examples }: NamedCommand): string[] {
  const positional = Object.entries(text.arguments ?? {});
  const usage = [name, ...positional.map(([syntax]) => syntax), text.run === undefined ? '<command>' : '[flags]'];
  return [
    `${'#'.repeat(depth + 3)} ${name}`,
    prose(descriptionOf(text)),
    // The examples of a command that only groups subcommands appear with those subcommands.
    fenced([usage.join(' '), ...examplesSection(text.run === undefined ? [] : examples)].join('\n\n')),
    ...table(
      ['argument', 'description'],
      positional.map(([syntax, description]) => [code(syntax), prose(description)]),
    ),
    ...flagBlocks(text),
    ...(text.notes === undefined ? [] : [fenced(text.notes)]),
  ];
}

/** Returns the text of docs/cli.md, formatted as `npm run check` expects it. */
export async function cliReference(): Promise<string> {
  const blocks = [
    '# Command-line reference',
    '<!-- Do not edit this page. Change the help texts in src-enclave, and run `npm run docs:cli`. -->',
    'This reference lists every command and flag of `cloister`. It is generated from the same tables as `--help`.',
    'Every command takes `--help` and `--json`, and `-h` shows only the common flags of a command that has many. With `--json` it prints one JSON object per line, and the last line is the result or the error. `cloister --version` prints the version.',
    'A flag that is listed with two names accepts either. Error messages and JSON output use the first name.',
    ...commandsByRole.flatMap(({ heading, commands }) => [
      `**${heading}**`,
      ...table(
        ['command', 'summary'],
        commands.map(({ name, summary }) => [link(`cloister ${name}`), prose(summary)]),
      ),
    ]),
    '## Exit codes and environment',
    fenced(programNotes),
    '## Shared flags',
    'These flags mean the same in every command that lists them as shared.',
    ...flagTables([...sharedFlags.values()]),
    ...commandsByRole.flatMap(({ heading, commands }) => [
      `## ${heading}`,
      ...flatten(commands).flatMap(commandBlocks),
    ]),
  ];
  return await formatPage(blocks.join('\n\n'));
}

if (import.meta.main) writeFileSync(referencePath, await cliReference());
