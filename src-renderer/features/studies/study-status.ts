// Renders a hospital's account as a two-line status: who is doing what, and then since when and what happens next. It is pure and returns
// i18n keys under `studies.status` with their arguments. study-status-line.tsx words the causes that have their texts elsewhere.

import {
  decodeTerms,
  findingOf,
  hasLearnedNothing,
  hospitalNameIn,
  type Deadline,
  type HospitalAccount,
  type StudyView,
} from '../../../src-main/contract/index.ts';
import { count, say, seconds, time, type StatusSentence, type StatusValue } from '../home/status-verdict.ts';
import type { StatusTone } from '../../components/status-line.tsx';

type StudyStatus = {
  readonly tone: StatusTone;
  /** The "On time." prefix of the first sentence, present only if the measured steps support it. */
  readonly lead?: StatusSentence;
  readonly first: StatusSentence;
  readonly second: readonly StatusSentence[];
};

const duration = (ms: number): StatusValue => seconds(ms / 1000);

const preparedSince = (sinceMs: number, nowMs: number): StatusSentence =>
  say('preparingSince', { since: time(sinceMs), sofar: duration(nowMs - sinceMs) });

const splitKeys = {
  'computing-states': 'computingStates',
  'sending-states': 'sendingStates',
  'server-training': 'serverTraining',
} as const;

export function studyStatus(study: StudyView, account: HospitalAccount, nowMs: number): StudyStatus {
  const { progress, failure } = study;
  const { cause, deadline, rounds } = account;
  const { phaseSinceMs, step, steps, lastReportMs } = progress;
  const since = { since: time(phaseSinceMs), sofar: duration(nowMs - phaseSinceMs) };
  const place = { round: count(rounds.current), rounds: count(rounds.planned) };
  const part = { ...place, step: count(step), steps: count(steps) };
  switch (cause.kind) {
    case 'invited':
      return {
        tone: 'idle',
        first: say('invited'),
        second: [say('invitedNext', { until: { kind: 'date', ms: Date.parse(study.invitedUntil) } })],
      };
    case 'left':
      return {
        tone: 'idle',
        first: say('left'),
        second: [say('leftSince', { since: { kind: 'date', ms: study.leftAtMs ?? nowMs } })],
      };
    case 'own-pause':
      return {
        tone: 'paused',
        first: say('paused'),
        second: study.validates ? [] : [say(deadline.kind === 'needs-all' ? 'pausedAll' : 'pausedNext')],
      };
    case 'ended':
      return finished(study, account);
    case 'locked':
      return { tone: 'paused', first: say('locked'), second: [say('lockedNext')] };
    case 'refused':
    case 'failed':
      return {
        tone: 'broken',
        first: say(cause.kind, { failure: { kind: 'failure', code: failure?.code ?? 'internal' } }),
        second: [say('failedSince', { since: time(phaseSinceMs) })],
      };
    case 'restarting':
      return { tone: 'quiet', first: say('restarting'), second: [] };
    case 'offline':
      return offline(study, deadline, nowMs);
    case 'preparing':
      return { tone: 'preparing', first: say('preparing'), second: [preparedSince(phaseSinceMs, nowMs)] };
    case 'connecting':
      return {
        tone: 'preparing',
        first: say('checking'),
        second: [say('connecting', { server: { kind: 'name', name: new URL(study.server).host } })],
      };
    case 'work': {
      const { activity, done = 0, total = 0, sinceMs } = cause.work;
      const first = say(activity === 'testing' && total > 0 ? 'testingTexts' : activity, {
        done: count(done),
        total: count(total),
      });
      return { tone: 'onTime', first, second: [preparedSince(sinceMs, nowMs)] };
    }
    case 'waits':
      return {
        tone: 'serverSilent',
        first: say(cause.others === 0 ? 'waitsFor' : 'waitsForMany', {
          names: { kind: 'names', names: cause.hospitals.map((id) => hospitalNameIn(account, id)) },
          others: count(cause.others),
        }),
        second: [
          preparedSince(cause.sinceMs, nowMs),
          deadline.kind === 'at'
            ? say('waitsUntil', { deadline: time(deadline.atMs), minimum: count(deadline.minimum) })
            : say(deadline.kind === 'needs-all' ? 'needsAll' : 'waitsOn'),
        ],
      };
    case 'quiet':
      return {
        tone: 'quiet',
        first: say('quiet', { silent: duration(nowMs - lastReportMs) }),
        second: [say('quietNext', { heard: time(lastReportMs) })],
      };
    case 'training':
      return {
        tone: 'onTime',
        ...(progress.late?.state !== 'slow' && isInTime(progress, nowMs) ? { lead: say('onTime') } : {}),
        first: steps === 0 ? say('trainingStart', place) : say('training', part),
        second: [say('trainingSince', since), closing(study, deadline)],
      };
    case 'computing-states':
    case 'sending-states':
    case 'server-training':
      return { tone: 'onTime', first: say(splitKeys[cause.kind], part), second: [preparedSince(phaseSinceMs, nowMs)] };
    case 'waiting-result':
      return {
        tone: 'serverSilent',
        first: say('waitingResult', place),
        second: [say('waitingResultNext', since), closing(study, deadline)],
      };
    default:
      return {
        tone: 'serverSilent',
        first: say('waitingRound'),
        second: [say('waitingRoundNext', { ...since, done: count(rounds.done), rounds: place.rounds })],
      };
  }
}

