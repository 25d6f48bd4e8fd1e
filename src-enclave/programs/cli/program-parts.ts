// Describes commands as data and registers them with commander. It stays lightweight: the module that implements a command is loaded when
// the command runs.

import { Option, type Command } from 'commander';
import { createInvocation, type Invocation, type GivenFlags } from './invocation.ts';
import type { CliContext } from './cli-context.ts';
import { configureCommandHelp, examplesFor, type Examples } from './command-help.ts';
import type { ExitCode } from './exit-codes.ts';
import { aliasOf, explainAliases, resolveAliases } from './flag-aliases.ts';
import type { FlagGroup } from './flags.ts';
import type { roles } from './help-texts.ts';

export type OnExit = (exitCode: ExitCode) => void;

export type CommandText = {
  readonly name: string;
  /** The description of each positional argument, in order, keyed by `<required>` or `[optional]` name. */
  readonly arguments?: Readonly<Record<string, string>>;
  readonly summary: string;
  /** The long description. Defaults to the summary, written as a sentence. */
  readonly description?: string;
  readonly flags?: readonly FlagGroup[];
  /** The flags that `-h` lists, for a command that has too many to read at a glance. */
  readonly commonFlags?: readonly string[];
  /** A subcommand without examples shows those of its parent that run it. */
  readonly examples?: Examples;
  /** The text at the end of `--help`, such as exit codes. */
  readonly notes?: string;
  /** Runs the command. Returning no exit code means success. Absent if the command only groups subcommands. */
  readonly run?: (asked: Invocation, ...values: readonly (string | undefined)[]) => Promise<ExitCode | void>;
  readonly commands?: readonly CommandText[];
};

export type TopCommand = CommandText & { readonly role: keyof typeof roles };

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

type Run = NonNullable<CommandText['run']>;

/** Lets a command use the model that `--adapter` names even if it is encrypted. */
export const usingModel =
  (run: Run): Run =>
  async (asked, ...values) =>
    await (
      await import('./train/sealed-model.ts')
    ).withModelKey(asked, async ({ flags }) => await run({ ...asked, given: flags }, ...values));

export function addCommands(
  parent: Command,
  texts: readonly CommandText[],
  context: CliContext,
  onExit: OnExit,
  parentExamples?: Examples,
): Command {
  for (const text of texts) {
    const { name, summary, flags = [], examples, run, commands } = text;
    const command = parent.command(name).summary(summary);
    command.description(descriptionOf(text));
    for (const [argument, description] of Object.entries(text.arguments ?? {})) command.argument(argument, description);
    for (const [heading, ...group] of flags) {
      command.optionsGroup(heading);
      for (const [flag, description, otherwise] of group) {
        command.option(flag, otherwise === undefined ? description : `${description} (default: ${otherwise})`);
        const alias = aliasOf(flag);
        // The help shows an alias on the line of its flag.
        if (alias !== null) command.addOption(new Option(alias).hideHelp());
      }
    }
    const words = wordsOf(command);
    configureCommandHelp(command, words, examples ?? examplesFor(words, parentExamples), text);
    if (run !== undefined)
      command.action(async () => {
        const isJson = command.getOptionValue('json') === true;
        const typed = givenFlags(command);
        const invocation = createInvocation(words, resolveAliases(typed), isJson, context);
        if (typed['engine'] === 'tfjs' && !isJson)
          context.stderr.write(`${(await import('./checks/tfjs-node-commands.ts')).describeTfjsBackend()}\n`);
        const exitCode = await run(invocation, ...command.args).catch((error: unknown) => {
          throw explainAliases(error, typed);
        });
        if (exitCode !== undefined) onExit(exitCode);
      });
    if (commands !== undefined)
      // Flags after a subcommand's name belong to that subcommand.
      addCommands(
        command.helpCommand('help [command]', 'print help for a command').enablePositionalOptions(),
        commands,
        context,
        onExit,
        examples,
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
