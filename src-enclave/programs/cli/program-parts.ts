// Describes commands as data and registers them with commander. It stays lightweight: the module that implements a command is loaded when
// the command runs.

import type { Command } from 'commander';
import { createInvocation, type Invocation, type GivenFlags } from './invocation.ts';
import type { CliContext } from './cli-context.ts';
import type { ExitCode } from './exit-codes.ts';
import type { FlagGroup } from './flags.ts';

export type OnExit = (exitCode: ExitCode) => void;

export type CommandText = {
  readonly name: string;
  /** The description of each positional argument, in order, keyed by `<required>` or `[optional]` name. */
  readonly arguments?: Readonly<Record<string, string>>;
  readonly summary: string;
  /** The long description. Defaults to the summary, written as a sentence. */
  readonly description?: string;
  readonly flags?: readonly FlagGroup[];
  readonly examples?: string;
  /** Runs the command. Returning no exit code means success. Absent if the command only groups subcommands. */
  readonly run?: (asked: Invocation, ...values: readonly (string | undefined)[]) => Promise<ExitCode | void>;
  readonly commands?: readonly CommandText[];
};

export const descriptionOf = ({ summary, description }: CommandText): string =>
  description ?? `${summary[0]?.toUpperCase()}${summary.slice(1)}.`;

type Action<Name extends string> = readonly [
  name: Name,
  summary: string,
  flags: readonly FlagGroup[],
  argument?: CommandText['arguments'],
];

/** Declares several commands that share one handler. */
export function actions<const Name extends string>(
  all: readonly Action<Name>[],
  run: (name: Name, asked: Invocation, value: string) => Promise<ExitCode | void>,
): readonly CommandText[] {
  return all.map(([name, summary, flags, argument = {}]) => ({
    name,
    summary,
    flags,
    arguments: argument,
    run: async (asked, value = '') => await run(name, asked, value),
  }));
}

export function addCommands(
  parent: Command,
  texts: readonly CommandText[],
  context: CliContext,
  onExit: OnExit,
): Command {
  for (const text of texts) {
    const { name, summary, flags = [], examples, run, commands } = text;
    const command = parent.command(name).summary(summary);
    command.description(descriptionOf(text));
    for (const [argument, description] of Object.entries(text.arguments ?? {})) command.argument(argument, description);
    for (const [heading, ...group] of flags) {
      command.optionsGroup(heading);
      for (const [flag, description, otherwise] of group)
        command.option(flag, otherwise === undefined ? description : `${description} (default: ${otherwise})`);
    }
    if (examples !== undefined) command.addHelpText('after', examples);
    if (run !== undefined)
      command.action(async () => {
        const isJson = command.getOptionValue('json') === true;
        const exitCode = await run(
          createInvocation(wordsOf(command), givenFlags(command), isJson, context),
          ...command.args,
        );
        if (exitCode !== undefined) onExit(exitCode);
      });
    if (commands !== undefined)
      // Flags after a subcommand's name belong to that subcommand.
      addCommands(
        command.helpCommand('help [command]', 'print help for a command').enablePositionalOptions(),
        commands,
        context,
        onExit,
      );
  }
  return parent;
}

/** Returns a command's full name without the program's name, such as `model add`. */
function wordsOf(command: Command): string {
  const { parent } = command;
  return parent === null || parent.parent === null ? command.name() : `${wordsOf(parent)} ${command.name()}`;
}

function givenFlags(command: Command): GivenFlags {
  const typed = Object.entries(command.opts()).filter(
    ([name]) => name !== 'json' && command.getOptionValueSource(name) === 'cli',
  );
  return Object.fromEntries(typed);
}
