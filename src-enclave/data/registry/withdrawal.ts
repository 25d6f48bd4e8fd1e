// Withdraws people, a dataset or the whole hospital. Their rows are never loaded again, but models keep what they have already learned, and
// the certificate says so. The people are recorded only as keyed hashes and are never disclosed.

import { orFail } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { parseJsonBytes } from '../../common/base/json.ts';
import type { AuditChain } from '../../security/ledger/audit-chain.ts';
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
import type { DatasetRegistry } from './datasets.ts';
import type { Records } from './records.ts';
import { withdrawSecrets } from './run-secrets.ts';
import { voidStates } from './run-traces.ts';
import { datasetsOf, effectOf, type WithdrawalRequest } from './withdrawal-effect.ts';
import { listCertificates, nextCertificate, signCertificate, statementOf } from './certificates.ts';
import { prepareErasure } from './erase-dataset.ts';
import type { Change } from './history/changes.ts';
import { recordChange, type ChangeLog } from './history/record-change.ts';

export { listCertificates } from './certificates.ts';
export type { WithdrawalRequest } from './withdrawal-effect.ts';

type WithdrawalLog = ChangeLog & Pick<AuditChain, 'history'>;

type WithdrawalOptions = {
  readonly vault: Vault;
  readonly datasets: DatasetRegistry;
  readonly records: Records;
  readonly log: WithdrawalLog;
  readonly hospital: string;
  readonly nowMs: () => number;
};

type CertificateBody = Omit<Certificate, 'audit'>;

const maxListedUnmatched = 100;

/**
 * Carries out a withdrawal and issues its certificate.
 * @throws Failure option-invalid (no keys), dataset-missing, or disk-full if it cannot be logged. Nothing is withdrawn in these cases.
 * Once it is logged, a withdrawal that fails or is killed is completed when the log is next used.
 */
export async function withdraw(request: WithdrawalRequest, options: WithdrawalOptions): Promise<Withdrawn> {
  const { vault, datasets, records, hospital } = options;
  const isOfPeople = 'keys' in request;
  const {
    people,
    rows,
    runsStopped,
    runsBarred,
    notUndone,
    listed,
    touched,
    statesOut,
    historyUnknownSinceMs,
    ...found
  } = await effectOf(request, options);
  const { unmatched, withoutKeys } = found;
  const first = unmatched.slice(0, maxListedUnmatched).map(({ place, near }) => ({ place, nearKeys: near.length }));
  const id = nextCertificate(vault);
  const atMs = options.nowMs();
  const dataset = request.scope === 'hospital' ? null : request.dataset;
  const body: CertificateBody = {
    schema: 1,
    id,
    ...(unmatched.length === 0 ? {} : { unmatched: { keys: unmatched.length, first } }),
    ...(withoutKeys.length === 0 ? {} : { notSearched: withoutKeys }),
    ...(historyUnknownSinceMs !== undefined && { historyUnknownSinceMs }),
    hospital,
    scope: request.scope,
    dataset,
    people,
    rows,
    atMs,
    fromNowOn: {
      leftOutOfLoads: true,
      contentErased: !isOfPeople,
      runsStopped: [],
      ...(runsStopped.length > 0 && { runsStopping: [...runsStopped] }),
      ...(statesOut.length > 0 && { hiddenStates: statesOut.map((run) => ({ run, isDeleted: false })) }),
    },
    notUndone: [...notUndone],
    retrained: [],
    ...(notUndone.length > 0 && { caution: twoVersionsCaution }),
  };
  const names = datasetsOf(request, datasets);
  const removal: Change = isOfPeople
    ? { excluded: listed.map((one) => ({ dataset: one.dataset ?? '', people: one.hashes, atMs, certificate: id })) }
    : {
        ...(await prepareErasure(names, options, options.log)),
        withdrawnPermissions: names.flatMap((name) => records.consentsOf(name).map((one) => ({ id: one.id, atMs }))),
      };
  // Mark the hidden states as invalid before the certificate is stored. A missing marker is later read as confirmation that
  // the server has deleted them.
  for (const use of touched) await voidStates(use);
  const signed = await certify(options, 'records.withdrawn', body, {
    ...removal,
    stopped: runsBarred.map((run) => ({ run, certificate: id })),
    secretsDue: touched.map(({ run }) => run),
  });
  for (const use of touched) await withdrawSecrets(use, datasets);
  if (!isOfPeople) await datasets.eraseRemoved();
  return { ...found, signed };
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
  const signed = orFail('record-invalid', 'This file is not a withdrawal certificate.', () =>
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

async function certify(
  options: Pick<WithdrawalOptions, 'vault' | 'log'>,
  action: 'records.withdrawn' | 'certificate.issued',
  body: CertificateBody,
  change: Change = {},
): Promise<SignedCertificate> {
  const ids = { certificate: body.id };
  const counts = {
    rows: body.rows,
    ...(body.people === null ? {} : { people: body.people }),
    ...(body.unmatched === undefined ? {} : { unmatched: body.unmatched.keys }),
  };
  const object = body.dataset === null ? {} : { object: { kind: 'dataset', id: body.dataset } };
  const event = { outcome: 'done', ...object, ids } as const;
  // Both entries carry the certificate, so that a withdrawal has one even if the process is killed between them.
  await recordChange(options, { ...event, action, role: 'steward', counts }, { ...change, issued: body });
  const entry = await recordChange(
    options,
    { ...event, action: 'certificate.issued', role: 'system' },
    { issued: body },
  );
  return signCertificate(body, entry, options.log);
}
