// Renders a hospital's account in one sentence: what it is doing or waiting for, since when, and what happens at the deadline.

import {
  allRoundsAreComplete,
  describeShortage,
  describeWait,
  isoTime,
  waitsForAll,
} from '../../federation/coordinators/coordinator-status.ts';
import type { Deadline } from '../../common/schemas/study/account/account-types.ts';
import { accountOf } from '../../common/schemas/study/account/study-account.ts';
import { decodeTerms, type InvitationBody } from '../../common/schemas/study/study.ts';
import type { StudyProgress } from '../../common/schemas/study/study-record.ts';
import { accountMessages, sayEnding, sayOwnRows } from '../../common/i18n/account-messages.ts';
import { sayCountStatus } from '../../common/i18n/count-messages.ts';
import { hospitalNameIn, withHospitalNames } from '../../common/i18n/hospital-names.ts';

export type StudyPlace = Pick<InvitationBody, 'hospital' | 'terms' | 'validates'>;

const activities = {
  readingTexts: 'reading its texts with the model',
  fittingLinear: 'fitting the linear models with the other hospitals',
  choosingModel: 'comparing models on the validation sets with the other hospitals',
  validating: 'evaluating the model on its validation set',
  testing: 'evaluating the final model',
  writingResponses: 'generating responses to test the final model',
  trainingLocalOnly: 'training and testing a local-only model for comparison',
};

function describeDeadline(deadline: Deadline): string {
  if (deadline.kind === 'needs-all') return waitsForAll;
  return deadline.kind === 'at'
    ? `at ${isoTime(deadline.atMs)} the round will end without the missing hospitals if at least ${deadline.minimum} have contributed`
    : 'there is no deadline, so the round ends when all hospitals have contributed';
}

export function describeStanding(progress: StudyProgress, { hospital: id, terms, validates }: StudyPlace): string {
  const account = accountOf({ party: 'hospital', terms, validates, progress });
  const { link, phaseSinceMs, step, steps } = progress;
  const [cause, { rounds, deadline }] = [withHospitalNames(terms, account.cause), account];
  const [hospital, ending, { mode }] = [hospitalNameIn(terms, id), sayEnding(account, 'en'), decodeTerms(terms)];
  const place = `Round ${rounds.current} of ${rounds.planned}`;
  const since = `since ${isoTime(phaseSinceMs)}`;
  const part = steps > 0 ? `, step ${step} of ${steps}` : '';
  switch (cause.kind) {
    case 'left':
      return [`${hospital} has left the study.`, ...(validates ? [] : sayOwnRows(account, 'en')), ...ending].join(' ');
    case 'ended':
      return ending[0] ?? `${allRoundsAreComplete(rounds.done)}; ${hospital} has finished.`;
    case 'work':
      return `${hospital} has been ${activities[cause.work.activity]} since ${isoTime(cause.work.sinceMs)}.`;
    case 'offline':
    case 'outside-hours':
    case 'pad-wanted':
      return `${hospital} has been offline since ${isoTime(link.sinceMs)}: ${link.failure?.detail} Cloister will reconnect automatically, and no progress is lost.`;
    case 'members-code':
      return `${hospital} is waiting for its user to confirm the members’ code.`;
    case 'members-awaited':
      return `${hospital} is waiting for these known hospitals to join: ${cause.hospitals.join(', ')}.`;
    case 'office-pause':
      return `${accountMessages.en.paused} ${accountMessages.en.pausedNext}`;
    case 'too-few':
      return describeShortage(cause.shortage);
    case 'count':
      return [...ending, sayCountStatus(cause.count, 'en')].join(' ');
    case 'awaits-model':
      return `${hospital} tests the model as soon as the server provides it.`;
    case 'testing':
      return [...ending, `${hospital} is about to test the final model.`].join(' ');
    case 'waits':
      return `${rounds.current === 0 ? '' : `${place}: `}${hospital} has been waiting ${describeWait({ ...cause, deadlineMs: deadline.kind === 'at' ? deadline.atMs : null }, deadline.kind === 'needs-all')}`;
    case 'training':
    case 'quiet':
      return mode === 'steps'
        ? `${place}${part}: ${hospital} has been training with the other hospitals ${since}.`
        : `${place}${part}: ${hospital} has been training locally ${since}; ${describeDeadline(deadline)}.`;
    case 'computing-states':
      return `${hospital} is computing hidden states with the model’s first layers: part ${step} of ${steps}.`;
    case 'sending-states':
      return `${hospital} is sending its encrypted hidden states: part ${step} of ${steps}.`;
    case 'server-training':
      return `${place}${part}: the server is training on the hospitals’ hidden states.`;
    case 'waiting-result':
      return mode !== 'split'
        ? `${place}: ${hospital} has finished local training and has been waiting for the server and the other hospitals ${since}; ${describeDeadline(deadline)}.`
        : `${hospital} has sent its hidden states and is waiting for the other hospitals.`;
    case 'waiting-round':
      return rounds.current === 0
        ? `${hospital} is connected and has been waiting ${since} for the server to start a round.`
        : `${place} is complete; ${hospital} has been waiting ${since} for the server to continue.`;
    default:
      // The remaining causes are about a process that is not connected yet, or arise only in the app.
      return `${hospital} has been connecting to the server and checking its ${terms.unattested ? 'identity' : 'attestation'} since ${isoTime(link.sinceMs)}.`;
  }
}
