// Lets `cloister join --data` import its file first, if the study needs a registered dataset. The relay must never read rows, so a confined
// process without a network imports them, on the same terminal.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { z } from 'zod';
import { Failure, failureFromRecord } from '../../../common/base/failure.ts';
import { ownModule, sourceOptions } from '../../../common/base/source-program.ts';
import { failureSchema } from '../../../common/schemas/results/run-record.ts';
import { expectServerAllowed } from '../../../security/channel/attestation-rule.ts';
import { mayReadRows } from '../../../security/confinement/row-guard.ts';
import type { ImportedForStudy } from '../data/import-for-study.ts';
import { watchInterrupts } from '../interrupts.ts';
import type { Invocation } from '../invocation.ts';
import { terminalPrompter } from '../prompter.ts';
import { withDatasets } from '../train/run-datasets.ts';
import { offeredStudy } from './check-offers.ts';
import { approve } from './join-approval.ts';
import { confirmationNames, expectFlagsApply, readingFlagNames } from './join-import-flags.ts';
import { joinedStudy } from './joined-study.ts';

const answerSchema = z.union([
  z.object({ dataset: z.string(), typedPassphrase: z.string().optional() }),
  failureSchema,
]);

async function importInConfinedProcess(invitation: string, asked: Invocation): Promise<ImportedForStudy> {
  const { given, isJson, context } = asked;
  const program = fileURLToPath(ownModule(import.meta.url, './join-import-process.ts', 'join-import'));
  const child = spawn(process.execPath, [...sourceOptions, program], {
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
  });
  const watch = watchInterrupts(context, () => child.kill('SIGTERM'));
  let message: unknown;
  child.on('message', (received) => (message = received));
  // A child that cannot take the request is reported below.
  child.send({ invitation, given, isJson }, () => {});
  await once(child, 'close').finally(() => watch.stop());
  if (watch.signal.aborted) throw watch.signal.reason;
  const { data: answer } = answerSchema.safeParse(message);
  if (answer === undefined)
    throw new Failure(
      'engine-failed',
      'The process that imports the file stopped unexpectedly. Run the command again.',
    );
  if ('code' in answer) throw failureFromRecord(answer);
  return answer;
}

/** `--dataset` is left out, because it names a dataset that may not exist yet. */
async function offerToJoin(asked: Invocation): Promise<string> {
  const { dataset: _dataset, data: _data, ...given } = asked.given;
  return await withDatasets({ ...asked, given }, async ({ store }) => await offeredStudy(store, asked));
}

/**
 * Imports the file after the terms are approved, and returns the same command with the dataset in its place. A simulated study reads a
 * plain file unless a steward signs.
 * @param named The invitation, or null for the study that is offered.
 * @throws Failure not-approved, not-permitted, option-invalid, and those of an import.
 */
export async function withImportedFile(
  named: string | null,
  asked: Invocation,
): Promise<{ readonly file: string | null; readonly asked: Invocation }> {
  const { given, context } = asked;
  const hasFile = 'data' in given && given['estimate'] !== true && given['resume'] !== true;
  const file = hasFile ? (named ?? (await offerToJoin(asked))) : named;
  const joined = hasFile && file !== null ? await joinedStudy(file, given, context) : null;
  const isImporting =
    joined !== null && (!joined.terms.isSimulated || joined.terms.modelForOffice === true || 'sign' in given);
  if (given['estimate'] !== true) expectFlagsApply(given, isImporting);
  if (!isImporting) return { file, asked };
  const { checked, terms, link } = joined;
  if (given['alone'] !== true) expectServerAllowed(terms);
  await approve(checked, link.folder, asked);
  const { dataset, typedPassphrase } = mayReadRows()
    ? await (await import('../data/import-for-study.ts')).importForStudy(checked, asked, terminalPrompter(asked))
    : await importInConfinedProcess(link.invitation, asked);
  const used = new Set([...readingFlagNames, ...confirmationNames]);
  const others = Object.fromEntries(Object.entries(given).filter(([name]) => !used.has(name)));
  const imported = {
    ...asked,
    given: { ...others, dataset, approve: checked.termsHash },
    context: { ...context, typedPassphrase },
  };
  return { file, asked: imported };
}
