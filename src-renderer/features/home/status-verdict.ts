// Works out a run's status, to tell the user whether it is broken or just slow: a verdict, a sentence on who is doing what, and sentences
// on timing and what happens next. It is pure: the caller passes the time and translates the keys. Simulated hospitals take turns on this
// computer, so there is no network to wait for.

import {
  isBuiltInModel,
  causeOf,
  findingOf,
  isNoSuccess,
  type EnclaveStatus,
  type Finding,
  type RoundRow,
  type RunNow,
  type RunSummary,
} from '../../../src-main/contract/index.ts';
import type { Link } from '../../app/app-state.ts';
import { roughRange } from '../../app/rough-time.ts';

export type Verdict =
  | 'preparing'
  | 'onTime'
  | 'slow'
  | 'quiet'
  | 'restarting'
  | 'broken'
  | 'offline'
  | 'pausing'
  | 'paused'
  | 'stopped'
  | 'interrupted'
  | 'finished'
  /** The run has finished, but has too few test rows or cases for a verdict. */
  | 'finishedOpen'
  | 'learnedNothing';

/** An argument of a status sentence, not yet formatted for the user's language. */
export type StatusValue =
  | { readonly kind: 'time'; readonly ms: number }
  | { readonly kind: 'date'; readonly ms: number }
  | { readonly kind: 'seconds'; readonly seconds: number }
  | { readonly kind: 'share'; readonly share: number }
  /** The run's result as a sentence (`finding`), or how certain that result is (`findingDetail`). */
  | { readonly kind: 'finding' | 'findingDetail'; readonly finding: Finding }
  | { readonly kind: 'count'; readonly count: number }
  | { readonly kind: 'hospital'; readonly id: string }
  | { readonly kind: 'failure'; readonly code: string }
  | { readonly kind: 'names'; readonly names: readonly string[] }
  | { readonly kind: 'name'; readonly name: string };

/** An i18n key under `home.status` or `studies.status`, with its arguments. `plural` is the count that selects the plural form. */
export type StatusSentence = {
  readonly key: string;
  readonly values: Readonly<Record<string, StatusValue>>;
  readonly plural?: number;
};

export type RunStatus = {
  readonly verdict: Verdict;
  /** The "On time." prefix of the first sentence, or null if the measured rounds do not support it. */
  readonly lead: StatusSentence | null;
  readonly first: StatusSentence;
  readonly second: readonly StatusSentence[];
};

export type StatusInput = {
  readonly summary: RunSummary;
  readonly now: RunNow | null;
  readonly roundRows: readonly RoundRow[];
  readonly enclave: EnclaveStatus | null;
  readonly link: Link;
  readonly nowMs: number;
  /** The run's number of rows, or null if it is not known yet. */
  readonly rows: number | null;
};

export const time = (ms: number): StatusValue => ({ kind: 'time', ms });
export const seconds = (value: number): StatusValue => ({ kind: 'seconds', seconds: Math.max(0, value) });
export const count = (value: number): StatusValue => ({ kind: 'count', count: value });
const hospital = (id: string): StatusValue => ({ kind: 'hospital', id });
export const say = (key: string, values: StatusSentence['values'] = {}, plural?: number): StatusSentence => ({
  key,
  values,
  ...(plural === undefined ? {} : { plural }),
});

const soFarOf = (sinceMs: number, nowMs: number): StatusSentence['values'] => ({
  since: time(sinceMs),
  sofar: seconds((nowMs - sinceMs) / 1000),
});

/** The minimum silence, in seconds, before a progress report counts as late. */
const lateSeconds = 15;
/** The same limit for evaluating, aggregating and saving, which report less often than training. */
const lateSecondsWithoutSteps = 60;
/** A round is slow if it exceeds the longest earlier round by both this factor and `slowSeconds`. */
const slowFactor = 1.5;
const slowSeconds = 10;

type UsualSeconds = { readonly from: number; readonly to: number };

/** Returns the shortest and longest round durations so far, or null if no round has finished. */
export function usualSeconds(roundRows: readonly RoundRow[]): UsualSeconds | null {
  if (roundRows.length === 0) return null;
  let from = Number.POSITIVE_INFINITY;
  let to = 0;
  for (const row of roundRows) {
    from = Math.min(from, row.seconds);
    to = Math.max(to, row.seconds);
  }
  return { from, to };
}

