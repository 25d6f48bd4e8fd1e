// The process in which `cloister join` imports a file. It takes one request, confines itself before it reads the file, and answers with the
// dataset's name or a failure.

import { EventEmitter, once } from 'node:events';
import { z } from 'zod';
import { asFailure, Failure, recordOfFailure } from '../../../common/base/failure.ts';
import { readInvitation } from '../../../security/channel/invitation.ts';
import { guardRows } from '../../../security/confinement/row-guard.ts';
import { commandContext } from '../command-context.ts';
import { importForStudy } from '../data/import-for-study.ts';
import { exitCodes } from '../exit-codes.ts';
import { createInvocation } from '../invocation.ts';
import { runAndExit } from '../own-process.ts';
import { terminalPrompter } from '../prompter.ts';

const requestSchema = z.object({
  invitation: z.string(),
  given: z.record(z.string(), z.unknown()),
  isJson: z.boolean(),
});

guardRows();
process.on('disconnect', () => process.exit(exitCodes.cancelled));
// Ctrl-C also reaches the relay, which passes it on as SIGTERM. It must not count twice, because a second interrupt skips the clean-up.
process.on('SIGINT', () => {});
const interrupts = new EventEmitter();
const [request] = await once(process, 'message');
const { invitation, given, isJson } = requestSchema.parse(request);
process.on('SIGTERM', () => interrupts.emit('SIGTERM') || process.exit(exitCodes.cancelled));

await runAndExit('importing the file', isJson, async () => {
  const asked = createInvocation('join', given, isJson, { ...commandContext(), interrupts });
  const checked = readInvitation(Buffer.from(invitation), null);
  const answer = await importForStudy(checked, asked, terminalPrompter(asked)).catch((thrown: unknown) => {
    const error = asFailure(thrown, 'importing the file', 'run the command again');
    if (error instanceof Failure) return recordOfFailure(error);
    throw error;
  });
  await new Promise((resolve) => process.send?.(answer, resolve));
  return exitCodes.ok;
});
