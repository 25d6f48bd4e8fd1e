// Defines what every command handler receives: its flags, its context, and functions that print text or JSON.

import { withNullBaseline } from '../../common/schemas/results/withheld-baseline.ts';
import type { CliContext } from './cli-context.ts';

/** The flags as the user typed them, keyed by camelCase name. */
export type GivenFlags = Readonly<Record<string, unknown>>;

/** Human-readable output. Null means that nothing is printed. */
type Lines = string | readonly string[] | null;

export type Invocation<Context = CliContext> = {
  readonly given: GivenFlags;
  /** True if the output is JSON for a program (`--json`). */
  readonly isJson: boolean;
  readonly context: Context;
  /** Prints human-readable lines. Prints nothing with `--json`. */
  readonly say: (lines: Lines) => void;
  /** Reports an event, as one JSON object with `--json` and as human-readable lines otherwise. */
  readonly tell: (news: object, lines: Lines) => void;
  /** Prints the command's final result, as JSON or as human-readable lines. */
  readonly print: (result: object, lines: Lines) => void;
};

/** @param command The command's full name, such as `dataset list`. */
export function createInvocation<Context extends Pick<CliContext, 'stdout'>>(
  command: string,
  given: GivenFlags,
  isJson: boolean,
  context: Context,
): Invocation<Context> {
  const say: Invocation['say'] = (lines) => {
    if (!isJson) for (const line of [lines ?? []].flat()) context.stdout.write(`${printable(line)}\n`);
  };
  const tell: Invocation['tell'] = (news, lines) => {
    if (isJson) context.stdout.write(`${JSON.stringify(news, withNullBaseline)}\n`);
    say(lines);
  };
  const print: Invocation['print'] = (result, lines) => tell({ kind: 'result', command, ...result }, lines);
  return { given, isJson, context, say, tell, print };
}

/** Replaces control characters with spaces. Names come from files, and could otherwise send escape sequences to the terminal. */
export function printable(text: string): string {
  return text.replaceAll(/\p{Cc}+/gu, ' ');
}
