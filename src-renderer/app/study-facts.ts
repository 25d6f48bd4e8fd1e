// Pure helpers that derive facts from the list of studies, such as which one is current and the overall state of the network
// connection.

import {
  outsideHoursCode,
  padWantedCode,
  type OfficeRecord,
  type StudyState,
  type StudyView,
} from '../../src-main/contract/index.ts';

const takingPart: ReadonlySet<StudyState> = new Set(['running', 'paused', 'failed']);

export const isTakingPart = ({ state }: StudyView): boolean => takingPart.has(state);

const trainingPhases: ReadonlySet<StudyView['progress']['phase']> = new Set([
  'training',
  'computing-states',
  'sending-states',
]);

/** Returns true if this computer is computing for the study rather than waiting for others, unless it only validates. */
export const isTrainingHere = ({ isRunning, isComparing, progress, validates }: StudyView): boolean =>
  isRunning &&
  !validates &&
  progress.link.failure?.code !== outsideHoursCode &&
  progress.link.failure?.code !== padWantedCode &&
  (isComparing || progress.work !== undefined || trainingPhases.has(progress.phase));

/** Returns an ongoing study, or else one that finished since the app was launched. Returns null if there is none. */
export function currentStudy(studies: readonly StudyView[], startedAtMs: number | null): StudyView | null {
  const order: readonly StudyState[] = ['running', 'failed', 'paused'];
  for (const wanted of order) {
    const found = studies.find(({ state }) => state === wanted);
    if (found !== undefined) return found;
  }
  if (startedAtMs === null) return null;
  return studies.find(({ state, progress }) => state === 'finished' && progress.phaseSinceMs >= startedAtMs) ?? null;
}

export type ConnectionSummary =
  | { readonly state: 'closed' | 'opening' }
  | { readonly state: 'open' | 'openSimulated'; readonly servers: number }
  | { readonly state: 'failed'; readonly atMs: number };

/**
 * Combines the network connections of all studies into one state. A refused server takes precedence over everything else, and a simulated
 * server over an attested one.
 */
export function connectionSummaryOf(
  studies: readonly StudyView[],
  offices: readonly OfficeRecord[] = [],
): ConnectionSummary {
  const active = studies.filter(isTakingPart);
  const refused = active.filter(({ progress }) => progress.link.state === 'refused');
  if (refused.length > 0)
    return { state: 'failed', atMs: Math.max(...refused.map(({ progress }) => progress.refusal?.atMs ?? 0)) };
  const open = active.filter(({ progress }) => progress.link.state === 'open');
  const run = offices.flatMap(({ state, study, serving }) =>
    (state === 'connected' || serving?.state === 'listening') && study !== null ? [study] : [],
  );
  const servers = new Set([...open, ...run].map(({ server }) => server)).size;
  if (open.some(({ progress }) => progress.proof?.class === 'simulated') || run.some(({ isSimulated }) => isSimulated))
    return { state: 'openSimulated', servers };
  if (servers > 0) return { state: 'open', servers };
  return { state: active.some(({ progress }) => progress.link.state === 'checking') ? 'opening' : 'closed' };
}

/**
 * Returns the study that the menus and the Trust page act on: the one on screen, or else one whose server was refused, or else another
 * active or previously checked one.
 */
export function chosenStudy(studies: readonly StudyView[], shownId: string | null): StudyView | null {
  const shown = studies.find(({ id }) => id === shownId);
  const active = studies.filter(isTakingPart);
  return (
    shown ??
    active.find(({ progress }) => progress.link.state === 'refused') ??
    active.find(({ progress }) => progress.link.state === 'open') ??
    active[0] ??
    studies.find(({ progress }) => progress.proof !== null) ??
    null
  );
}

/**
 * Returns the error code for a refused attestation. It is based on the verifier's code in a few special cases, and otherwise on the check
 * that failed.
 */
export function refusalCode({ code, checks }: NonNullable<StudyView['progress']['refusal']>): string {
  if (code === 'simulated-not-allowed') return 'server-simulated';
  if (code.startsWith('crl-')) return 'server-revocation-list';
  if (code.startsWith('policy-')) return 'policy-refused';
  const failed = checks.find(({ verdict }) => verdict === 'failed');
  return failed === undefined ? 'attestation-refused' : `server-${failed.id}`;
}
