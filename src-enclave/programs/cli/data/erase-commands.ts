// Implements `cloister dataset remove-letter` and `cloister consent erase`.

import { Failure } from '../../../common/base/failure.ts';
import { sayErasure } from '../../../common/i18n/erasure-messages.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { ErasureRequest } from '../../../common/schemas/datasets/erasure.ts';
import { doubtsAboutList, readIdList } from '../../../data/readers/consent/id-list.ts';
import { eraseLetters } from '../../../data/registry/erasure/erase-letters.ts';
import { findLetter } from '../../../data/registry/erasure/find-letter.ts';
import { planErasure } from '../../../data/registry/erasure/plan-erasure.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { exitCodes, type ExitCode } from '../exit-codes.ts';
import type { Invocation } from '../invocation.ts';
import { optionalText, readGivenOrInput } from '../read-flags.ts';
import { expectConfirmed, finishWithdrawal, withConfirmation } from './withdraw-command.ts';

async function erase(asked: Invocation, requestIn: (data: HospitalData) => ErasureRequest | Promise<ErasureRequest>) {
  const { given, context, say, print } = asked;
  return await withConfirmation(asked, async (data, prompter) => {
    const plan = await planErasure(data, await requestIn(data), context.nowMs());
    const { summary } = plan;
    // A script that names patients must notice if their letters are still there.
    if (summary.erased.length === 0 && summary.kept.length > 0) throw failureFor('option-invalid', 'eraseNotWithdrawn');
    say(sayErasure(summary, 'en'));
    if (given['dryRun'] === true || summary.erased.length === 0) {
      print({ ...summary, certificate: null }, 'Nothing was erased.');
      return exitCodes.ok;
    }
    await expectConfirmed(prompter, 'Erase these letters?');
    const signed = await eraseLetters(data, plan, context.nowMs());
    const lines = ['The erasure is complete.'];
    if (signed === null) print({ ...summary, certificate: null }, lines);
    else await finishWithdrawal(asked, data, signed, { fields: summary, lines });
    return exitCodes.ok;
  });
}

/** @throws Failure vault-locked, cancelled, and those of `findLetter`, `planErasure` and `eraseLetters`. */
export async function runRemoveLetterCommand(dataset: string, asked: Invocation): Promise<ExitCode> {
  const [id = null, row = null, file = null] = ['id', 'row', 'file'].map((flag) => optionalText(asked.given, flag));
  if (id === null && row === null)
    throw new Failure('option-invalid', 'Name the letter with --id, or with --row and --file.');
  if (row !== null && !/^[1-9]\d*$/.test(row))
    throw new Failure('option-invalid', '--row takes the number of a row, counted from 1 without the heading.');
  const name = { id, file, sourceRow: row === null ? null : Number(row) };
  return await erase(asked, async (data) => ({ kind: 'letter', dataset, row: await findLetter(data, dataset, name) }));
}

/** @throws Failure vault-locked, cancelled, and those of `planErasure` and `eraseLetters`. */
export async function runEraseCommand(asked: Invocation): Promise<ExitCode> {
  const path = optionalText(asked.given, 'keys');
  if ((path === null) !== (asked.given['all'] === true))
    throw new Failure('option-invalid', 'Pass either --keys FILE, or --all for all withdrawn patients.');
  const list = path === null ? null : await readIdList(await readGivenOrInput(path));
  // An erasure does not report the IDs that match nobody, so every ID that may have been decoded wrongly stops it.
  if (list && doubtsAboutList(list).some(({ kind }) => kind === 'encoding'))
    throw new Failure(
      'data-invalid',
      'The list has letters outside ASCII, and its encoding is uncertain. Save it as UTF-8.',
    );
  const keys = list && list.keys;
  return await erase(asked, () => ({ kind: 'withdrawn', keys, dataset: optionalText(asked.given, 'dataset') }));
}
