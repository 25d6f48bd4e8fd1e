// Describes a hospital's status in one sentence: what it is doing or waiting for, since when, and what happens at the deadline.

import { allRoundsAreComplete, describeShortage, describeWait, isoTime } from '../../federation/coordinator-status.ts';
import type { InvitationBody } from '../../protocol/study/study.ts';
import type { StudyProgress } from '../../protocol/study/study-record.ts';
import { countAwaited } from '../../protocol/study/counts.ts';
import { sayCountStatus } from '../../protocol/words/count-words.ts';

export type StudyPlace = Pick<InvitationBody, 'hospital' | 'terms'>;

export function describeStanding(
  { link, phase, phaseSinceMs, round, step, steps, deadlineMs, waiting, counts }: StudyProgress,
  { hospital, terms }: StudyPlace,
): string {
  if (phase === 'finished') return `${allRoundsAreComplete(round)}; ${hospital} waits for nobody.`;
  const isTogether = terms.steps !== undefined;
  const hasTrained = phase === 'training' && !isTogether && steps > 0 && step === steps;
  // Local computation continues without a connection.
  const isWorking = phase === 'computing-states' || (phase === 'training' && !hasTrained);
  if (link.state === 'offline' && !isWorking)
    return `${hospital} has been offline since ${isoTime(link.sinceMs)}: ${link.failure?.detail} It tries again by itself; nothing is lost.`;
  if (phase === 'idle' || (link.state === 'checking' && !isWorking))
    return `${hospital} is connecting to the server and checking it, since ${isoTime(link.sinceMs)}.`;
  const count = countAwaited(counts);
  if (count !== undefined) return sayCountStatus(count, 'en');
  const place = `Round ${round} of ${terms.rounds}`;
  if (waiting?.shortage) return describeShortage(waiting.shortage);
  if (waiting !== null && phase !== 'computing-states' && phase !== 'sending-states')
    return `${round === 0 ? '' : `${place}: `}${hospital} waits ${describeWait(waiting)}`;
  const since = `since ${isoTime(phaseSinceMs)}`;
  const part = steps > 0 ? `, step ${step} of ${steps}` : '';
  const atDeadline =
    deadlineMs === null
      ? 'there is no deadline, the round ends when all have contributed'
      : `at ${isoTime(deadlineMs)} the round ends without those who are missing, if at least ${terms.minimumHospitals} have contributed`;
  switch (hasTrained ? 'waiting-result' : phase) {
    case 'training':
      return isTogether
        ? `${place}: ${hospital} trains together with the other hospitals ${since}${part}.`
        : `${place}: ${hospital} trains here ${since}${part}; ${atDeadline}.`;
    case 'computing-states':
      return `${hospital} computes the front layers here: part ${step} of ${steps}.`;
    case 'sending-states':
      return `${hospital} sends its hidden states, sealed: part ${step} of ${steps}.`;
    case 'server-training':
      return `${place}: the server trains on what all hospitals sent${part}.`;
    case 'waiting-result':
      return terms.recipe.split === undefined
        ? `${place}: ${hospital} has trained and waits for the server and the other hospitals ${since}; ${atDeadline}.`
        : `${hospital} has sent its hidden states and waits for the other hospitals.`;
    case 'preparing':
    case 'waiting-round':
      return round === 0
        ? `${hospital} has checked the server and waits for it to announce a round, ${since}.`
        : `${place} is combined; ${hospital} waits for the server to go on ${since}.`;
  }
}
