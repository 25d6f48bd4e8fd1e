// Connects a program to this process: its streams, its uncaught errors and its exit code. The command line and the server's image share it.

import { availableParallelism, homedir } from 'node:os';
import { dataFolders, dataRoot } from '../../common/base/data-root.ts';
import { exitCodes } from './exit-codes.ts';
import { reportError } from './report-error.ts';

const root = dataRoot(process.env, process.platform, homedir());

export const processContext = {
  stdout: process.stdout,
  stderr: process.stderr,
  environment: process.env,
  interrupts: process,
  exitNow: (exitCode: number) => process.exit(exitCode),
  cores: availableParallelism(),
  dataRoot: root,
  storeRoot: dataFolders(root).models,
};

/** Runs the program, reports any error as one that occurred during `doing`, and exits once the output is written. */
export async function runAndExit(doing: string, isJson: boolean, run: () => Promise<number>): Promise<never> {
  const report = (error: unknown): number => reportError(error, processContext, isJson, doing);
  process.on('uncaughtException', (error) => process.exit(report(error)));
  // If the reader closes the pipe (`cloister … | head`), stop the run without a message.
  process.stdout.on('error', () => process.exit(exitCodes.cancelled));
  const exitCode = await run().catch(report);
  for (const stream of [process.stdout, process.stderr]) await new Promise((resolve) => stream.write('', resolve));
  // Exit explicitly, so that workers or timers that outlive the program cannot keep the process alive.
  process.exit(exitCode);
}