function usualSentence(usual: UsualSeconds | null): StatusSentence {
  if (usual === null) return say('noEarlierRound');
  if (Math.round(usual.from) === Math.round(usual.to)) return say('usualOne', { to: seconds(usual.to) });
  return say('usual', { from: seconds(usual.from), to: seconds(usual.to) });
}

const status = (
  verdict: Verdict,
  first: StatusSentence,
  second: readonly StatusSentence[],
  lead: StatusSentence | null = null,
): RunStatus => ({ verdict, lead, first, second });

/** The keys of sentences that mention hospitals, rounds or sending. Runs that are not simulations use the variants under `here`. */
const ofHospitals: ReadonlySet<string> = new Set([
  'preparingPlain',
  'pausing',
  'paused',
  'stoppedEarly',
  'interrupted',
  'interruptedNext',
  'restartingNext',
  'brokenNext',
  'finishedPlain',
]);

export function runStatus(input: StatusInput): RunStatus {
  const found = statusOf(input);
  if (input.summary.kind === 'simulate') return found;
  const here = (sentence: StatusSentence): StatusSentence =>
    ofHospitals.has(sentence.key) ? { ...sentence, key: `here.${sentence.key}` } : sentence;
  return { ...found, first: here(found.first), second: found.second.map(here) };
}

function statusOf(input: StatusInput): RunStatus {
  const { summary, now, enclave, link } = input;
  if (!link.isConnected) return status('offline', say('offline', { since: time(link.sinceMs) }), [say('offlineNext')]);
  switch (summary.state) {
    case 'finished':
      return finished(summary);
    case 'failed':
      return broken(summary, now);
    case 'paused':
      return status('paused', say('paused', rounds(summary)), [say('pausedNext')]);
    case 'stopped':
      return summary.roundsDone === 0
        ? status('stopped', say('stoppedEarly'), [say('stoppedEarlyNext')])
        : status('stopped', say('stopped', rounds(summary)), [say('stoppedNext', rounds(summary))]);
    case 'interrupted':
      if (enclave !== null && enclave.state !== 'ready') return withoutEnclave(enclave);
      return status('interrupted', say('interrupted', { round: count(summary.roundsDone + 1) }), [
        say('interruptedNext'),
      ]);
    case 'preparing':
    case 'running':
    case 'pausing':
      break;
  }
  if (enclave !== null && enclave.state !== 'ready') return withoutEnclave(enclave);
  const found = underWay(input);
  const isWorking = summary.state === 'running' && (found.verdict === 'onTime' || found.verdict === 'slow');
  const ends = now?.ends;
  if (!isWorking || ends === undefined || ends.latestMs <= input.nowMs) return found;
  const { least, most } = roughRange((ends.soonestMs - input.nowMs) / 1000, (ends.latestMs - input.nowMs) / 1000);
  const left =
    least === null
      ? say('left', { most: seconds(most) })
      : say('leftOpen', { least: seconds(least), most: seconds(most) });
  return { ...found, second: [left, ...found.second] };
}

function rounds(summary: RunSummary): StatusSentence['values'] {
  return { done: count(summary.roundsDone), rounds: count(summary.rounds) };
}

function finished(summary: RunSummary): RunStatus {
  const finding = findingOf(summary);
  const took = summary.seconds === null ? [] : [say('took', { took: seconds(summary.seconds) })];
  if (finding.kind === 'none') return status('finished', say('finishedPlain', rounds(summary)), took);
  const verdict = isNoSuccess(finding) ? 'learnedNothing' : finding.kind === 'few' ? 'finishedOpen' : 'finished';
  return status(verdict, say('finished', { finding: { kind: 'finding', finding } }), [
    say('finishedDetail', { detail: { kind: 'findingDetail', finding } }),
    ...took,
  ]);
}

function broken(summary: RunSummary, now: RunNow | null): RunStatus {
  const code = summary.failure === null ? 'internal' : causeOf(summary.failure);
  const second =
    now === null ? say('brokenNext', rounds(summary)) : say('brokenAt', { since: time(now.lastReportAtMs) });
  return status('broken', say('broken', { failure: { kind: 'failure', code } }), [second]);
}

