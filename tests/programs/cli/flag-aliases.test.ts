import { Command } from 'commander';
import { describe, expect, it } from 'vitest';
import { allCommands } from '../../../build/cli-reference.ts';
import type { GivenFlags } from '../../../src-enclave/programs/cli/invocation.ts';
import { addCommands, type CommandText } from '../../../src-enclave/programs/cli/program-parts.ts';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import { fakeContext } from './support/fake-context.ts';

const pairs = [
  ['--together', '--mode'],
  ['--batch', '--batch-size'],
  ['--most-rows', '--max-rows'],
  ['--line', '--bandwidth'],
  ['--find', '--sensitivity'],
] as const;

const namesOf = ({ flags = [] }: CommandText): string[] =>
  flags.flatMap(([, ...group]) => group.map(([syntax]) => syntax.replace(/ .*/, '')));

/** Returns the flags that a command's handler receives for these arguments. */
async function received({ flags = [] }: CommandText, ...argv: string[]): Promise<GivenFlags[]> {
  const all: GivenFlags[] = [];
  const text: CommandText = { name: 'probe', summary: 'probe', flags, run: async ({ given }) => void all.push(given) };
  const program = addCommands(new Command().exitOverride(), [text], fakeContext(), () => undefined);
  await program.parseAsync(['probe', ...argv], { from: 'user' });
  return all;
}

describe.each(pairs)('%s with its alias %s', (flag, alias) => {
  const commands = allCommands.filter(({ text }) => namesOf(text).includes(flag));

  it.each(commands)('gives $name the same options under either name', async ({ text }) => {
    const expected = await received(text, flag, '7');
    expect(expected.flatMap((given) => Object.values(given))).toEqual(['7']);
    expect(await received(text, alias, '7')).toEqual(expected);
    // The library passes values in this form.
    expect(await received(text, `${alias}=7`)).toEqual(expected);
    expect(await received(text, alias, '7', flag, '7')).toEqual(expected);
    await expect(received(text, flag, '7', alias, '8')).rejects.toMatchObject({
      code: 'option-invalid',
      message: expect.stringContaining(`${alias} and ${flag} are two names`),
    });
  });

  it('does not take the name of another flag', () => {
    expect(allCommands.filter(({ text }) => namesOf(text).includes(alias))).toEqual([]);
  });
});

it('explains the original name in an error only if the alias was typed', async () => {
  const [withAlias, without] = [fakeContext(), fakeContext()];
  expect(await runProgram(['simulate', '--mode', 'fast', '--batch-size', '4'], withAlias)).toBe(2);
  expect(await runProgram(['simulate', '--together', 'fast'], without)).toBe(2);
  expect(withAlias.stderr.text).toBe(`${without.stderr.text.trimEnd()} --mode is another name for --together.\n`);
});

it('is unknown to a command that lacks the original flag', async () => {
  const context = fakeContext();
  expect(await runProgram(['train', '--bandwidth', '10'], context)).toBe(2);
  expect(context.stderr.text).toContain("unknown option '--bandwidth'");
});
