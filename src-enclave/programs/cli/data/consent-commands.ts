// Implements `cloister consent`, which records and checks what a dataset may be used for, and handles withdrawals and their certificates.

import { assertNever } from '../../../common/base/expect.ts';
import { typedText } from '../../../data/readers/typed-text.ts';
import { addRecord } from '../../../data/registry/add-record.ts';
import { describeRefusal, permissionFor } from '../../../data/registry/permission.ts';
import { certificateOf, certificateText, verifyCertificate } from '../../../data/registry/withdrawal.ts';
import { confirmedCertificates } from '../../../data/registry/withdrawal-confirmation.ts';
import { formatCount } from '../../../reports/format.ts';
import type { Invocation } from '../invocation.ts';
import { type ExitCode, exitCodes } from '../exit-codes.ts';
import { requiredText, optionalText, readGiven, readGivenOrInput } from '../read-flags.ts';
import { withHospital } from '../open-hospital.ts';
import { readJson, writeOut } from './record-commands.ts';
import { runWithdrawal } from './withdraw-command.ts';
import {
  describeMisses,
  describeReach,
  describeRows,
  describeUnconfirmed,
  describeUndecided,
  describeUnknownRuns,
} from './withdrawal-messages.ts';
import { localDate } from '../../../reports/local-time.ts';
import { settleWithdrawal } from '../../../data/registry/history/missing-withdrawals.ts';
import { Failure } from '../../../common/base/failure.ts';
import { readIdList } from '../../../data/readers/consent/id-list.ts';
import { lookUpPatient } from '../../../data/registry/consent/look-up.ts';
import { runDecision, runIdKind } from './decision-command.ts';
import { describeLookup } from './decision-messages.ts';
import { runFolders } from '../../../data/registry/run-traces.ts';

type PatientAction = 'withdraw' | 'grant' | 'opt-out' | 'keep' | 'narrow' | 'show' | 'id-kind';
type ConsentAction = PatientAction | 'check' | 'add' | 'list' | 'settle' | 'certificate' | 'verify';

/** @throws Failure. */
export async function runConsentCommand(action: ConsentAction, value: string, asked: Invocation): Promise<ExitCode> {
  const { given, context, print } = asked;
  if (action === 'verify') return await verifyFile(value, asked);
  if (action === 'show') return await showPatient(asked);
  if (action === 'id-kind') return await runIdKind(value, asked);
  if (action === 'grant') return await runDecision('consent', asked);
  if (action === 'opt-out' || action === 'keep' || action === 'narrow') return await runDecision(action, asked);
  if (action === 'withdraw') {
    const isOfPatients = given['keys'] !== undefined && given['hospital'] !== true && given['eraseAll'] !== true;
    return isOfPatients ? await runDecision('refuse', asked) : await runWithdrawal(asked);
  }
  const body = action === 'add' ? await readJson(requiredText(given, 'from')) : null;
  return await withHospital(asked, { mayCreate: action === 'add', isSettling: action === 'settle' }, async (data) => {
    const { vault, datasets, records } = data;
    switch (action) {
      case 'check': {
        const question = {
          dataset: requiredText(given, 'dataset'),
          version: null,
          study: requiredText(given, 'study'),
          atMs: context.nowMs(),
        };
        const permission = permissionFor(question, { datasets, records });
        const isPermitted = permission.kind === 'permitted';
        print(
          { permission },
          isPermitted
            ? `Allowed by permission ${permission.consent} until ${localDate(permission.untilMs - 1)}.${permission.endsSoon ? ' The permission expires within 30 days.' : ''}`
            : `Not permitted: ${describeRefusal(permission)}`,
        );
        return isPermitted ? exitCodes.ok : exitCodes.policyRefuses;
      }
      case 'add': {
        const { record, leftOut } = await addRecord(data, body, context.nowMs());
        print({ record, ...(leftOut && { leftOut }) }, [
          `Added ${record.kind} ${record.id}.`,
          ...describeUndecided(leftOut),
        ]);
        return exitCodes.ok;
      }
      case 'list': {
        const consents = records.list('consent');
        const certificates = (await confirmedCertificates(data)).map(({ certificate }) => certificate);
        print({ consents, certificates, missing: records.missingWithdrawals() }, [
          ...consents.map(
            (consent) =>
              `${consent.id}  ${consent.dataset} version ${consent.version} in ${consent.study}  ${consent.withdrawnAtMs === null ? `until ${consent.validUntil}` : 'withdrawn'}`,
          ),
          ...certificates.flatMap((certificate) => {
            const { id, scope, unmatched } = certificate;
            return [
              `${id}  withdrawal of ${scope}, ${describeRows(certificate)}${unmatched === undefined ? '' : `; unmatched patient IDs: ${formatCount(unmatched.keys)}`}`,
              ...[...describeReach(certificate), ...describeUnconfirmed(certificate)].map((line) => `  ${line}`),
            ];
          }),
          ...(consents.length + certificates.length === 0 ? ['No permissions have been recorded yet.'] : []),
        ]);
        return exitCodes.ok;
      }
      case 'settle': {
        await settleWithdrawal(data, value);
        print({ settled: value }, `Recorded that ${value} is settled. It no longer blocks any rows.`);
        return exitCodes.ok;
      }
      case 'certificate': {
        await confirmedCertificates(data);
        await writeOut(optionalText(given, 'out'), certificateText(certificateOf(vault, value)), context);
        return exitCodes.ok;
      }
      default:
        return assertNever(action);
    }
  });
}

async function showPatient(asked: Invocation): Promise<ExitCode> {
  const { keys } = await readIdList(await readGivenOrInput(requiredText(asked.given, 'keys')));
  const [id, ...others] = keys.filter((key) => key.trim() !== '');
  if (id === undefined || others.length > 0)
    throw new Failure('option-invalid', 'The file of --keys must hold exactly one patient ID.');
  return await withHospital(asked, {}, async (data) => {
    await asked.context.confine?.({ named: null, reads: runFolders(data.datasets) });
    const found = await lookUpPatient(data, id);
    asked.print(found, describeLookup(found));
    return exitCodes.ok;
  });
}

async function verifyFile(path: string, { given, print }: Invocation): Promise<ExitCode> {
  const key = optionalText(given, 'key');
  const {
    isGenuine,
    certificate,
    key: own,
  } = verifyCertificate(Buffer.from(await typedText(await readGiven(path))), key);
  print({ isGenuine, certificate, key: own }, [
    ...(isGenuine
      ? [
          ...describeMisses(certificate),
          ...describeReach(certificate),
          ...describeUnknownRuns(certificate),
          ...describeUnconfirmed(certificate),
        ]
      : []),
    isGenuine
      ? `Certificate ${certificate.id} has a valid signature from ${key === null ? `the key that it names, ${own}` : 'the key passed with --key'}.`
      : 'The signature is invalid: the certificate was modified, or was signed with a different key.',
    ...(isGenuine && key === null
      ? ['Compare this key with a copy that you received from the hospital separately.']
      : []),
  ]);
  return isGenuine ? exitCodes.ok : exitCodes.evidenceBad;
}
