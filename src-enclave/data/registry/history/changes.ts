// Describes the changes to the stored data that a restore must not undo. The same function applies a change when it is made and when it is
// recovered from the audit log, so it must be safe to apply twice, and to stored data that lacks the datasets or runs that it names.
//
// To protect another kind of state, add a field to `changeSchema`, handle it in `applyChange` and `snapshotOf`, and write it with
// `recordChange`. An old snapshot can be applied to newer data, so a decision that can be reversed must carry its date, and the later one
// must win.

import { z } from 'zod';
import { datasetUseSchema } from '../../../common/schemas/datasets/dataset.ts';
import {
  certificateSchema,
  retrainingSchema,
  signedCertificateSchema,
} from '../../../common/schemas/datasets/records.ts';
import type { AuditEntry } from '../../../security/ledger/read-chain.ts';
import type { Vault } from '../../../security/storage/vault.ts';
import { keepCertificate, listCertificates, signCertificate, type Signer } from '../certificates.ts';
import { DatasetRegistry, type RegisteredVersion } from '../datasets.ts';
import { Records } from '../records.ts';
import { shortHash } from '../../../security/storage/person-key.ts';
import { type Entry, packHashes, registerItemSchema } from '../consent/register-content.ts';
import { storedItems, storeItems } from '../consent/register-store.ts';
import { recordSkippedRows, storedUse } from '../consent/run-rows.ts';
import {
  fileKeySchema,
  letterStatesSchema,
  lettersSnapshot,
  markFileRemoved,
  storeLetterStates,
} from '../additions/letter-states.ts';
import { consentOfRun, keepRunConsent } from '../consent/run-consent.ts';
import { runConsentSchema } from '../../../common/schemas/datasets/consent-share.ts';
import { datedReadingSchema, storedReadings, storeReadings } from '../consent-sources/kept-consent.ts';
import { storedSums, storedSumSchema, storeSum } from './stored-sums.ts';

const list = <Item extends z.ZodType>(item: Item) => z.array(item).readonly();

/** A withdrawal as it was logged before the register existed. `people` are keyed hashes. An empty `dataset` means all datasets. */
const exclusionSchema = z.object({
  dataset: z.string(),
  people: list(z.string()),
  atMs: z.number(),
  certificate: z.string(),
});
const markSchema = z.object({ kind: z.string(), mark: z.number() });
/** The versions' times distinguish an erased dataset from a later one of the same name. */
const erasureSchema = z.object({
  dataset: z.string(),
  versions: list(z.object({ version: z.int(), createdAtMs: z.number() })),
  marks: list(markSchema),
});
const useStateSchema = z.object({
  folder: z.string().nullable(),
  endedAtMs: z.number().nullable(),
  secrets: z.enum(['kept', 'due', 'deleted']),
});
const useSchema = datasetUseSchema.extend({
  ...useStateSchema.shape,
  dataset: z.string(),
  content: z.string(),
  again: retrainingSchema.nullable(),
  consent: runConsentSchema.optional(),
  /** The positions of the rows that the run never read. */
  skipped: list(z.int()).nullish(),
});
const stopSchema = z.object({ run: z.string(), certificate: z.string() });

export const changeSchema = z
  .strictObject({
    register: list(registerItemSchema),
    readings: list(datedReadingSchema),
    excluded: list(exclusionSchema),
    letters: list(letterStatesSchema),
    removedFiles: list(fileKeySchema),
    erased: list(erasureSchema),
    withdrawnPermissions: list(z.object({ id: z.string(), atMs: z.number() })),
    uses: list(useSchema),
    stopped: list(stopSchema),
    sums: list(storedSumSchema),
    /** The runs whose DP noise keys must be deleted. */
    secretsDue: list(z.string()),
    /** A certificate that is signed together with the position of this change's audit entry. */
    issued: certificateSchema.omit({ audit: true }),
    certificates: list(signedCertificateSchema),
    /** The ID of a missing withdrawal that a steward has dealt with (missing-withdrawals.ts). */
    settled: z.string(),
  })
  .partial();
export type Change = z.infer<typeof changeSchema>;
type Erasure = z.infer<typeof erasureSchema>;
type Use = z.infer<typeof useSchema>;

/** Call it inside a transaction. Files are deleted afterwards, by `eraseRemoved` and `deleteDueSecrets`. */
export function applyChange(vault: Vault, change: Change, entry: AuditEntry, signer: Signer): void {
  const { database } = vault;
  const datasets = new DatasetRegistry(vault);
  const records = new Records(vault);
  storeItems(vault, change.register ?? change.excluded?.map(entryOfExclusion) ?? []);
  storeReadings(vault, change.readings);
  for (const erasure of change.erased ?? []) applyErasure(vault, datasets, erasure);
  for (const states of change.letters ?? []) storeLetterStates(vault, states);
  for (const file of change.removedFiles ?? []) markFileRemoved(vault, file);
  for (const { id, atMs } of change.withdrawnPermissions ?? [])
    if (records.find(id)?.kind === 'consent') records.withdrawConsent(id, atMs);
  for (const use of change.uses ?? []) applyUse(vault, datasets, use);
  for (const { run, certificate } of change.stopped ?? []) datasets.stopRun(run, certificate);
  for (const sum of change.sums ?? []) storeSum(vault, sum);
  for (const run of change.secretsDue ?? []) datasets.setSecrets(run, 'due');
  for (const signed of change.certificates ?? []) keepCertificate(vault, signed, 'ignore');
  if (change.issued) keepCertificate(vault, signCertificate(change.issued, entry, signer), 'replace');
  if (change.settled !== undefined) database.run('delete from missing_withdrawal where id = ?', [change.settled]);
}

