// Computes a study's two-line status: who is doing what, and then since when and what happens next. It is pure and returns i18n keys under
// `studies.status` with their arguments.

import {
  decodeTerms,
  findingOf,
  hasLearnedNothing,
  hospitalNameIn,
  needsAllHospitals,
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

/** A training process that reports nothing for this long is shown as silent. Steps normally take seconds. */
const quietMs = 30_000;

const duration = (ms: number): StatusValue => seconds(ms / 1000);

export function studyStatus(study: StudyView, nowMs: number): StudyStatus {
  const { state, progress, failure } = study;
  switch (state) {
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
    case 'paused':
      return {
        tone: 'paused',
        first: say('paused'),
        second: study.validates ? [] : [say(needsAllHospitals(study.terms) ? 'pausedAll' : 'pausedNext')],
      };
    case 'finished':
      return finished(study);
    case 'failed':
      if (failure?.code === 'vault-locked')
        return { tone: 'paused', first: say('locked'), second: [say('lockedNext')] };
      return {
        tone: 'broken',
        first:
          progress.link.state === 'refused'
            ? say('refused')
            : say('failed', { failure: { kind: 'failure', code: failure?.code ?? 'internal' } }),
        second: [say('failedSince', { since: time(progress.phaseSinceMs) })],
      };
    case 'running':
      break;
  }
  if (!study.isRunning) return { tone: 'quiet', first: say('restarting'), second: [] };
  if (progress.link.state === 'offline') return offline(study, nowMs);
  if (progress.phase === 'preparing' && progress.link.state === 'closed')
    return {
      tone: 'preparing',
      first: say('preparing'),
      second: [preparedSince(progress.phaseSinceMs, nowMs)],
    };
  if (progress.link.state !== 'open')
    return {
      tone: 'preparing',
      first: say('checking'),
      second: [say('connecting', { server: { kind: 'name', name: new URL(study.server).host } })],
    };
  return connected(study, nowMs);
}

const preparedSince = (sinceMs: number, nowMs: number): StatusSentence =>
  say('preparingSince', { since: time(sinceMs), sofar: duration(nowMs - sinceMs) });

function finished({ progress, terms }: StudyView): StudyStatus {
  const finding = findingOf({ test: progress.test });
  const plural = progress.round || terms.rounds;
  const rounds = count(plural);
  const next = say(decodeTerms(terms).keepsModel ? 'finishedKept' : 'finishedNext');
  if (finding.kind === 'none')
    return { tone: 'finished', first: say('finishedPlain', { rounds }, plural), second: [next] };
  return {
    tone: hasLearnedNothing(finding) ? 'learnedNothing' : finding.kind === 'few' ? 'idle' : 'finished',
    first: say('finished', { rounds, finding: { kind: 'finding', finding } }, plural),
    second: [say('finishedDetail', { detail: { kind: 'findingDetail', finding } }), next],
  };
}

/** Returns true if, at its speed so far, this round's training will finish before the round's deadline. */
function isInTime({ step, steps, phaseSinceMs, deadlineMs }: StudyView['progress'], nowMs: number): boolean {
  if (deadlineMs === null || step === 0) return false;
  return nowMs + ((nowMs - phaseSinceMs) / step) * (steps - step) < deadlineMs;
}

function closing({ progress, terms }: StudyView): StatusSentence {
  if (needsAllHospitals(terms)) return say('needsAll');
  if (decodeTerms(terms).mode === 'steps')
    return terms.deadlineSeconds === null
      ? say('noStepDeadline')
      : say(terms.deadlineFactor === undefined ? 'stepDeadline' : 'measuredDeadline', {
          time: { kind: 'seconds', seconds: terms.deadlineSeconds },
          minimum: count(terms.minimumHospitals),
        });
  return progress.deadlineMs === null
    ? say('noDeadline')
    : say('closesAt', { deadline: time(progress.deadlineMs), minimum: count(terms.minimumHospitals) });
}

function offline({ progress, terms }: StudyView, nowMs: number): StudyStatus {
  const { link, deadlineMs, round } = progress;
  return {
    tone: 'offline',
    first: link.failure?.code === 'proxy-login' ? say('proxyLogin') : say('offline', { since: time(link.sinceMs) }),
    second: [
      ...(link.retryAtMs === null ? [] : [say('offlineRetry', { retry: duration(link.retryAtMs - nowMs) })]),
      ...(deadlineMs === null || needsAllHospitals(terms)
        ? []
        : [say('offlineDeadline', { deadline: time(deadlineMs), round: count(round) })]),
    ],
  };
}

function connected(study: StudyView, nowMs: number): StudyStatus {
  const { progress, terms } = study;
  const { phase, phaseSinceMs, round, step, steps, lastReportMs, waiting, work } = progress;
  if (work !== undefined)
    return {
      tone: 'onTime',
      first: say(work.activity, { done: count(work.done ?? 0), total: count(work.total ?? 0) }),
      second: [preparedSince(work.sinceMs, nowMs)],
    };
  const since = { since: time(phaseSinceMs), sofar: duration(nowMs - phaseSinceMs) };
  const place = { round: count(round), rounds: count(terms.rounds) };
  if (waiting !== null && phase !== 'computing-states' && phase !== 'sending-states') {
    const { hospitals: names, others, sinceMs, deadlineMs } = waiting;
    const minimum = count(terms.minimumHospitals);
    return {
      tone: 'serverSilent',
      first: say(others === 0 ? 'waitsFor' : 'waitsForMany', {
        names: { kind: 'names', names: names.map((id) => hospitalNameIn(terms, id)) },
        others: count(others),
      }),
      second: [
        preparedSince(sinceMs, nowMs),
        needsAllHospitals(terms)
          ? say('needsAll')
          : deadlineMs === null
            ? say('waitsOn')
            : say('waitsUntil', { deadline: time(deadlineMs), minimum }),
      ],
    };
  }
  if (phase === 'training') {
    if (nowMs - lastReportMs > quietMs)
      return {
        tone: 'quiet',
        first: say('quiet', { silent: duration(nowMs - lastReportMs) }),
        second: [say('quietNext', { heard: time(lastReportMs) })],
      };
    return {
      tone: 'onTime',
      ...(progress.late?.state !== 'slow' && isInTime(progress, nowMs) ? { lead: say('onTime') } : {}),
      first:
        steps === 0
          ? say('trainingStart', place)
          : say('training', { ...place, step: count(step), steps: count(steps) }),
      second: [say('trainingSince', since), closing(study)],
    };
  }
  const ofSplit = {
    'computing-states': 'computingStates',
    'sending-states': 'sendingStates',
    'server-training': 'serverTraining',
  };
  if (phase === 'computing-states' || phase === 'sending-states' || phase === 'server-training')
    return {
      tone: 'onTime',
      first: say(ofSplit[phase], { ...place, step: count(step), steps: count(steps) }),
      second: [preparedSince(phaseSinceMs, nowMs)],
    };
  if (phase === 'waiting-result')
    return {
      tone: 'serverSilent',
      first: say('waitingResult', place),
      second: [say('waitingResultNext', since), closing(study)],
    };
  const done = progress.rounds.filter(({ hospitals }) => hospitals !== null).length;
  return {
    tone: 'serverSilent',
    first: say('waitingRound'),
    second: [say('waitingRoundNext', { ...since, done: count(done), rounds: count(terms.rounds) })],
  };
}
