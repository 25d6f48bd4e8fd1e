// Generates docs/reference/cli.md from the tables that also define `--help`. `npm run docs:cli` writes the page, and
// tests/lint/cli-reference.test.ts fails when it is out of date. Nothing here reads the environment, so every machine writes the same page.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { format, resolveConfig } from 'prettier';
import { jsonFlag, type Flag } from '../src-enclave/programs/cli/flags.ts';
import { programNotes } from '../src-enclave/programs/cli/help-texts.ts';
import { descriptionOf, type CommandText } from '../src-enclave/programs/cli/program-parts.ts';
import { commands } from '../src-enclave/programs/cli/program.ts';

export const referencePath = join(import.meta.dirname, '../docs/reference/cli.md');

/** Flags that an earlier command already describes are replaced by a link if a group has at least this many of them. */
const minLinkedFlags = 3;

/** A command with its full name, such as `cloister model add`. */
type NamedCommand = { readonly name: string; readonly depth: number; readonly text: CommandText };

const flatten = (texts: readonly CommandText[], parent = 'cloister', depth = 0): NamedCommand[] =>
  texts.flatMap((text) => {
    const name = `${parent} ${text.name}`;
    return [{ name, depth, text }, ...flatten(text.commands ?? [], name, depth + 1)];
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

/** Returns a command's flags by heading. As in the help, groups with the same heading are merged. `--json` is left out. */
function groupsOf({ flags = [] }: CommandText): Map<string, Flag[]> {
  const groups = new Map<string, Flag[]>();
  for (const [heading, ...group] of flags)
    for (const flag of group) if (flag !== jsonFlag) groups.set(heading, [...(groups.get(heading) ?? []), flag]);
  return groups;
}

/**
 * Describes one group of flags.
 * @param describedBy Maps each flag, including its description and default, to the first command that describes it. It is updated.
 */
function groupBlocks(name: string, flags: readonly Flag[], describedBy: Map<string, string>): string[] {
  const keyOf = (flag: Flag): string => flag.join('\n');
  const links: string[] = [];
  const linked = new Set<Flag>();
  for (const earlier of new Set(flags.flatMap((flag) => describedBy.get(keyOf(flag)) ?? []))) {
    const shared = flags.filter((flag) => describedBy.get(keyOf(flag)) === earlier);
    if (shared.length < minLinkedFlags) continue;
    for (const flag of shared) linked.add(flag);
    links.push(`As for ${link(earlier)}: ${shared.map(([syntax]) => code(syntax.replace(/ .*/, ''))).join(', ')}.`);
  }
  const own = flags.filter((flag) => !linked.has(flag));
  for (const flag of own) if (!describedBy.has(keyOf(flag))) describedBy.set(keyOf(flag), name);
  const rows = own.map(([syntax, description, otherwise = '']) => [code(syntax), prose(description), prose(otherwise)]);
  return [...links, ...table(['flag', 'description', 'default'], rows)];
}

function commandBlocks({ name, depth, text }: NamedCommand, describedBy: Map<string, string>): string[] {
  const positional = Object.entries(text.arguments ?? {});
  const usage = [name, ...positional.map(([syntax]) => syntax), text.run === undefined ? '<command>' : '[flags]'];
  return [
    `${'#'.repeat(depth + 2)} ${name}`,
    prose(descriptionOf(text)),
    fenced(usage.join(' ')),
    ...table(
      ['argument', 'description'],
      positional.map(([syntax, description]) => [code(syntax), prose(description)]),
    ),
    ...[...groupsOf(text)].flatMap(([heading, flags]) => [
      `**${prose(heading)}**`,
      ...groupBlocks(name, flags, describedBy),
    ]),
    ...(text.examples === undefined ? [] : [fenced(text.examples)]),
  ];
}

export const allCommands: readonly NamedCommand[] = flatten(commands);

/** Returns the text of docs/reference/cli.md, formatted as `npm run check` expects it. */
export async function cliReference(): Promise<string> {
  const describedBy = new Map<string, string>();
  const blocks = [
    '# Command-line reference',
    '<!-- Do not edit this page. Change the help texts in src-enclave, and run `npm run docs:cli`. -->',
    'This reference lists every command and flag of `cloister`. It is generated from the same tables as `--help`.',
    'Every command takes `--help` and `--json`. With `--json` it prints one JSON object per line, and the last line is the result or the error. `cloister --version` prints the version.',
    ...table(
      ['command', 'summary'],
      allCommands.filter(({ depth }) => depth === 0).map(({ name, text }) => [link(name), prose(text.summary)]),
    ),
    '## Exit codes and environment',
    fenced(programNotes),
    ...allCommands.flatMap((command) => commandBlocks(command, describedBy)),
  ];
  return await format(blocks.join('\n\n'), { ...(await resolveConfig(referencePath)), filepath: referencePath });
}

if (import.meta.main) writeFileSync(referencePath, await cliReference());
