// Describes in one sentence what the server of a split study is doing or waiting for.

import { allRoundsAreComplete, describeDeadline, isoTime, listOf } from '../coordinators/coordinator-status.ts';

export type ServerLayersStatus = {
  /** `partners` are the hospitals that have not withdrawn. `ready` are those whose hidden states have all arrived. */
  readonly partners: readonly string[];
  readonly ready: readonly string[];
  /** The hospitals whose data the current round trains on. Null if no round is being trained. */
  readonly trained: readonly string[] | null;
  readonly minimum: number;
  readonly sinceMs: number | null;
  /** When training will begin without the missing hospitals. Null if there is no deadline, or if no hospital has connected yet. */
  readonly deadlineMs: number | null;
  readonly nowMs: number;
  readonly round: number;
  readonly rounds: number;
};

export function describeServerLayers(place: ServerLayersStatus): string {
  const { partners, ready, trained, minimum, sinceMs, deadlineMs, nowMs, round, rounds } = place;
  const roundNow = `Round ${round} of ${rounds}`;
  if (partners.length < minimum)
    return `Only ${partners.length} ${partners.length === 1 ? 'hospital remains' : 'hospitals remain'} and the study needs ${minimum}, so ${roundNow.toLowerCase()} is cancelled.`;
  if (trained !== null && trained.length > 0) {
    const later = partners.filter((hospital) => !trained.includes(hospital));
    const [next, missing] = [true, false].map((isHere) => later.filter((one) => ready.includes(one) === isHere));
    return [
      `${roundNow}: training on the hidden states of ${listOf(trained)}`,
      ...(next?.length ? [`${listOf(next)} will be included from the next round`] : []),
      ...(missing?.length ? [`${listOf(missing)} can still send hidden states for later rounds`] : []),
    ]
      .join('; ')
      .concat('.');
  }
  const missing = partners.filter((hospital) => !ready.includes(hospital));
  if (missing.length === 0) return `${roundNow}: all hidden states have arrived, so training begins now.`;
  const waiting = `Waiting for the hidden states of ${listOf(missing)}`;
  if (sinceMs === null) return `${waiting}; no hospital has connected yet.`;
  const since = `${waiting} since ${isoTime(sinceMs)}`;
  if (deadlineMs === null)
    return `${since}; there is no deadline, so training begins when all hidden states have arrived.`;
  const counted = `${ready.length} of ${partners.length} hospitals have sent hidden states (minimum ${minimum})`;
  const words = { next: 'training begins', done: 'sent hidden states' };
  return `${since}; ${describeDeadline({ deadlineMs, nowMs, counted, lacking: minimum - ready.length }, words)}`;
}

/** Returns the status of a server that has finished training and keeps the model for inference. */
export function describeKeptModel(rounds: number, asking: readonly string[]): string {
  const whose = asking.length === 0 ? '' : ` from ${listOf(asking)}`;
  return `${allRoundsAreComplete(rounds)}. The model stays on the server and answers queries${whose}.`;
}
