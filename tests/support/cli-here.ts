// Runs the real program with --json inside of the test's process: what is refused costs milliseconds instead of a start. What a
// process does as a whole (signals, kills, exit) is for cli-process.ts.

import { dataFolders } from '../../src-enclave/common/base/data-root.ts';
import type { CommandTable } from '../../src-enclave/programs/cli/commands.ts';
import { connectedCommands, localEngines } from '../../src-enclave/programs/cli/train/connected-commands.ts';
import { runProgram } from '../../src-enclave/programs/cli/program.ts';
import type { RunEvent } from '../../src-enclave/common/schemas/results/run-events.ts';
import { simulateHere } from './simulate-here.ts';
import { fakeContext } from '../programs/cli/support/fake-context.ts';
import { endOf, type CliEnd } from './cli-process.ts';

export type PrintedHere = { readonly exitCode: number; readonly lines: readonly string[]; readonly stderr: string };

/** Presses Ctrl-C once this event of a run has been printed. */
type InterruptAt = (event: RunEvent) => boolean;

/** `cloister WORDS --json` in a folder. One at a time: it changes the directory of this process meanwhile. */
export async function cliHere(
  words: readonly string[],
  folder: string,
  dataRoot: string,
  interruptAt: InterruptAt = () => false,
): Promise<PrintedHere> {
  const { ledger } = dataFolders(dataRoot);
  const openEngine = await localEngines(ledger);
  const connected = connectedCommands(ledger);
  const context = {
    ...fakeContext({ dataRoot, nowMs: Date.now() }),
    cores: 1,
    commands: {
      ...connected,
      train: async function* (...given: Parameters<CommandTable['train']>) {
        for await (const event of connected.train(...given)) {
          yield event;
          if (interruptAt(event)) context.interrupts.emit('SIGINT');
        }
      },
      // Its hospitals are in this process too: the same bits, as tests/processes/simulation.release.test.ts shows.
      simulate: async function* (...[options, signal, datasets]: Parameters<CommandTable['simulate']>) {
        for await (const event of simulateHere(options, signal, { datasets, openEngine })) {
          yield event;
          if (interruptAt(event)) context.interrupts.emit('SIGINT');
        }
      },
    },
  };
  // Wrapping the office's key takes a second, or writes to the developer's keystore. office-key.test.ts tests it.
  const flags = words[0] === 'study' ? ['--plain-office-key', '--json'] : ['--json'];
  const exitCode = await inFolder(folder, async () => await runProgram([...words, ...flags], context));
  return { exitCode, lines: context.stdout.lines, stderr: context.stderr.text };
}

/** Changes the directory of this process during `work`. */
export async function inFolder<T>(folder: string, work: () => Promise<T>): Promise<T> {
  const before = process.cwd();
  process.chdir(folder);
  try {
    return await work();
  } finally {
    process.chdir(before);
  }
}

/** The same for commands that tell events, as `runCli` gives it. */
export async function runHere(words: readonly string[], folder: string, interruptAt?: InterruptAt): Promise<CliEnd> {
  const { exitCode, lines, stderr } = await cliHere(words, folder, `${folder}/store`, interruptAt);
  return endOf(exitCode, lines, stderr);
}