function withoutEnclave(enclave: EnclaveStatus): RunStatus {
  if (enclave.state === 'failed' || enclave.state === 'stopped')
    return status('broken', say('enclaveFailed', { since: time(enclave.sinceMs) }), [say('enclaveFailedNext')]);
  return status('restarting', say('restarting'), [
    say('restartingSince', { since: time(enclave.sinceMs) }),
    say('restartingNext'),
  ]);
}

function underWay(input: StatusInput): RunStatus {
  const { summary, now, nowMs } = input;
  if (now === null || now.phase === 'preparing') return preparing(input);
  const sinceReport = (nowMs - now.lastReportAtMs) / 1000;
  const hasSteps = now.steps > 0 && now.stepSeconds !== null;
  const usualLate = hasSteps ? Math.max(lateSeconds, 3 * (now.stepSeconds ?? 0)) : lateSecondsWithoutSteps;
  const late = Math.max(usualLate, 2 * (now.longestSilenceSeconds ?? 0));
  if (sinceReport > late) return quiet(now, sinceReport);
  const usual = usualSeconds(input.roundRows);
  if (summary.state === 'pausing')
    return status(
      'pausing',
      say('pausing', roundOf(summary, now)),
      summary.kind === 'train' ? [] : roundSoFar(now, nowMs, usual),
    );
  if (now.phase === 'round') return round(input, now, usual, sinceReport);
  return status('onTime', phaseSentence(summary, now), [
    say('phaseSince', soFarOf(now.phaseStartedAtMs, nowMs)),
    ...(summary.state === 'running' && (now.phase === 'alone' || now.phase === 'centralised')
      ? [say('roundsAreDone', rounds(summary), summary.rounds)]
      : []),
  ]);
}

function preparing({ summary, now, nowMs, rows }: StatusInput): RunStatus {
  if (summary.roundsDone > 0 || summary.isResumed)
    return status(
      'preparing',
      summary.roundsDone > 0 ? say('continuing', rounds(summary)) : say('continuingEarly'),
      now === null
        ? [say('restartingNext')]
        : [say('continuingSince', soFarOf(now.phaseStartedAtMs, nowMs)), say('restartingNext')],
    );
  const since = now?.phaseStartedAtMs ?? summary.createdAtMs;
  const sofar = say('preparingSince', soFarOf(since, nowMs));
  const hospitals = count(summary.hospitals);
  const first =
    rows === null || summary.kind === 'train'
      ? say('preparingPlain', { hospitals })
      : summary.model === null || isBuiltInModel(summary.model)
        ? say('preparing', { rows: count(rows), hospitals })
        : say('preparingModel', { model: { kind: 'name', name: summary.model }, rows: count(rows), hospitals });
  return status('preparing', first, [sofar]);
}

function roundOf(summary: RunSummary, now: RunNow): StatusSentence['values'] {
  return { round: count(now.round), rounds: count(summary.rounds) };
}

function roundSoFar(now: RunNow, nowMs: number, usual: UsualSeconds | null): readonly StatusSentence[] {
  const started = now.roundStartedAtMs;
  return started === null
    ? [usualSentence(usual)]
    : [say('roundStarted', soFarOf(started, nowMs)), usualSentence(usual)];
}

function atWork(now: RunNow): { readonly id: string; readonly step: number; readonly steps: number } | null {
  if (now.isTogether === true && now.phase === 'round') return null;
  const found = now.hospitals.find(({ state }) => state === 'training' || state === 'checking');
  if (found !== undefined) return { id: found.id, step: found.step, steps: found.steps };
  return now.hospital === null ? null : { id: now.hospital, step: now.step, steps: now.steps };
}

/**
 * Extrapolates the round's total duration from its progress, or returns null if there is none yet. Hospitals have different numbers of
 * steps, so each counts equally, including those that have not started.
 */
function expectedSeconds(now: RunNow, soFarSeconds: number): number | null {
  const shares =
    now.isTogether === true || now.hospitals.length === 0
      ? [now.steps > 0 ? now.step / now.steps : 0]
      : now.hospitals.map(({ state, step, steps }) =>
          state === 'sent' || state === 'checking' ? 1 : steps > 0 ? step / steps : 0,
        );
  const done = shares.reduce((sum, share) => sum + share, 0) / shares.length;
  return done === 0 ? null : soFarSeconds / done;
}

