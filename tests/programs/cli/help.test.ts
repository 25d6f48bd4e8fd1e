import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { Command } from 'commander';
import { describe, expect, it } from 'vitest';
import { allCommands } from '../../../build/cli-reference.ts';
import { resolveAliases, withAlias } from '../../../src-enclave/programs/cli/flag-aliases.ts';
import {
  evaluateFlags,
  type FlagGroup,
  modelAddFlags,
  simulateFlags,
  trainFlags,
  verifyFlags,
  generateFlags,
  predictFlags,
  findFlags,
  redactFlags,
} from '../../../src-enclave/programs/cli/flags.ts';
import { commonFlags } from '../../../src-enclave/programs/cli/help-texts.ts';
import {
  parseEvaluateOptions,
  parseSimulateOptions,
  parseTrainOptions,
} from '../../../src-enclave/programs/cli/train/parse-options.ts';
import { commandsByRole, createProgram, runProgram } from '../../../src-enclave/programs/cli/program.ts';
import { planStudy } from '../../../src-enclave/programs/cli/study/study-choices.ts';
import { fakeContext } from './support/fake-context.ts';

const flagsOf = (groups: readonly FlagGroup[]) => groups.flatMap(([, ...own]) => own);

async function helpOf(words: string): Promise<string> {
  const context = fakeContext();
  expect(await runProgram(words.split(' '), context)).toBe(0);
  return context.stdout.text;
}

/** A flag with two names counts under the second, which is the option's own. */
const listedFlags = (help: string): string[] => help.match(/(?<=^ {2}(?:--[\w-]+, )?)--[\w-]+(?= )/gm) ?? [];

describe('help', () => {
  it.each([
    ['simulate', simulateFlags],
    ['train', trainFlags],
    ['evaluate', evaluateFlags],
    ['generate', generateFlags],
    ['predict', predictFlags],
    ['find', findFlags],
    ['redact', redactFlags],
    ['model add', modelAddFlags],
    ['verify', verifyFlags],
  ])('of %s lists its flags', async (command, groups) => {
    const context = fakeContext();
    expect(await runProgram([...command.split(' '), '--help'], context)).toBe(0);
    for (const [flag] of flagsOf(groups)) expect(context.stdout.text).toContain(`  ${withAlias(flag)}  `);
  });

  it.each(allCommands)('of $name has an example, and -h stays short', async ({ name }) => {
    const words = name.replace('cloister ', '');
    const [short, full] = [await helpOf(`${words} -h`), await helpOf(`${words} --help`)];
    for (const help of [short, full]) expect(help).toContain(`Examples:\n  $ ${name}`);
    expect(listedFlags(short).length).toBeLessThanOrEqual(14);
  });

  it.each(Object.entries(commonFlags))('of %s lists only the common flags with -h', async (command, flags) => {
    const [short, full] = [await helpOf(`${command} -h`), await helpOf(`${command} --help`)];
    expect(listedFlags(short).toSorted()).toEqual(flags.toSorted());
    expect(short).toContain(`cloister ${command} --help shows all`);
    expect(full.indexOf('Examples:')).toBeLessThan(full.indexOf('\n  --'));
    expect(await helpOf(command.split(' ').toSpliced(-1, 0, 'help').join(' '))).toBe(full);
  });

  it.each(['train', 'simulate'])(
    'of %s lists --meanings under training, which it serves without ε too',
    async (name) => {
      const sections = (await helpOf(`${name} --help`)).split('\n\n');
      expect(sections.find((section) => listedFlags(section).includes('--meanings'))).toMatch(/^Training:/);
    },
  );

  it('of the program lists every command under its role', async () => {
    const help = await helpOf('--help');
    for (const { heading, commands } of commandsByRole) {
      const section = help.split('\n\n').find((text) => text.startsWith(`${heading}:\n`));
      expect(section?.match(/(?<=^ {2})(?!help )[\w-]+/gm)).toEqual(commands.map(({ name }) => name));
    }
  });

  it('of the program lists the exit codes', async () => {
    const context = fakeContext();
    await runProgram(['--help'], context);
    for (const code of ['0', '1', '2', '3', '4', '130'])
      expect(context.stdout.text).toMatch(new RegExp(`^  ${code} `, 'm'));
  });
});

describe('an example in the help', () => {
  const lines = allCommands.flatMap(({ text }) => text.examples?.map(([line]) => line) ?? []);
  const trained = { task: 'classification', text: 'note', label: 'ward' };
  const schemas = new Map<string, (...given: Parameters<typeof planStudy>) => unknown>([
    ['simulate', parseSimulateOptions],
    ['train', parseTrainOptions],
    // An adapter supplies the task and the columns of a file.
    [
      'evaluate',
      (given, machine) =>
        parseEvaluateOptions(
          { ...(given['data'] !== undefined && given['adapter'] !== undefined && trained), ...given },
          machine,
        ),
    ],
    ['study', planStudy],
  ]);

  it.each([...new Set(lines)])('parses: %s', async (line) => {
    const context = fakeContext();
    const parsed: string[] = [];
    const replaceActions = (command: Command): void => {
      if (command.options.length > 0)
        command.action(async () => {
          const typed = Object.entries(command.opts()).filter(([name]) => command.getOptionValueSource(name) === 'cli');
          await schemas.get(command.name())?.(resolveAliases(Object.fromEntries(typed)), context);
          parsed.push(command.name());
        });
      for (const child of command.commands) replaceActions(child);
    };
    const program = createProgram(context, () => undefined);
    for (const command of program.commands) replaceActions(command);
    const words = line.replace(/ > .*/, '').match(/"[^"]*"|\S+/g) ?? [];
    await program.parseAsync(
      words.map((word) => word.replaceAll('"', '')),
      { from: 'user' },
    );
    expect(parsed).toHaveLength(1);
  });
});

describe('start-up', () => {
  const start = (...argv: string[]) => {
    const logger = new URL('support/log-modules.ts', import.meta.url).href;
    const main = fileURLToPath(new URL('../../../src-enclave/programs/cli/main.ts', import.meta.url));
    const child = spawnSync(process.execPath, ['--import', logger, main, ...argv], { encoding: 'utf8' });
    const modules = child.stderr.split('\n').flatMap((line) => (line.startsWith('module ') ? [line.slice(7)] : []));
    const packages = modules.flatMap((url) => /node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(url)?.[1] ?? []);
    return { status: child.status, stdout: child.stdout, packages: [...new Set(packages)] };
  };

  it('of --help loads no package but commander', () => {
    for (const argv of [['--help'], ['simulate', '--help'], ['model', 'add', '--help'], ['--version']]) {
      const { status, stdout, packages } = start(...argv);
      expect(status).toBe(0);
      expect(stdout).not.toBe('');
      expect(packages).toEqual(['commander']);
    }
  });

  it('of a command whose options are wrong loads the schemas and no engine', () => {
    const { status, packages } = start('simulate', '--rank', '0');
    expect(status).toBe(2);
    expect(packages).toContain('zod');
    expect(packages).not.toContain('onnxruntime-node');
  });
});
