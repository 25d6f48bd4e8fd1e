// Pure functions that determine what the status bar (the boundary bar) shows: the data on this computer and what has been sent over the
// network. They return i18n keys and numbers rather than text.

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

/** Returns the enclave's state, or `working` if it is ready and a model is training or predicting on this computer. */
export function processState(
  enclave: EnclaveStatus | null,
  runs: readonly RunSummary[] | null,
  isConnected: boolean,
  studies: readonly StudyView[] = [],
  isPredicting = false,
): ProcessState {
  if (enclave === null || !isConnected) return 'unknown';
  const isWorking =
    isPredicting ||
    studies.some(isTrainingHere) ||
    (runs ?? []).some(({ state }) => state === 'running' || state === 'preparing' || state === 'pausing');
  return enclave.state === 'ready' && isWorking ? 'working' : enclave.state;
}

type InsideWords =
  | { readonly kind: 'none' }
  | { readonly kind: 'data'; readonly rows: number }
  | { readonly kind: 'own'; readonly datasets: number; readonly rows: number }
  | { readonly kind: 'training'; readonly rows: number }
  /** `rows` is null while the rows are being read. */
  | { readonly kind: 'simulation'; readonly hospitals: number; readonly rows: number | null };

/**
 * Summarises the data on this computer.
 * @param run The run that is on screen or in progress.
 * @param registered The hospital's own datasets, which take precedence over the samples.
 */
export function insideOf(
  run: RunSummary | null,
  datasets: readonly Dataset[] | null,
  runs: readonly RunSummary[],
  registered: readonly DatasetEntry[] = [],
): InsideWords {
  const own = registered.filter(({ state }) => state !== 'removed');
  const isFirstWithLetters = ({ card, otherQuestions = [] }: DatasetEntry): boolean =>
    otherQuestions.every((other) => card.dataset < other);
  if (own.length > 0 && (run === null || run.kind === 'train' || run.hospitals === 0))
    return {
      kind: 'own',
      datasets: own.length,
      rows: own.filter(isFirstWithLetters).reduce((sum, dataset) => sum + rowsIn(dataset), 0),
    };
  if (run?.kind === 'train' && run.rows !== null) return { kind: 'training', rows: run.rows };
  // A test run keeps the user's file, also while another page is open.
  const tried = runs.reduce((sum, one) => sum + (one.trial === null ? 0 : (one.rows ?? 0)), 0);
  if (run === null && tried > 0) return { kind: 'training', rows: tried };
  const rows = datasets?.reduce((sum, dataset) => sum + dataset.rows, 0) ?? 0;
  if (runs.length === 0 || rows === 0 || run?.kind === 'train') return { kind: 'none' };
  if (run !== null && run.hospitals > 0)
    return { kind: 'simulation', hospitals: run.hospitals, rows: rowsOfRun(run, datasets) };
  return { kind: 'data', rows };
}

type OutsideWords =
  | { readonly kind: 'unknown' }
  | { readonly kind: 'nothing' }
  /**
   * `sent` is the total number of bytes that studies have sent. The kind is `states` if that includes hidden states, from which anyone who
   * decrypts them can recover text.
   */
  | { readonly kind: 'sealed' | 'states'; readonly sent: number }
  | { readonly kind: 'hub'; readonly received: number; readonly sent: number; readonly host: string };

/** Returns the bytes that studies have sent across all launches, in total and as hidden states. Returns null if that is not known. */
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
