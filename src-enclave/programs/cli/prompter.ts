// Asks questions on the terminal. `Prompter` is an interface so that tests can answer without a terminal. The prompt library is loaded at
// the first question.

import { Failure } from '../../common/base/failure.ts';
import type { Invocation } from './invocation.ts';
import { prompts } from '../../common/i18n/en/prompts.ts';

export type Choice = { readonly name: string; readonly value: string; readonly description?: string };

export type Prompter = {
  select(message: string, choices: readonly Choice[], given?: string): Promise<string>;
  input(message: string, given?: string, check?: (text: string) => string | null): Promise<string>;
  confirm(message: string, given: boolean): Promise<boolean>;
  /** Asks for input that is hidden while it is typed. */
  secret(message: string): Promise<string>;
};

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
            validate: (text) => check?.(text) ?? true,
          }),
      ),
    confirm: async (message, given) => await asked(async ({ confirm }) => await confirm({ message, default: given })),
    secret: async (message) => await asked(async ({ password }) => await password({ message, mask: '*' })),
  };
}
