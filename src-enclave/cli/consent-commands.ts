// Implements `cloister consent`, which records and checks what a dataset may be used for, and handles withdrawals and their certificates.

import { assertNever } from '../base/expect.ts';
import { typedText } from '../data/readers/typed-text.ts';
import { addRecord } from '../registry/add-record.ts';
import { describeRefusal, permissionFor } from '../registry/permission.ts';
import { certificateOf, certificateText, verifyCertificate } from '../registry/withdrawal.ts';
import { confirmedCertificates } from '../registry/withdrawal-confirmation.ts';
import { formatCount } from '../report/format.ts';
import type { Invocation } from './asked.ts';
import { type ExitCode, exitCodes } from './exit-codes.ts';
import { requiredText, optionalText, readGiven } from './given-flags.ts';
import { withHospital } from './open-hospital.ts';
import { readJson, writeOut } from './record-commands.ts';
import { runWithdrawal } from './withdraw-command.ts';
import { describeMisses, describeUnconfirmed } from './withdrawal-words.ts';

type ConsentAction = 'check' | 'add' | 'list' | 'withdraw' | 'certificate' | 'verify';

/** @throws Failure. */
export async function runConsentCommand(action: ConsentAction, value: string, asked: Invocation): Promise<ExitCode> {
  const { given, context, print } = asked;
  if (action === 'verify') return await verifyFile(value, asked);
  if (action === 'withdraw') return await runWithdrawal(asked);
  const body = action === 'add' ? await readJson(requiredText(given, 'from')) : null;
  return await withHospital(asked, { mayCreate: action === 'add' }, async (data) => {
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
            ? `Permitted under ${permission.consent} until ${new Date(permission.untilMs - 1).toISOString().slice(0, 10)}.${permission.endsSoon ? ' That is within 30 days.' : ''}`
            : `Not usable: ${describeRefusal(permission)}`,
        );
        return isPermitted ? exitCodes.ok : exitCodes.policyRefuses;
      }
      case 'add': {
        const { record } = await addRecord(data, body, context.nowMs());
        print({ record }, `Added ${record.kind} ${record.id}.`);
        return exitCodes.ok;
      }
      case 'list': {
        const consents = records.list('consent');
        const certificates = (await confirmedCertificates(data)).map(({ certificate }) => certificate);
        print({ consents, certificates }, [
          ...consents.map(
            (consent) =>
              `${consent.id}  ${consent.dataset} version ${consent.version} in ${consent.study}  ${consent.withdrawnAtMs === null ? `until ${consent.validUntil}` : 'withdrawn'}`,
          ),
          ...certificates.flatMap((certificate) => {
            const { id, scope, rows, unmatched } = certificate;
            return [
              `${id}  withdrawal of ${scope}, ${formatCount(rows)} rows${unmatched === undefined ? '' : `; keys that matched nobody: ${formatCount(unmatched.keys)}`}`,
              ...describeUnconfirmed(certificate).map((line) => `  ${line}`),
            ];
          }),
          ...(consents.length + certificates.length === 0 ? ['No consent is recorded yet.'] : []),
        ]);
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

async function verifyFile(path: string, { given, print }: Invocation): Promise<ExitCode> {
  const key = optionalText(given, 'key');
  const { isGenuine, certificate, key: own } = verifyCertificate(Buffer.from(typedText(await readGiven(path))), key);
  print({ isGenuine, certificate, key: own }, [
    ...(isGenuine ? [...describeMisses(certificate), ...describeUnconfirmed(certificate)] : []),
    isGenuine
      ? `${certificate.id} is as it was signed by ${key === null ? `the key it names, ${own}` : 'this key'}.`
      : 'This certificate was changed, or signed by another key.',
    ...(isGenuine && key === null ? ['Compare that key with one that you know from the hospital.'] : []),
  ]);
  return isGenuine ? exitCodes.ok : exitCodes.evidenceBad;
}
