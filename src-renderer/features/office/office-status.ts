// Computes a study's two-line status for the study office, as i18n keys under `office.status` with their arguments.

import { needsAllHospitals, pendingCount, type OfficeRecord } from '../../../src-main/contract/index.ts';
import type { StatusTone } from '../../components/status-line.tsx';

export type OfficeSentence =
  | {
      readonly key:
        | 'connecting'
        | 'offline'
        | 'proxyLogin'
        | 'seenBefore'
        | 'sendFirst'
        | 'stopped'
        | 'notBegun'
        | 'diskFull'
        | 'noDeadline'
        | 'needsAll'
        | 'retries';
    }
  | { readonly key: 'busy' | 'paused'; readonly round: number; readonly rounds: number }
  | { readonly key: 'finished'; readonly round: number }
  | { readonly key: 'waits'; readonly round: number; readonly rounds: number; readonly names: readonly string[] }
  | { readonly key: 'since'; readonly atMs: number }
  | { readonly key: 'goesOn'; readonly atMs: number; readonly minimum: number };

type OfficeStatus = {
  readonly tone: StatusTone;
  readonly first: OfficeSentence;
  readonly second: readonly OfficeSentence[];
};

/** Returns true if the office's key needs its passphrase, which may also have been changed on the command line. */
export const isLocked = ({ state, failure }: Pick<OfficeRecord, 'state' | 'failure'>): boolean =>
  state === 'failed' && (failure?.code === 'office-locked' || failure?.code === 'passphrase-wrong');

/** Returns the one-word state shown in the list of studies and in the page header. */
export function officeState({ state, view }: Pick<OfficeRecord, 'state' | 'view'>) {
  if (state === 'connected' && view?.state === 'finished' && pendingCount(view.counts)) return 'running';
  return state === 'connected' && view !== null ? view.state : state;
}

export function officeStatus({ state, sinceMs, study, view, failure }: OfficeRecord): OfficeStatus {
  if (state === 'offline')
    return {
      tone: 'offline',
      first: { key: failure?.code === 'proxy-login' ? 'proxyLogin' : 'offline' },
      second: [
        { key: 'since', atMs: sinceMs },
        { key: view === null ? 'sendFirst' : 'seenBefore' },
        { key: 'retries' },
      ],
    };
  if (state === 'stopped') return { tone: 'paused', first: { key: 'stopped' }, second: [] };
  if (view === null) return { tone: 'preparing', first: { key: 'connecting' }, second: [] };
  const { round, rounds, deadline, minimum } = view;
  const since = { key: 'since', atMs: Date.parse(view.waitingSince) } as const;
  if (view.state === 'finished')
    return { tone: 'finished', first: { key: 'finished', round: view.completed.at(-1)?.round ?? rounds }, second: [] };
  if (view.trouble !== null)
    return {
      tone: 'broken',
      first: { key: 'diskFull' },
      second: [{ key: 'since', atMs: Date.parse(view.trouble.since) }],
    };
  if (view.state === 'paused') return { tone: 'paused', first: { key: 'paused', round, rounds }, second: [] };
  if (view.state === 'waiting') return { tone: 'idle', first: { key: 'notBegun' }, second: [since] };
  const names = view.hospitals.flatMap(({ hospital, isAwaited }) => (isAwaited ? [hospital] : []));
  if (names.length === 0) return { tone: 'onTime', first: { key: 'busy', round, rounds }, second: [] };
  return {
    tone: 'onTime',
    first: { key: 'waits', round, rounds, names },
    second: [
      since,
      study !== null && needsAllHospitals(study.terms)
        ? { key: 'needsAll' }
        : deadline === null
          ? { key: 'noDeadline' }
          : { key: 'goesOn', atMs: Date.parse(deadline), minimum },
    ],
  };
}
