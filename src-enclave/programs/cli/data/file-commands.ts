// Implements `cloister dataset files` and `cloister dataset remove-file`.

import { sayFileRemoval } from '../../../common/i18n/addition-messages.ts';
import type { DatasetFile } from '../../../common/schemas/datasets/additions.ts';
import { listFiles } from '../../../data/registry/additions/dataset-files.ts';
import { planFileRemoval, removeFile } from '../../../data/registry/additions/remove-file.ts';
import { formatCount, plural } from '../../../reports/format.ts';
import { exitCodes, type ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { withHospital } from '../open-hospital.ts';
import { expectConfirmed, finishWithdrawal, withConfirmation } from './withdraw-command.ts';

const stateRemarks = {
  'in-use': '',
  'partly-removed': ' Its removal is incomplete. Run cloister dataset remove-file again.',
  removed: ' It has been removed.',
};

function describeFile({ number, fileName, atMs, version, added, changed, retracted, state }: DatasetFile): string {
  const day = new Date(atMs).toISOString().slice(0, 10);
  const counts = `${formatCount(added)} new, ${formatCount(changed)} changed, ${formatCount(retracted)} retracted`;
  return `${number}. ${fileName} (${day}, version ${version}): ${counts}.${stateRemarks[state]}`;
}

/** @throws Failure vault-locked, dataset-missing. */
export async function runFilesCommand(dataset: string, asked: Invocation): Promise<void> {
  await asked.context.confine?.({ named: asked.given });
  const files = await withHospital(asked, {}, async (data) => listFiles(data, dataset));
  asked.print({ dataset, files }, files.length === 0 ? `${dataset} has been erased.` : files.map(describeFile));
}

/** @throws Failure vault-locked, cancelled, and those of `planFileRemoval` and `removeFile`. */
export async function runRemoveFileCommand(dataset: string, file: string, asked: Invocation): Promise<ExitCode> {
  const { given, context, say, print } = asked;
  return await withConfirmation(asked, async (data, prompter) => {
    const planOf = async (dropsRefusals: boolean) =>
      await planFileRemoval(data, dataset, file, context.nowMs(), dropsRefusals);
    let plan = await planOf(given['dropRefusals'] === true);
    const { refusals, dropsRefusals } = plan.summary.decisions;
    const keepsRefusals = refusals > 0 && !dropsRefusals;
    const question = `Only this file excludes ${plural(refusals, 'patient', 'patients')}. Keep its refusals in force?`;
    if (keepsRefusals && prompter !== null && !(await prompter.confirm(question, true))) plan = await planOf(true);
    const { summary } = plan;
    say([describeFile(summary.file), ...sayFileRemoval(summary, 'en')]);
    if (keepsRefusals && prompter === null)
      say(['If the file was about other patients, --drop-refusals takes its refusals back.']);
    if (given['dryRun'] === true) {
      print({ dataset, ...summary, version: null, certificate: null }, 'Nothing was removed.');
      return exitCodes.ok;
    }
    await expectConfirmed(prompter, 'Remove this file?');
    const signed = await removeFile(data, plan, context.nowMs());
    const { version } = data.datasets.version(dataset, null).card;
    const fields = { dataset, ...summary, version };
    const lines = [`The file was removed. The newest version of ${dataset} is ${version}.`];
    if (signed === null) print({ ...fields, certificate: null }, lines);
    else await finishWithdrawal(asked, data, signed, { fields, lines });
    return exitCodes.ok;
  });
}
