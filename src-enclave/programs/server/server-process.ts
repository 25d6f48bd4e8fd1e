// The entry point of the server in its image. It runs the code of `cloister serve` without the rest of the command line, and accepts only
// the arguments that the image's init process can pass (`commandOf` in image/guest/machine-file.ts).

import { availableParallelism, homedir } from 'node:os';
import { parseArgs } from 'node:util';
import { dataFolders, dataRoot } from '../../common/base/data-root.ts';
import { asError, Failure } from '../../common/base/failure.ts';
import { guardRows } from '../../security/confinement/row-guard.ts';
import { exitCodes } from '../cli/exit-codes.ts';
import { printable } from '../cli/invocation.ts';
import { reportError } from '../cli/report-error.ts';
import { serve, type ServeInvocation } from '../cli/serve-command.ts';

guardRows();

const context = {
  stdout: process.stdout,
  stderr: process.stderr,
  environment: process.env,
  interrupts: process,
  exitNow: (exitCode: number) => process.exit(exitCode),
  cores: availableParallelism(),
  storeRoot: dataFolders(dataRoot(process.env, process.platform, homedir())).models,
};

/** @throws Failure option-invalid. */
function readArguments(): { readonly file: string; readonly given: ServeInvocation['given'] } {
  const [command, file = '', ...args] = process.argv.slice(2);
  if (command !== 'serve')
    throw new Failure(
      'option-invalid',
      'This image can only run a server. To join a study, use an image that was built without --server.',
    );
  const text = { type: 'string' } as const;
  const options = { listen: text, metrics: text, state: text, evidence: text, collateral: { ...text, multiple: true } };
  try {
    return { file, given: parseArgs({ args, options }).values };
  } catch (error) {
    throw new Failure('option-invalid', asError(error).message, { cause: error });
  }
}

const report = (error: unknown): number => reportError(error, context, false, 'running the server');
const tell: ServeInvocation['tell'] = (_news, lines) => {
  for (const line of [lines ?? []].flat()) process.stdout.write(`${printable(line)}\n`);
};

async function run(): Promise<number> {
  const { file, given } = readArguments();
  await serve(file, { given, context, tell, print: tell });
  return exitCodes.ok;
}

process.on('uncaughtException', (error) => process.exit(report(error)));
const exitCode = await run().catch(report);
for (const stream of [process.stdout, process.stderr]) await new Promise((resolve) => stream.write('', resolve));
// Exit explicitly, so that workers or timers cannot keep the process alive.
process.exit(exitCode);
