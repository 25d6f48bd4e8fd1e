// Implements `cloister dataset restore`, and words its report, which `cloister import` also prints.

import { Failure } from '../../../common/base/failure.ts';
import { messageFor } from '../../../common/i18n/sentence.ts';
import type { EarlierValues } from '../../../common/schemas/datasets/earlier-values.ts';
import { restoreValues } from '../../../data/registry/versions/restore-values.ts';
import { formatCount } from '../../../reports/format.ts';
import { exitCodes, type ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { withHospital } from '../open-hospital.ts';

/** @param version The dataset's newest version, which has the copied values. */
export function describeRestored(dataset: string, version: number, report: EarlierValues | Failure): string[] {
  if (report instanceof Failure)
    return [
      `warning: The labels and forms of earlier versions could not be restored. ${report.message} To try again, run: cloister dataset restore ${dataset}`,
    ];
  const { copied, moved, left } = report;
  return [
    ...(copied === 0
      ? []
      : [`Labels or forms copied to version ${version} from earlier versions: ${formatCount(copied)}.`]),
    ...(moved === 0 ? [] : [`warning: ${messageFor('importProblems.earlier.moved', { rows: moved })}`]),
    ...left.map(
      ({ reason, ...counts }) =>
        `warning: ${messageFor('importProblems.earlier.left', counts)} ${messageFor(`importProblems.earlier.${reason}`)} To see them, run: cloister dataset export ${dataset}@${counts.version} --out FILE`,
    ),
  ];
}

/** @throws Failure vault-locked, and those of `restoreValues`. */
export async function runRestoreCommand(dataset: string, asked: Invocation): Promise<ExitCode> {
  const { given, context, print } = asked;
  await context.confine?.({ named: given });
  return await withHospital(asked, {}, async (data) => {
    const report = await restoreValues(data, dataset, context.nowMs());
    const { version } = data.datasets.version(dataset, null).card;
    const lines = describeRestored(dataset, version, report);
    print({ dataset, version, ...report }, lines.length > 0 ? lines : 'There are no labels or forms to restore.');
    return exitCodes.ok;
  });
}
