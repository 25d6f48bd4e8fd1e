// Describes a hospital's status in one sentence: what it is doing or waiting for, since when, and what happens at the deadline.

import {
  allRoundsAreComplete,
  describeShortage,
  describeWait,
  isoTime,
  waitsForAll,
} from '../../federation/coordinators/coordinator-status.ts';
import { decodeTerms, type InvitationBody } from '../../common/schemas/study/study.ts';
import type { StudyProgress } from '../../common/schemas/study/study-record.ts';
import { needsAllHospitals } from '../../common/schemas/study/contributors.ts';
import { outsideHoursCode } from '../../common/schemas/study/training-hours.ts';
import { countAwaited } from '../../common/schemas/study/counts.ts';
import { sayCountStatus } from '../../common/i18n/count-messages.ts';
import { hospitalNameIn, withHospitalNames } from '../../common/i18n/hospital-names.ts';

export type StudyPlace = Pick<InvitationBody, 'hospital' | 'terms'>;

const activities = {
  readingTexts: 'reading its texts with the model',
  fittingLinear: 'fitting the linear models with the other hospitals',
  choosingModel: 'comparing models on the validation sets with the other hospitals',
  validating: 'evaluating the model on its validation set',
  testing: 'evaluating the final model',
  trainingLocalOnly: 'training and testing a local-only model for comparison',
};

export function describeStanding(progress: StudyProgress, { hospital: id, terms }: StudyPlace): string {
  const { link, phase, phaseSinceMs, round, step, steps, deadlineMs, waiting, counts, work } = withHospitalNames(
    terms,
    progress,
  );
  const hospital = hospitalNameIn(terms, id);
  if (phase === 'finished') return `${allRoundsAreComplete(round, terms.rounds)}; ${hospital} has finished.`;
  if (work !== undefined) return `${hospital} has been ${activities[work.activity]} since ${isoTime(work.sinceMs)}.`;
  const { mode } = decodeTerms(terms);
  const hasTrained = phase === 'training' && mode !== 'steps' && steps > 0 && step === steps;
  // Local computation continues without a connection.
  const isWorking = phase === 'computing-states' || (phase === 'training' && !hasTrained);
  if (link.state === 'offline' && (!isWorking || link.failure?.code === outsideHoursCode))
    return `${hospital} has been offline since ${isoTime(link.sinceMs)}: ${link.failure?.detail} Cloister will reconnect automatically, and no progress is lost.`;
  if (phase === 'idle' || (link.state === 'checking' && !isWorking))
    return `${hospital} has been connecting to the server and checking its ${terms.unattested ? 'identity' : 'attestation'} since ${isoTime(link.sinceMs)}.`;
  if (progress.members?.state === 'asked') return `${hospital} is waiting for its user to confirm the members’ code.`;
  const count = countAwaited(counts);
  if (count !== undefined) return sayCountStatus(count, 'en');
  const place = `Round ${round} of ${terms.rounds}`;
  if (waiting?.shortage) return describeShortage(waiting.shortage);
  if (waiting !== null && phase !== 'computing-states' && phase !== 'sending-states')
    return `${round === 0 ? '' : `${place}: `}${hospital} has been waiting ${describeWait(waiting, terms)}`;
  const since = `since ${isoTime(phaseSinceMs)}`;
  const part = steps > 0 ? `, step ${step} of ${steps}` : '';
  const atDeadline = needsAllHospitals(terms)
    ? waitsForAll
    : deadlineMs === null
      ? 'there is no deadline, so the round ends when all hospitals have contributed'
      : `at ${isoTime(deadlineMs)} the round will end without the missing hospitals if at least ${terms.minimumHospitals} have contributed`;
  switch (hasTrained ? 'waiting-result' : phase) {
    case 'training':
      return mode === 'steps'
        ? `${place}${part}: ${hospital} has been training with the other hospitals ${since}.`
        : `${place}${part}: ${hospital} has been training locally ${since}; ${atDeadline}.`;
    case 'computing-states':
      return `${hospital} is computing hidden states with the model’s first layers: part ${step} of ${steps}.`;
    case 'sending-states':
      return `${hospital} is sending its encrypted hidden states: part ${step} of ${steps}.`;
    case 'server-training':
      return `${place}${part}: the server is training on the hospitals’ hidden states.`;
    case 'waiting-result':
      return mode !== 'split'
        ? `${place}: ${hospital} has finished local training and has been waiting for the server and the other hospitals ${since}; ${atDeadline}.`
        : `${hospital} has sent its hidden states and is waiting for the other hospitals.`;
    case 'preparing':
    case 'waiting-round':
      return round === 0
        ? `${hospital} is connected and has been waiting ${since} for the server to start a round.`
        : `${place} is complete; ${hospital} has been waiting ${since} for the server to continue.`;
  }
}
