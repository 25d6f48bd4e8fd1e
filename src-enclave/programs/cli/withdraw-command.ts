// Implements `cloister consent withdraw`. People's keys come from a file or standard input, never from the command line. Keys that match
// nobody are reported first, and before the user is asked to confirm.

import { setTimeout as pause } from 'node:timers/promises';
import { Failure } from '../../common/base/failure.ts';
import { readingsOf } from '../../data/readers/typed-text.ts';
import type { KeysFound } from '../../common/schemas/datasets/data-view.ts';
import { isConfirmed, type SignedCertificate } from '../../common/schemas/datasets/records.ts';
import type { HospitalData } from '../../data/registry/hospital-data.ts';
import { certificateOf, certificateText, withdraw, type WithdrawalRequest } from '../../data/registry/withdrawal.ts';
import { confirmedCertificates } from '../../data/registry/withdrawal-confirmation.ts';
import { effectOf } from '../../data/registry/withdrawal-effect.ts';
import type { Invocation, GivenFlags } from './invocation.ts';
import { type ExitCode, exitCodes } from './exit-codes.ts';
import { optionalText, readGivenOrInput } from './read-flags.ts';
import { withHospital } from './open-hospital.ts';
import { terminalPrompter } from './prompter.ts';
import { expectNewFile, writeOut } from './record-commands.ts';
import { describeKeys, describeWithdrawal } from './withdrawal-messages.ts';

/** One request for each possible decoding of the keys file, the most likely first. A file in a legacy code page has several. */
type Requests = readonly [WithdrawalRequest, ...WithdrawalRequest[]];

/** @throws Failure. */
export async function runWithdrawal(asked: Invocation): Promise<ExitCode> {
  const { given, context, say, print } = asked;
  const requests = await requestsOf(given);
  const out = optionalText(given, 'out');
  expectNewFile(out);
  const isSure = given['yes'] === true;
  const prompter = isSure ? null : terminalPrompter(asked);
  if (!isSure && prompter === null)
    throw new Failure('option-invalid', 'A withdrawal cannot be undone. Pass --yes to confirm.');
  // Confinement blocks only network access here and leaves all files accessible, because the run folders that must be cleared can be
  // anywhere.
  await context.confine?.({ named: null, own: ['/'] });
  return await withHospital(asked, {}, async (data) => {
    const request = await bestOf(requests, data);
    const isStrict = given['requireMatch'] === true;
    const before = isStrict || prompter !== null ? await effectOf(request, data, Date.now()) : null;
    if (before !== null && isStrict && before.unmatched.length > 0) {
      const refusal = 'Nothing was withdrawn, because --require-match requires every ID to match a patient.';
      print({ ...keysIn(before), certificate: null, out: null }, [...describeKeys(before), refusal]);
      return exitCodes.badInput;
    }
    if (before !== null) say(describeKeys(before));
    if (prompter !== null && !(await prompter.confirm('A withdrawal cannot be undone. Continue?', false)))
      throw new Failure('cancelled', 'Nothing was withdrawn.');
    const hospital = optionalText(given, 'name') ?? data.records.list('consent').at(-1)?.hospital ?? 'this hospital';
    const { signed: first, ...found } = await data.log.use(
      async (log) => await withdraw(request, { ...data, log, hospital, nowMs: context.nowMs }),
    );
    const signed = await waitForConfirmation(first, data);
    if (out !== null) await writeOut(out, certificateText(signed), context);
    print({ ...keysIn(found), certificate: signed, out }, [
      ...(before === null ? describeKeys(found) : []),
      ...describeWithdrawal(signed.certificate, out),
    ]);
    return exitCodes.ok;
  });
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

function keysIn({ unmatched, foundAs, withoutKeys, foundIn = [], stillIn = [] }: KeysFound): object {
  return { unmatched, unknownKeys: unmatched.length, foundAs, withoutKeys, foundIn, stillIn };
}

async function requestsOf(given: GivenFlags): Promise<Requests> {
  const keysFile = optionalText(given, 'keys');
  const dataset = optionalText(given, 'dataset');
  const isHospital = given['hospital'] === true;
  if (isHospital && keysFile === null && dataset === null) return [{ scope: 'hospital' }];
  if (!isHospital && keysFile !== null) {
    const requestOf = (text: string): WithdrawalRequest => {
      // Blank lines are kept, so that a key's position in the list is its line number.
      const keys = text.trimEnd().split(/\r\n|[\r\n]/);
      return { scope: keys.filter((key) => key.trim() !== '').length === 1 ? 'person' : 'list', keys, dataset };
    };
    const [likeliest, ...others] = readingsOf(await readGivenOrInput(keysFile));
    return [requestOf(likeliest), ...others.map(requestOf)];
  }
  if (!isHospital && dataset !== null) return [{ scope: 'dataset', dataset }];
  throw new Failure(
    'option-invalid',
    'Pass one of --keys FILE, --dataset NAME or --hospital. Only --keys and --dataset can be combined.',
  );
}

/** Returns the request with the fewest unmatched keys. */
async function bestOf(requests: Requests, data: HospitalData): Promise<WithdrawalRequest> {
  let [best, fewest] = [requests[0], Number.POSITIVE_INFINITY];
  for (const request of requests.length === 1 ? [] : requests) {
    const { length } = (await effectOf(request, data, Date.now())).unmatched;
    if (length < fewest) [best, fewest] = [request, length];
    if (length === 0) break;
  }
  return best;
}
