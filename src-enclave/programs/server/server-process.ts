// The entry point of the server in its image. It runs the code of `cloister serve` without the rest of the command line, and accepts only
// the arguments that the image's init process can pass (`commandOf` in image/guest/machine-file.ts).

import { parseArgs } from 'node:util';
import { asError, Failure } from '../../common/base/failure.ts';
import { guardRows } from '../../security/confinement/row-guard.ts';
import { exitCodes } from '../cli/exit-codes.ts';
import { createInvocation } from '../cli/invocation.ts';
import { processContext, runAndExit } from '../cli/own-process.ts';
import { serve, type ServeInvocation } from '../cli/server/serve-command.ts';

guardRows();

/** @throws Failure option-invalid. */
function readArguments(): { readonly file: string; readonly given: ServeInvocation['given'] } {
  const [command, file = '', ...args] = process.argv.slice(2);
  if (command !== 'serve')
    throw new Failure(
      'option-invalid',
      'This image can only run a server. To join a study, use an image that was built without --server.',
    );
  const text = { type: 'string' } as const;
  const options = {
    listen: text,
    metrics: text,
    pads: text,
    state: text,
    evidence: text,
    collateral: { ...text, multiple: true },
  };
  try {
    return { file, given: parseArgs({ args, options }).values };
  } catch (error) {
    throw new Failure('option-invalid', asError(error).message, { cause: error });
  }
}

await runAndExit('running the server', false, async () => {
  const { file, given } = readArguments();
  await serve(file, createInvocation('serve', given, false, processContext));
  return exitCodes.ok;
});
