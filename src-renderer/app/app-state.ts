// The renderer's single store, which mirrors the main process's state and holds nothing derived. Only app-sync.ts and run-sync.ts write to
// it; screens read it with selectors and derive the rest.

import { createStore, type StoreApi } from 'zustand/vanilla';
import type {
  AppInfo,
  Dataset,
  DatasetEntry,
  Egress,
  EnclaveStatus,
  FailureRecord,
  GovernanceRecord,
  ImportView,
  Job,
  ModelRecord,
  OfficeRecord,
  RunRecord,
  RunSummary,
  SettingsView,
  StudyView,
  Updates,
  VaultState,
} from '../../src-main/contract/index.ts';

export type Link = {
  readonly isConnected: boolean;
  /** The time at which the connection was last established or lost. */
  readonly sinceMs: number;
};

/** The mirrored state. A null value has not been loaded yet, except that a null `…Failure` means no error. */
export type AppState = {
  readonly link: Link;
  readonly info: AppInfo | null;
  readonly settings: SettingsView | null;
  readonly enclave: EnclaveStatus | null;
  /** The run summaries, newest first. */
  readonly runs: readonly RunSummary[] | null;
  readonly runsFailure: FailureRecord | null;
  /** The full records of the runs currently on screen, by run ID. Other records are dropped. */
  readonly records: Readonly<Record<string, RunRecord>>;
  readonly recordFailures: Readonly<Record<string, FailureRecord>>;
  readonly models: readonly ModelRecord[] | null;
  readonly modelsFailure: FailureRecord | null;
  readonly jobs: readonly Job[];
  readonly datasets: readonly Dataset[] | null;
  /** The state of the vault, which holds this hospital's encrypted data. Its contents are listed only while it is unlocked. */
  readonly vault: VaultState | null;
  readonly vaultFailure: FailureRecord | null;
  readonly registered: readonly DatasetEntry[] | null;
  /** The studies, approvals, agreements and consents that govern the use of datasets. */
  readonly governanceRecords: readonly GovernanceRecord[] | null;
  /** The imports in progress, and those signed since the window was opened. */
  readonly imports: readonly ImportView[] | null;
  readonly studies: readonly StudyView[] | null;
  readonly studiesFailure: FailureRecord | null;
  readonly offices: readonly OfficeRecord[] | null;
  readonly egress: Egress | null;
  /** The update status. It is also null if the shell cannot update the app. */
  readonly updates: Updates | null;
};

export type AppStore = StoreApi<AppState>;

export function createAppStore(nowMs: number): AppStore {
  return createStore<AppState>(() => ({
    link: { isConnected: true, sinceMs: nowMs },
    info: null,
    settings: null,
    enclave: null,
    runs: null,
    runsFailure: null,
    records: {},
    recordFailures: {},
    models: null,
    modelsFailure: null,
    jobs: [],
    datasets: null,
    vault: null,
    vaultFailure: null,
    registered: null,
    governanceRecords: null,
    imports: null,
    studies: null,
    studiesFailure: null,
    offices: null,
    egress: null,
    updates: null,
  }));
}

type Entry = { readonly id: string };

/** Returns the list with `entry` replacing the one that has the same ID, or appended if it is new. */
export function withEntry<T extends Entry>(known: readonly T[] | null, entry: T): readonly T[] {
  const entries = known ?? [];
  return entries.some(({ id }) => id === entry.id)
    ? entries.map((old) => (old.id === entry.id ? entry : old))
    : [...entries, entry];
}

export function withoutEntry<T extends Entry>(entries: readonly T[] | null, gone: string): readonly T[] | null {
  return entries?.filter(({ id }) => id !== gone) ?? null;
}

export function sortRuns(runs: Iterable<RunSummary>): readonly RunSummary[] {
  return [...runs].toSorted((a, b) => b.createdAtMs - a.createdAtMs || (a.id < b.id ? 1 : -1));
}
