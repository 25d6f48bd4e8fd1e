// Lays out a command's help. `-h` shows one example and the common flags, and `--help` shows all examples and all flags.

import { Help, type Command } from 'commander';
import { withAlias } from './flag-aliases.ts';

/** Each example has the arguments that follow `cloister`, and may have an explanation. */
export type Examples = readonly (readonly [line: string, explanation?: string])[];

/** Selects the examples that run one command, such as `model add`. */
export const examplesFor = (name: string, examples: Examples = []): Examples =>
  examples.filter(([line]) => `${line} `.startsWith(`${name} `));

export function examplesSection(examples: Examples): string[] {
  const lines = examples.map(
    ([line, explanation]) => `  $ cloister ${line}${explanation ? `\n      ${explanation}` : ''}`,
  );
  return lines.length === 0 ? [] : [['Examples:', ...lines].join('\n')];
}

/** Commander treats both spellings as one option, but leaves the typed one among the command's arguments. */
const wantsShortHelp = ({ args }: Command): boolean => args.includes('-h') && !args.includes('--help');

/** `name` omits the program's name. Without `commonFlags`, `-h` prints the same as `--help`. */
export function configureCommandHelp(
  command: Command,
  name: string,
  examples: Examples,
  { notes = '', commonFlags: common }: { readonly notes?: string; readonly commonFlags?: readonly string[] },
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