const entryOfExclusion = ({ dataset, people, atMs, certificate }: z.infer<typeof exclusionSchema>): Entry => ({
  kind: 'entry',
  decision: 'refused',
  source: { kind: 'withdrawal' },
  scope: dataset === '' ? { kind: 'all', foundIn: [] } : { kind: 'dataset', dataset },
  decidedAtMs: null,
  untilMs: null,
  recordedAtMs: atMs,
  certificate,
  patients: packHashes(people.map(shortHash)),
});

function applyErasure({ database }: Vault, datasets: DatasetRegistry, { dataset, versions, marks }: Erasure): void {
  for (const { kind, mark } of marks)
    database.run('insert or ignore into erased_mark values (?, ?, ?)', [dataset, kind, mark]);
  const isStored = versions.some(({ version, createdAtMs }) => {
    const found = datasets.find(dataset, version);
    return found?.card.createdAtMs === createdAtMs && found.state !== 'removed';
  });
  if (isStored) datasets.remove(dataset);
}

/** A run on a version that the stored data lacks cannot be registered, and is found by lost-runs.ts instead. */
function applyUse(vault: Vault, datasets: DatasetRegistry, use: Use): void {
  const { run, dataset, endedAtMs, secrets } = use;
  if (datasets.find(dataset, use.version)?.card.contentSha256 !== use.content) return;
  // A finished run keeps its stored folder, which a restore may have moved.
  if (endedAtMs === null || datasets.placeOf(run)?.hasEnded !== true) datasets.recordUse(dataset, use);
  if (use.skipped) recordSkippedRows(vault, run, use, use.skipped);
  if (use.consent) keepRunConsent(vault, use, use.consent);
  for (const round of [use.firstRound, use.lastRound]) if (round !== null) datasets.recordRoundBegun(run, round);
  for (const { round, sha256 } of use.models) datasets.recordRound(run, round, sha256);
  if (endedAtMs !== null) datasets.endUse(run, endedAtMs);
  if (secrets !== 'kept') datasets.setSecrets(run, secrets);
}

export function erasureOf({ database }: Vault, dataset: string, versions: readonly RegisteredVersion[]): Erasure {
  return {
    dataset,
    versions: versions.map(({ card: { version, createdAtMs } }) => ({ version, createdAtMs })),
    marks: database.all('select kind, mark from erased_mark where dataset = ?', [dataset], markSchema),
  };
}

/** Returns the change by which a run starts or resumes. The rounds of a resumed run are kept. */
export function begunUse(use: Omit<Use, 'firstRound' | 'lastRound' | 'models' | 'endedAtMs' | 'secrets'>): Change {
  return { uses: [{ ...use, firstRound: null, lastRound: null, models: [], endedAtMs: null, secrets: 'kept' }] };
}

/** Returns the uses of a dataset by one run, or by all runs. */
export function recordedUses(vault: Vault, dataset: string, run?: string): readonly Use[] {
  const datasets = new DatasetRegistry(vault);
  const sql =
    'select folder, ended_at_ms as endedAtMs, secrets from dataset_use where run = ? and dataset = ? and version = ?';
  return datasets
    .usesOf(dataset)
    .filter((use) => run === undefined || use.run === run)
    .flatMap((use) => {
      const state = vault.database.one(sql, [use.run, dataset, use.version], useStateSchema);
      const consent = consentOfRun(vault, { ...use, dataset });
      const content = datasets.version(dataset, use.version).card.contentSha256;
      const skipped = storedUse(vault, use.run, { dataset, version: use.version })?.skipped;
      return state === null
        ? []
        : {
            ...use,
            ...state,
            ...(consent && { consent }),
            dataset,
            content,
            skipped,
            again: datasets.retrainedBy(use.run),
          };
    });
}

/** Returns one change that brings any older copy of the stored data up to date. */
export function snapshotOf(vault: Vault) {
  const { database } = vault;
  const datasets = new DatasetRegistry(vault);
  return {
    register: storedItems(vault),
    readings: storedReadings(vault),
    ...lettersSnapshot(vault),
    erased: datasets.names().flatMap((name) => {
      const removed = datasets.versionsOf(name).filter(({ state }) => state === 'removed');
      return removed.length === 0 ? [] : erasureOf(vault, name, removed);
    }),
    withdrawnPermissions: new Records(vault)
      .list('consent')
      .flatMap(({ id, withdrawnAtMs }) => (withdrawnAtMs === null ? [] : { id, atMs: withdrawnAtMs })),
    uses: datasets.names().flatMap((name) => recordedUses(vault, name)),
    stopped: database.all(
      'select run, stopped_by as certificate from dataset_use where stopped_by is not null',
      [],
      stopSchema,
    ),
    sums: storedSums(vault),
    certificates: listCertificates(vault),
  } satisfies Change;
}
