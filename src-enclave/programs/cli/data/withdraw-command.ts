// Implements `cloister consent withdraw` for whole datasets, and the steps that it shares with the commands on patients (decision-command.ts).

import { setTimeout as pause } from 'node:timers/promises';
import { Failure } from '../../../common/base/failure.ts';
import type { KeysFound } from '../../../common/schemas/datasets/data-view.ts';
import { isConfirmed, type SignedCertificate } from '../../../common/schemas/datasets/records.ts';
import type { HospitalData } from '../../../data/registry/hospital-data.ts';
import { certificateOf, certificateText, withdraw, type WithdrawalRequest } from '../../../data/registry/withdrawal.ts';
import { confirmedCertificates } from '../../../data/registry/withdrawal-confirmation.ts';
import type { Invocation, GivenFlags } from '../invocation.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { optionalText } from '../read-flags.ts';
import { withHospital } from '../open-hospital.ts';
import { terminalPrompter, type Prompter } from '../prompter.ts';
import { expectNewFile, writeOut } from './record-commands.ts';
import { describeWithdrawal } from './withdrawal-messages.ts';

/** @throws Failure. */
export async function runWithdrawal(asked: Invocation): Promise<ExitCode> {
  const request = requestOf(asked.given);
  return await withConfirmation(asked, async (data, prompter) => {
    await expectConfirmed(
      prompter,
      `Erase all rows of ${request.scope === 'dataset' ? request.dataset : 'every dataset'}? This cannot be undone.`,
    );
    const options = { ...data, hospital: optionalText(asked.given, 'name') ?? undefined, nowMs: asked.context.nowMs };
    const { signed, ...found } = await data.log.use(async (log) => await withdraw(request, { ...options, log }));
    await finishWithdrawal(asked, data, signed, { fields: keysIn(found), lines: [] });
    return exitCodes.ok;
  });
}

function requestOf(given: GivenFlags): WithdrawalRequest {
  const dataset = optionalText(given, 'dataset');
  const hasOneScope = (given['hospital'] === true) !== (dataset !== null);
  // A forgotten --keys must not erase a dataset.
  if (given['keys'] !== undefined || given['eraseAll'] !== true || !hasOneScope)
    throw new Failure(
      'option-invalid',
      'Nothing was withdrawn. To withdraw patients, pass --keys FILE without --hospital or --erase-all. To withdraw and erase whole datasets, pass --erase-all with either --dataset NAME or --hospital.',
    );
  if (['dryRun', 'column', 'date', 'idKind'].some((flag) => given[flag] !== undefined))
    throw new Failure(
      'option-invalid',
      '--dry-run, --column, --date and --id-kind need --keys. Nothing was withdrawn.',
    );
  return dataset === null ? { scope: 'hospital' } : { scope: 'dataset', dataset };
}

/** Opens the stored data for a change that the user must confirm. `prompter` is null if no question is needed. */
export async function withConfirmation(
  asked: Invocation,
  work: (data: HospitalData, prompter: Prompter | null) => Promise<ExitCode>,
): Promise<ExitCode> {
  const { given, context } = asked;
  expectNewFile(optionalText(given, 'out'));
  const isSure = given['yes'] === true || given['dryRun'] === true;
  const prompter = isSure ? null : terminalPrompter(asked);
  if (!isSure && prompter === null)
    throw new Failure('option-invalid', 'This changes which rows may be used. Pass --yes to confirm.');
  // Confinement blocks only network access here and leaves all files accessible, because the run folders that must be cleared can be
  // anywhere.
  await context.confine?.({ named: null, own: ['/'] });
  return await withHospital(asked, {}, async (data) => await work(data, prompter));
}

/** @throws Failure cancelled. */
export async function expectConfirmed(prompter: Prompter | null, question: string): Promise<void> {
  if (prompter !== null && !(await prompter.confirm(question, false)))
    throw new Failure('cancelled', 'Nothing was changed.');
}

/** Waits for runs to stop, saves the certificate, and prints it after `fields` or `lines`. */
export async function finishWithdrawal(
  { given, context, print }: Invocation,
  data: HospitalData,
  first: SignedCertificate,
  { fields, lines }: { readonly fields: object; readonly lines: readonly string[] },
): Promise<void> {
  const out = optionalText(given, 'out');
  const signed = await waitForConfirmation(first, data);
  if (out !== null) await writeOut(out, certificateText(signed), context);
  print({ ...fields, certificate: signed, out }, [...lines, ...describeWithdrawal(signed.certificate, out)]);
}

/**
 * How long to poll for confirmations. Runs check for withdrawals once a second, so active runs and a responsive server will have confirmed
 * within this time.
 */
const confirmationPolling = { looks: 24, everyMs: 250 };

async function waitForConfirmation(first: SignedCertificate, data: HospitalData): Promise<SignedCertificate> {
  let signed = first;
  for (let look = 0; look < confirmationPolling.looks && !isConfirmed(signed.certificate); look++) {
    await pause(confirmationPolling.everyMs);
    await confirmedCertificates(data);
    signed = certificateOf(data.vault, first.certificate.id);
  }
  return signed;
}

export function keysIn({ unmatched, foundAs, withoutKeys, foundIn = [], stillIn = [] }: KeysFound): object {
  return { unmatched, unknownKeys: unmatched.length, foundAs, withoutKeys, foundIn, stillIn };
}
