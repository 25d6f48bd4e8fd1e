// Withdraws a dataset or the whole hospital, and reissues and verifies certificates. Withdrawn rows are no longer loaded, but models keep
// what they have already learned, and the certificate says so.

import { orFail } from '../../common/base/failure.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import { verifierOf } from '../../security/ledger/device-key.ts';
import type { Withdrawn } from '../../common/schemas/datasets/data-view.ts';
import {
  signedCertificateSchema,
  type Certificate,
  type Retraining,
  twoVersionsCaution,
  type SignedCertificate,
} from '../../common/schemas/datasets/records.ts';
import { testRunStudy } from '../../common/schemas/results/test-run.ts';
import type { Vault } from '../../security/storage/vault.ts';
import { carryOutWithdrawal, certify, type WithdrawalOptions } from './carry-out-withdrawal.ts';
import { listCertificates, statementOf } from './certificates.ts';
import { prepareErasure } from './erase-dataset.ts';
import { planErasure, type WithdrawalRequest } from './withdrawal-effect.ts';

export { listCertificates } from './certificates.ts';
export type { WithdrawalRequest } from './withdrawal-effect.ts';

/**
 * Withdraws whole datasets and issues the certificate. Patients are withdrawn through the register (consent/commit-change.ts).
 * @throws Failure dataset-missing, or disk-full if it cannot be logged. Nothing is withdrawn in these cases.
 */
export async function withdraw(request: WithdrawalRequest, options: WithdrawalOptions): Promise<Withdrawn> {
  const { names, effect, duties } = await planErasure(request, options);
  const atMs = options.nowMs();
  const change = {
    ...(await prepareErasure(names, options, options.log)),
    withdrawnPermissions: names.flatMap((name) => options.records.consentsOf(name).map(({ id }) => ({ id, atMs }))),
  };
  const signed = await carryOutWithdrawal({ dataset: null, ...request, atMs, effect, duties, change }, options);
  await options.datasets.eraseRemoved();
  return { unmatched: [], foundAs: [], withoutKeys: [], signed };
}

/**
 * Records in a certificate that a run was retrained without the withdrawn rows, and signs it again.
 * @throws Failure record-missing.
 */
export async function certifyRetraining(
  { certificate: id, run }: Retraining,
  by: string,
  options: Pick<WithdrawalOptions, 'vault' | 'log' | 'nowMs'>,
): Promise<SignedCertificate> {
  const { certificate } = certificateOf(options.vault, id);
  const retrained = [...certificate.retrained, { run, by, atMs: options.nowMs() }];
  return await reissueCertificate({ ...certificate, retrained, caution: twoVersionsCaution }, options);
}

/**
 * Signs a certificate again, replacing the stored one with the same ID.
 * @throws Failure disk-full if it cannot be logged.
 */
export async function reissueCertificate(
  { audit: _audit, ...body }: Certificate,
  options: Pick<WithdrawalOptions, 'vault' | 'log'>,
): Promise<SignedCertificate> {
  return await certify(options, 'certificate.issued', body);
}

export type Retrainable = { readonly run: string; readonly kind: 'simulate' | 'train'; readonly folder: string };

/**
 * Returns the runs that used withdrawn rows and that this computer can retrain. Federated studies, test runs and runs that were already
 * retrained are excluded. The runs are in start order, so a parent comes before the runs based on it.
 * @param run Limits the result to this run; null for all.
 * @throws Failure record-missing, or run-missing if there is no such run.
 */
export function runsToRetrain(
  { certificate: id, run: asked }: { readonly certificate: string; readonly run: string | null },
  { vault, datasets }: Pick<WithdrawalOptions, 'vault' | 'datasets'>,
): readonly Retrainable[] {
  const { retrained, notUndone } = certificateOf(vault, id).certificate;
  const left = [...new Set(notUndone.map(({ run }) => run))].filter(
    (run) => (asked === null || run === asked) && retrained.every((done) => done.run !== run),
  );
  const uses = datasets.names().flatMap((name) => datasets.usesOf(name));
  const startOf = (run: string): number => uses.find((use) => use.run === run)?.startedAtMs ?? 0;
  const found = left
    .toSorted((one, other) => startOf(one) - startOf(other))
    .flatMap((run) => {
      const { kind, folder, study } = datasets.placeOf(run) ?? { kind: 'join', folder: null, study: null };
      return kind === 'join' || folder === null || study === testRunStudy ? [] : [{ run, kind, folder }];
    });
  if (found.length === 0) throw failureFor('run-missing', 'nothingToRetrain', { id });
  return found;
}

/** @throws Failure record-missing. */
export function certificateOf(vault: Pick<Vault, 'database'>, id: string): SignedCertificate {
  const found = listCertificates(vault).find(({ certificate }) => certificate.id === id);
  if (found === undefined) throw failureFor('record-missing', 'certificateMissing', { id });
  return found;
}

/**
 * Formats a withdrawal certificate as JSON. Fields follow the schema's order, so unmatched patient keys and datasets that could not be
 * searched appear near the top.
 */
export const certificateText = (signed: SignedCertificate): string =>
  `${JSON.stringify(signedCertificateSchema.parse(signed), null, 2)}\n`;

type CertificateVerdict = {
  readonly isGenuine: boolean;
  readonly certificate: Certificate;
  readonly key: string;
};

/**
 * Verifies a certificate's signature.
 * @param key The hospital's public key (64 hexadecimal digits), obtained independently. If null, the file's own key is used, which shows
 * only that the content matches that key's signature.
 * @throws Failure record-invalid if the file is not a certificate.
 */
export function verifyCertificate(bytes: Uint8Array, key: string | null): CertificateVerdict {
  const signed = orFail('record-invalid', failureMessage('notACertificate'), () =>
    signedCertificateSchema.parse(parseJsonBytes(bytes)),
  );
  const { certificate, signature } = signed;
  let isGenuine = false;
  try {
    isGenuine =
      (key === null || key === signature.key) && verifierOf(signature.key)(statementOf(certificate), signature.value);
  } catch {
    // A malformed key means that the certificate is not genuine.
  }
  return { isGenuine, certificate, key: signature.key };
}
