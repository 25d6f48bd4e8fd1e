// Scripts written for the last release keep working: each command takes its flags, and each flag does what it did.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { createProgram, runProgram } from '../../src-enclave/programs/cli/program.ts';
import { fakeContext, stream } from '../programs/cli/support/fake-context.ts';

const lines = (name: string): unknown[] =>
  readFileSync(join(import.meta.dirname, '../fixtures/released', name), 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
const commands = z
  .array(z.strictObject({ command: z.string(), arguments: z.array(z.string()), flags: z.array(z.string()) }))
  .parse(lines('commands.jsonl'));
const choices = z
  .array(z.strictObject({ words: z.string(), options: z.record(z.string(), z.unknown()) }))
  .parse(lines('options.jsonl'));

function commandNamed(name: string): Command {
  let command = createProgram(fakeContext(), () => undefined);
  for (const word of name.split(' ').filter((one) => one !== '')) {
    const next = command.commands.find((one) => one.name() === word || one.aliases().includes(word));
    if (next === undefined) throw new Error(`there is no command ${name}`);
    command = next;
  }
  return command;
}

/** `--name <value>` as somebody types it. */
function typed(flag: string): readonly string[] {
  const [name = '', value] = flag.split(' ');
  return value === undefined ? [name] : [name, 'value'];
}

describe('a released command', () => {
  it.each(commands)('is accepted with its flags: cloister $command', ({ command: name, arguments: given, flags }) => {
    const command = commandNamed(name);
    for (const flag of flags.filter((one) => one !== '--version')) {
      const { operands, unknown } = command.parseOptions([...typed(flag)]);
      expect({ flag, operands, unknown }).toEqual({ flag, operands: [], unknown: [] });
    }
    const needed = command.registeredArguments.filter(({ required }) => required);
    expect(needed.length).toBeLessThanOrEqual(given.filter((one) => one.startsWith('<')).length);
    expect(command.registeredArguments.length).toBeGreaterThanOrEqual(given.length);
  });

  it.each(choices)('is parsed to the same options as before: cloister $words', async ({ words, options }) => {
    const got: unknown[] = [];
    const take = (chosen: unknown) => {
      got.push(chosen);
      return stream([]);
    };
    const generate = async function* (_question: string, chosen: unknown) {
      got.push(chosen);
      yield '';
    };
    await runProgram(
      words.split(' '),
      fakeContext({ commands: { simulate: take, train: take, evaluate: take, generate } }),
    );
    expect(got).toMatchObject([options]);
  });
});
