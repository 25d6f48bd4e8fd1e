// Logs and applies a change by which stored rows leave, stops the runs that have them, and issues the certificate.

import type { WithdrawalEffect } from '../../common/schemas/datasets/data-view.ts';
import { type Certificate, twoVersionsCaution, type SignedCertificate } from '../../common/schemas/datasets/records.ts';
import type { AuditChain } from '../../security/ledger/audit-chain.ts';
import type { Registry, RunDuties } from './affected-runs.ts';
import { nextCertificate, signCertificate } from './certificates.ts';
import type { Change } from './history/changes.ts';
import { recordChange, type ChangeLog } from './history/record-change.ts';
import { withdrawSecrets } from './run-secrets.ts';
import { voidStates } from './run-traces.ts';
import { productVersion } from '../../common/base/assets.ts';

export type WithdrawalOptions = Omit<Registry, 'log'> & {
  readonly log: ChangeLog & Pick<AuditChain, 'history'>;
  /** The name for the certificate. The default is the one in the latest permission. */
  readonly hospital?: string | undefined;
  readonly nowMs: () => number;
};

type Withdrawal = Pick<Certificate, 'scope' | 'dataset' | 'atMs'> & {
  readonly effect: WithdrawalEffect;
  readonly duties: RunDuties;
  readonly change: Change;
};

type CertificateBody = Omit<Certificate, 'audit'>;

const maxListedUnmatched = 100;

/**
 * Once it is logged, a withdrawal that fails or is killed is completed when the log is next used.
 * @throws Failure disk-full if it cannot be logged. Nothing is withdrawn in that case.
 */
export async function carryOutWithdrawal(
  { scope, dataset, atMs, effect, duties, change }: Withdrawal,
  options: WithdrawalOptions,
): Promise<SignedCertificate> {
  const { vault, datasets, records } = options;
  const { people, rows, runsStopped, notUndone, historyUnknownSinceMs, unmatched, withoutKeys } = effect;
  const { barred, touched, statesOut } = duties;
  const hospital = options.hospital ?? records.list('consent').at(-1)?.hospital ?? 'this hospital';
  const first = unmatched.slice(0, maxListedUnmatched).map(({ place, near }) => ({ place, nearKeys: near.length }));
  const id = nextCertificate(vault);
  const body: CertificateBody = {
    schema: 1,
    id,
    ...(unmatched.length === 0 ? {} : { unmatched: { keys: unmatched.length, first } }),
    ...(withoutKeys.length === 0 ? {} : { notSearched: withoutKeys }),
    ...(historyUnknownSinceMs !== undefined && { historyUnknownSinceMs }),
    hospital,
    scope,
    dataset,
    ...(effect.appliesTo && { appliesTo: effect.appliesTo }),
    people,
    rows,
    ...(effect.letters !== undefined && { letters: effect.letters }),
    atMs,
    fromNowOn: {
      leftOutOfLoads: true,
      contentErased: change.erased !== undefined,
      runsStopped: [],
      ...(runsStopped.length > 0 && { runsStopping: [...runsStopped] }),
      ...(statesOut.length > 0 && { hiddenStates: statesOut.map((run) => ({ run, isDeleted: false })) }),
    },
    notUndone: [...notUndone],
    retrained: [],
    ...(notUndone.length > 0 && { caution: twoVersionsCaution }),
  };
  // Mark the hidden states as invalid before the certificate is stored. A missing marker is later read as confirmation that
  // the server has deleted them.
  for (const use of touched) await voidStates(use);
  const signed = await certify(options, 'records.withdrawn', body, {
    ...change,
    stopped: barred.map((run) => ({ run, certificate: id })),
    secretsDue: touched.map(({ run }) => run),
  });
  for (const use of touched) await withdrawSecrets(use, datasets);
  return signed;
}

export async function certify(
  options: Pick<WithdrawalOptions, 'vault' | 'log'>,
  action: 'records.withdrawn' | 'certificate.issued',
  stated: CertificateBody,
  change: Change = {},
): Promise<SignedCertificate> {
  const body = { ...stated, release: productVersion() };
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
