// Lays out a command's help. `-h` shows one example and the common flags, and `--help` shows all examples and all flags.

import { Help, type Command } from 'commander';
import { withAlias } from './flag-aliases.ts';

export type HelpParts = {
  /** Each example is a `$ cloister …` line, optionally followed by an indented explanation. */
  readonly examples: readonly string[];
  /** The text after the examples, such as exit codes. It may be empty. */
  readonly notes: string;
};

const examplePattern = /^ {2}\$ .*(?:\n {6}\S.*)*/gm;

/**
 * Divides a command's help text into examples and notes. A subcommand without a text of its own takes its examples from its parent's.
 * @param name The command's name without the program's name, such as `model add`.
 */
export function helpPartsOf(name: string, own: string | undefined, parents = ''): HelpParts {
  const all = (own ?? parents).match(examplePattern) ?? [];
  if (own !== undefined)
    return { examples: all, notes: own.replace('Examples:', '').replace(examplePattern, '').trim() };
  return { examples: all.filter((example) => new RegExp(`^ {2}\\$ cloister ${name}(?!\\S)`).test(example)), notes: '' };
}

export const examplesSection = (examples: readonly string[]): string[] =>
  examples.length === 0 ? [] : [['Examples:', ...examples].join('\n')];

/** Commander treats both spellings as one option, but leaves the typed one among the command's arguments. */
const wantsShortHelp = ({ args }: Command): boolean => args.includes('-h') && !args.includes('--help');

/**
 * @param name The command's name without the program's name.
 * @param common The flags that `-h` lists. If it is absent, `-h` prints the same as `--help`.
 */
export function configureCommandHelp(
  command: Command,
  name: string,
  { examples, notes }: HelpParts,
  common: readonly string[] | undefined,
): void {
  const isShort = (): boolean => common !== undefined && wantsShortHelp(command);
  const standard = new Help();
  command.configureHelp({
    optionTerm: ({ flags }) => withAlias(flags),
    visibleOptions: (shown) =>
      standard.visibleOptions(shown).filter(({ long = '' }) => !isShort() || common?.includes(long) === true),
    formatHelp: (shown, helper) => {
      const sections = standard.formatHelp(shown, helper).trimEnd().split('\n\n');
      // The examples follow the usage and the description, unless the command only lists subcommands.
      const position = shown.options.length === 0 ? sections.length : 2;
      sections.splice(position, 0, ...examplesSection(isShort() ? examples.slice(0, 1) : examples));
      const ending = isShort() ? `These are the common flags. cloister ${name} --help shows all of them.` : notes;
      return `${[...sections, ending].join('\n\n').trimEnd()}\n`;
    },
  });
}
