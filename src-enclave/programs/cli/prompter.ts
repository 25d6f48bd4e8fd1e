// Asks questions on the terminal. `Prompter` is an interface so that tests can answer without a terminal. The prompt library is loaded at
// the first question.

import { Failure } from '../../common/base/failure.ts';
import type { Invocation } from './invocation.ts';
import { prompts } from '../../common/i18n/en/prompts.ts';

export type Choice = { readonly name: string; readonly value: string; readonly description?: string };

/** Returns what is wrong with an answer, or null. */
type Check = (text: string) => string | null;

export type Prompter = {
  select(message: string, choices: readonly Choice[], given?: string): Promise<string>;
  /** A question without a default needs an answer. The default of an optional question is the empty string. */
  input(message: string, given?: string, check?: Check): Promise<string>;
  confirm(message: string, given: boolean): Promise<boolean>;
  /** Asks for input that is hidden while it is typed. */
  secret(message: string): Promise<string>;
};

/** Returns the reason to repeat a question of `Prompter.input`, or null if the answer is accepted. */
export const inputProblem = (text: string, given?: string, check?: Check): string | null =>
  given === undefined && text.trim() === '' ? 'This answer is required.' : (check?.(text) ?? null);

/** Wraps a prompter and keeps the last secret that was typed, so that a later step need not ask for it again. */
export function rememberingSecret(asking: Prompter | null) {
  let typed: string | undefined;
  const prompter = asking && {
    ...asking,
    secret: async (message: string) => (typed = await asking.secret(message)),
  };
  return { prompter, typedSecret: (): string | undefined => typed };
}

/** Returns null if the session is not interactive: there is no terminal, or the output is JSON. */
export function terminalPrompter({ isJson, context }: Invocation): Prompter | null {
  if (isJson || context.stdout.isTTY !== true || !process.stdin.isTTY) return null;
  const asked = async <T>(ask: (prompts: typeof import('@inquirer/prompts')) => Promise<T>): Promise<T> => {
    try {
      return await ask(await import('@inquirer/prompts'));
    } catch (error) {
      if (error instanceof Error && error.name === 'ExitPromptError')
        throw new Failure('cancelled', prompts.stopped, { cause: error });
      throw error;
    }
  };
  return {
    select: async (message, choices, given) =>
      await asked(
        async ({ select }) => await select({ message, choices, ...(given === undefined ? {} : { default: given }) }),
      ),
    input: async (message, given, check) =>
      await asked(
        async ({ input }) =>
          await input({
            message,
            ...(given === undefined ? {} : { default: given }),
            validate: (text) => inputProblem(text, given, check) ?? true,
          }),
      ),
    confirm: async (message, given) => await asked(async ({ confirm }) => await confirm({ message, default: given })),
    secret: async (message) => await asked(async ({ password }) => await password({ message, mask: '*' })),
  };
}