/** After an early end, the caller puts the reason before these sentences. */
function finished({ progress, terms }: StudyView, { state, rounds: { done } }: HospitalAccount): StudyStatus {
  const finding = findingOf({ test: progress.test });
  const next = say(decodeTerms(terms).keepsModel ? 'finishedKept' : 'finishedNext');
  const found = { rounds: count(done), finding: { kind: 'finding', finding } } as const;
  const detail = say('finishedDetail', { detail: { kind: 'findingDetail', finding } });
  if (state !== 'finished')
    return finding.kind === 'none'
      ? { tone: 'endedEarly', first: next, second: [] }
      : { tone: 'endedEarly', first: say('tested', found), second: [detail, next] };
  if (finding.kind === 'none') return { tone: 'finished', first: say('finishedPlain', found, done), second: [next] };
  return {
    tone: hasLearnedNothing(finding) ? 'learnedNothing' : finding.kind === 'few' ? 'idle' : 'finished',
    first: say('finished', found, done),
    second: [detail, next],
  };
}

/** Returns true if, at its speed so far, this round's training will finish before the round's deadline. */
function isInTime({ step, steps, phaseSinceMs, deadlineMs }: StudyView['progress'], nowMs: number): boolean {
  if (deadlineMs === null || step === 0) return false;
  return nowMs + ((nowMs - phaseSinceMs) / step) * (steps - step) < deadlineMs;
}

function closing({ terms }: StudyView, deadline: Deadline): StatusSentence {
  switch (deadline.kind) {
    case 'needs-all':
      return say('needsAll');
    case 'none':
      return say(terms.recipe.federation.mode === 'steps' ? 'noStepDeadline' : 'noDeadline');
    case 'at':
      return say('closesAt', { deadline: time(deadline.atMs), minimum: count(deadline.minimum) });
    case 'each-step':
      return say(deadline.isMeasured ? 'measuredDeadline' : 'stepDeadline', {
        time: seconds(deadline.seconds),
        minimum: count(deadline.minimum),
      });
  }
}

function offline({ progress: { link, round } }: StudyView, deadline: Deadline, nowMs: number): StudyStatus {
  return {
    tone: 'offline',
    first: link.failure?.code === 'proxy-login' ? say('proxyLogin') : say('offline', { since: time(link.sinceMs) }),
    second: [
      ...(link.retryAtMs === null ? [] : [say('offlineRetry', { retry: duration(link.retryAtMs - nowMs) })]),
      ...(deadline.kind === 'at'
        ? [say('offlineDeadline', { deadline: time(deadline.atMs), round: count(round) })]
        : []),
    ],
  };
}
