// Finds the withdrawals that concern an adapter, and logs which runs build on it, so that later withdrawals can be traced to those runs
// too.

import type { AuditLog } from '../../../security/ledger/audit-log.ts';
import { auditName } from '../../../common/schemas/datasets/audit-event.ts';
import type { Certificate, SignedCertificate } from '../../../common/schemas/datasets/records.ts';
import { parentHashOf, type Lineage, type Training } from '../../../common/schemas/results/provenance.ts';
import { listCertificates } from '../../../data/registry/certificates.ts';
import { loggedReleases, releasesCloseToRun, type CloseRelease } from '../../../data/registry/close-releases.ts';
import type { Stores } from '../../../data/registry/stores.ts';
import { storedAdapterHash } from '../provenance/read-lineage.ts';
import type { Withdrawals } from './privacy-statements.ts';

type StoredHistory = {
  readonly certificates: readonly SignedCertificate[];
  readonly close: readonly CloseRelease[];
  /** The date of restored data, until a steward has confirmed that it has all later withdrawals. */
  readonly unsettledSinceMs?: number | undefined;
};

/** Reads what `LocalRecords.lookUp` returns from the open stored data. */
export async function storedHistory(
  run: string | null,
  stores: Omit<Stores, 'log'> & { readonly log: AuditLog },
): Promise<StoredHistory> {
  return {
    certificates: listCertificates(stores.vault),
    close: await releasesCloseToRun(run, stores),
    unsettledSinceMs: stores.records.missingWithdrawals().find(({ kind }) => kind === 'restore')?.atMs,
  };
}

/** The records of this computer that are consulted and written when a model leaves. */
export type LocalRecords = {
  readonly log: AuditLog;
  /** True if the user has decided to pass a model on although the stored data is locked, so that it cannot be checked. */
  readonly allowsUnchecked?: boolean;
  /** True if the user has decided to pass a model on although it learned from data that has since been withdrawn. */
  readonly allowsWithdrawn?: boolean;
  /** True if the user has decided to export a model although its test showed that it is not usable. */
  readonly allowsUnusable?: boolean;
  /** Reconciles the log with the stored data, if that can be opened. */
  readonly reconcile?: (run: string) => Promise<void>;
  /** Returns all withdrawal certificates and the released models that are close to a run's, or null while the stored data is locked. */
  readonly lookUp: (run: string | null) => Promise<StoredHistory | null>;
};

/**
 * Returns the certificates that list an adapter or one of its ancestors as having learned from withdrawn data. A certificate lists runs
 * by name and their adapters by hash. The hash is used only where the lineage names no run, because a retrained adapter has the same hash
 * if the withdrawn rows were all test rows.
 */
export function certificatesConcerning(
  adapter: string,
  lineage: Lineage,
  signed: readonly SignedCertificate[],
): readonly Certificate[] {
  const runs = new Set(lineage.flatMap(({ run }) => run ?? []));
  const hashes = lineage.flatMap(({ run }, place) => {
    if (run !== undefined) return [];
    return place === 0 ? storedAdapterHash(adapter) : (parentHashOf(lineage[place - 1]?.from) ?? []);
  });
  const isInLineage = (model: string): boolean => hashes.some((hash) => model.startsWith(hash));
  return signed
    .map(({ certificate }) => certificate)
    .filter(({ notUndone }) => notUndone.some(({ run, models }) => runs.has(run) || models.some(isInLineage)));
}

/**
 * Returns the certificate ids of the withdrawals in the audit log, or null if the log shows that this computer holds no withdrawal
 * certificates. Pruning the log never removes its newest withdrawal.
 */
async function loggedWithdrawals(log: AuditLog): Promise<readonly string[] | null> {
  return await log.use(async (chain) => {
    const certificates: string[] = [];
    let mayBeStored = false;
    for (const { event } of await chain.history()) {
      const isWithdrawal = event.action === 'records.withdrawn';
      // A restored backup may contain withdrawal certificates that this audit log does not mention.
      const isRestored = event.action === 'data.restored' || event.counts?.['unknownSinceMs'] !== undefined;
      mayBeStored ||= isWithdrawal || isRestored || (event.counts?.['withdrawals'] ?? 0) > 0;
      if (isWithdrawal) certificates.push(...[event.ids?.['certificate'] ?? []].flat());
    }
    // If old entries were pruned, one of them may have recorded the restoration of a backup, so certificates may exist.
    const [first] = await chain.entries({ limit: 1 });
    return mayBeStored || (first?.index ?? 1) > 1 ? certificates : null;
  });
}

/** Returns the releases of other runs. Only a run on a registered dataset has a name, and can be compared with them. */
const otherReleases = async (log: AuditLog, run: string | undefined) =>
  run === undefined ? [] : (await loggedReleases(log)).filter((one) => one.run !== auditName(run));

/** Returns true if a withdrawal could affect this training. Withdrawals do not apply to plain files or to the samples. */
const mayHaveRegisteredData = ({ kind, datasets }: Training): boolean =>
  kind === 'unknown' || datasets.some((one) => one.kind === 'registered' || one.kind === 'hospitals');

type History = {
  readonly withdrawals: Withdrawals;
  readonly close: readonly CloseRelease[] | null;
  /** True if the audit log shows a released model of another run that may list words. */
  readonly hasOtherWordList: boolean;
  readonly unsettledSinceMs?: number | undefined;
};

/**
 * Returns the withdrawals that affect an adapter. The stored data is opened only if necessary, because that may require a passphrase.
 * @param isCompared True to find the released models that are close to this one too. `close` is null if the stored data was locked.
 */
export async function historyOf(
  adapter: string,
  lineage: Lineage,
  records: LocalRecords,
  isCompared = false,
): Promise<History> {
  const { run } = lineage[0];
  const registered = lineage.find((training) => training.run !== undefined)?.run;
  if (registered !== undefined) await records.reconcile?.(registered);
  const logged = lineage.some(mayHaveRegisteredData) ? await loggedWithdrawals(records.log) : null;
  const others = isCompared ? await otherReleases(records.log, run) : [];
  const hasOthers = others.length > 0;
  const hasOtherWordList = others.some(({ listsWords }) => listsWords !== 0);
  const stored = logged !== null || hasOthers ? await records.lookUp(hasOthers ? (run ?? null) : null) : null;
  if (stored === null)
    return {
      withdrawals: { certificates: logged ?? [], isChecked: logged === null },
      close: hasOthers ? null : [],
      hasOtherWordList,
    };
  const certificates = certificatesConcerning(adapter, lineage, stored.certificates).map(({ id }) => id);
  const { close, unsettledSinceMs } = stored;
  return { withdrawals: { certificates, isChecked: true }, close, hasOtherWordList, unsettledSinceMs };
}

type Descendant = { readonly kind: 'run' | 'study'; readonly id: string; readonly rounds: number };

/** Writes one entry for each ancestor that learned from a registered dataset. registry/descendants.ts reads them. */
export async function logAncestors(log: AuditLog, { kind, id, rounds }: Descendant, parents: Lineage): Promise<void> {
  for (const ancestor of parents.flatMap(({ run }) => auditName(run ?? '') || []))
    await log.append({
      action: 'adapter.continued',
      role: 'researcher',
      outcome: 'done',
      object: { kind, id },
      ids: { ancestor },
      counts: { rounds },
    });
}