/** A round is on time if it is expected to take at most this multiple of the longest round so far. */
const onTimeFactor = 1.2;

function isOnTime(now: RunNow, soFarSeconds: number, usual: UsualSeconds | null): boolean {
  const expected = expectedSeconds(now, soFarSeconds);
  return usual !== null && expected !== null && expected <= usual.to * onTimeFactor;
}

function round(input: StatusInput, now: RunNow, usual: UsualSeconds | null, sinceReport: number): RunStatus {
  const { summary, nowMs } = input;
  const worker = atWork(now);
  const sent = now.hospitals.filter(({ state }) => state === 'sent').length;
  const who = worker === null ? {} : { who: hospital(worker.id), step: count(worker.step), steps: count(worker.steps) };
  const soFar = now.roundStartedAtMs === null ? 0 : (nowMs - now.roundStartedAtMs) / 1000;
  if (worker !== null && usual !== null && soFar > Math.max(usual.to * slowFactor, usual.to + slowSeconds))
    return status('slow', say(worker.steps > 0 ? 'slow' : 'slowPlain', { ...who, ...roundOf(summary, now) }), [
      ...roundSoFar(now, nowMs, usual),
      say('reported', { who: hospital(worker.id), ago: seconds(sinceReport) }),
      say('closesWithAll', { hospitals: count(summary.hospitals) }),
    ]);
  const sender = now.hospitals.find(({ state }) => state === 'sending');
  const place = { step: count(now.step), steps: count(now.steps), ...roundOf(summary, now) };
  const withoutWorker =
    now.steps > 0
      ? say(now.isTogether === true ? 'together' : 'serverTrains', place)
      : say('roundPlain', roundOf(summary, now));
  const ofWorker =
    worker !== null && say(worker.steps > 0 ? 'round' : 'roundWho', { ...who, ...roundOf(summary, now) });
  const first = sender === undefined ? ofWorker || withoutWorker : say('sendingStates', { who: hospital(sender.id) });
  const second = [
    ...(now.isTogether === true ? [] : [say('turns', { sent: count(sent), hospitals: count(summary.hospitals) })]),
    ...roundSoFar(now, nowMs, usual),
  ];
  // The first round is never called on time, because there is no earlier round to compare it with.
  return status('onTime', first, second, isOnTime(now, soFar, usual) ? say('onTime') : null);
}

function quiet(now: RunNow, sinceReport: number): RunStatus {
  const worker = atWork(now);
  const values = { silent: seconds(sinceReport) };
  const first = worker === null ? say('quietPlain', values) : say('quiet', { ...values, who: hospital(worker.id) });
  const heard =
    worker === null || worker.steps === 0
      ? say('lastHeard', { since: time(now.lastReportAtMs) })
      : say('lastHeardStep', {
          since: time(now.lastReportAtMs),
          step: count(worker.step),
          steps: count(worker.steps),
        });
  const longest = now.longestSilenceSeconds;
  const usual = longest === undefined ? [] : [say('quietUsual', { longest: seconds(longest) })];
  return status('quiet', first, [heard, ...usual, say('quietNext')]);
}

function phaseSentence(summary: RunSummary, now: RunNow): StatusSentence {
  const worker = atWork(now);
  const steps = worker === null ? {} : { step: count(worker.step), steps: count(worker.steps) };
  switch (now.phase) {
    case 'baseline':
      return say(now.states === null ? 'baseline' : 'reading');
    case 'combining':
      return say('combining', { hospitals: count(summary.hospitals), ...roundOf(summary, now) });
    case 'testing':
      return say('testing');
    case 'alone':
      return worker === null || worker.steps === 0
        ? say('alonePlain')
        : say('alone', { who: hospital(worker.id), ...steps });
    case 'centralised':
      return now.steps > 0
        ? say('centralised', { step: count(now.step), steps: count(now.steps) })
        : say('centralisedPlain');
    case 'training':
      if (now.states !== null) return say('reading');
      if (now.fold) return say('fold', { fold: count(now.fold.done + 1), folds: count(now.fold.of) });
      return now.step < now.steps
        ? say('training', { step: count(now.step), steps: count(now.steps) })
        : say('measuring');
    case 'saving':
      return say('saving');
    case 'preparing':
    case 'round':
      return say('roundPlain', roundOf(summary, now));
  }
}
