// What the boundary bar says of both sides of the gate: what is inside, what left. Pure; the words are given as keys.

import type {
  Dataset,
  DatasetEntry,
  Egress,
  EnclaveStatus,
  RunSummary,
  StudyView,
} from '../../../src-main/contract/index.ts';
import { rowsOfRun } from '../../app/run-facts.ts';
import { isTrainingHere } from '../../app/study-facts.ts';
import { rowsIn } from '../data/dataset-facts.ts';

type ProcessState = EnclaveStatus['state'] | 'working' | 'unknown';

/** The state of the isolated process in a word: `working` when a run is on or a study trains here. */
export function processState(
  enclave: EnclaveStatus | null,
  runs: readonly RunSummary[] | null,
  isConnected: boolean,
  studies: readonly StudyView[] = [],
): ProcessState {
  if (enclave === null || !isConnected) return 'unknown';
  const isWorking =
    studies.some(isTrainingHere) ||
    (runs ?? []).some(({ state }) => state === 'running' || state === 'preparing' || state === 'pausing');
  return enclave.state === 'ready' && isWorking ? 'working' : enclave.state;
}

type InsideWords =
  | { readonly kind: 'none' }
  | { readonly kind: 'data'; readonly rows: number }
  | { readonly kind: 'own'; readonly datasets: number; readonly rows: number }
  | { readonly kind: 'training'; readonly rows: number }
  /** `rows`: null while they are read. */
  | { readonly kind: 'simulation'; readonly hospitals: number; readonly rows: number | null };

/**
 * @param run The run that the window shows or that is under way.
 * @param registered The hospital's own datasets, which count before the sample.
 */
export function insideOf(
  run: RunSummary | null,
  datasets: readonly Dataset[] | null,
  hasRuns: boolean,
  registered: readonly DatasetEntry[] = [],
): InsideWords {
  if (run?.kind === 'train' && run.rows !== null) return { kind: 'training', rows: run.rows };
  const own = registered.filter(({ state }) => state !== 'removed');
  if (own.length > 0 && (run === null || run.hospitals === 0))
    return {
      kind: 'own',
      datasets: own.length,
      rows: own.reduce((sum, dataset) => sum + rowsIn(dataset), 0),
    };
  const rows = datasets?.reduce((sum, dataset) => sum + dataset.rows, 0) ?? 0;
  if (!hasRuns || rows === 0 || run?.kind === 'train') return { kind: 'none' };
  if (run !== null && run.hospitals > 0)
    return { kind: 'simulation', hospitals: run.hospitals, rows: rowsOfRun(run, datasets) };
  return { kind: 'data', rows };
}

type OutsideWords =
  | { readonly kind: 'unknown' }
  | { readonly kind: 'nothing' }
  /** In all. `states`: text can be recovered from them by whoever opens them. */
  | { readonly kind: 'sealed' | 'states'; readonly sent: number }
  | { readonly kind: 'hub'; readonly received: number; readonly sent: number; readonly host: string };

/** Bytes that left through studies, over all starts; null where that is not known. */
export function sealedOf(egress: Egress | null): { readonly bytes: number; readonly states: number } | null {
  if (egress === null || egress.earlier === null) return null;
  const sealed = egress.sinceLaunch.filter(({ kind }) => kind !== 'hub' && kind !== 'updates');
  const sum = (rows: typeof sealed): number => rows.reduce((total, { bytesOut }) => total + bytesOut, 0);
  return {
    bytes: egress.earlier.bytesOut + sum(sealed),
    states: egress.earlier.activations + sum(sealed.filter(({ kind }) => kind === 'activations')),
  };
}

export function outsideOf(egress: Egress | null, isConnected: boolean): OutsideWords {
  const sealed = sealedOf(egress);
  if (egress === null || sealed === null || !isConnected) return { kind: 'unknown' };
  if (sealed.bytes > 0) return { kind: sealed.states > 0 ? 'states' : 'sealed', sent: sealed.bytes };
  const used = egress.sinceLaunch.filter(({ connections, bytesOut, bytesIn }) => connections + bytesOut + bytesIn > 0);
  if (used.length === 0) return { kind: 'nothing' };
  return {
    kind: 'hub',
    received: used.reduce((sum, { bytesIn }) => sum + bytesIn, 0),
    sent: used.reduce((sum, { bytesOut }) => sum + bytesOut, 0),
    host: egress.destinations.at(-1) ?? '',
  };
}
