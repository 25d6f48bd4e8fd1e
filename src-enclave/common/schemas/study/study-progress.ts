// Reduces a hospital's events to the study's current status, for its page in the app and for `cloister status`. The functions are pure.
// Events from earlier processes affect only the history, since a server that was verified an hour ago says nothing about the current
// connection.

import { withConfusion } from '../results/case-figures.ts';
import type { HospitalEvent, TimedEvent } from './hospital-events.ts';
import type { StudyProgress, StudyRound } from './study-record.ts';
import { wasInRound } from '../results/stage-record.ts';

const maxWarnings = 20;

export function noProgress(nowMs: number): StudyProgress {
  return {
    link: { state: 'closed', sinceMs: nowMs, failure: null, retryAtMs: null },
    proof: null,
    refusal: null,
    round: 0,
    step: 0,
    steps: 0,
    states: null,
    deadlineMs: null,
    waiting: null,
    phase: 'idle',
    phaseSinceMs: nowMs,
    lastReportMs: nowMs,
    rounds: [],
    test: null,
    confusion: null,
    compared: null,
    aloneStep: null,
    counts: [],
    leftToldAtMs: null,
    warnings: [],
  };
}

/** Resets the connection state when a study process has just started or ended. */
export function unlinked(progress: StudyProgress, nowMs: number, phase: 'idle' | 'preparing'): StudyProgress {
  const isRefused = progress.link.state === 'refused' && phase === 'idle';
  const isFinished = progress.phase === 'finished';
  return {
    ...progress,
    link: isRefused ? progress.link : { state: 'closed', sinceMs: nowMs, failure: null, retryAtMs: null },
    phase: isFinished ? 'finished' : phase,
    phaseSinceMs: isFinished ? progress.phaseSinceMs : nowMs,
    lastReportMs: nowMs,
    deadlineMs: null,
    waiting: null,
    work: undefined,
    step: 0,
    steps: 0,
    states: null,
    aloneStep: null,
  };
}

export function withEvent(progress: StudyProgress, timed: TimedEvent, isLive: boolean): StudyProgress {
  const told = withHistory(progress, timed);
  if (!isLive) return told;
  const work = told.work && outlasts(told.work, timed.event) ? told.work : undefined;
  return withLiveState({ ...told, work, lastReportMs: timed.atMs }, timed);
}

/**
 * Returns true if a computation continues after an event. A hospital does one thing at a time, so only its progress, its warnings and what
 * arrives in the background leave it running. The server sends a wait note about a sum only to hospitals that have contributed to it.
 */
function outlasts({ activity }: NonNullable<StudyProgress['work']>, event: HospitalEvent): boolean {
  if (event.kind === 'waiting') return event.hospitals.length === 0 || activity === 'validating';
  return event.kind === 'verified'
    ? event.isAgain
    : ['working', 'alone-step', 'warning', 'standing'].includes(event.kind);
}

function withRound(progress: StudyProgress, round: number, change: Partial<StudyRound>): StudyProgress {
  const known = progress.rounds.find((row) => row.round === round) ?? {
    round,
    examples: null,
    ownLoss: null,
    hospitals: null,
    loss: null,
    own: null,
    shared: null,
    startedAtMs: null,
    publishedAtMs: null,
  };
  const rest = progress.rounds.filter((row) => row.round !== round);
  const rounds = [...rest, { ...known, ...change }].toSorted((a, b) => a.round - b.round);
  return { ...progress, rounds, round: Math.max(progress.round, round) };
}

/** Returns the lasting progress that a hospital's stored events add up to. */
export const progressOf = (events: readonly TimedEvent[]): StudyProgress => events.reduce(withHistory, noProgress(0));

/** Stores the server's record, and removes this hospital's contributions to the rounds that did not use them. */
function withParticipation(progress: StudyProgress, participation: StudyProgress['participation']): StudyProgress {
  if (participation === undefined) return progress;
  const rounds = progress.rounds.map((row) =>
    wasInRound(participation, row.round) === false ? { ...row, examples: null, ownLoss: null } : row,
  );
  return { ...progress, participation, rounds };
}

function withSent(progress: StudyProgress, round: number, step = 0): StudyProgress {
  const { sent = [] } = progress;
  const steps = Math.max(step, sent.find((one) => one.round === round)?.steps ?? 0);
  const all = [...sent.filter((one) => one.round !== round), { round, steps }];
  return { ...progress, sent: all.toSorted((a, b) => a.round - b.round) };
}

/** Removes the rounds after `last`, which this hospital will not see completed. */
const upToRound = (progress: StudyProgress, last: number): StudyProgress => ({
  ...progress,
  rounds: progress.rounds.filter(({ round }) => round <= last),
});

/** Earlier releases stored only this sentence when the study office ended a study. */
const endedByOffice = 'The study office has ended the study.';

function startOf(progress: StudyProgress, round: number): number | null {
  return progress.rounds.find((row) => row.round === round)?.startedAtMs ?? null;
}

/** Applies the lasting effects of an event, such as rounds and results. */
function withHistory(progress: StudyProgress, { event, atMs }: TimedEvent): StudyProgress {
  const time = atMs === 0 ? null : atMs;
  switch (event.kind) {
    case 'announced': {
      const startedAtMs = startOf(progress, event.round) ?? time;
      return withRound(withSent(progress, event.round), event.round, { startedAtMs });
    }
    case 'step':
      return withSent(progress, event.round, event.step);
    case 'states':
      return event.doing === 'send' ? withSent(progress, 1) : progress;
    case 'standing': {
      const { standing } = event;
      return { ...(standing.earlyEnd?.cause === 'cancelled' ? upToRound(progress, 0) : progress), standing };
    }
    case 'status':
      return event.message.startsWith(endedByOffice) && progress.standing?.earlyEnd === undefined
        ? { ...progress, standing: { isPaused: false, left: [], earlyEnd: { cause: 'office', left: [] } } }
        : progress;
    case 'verified':
      // A hospital that has left connects only to join again.
      return progress.leftToldAtMs === null ? progress : { ...progress, leftToldAtMs: null };
    case 'contributed':
      return withRound(withSent(progress, event.round), event.round, { examples: event.examples, ownLoss: event.loss });
    case 'published':
      return withRound(withParticipation(progress, event.participation), event.round, {
        hospitals: event.hospitals,
        loss: event.loss,
        publishedAtMs: time,
      });
    case 'evaluation': {
      const { confusion } = event;
      const metrics = withConfusion(event.metrics, confusion);
      if (!event.isShared) return withRound(progress, event.round, { own: metrics });
      return event.split === 'test'
        ? { ...progress, test: metrics, confusion }
        : withRound(progress, event.round, { shared: metrics });
    }
    case 'finished':
      return {
        ...upToRound(withParticipation(progress, event.participation), event.rounds),
        round: event.rounds,
        phase: 'finished',
        phaseSinceMs: atMs,
      };
    case 'count':
      return {
        ...progress,
        counts: [...progress.counts.filter(({ topic }) => topic !== event.count.topic), event.count],
      };
    case 'members': {
      const { kind: _kind, ...members } = event;
      return { ...progress, members };
    }
    case 'left': {
      const { participation, standing = progress.standing } = event;
      const last = progress.rounds.findLast(({ hospitals }) => hospitals !== null)?.round ?? 0;
      return { ...upToRound(withParticipation(progress, participation), last), standing, leftToldAtMs: atMs };
    }
    case 'compared': {
      const { kind: _kind, ...compared } = event;
      const together = withConfusion(compared.together, progress.confusion);
      return { ...progress, compared: { ...compared, together }, aloneStep: null };
    }
    case 'warning': {
      // A warning replaces its predecessor, so that one which recurs in every round cannot crowd out the others.
      const { code, note } = event;
      const others = progress.warnings.filter((warning) => warning.code !== code);
      return { ...progress, warnings: [...others, { code, ...(note && { note }), atMs }].slice(-maxWarnings) };
    }
    case 'connecting':
    case 'refused':
    case 'offline':
    case 'server-step':
    case 'counts-sent':
    case 'alone-step':
    case 'working':
    case 'waiting':
      return progress;
  }
}

/** Applies a live event to the current state, such as the connection and the phase. */
function withLiveState(progress: StudyProgress, { event, atMs }: TimedEvent): StudyProgress {
  const enter = (phase: StudyProgress['phase']): StudyProgress =>
    progress.phase === phase ? progress : { ...progress, phase, phaseSinceMs: atMs };
  const link = (
    change: Partial<StudyProgress['link']> & Pick<StudyProgress['link'], 'state'>,
  ): StudyProgress['link'] => ({
    sinceMs: progress.link.state === change.state ? progress.link.sinceMs : atMs,
    failure: null,
    retryAtMs: null,
    ...change,
  });
  switch (event.kind) {
    case 'connecting':
      // Reconnection attempts belong to the same offline period.
      return progress.link.state === 'offline' ? progress : { ...progress, link: link({ state: 'checking' }) };
    case 'verified':
      return {
        ...progress,
        link: link({ state: 'open' }),
        proof: { ...event.proof, atMs },
        refusal: null,
        waiting: null,
        ...(progress.phase === 'idle' || progress.phase === 'preparing'
          ? { phase: 'waiting-round' as const, phaseSinceMs: atMs }
          : {}),
      };
    case 'refused':
      return {
        ...progress,
        link: link({ state: 'refused' }),
        refusal: { atMs, code: event.code, checks: event.checks },
      };
    case 'offline':
      return {
        ...progress,
        waiting: null,
        link: {
          state: 'offline',
          sinceMs: event.sinceMs,
          failure: { code: event.code, detail: event.message },
          retryAtMs: atMs + event.retryInMs,
          ...(event.pad && { pad: event.pad }),
        },
      };
    case 'announced':
      return {
        ...progress,
        round: event.round,
        step: 0,
        steps: 0,
        deadlineMs: event.deadline === null ? null : Date.parse(event.deadline),
        phase: 'training',
        phaseSinceMs: atMs,
      };
    case 'step':
      return {
        ...enter('training'),
        round: event.round,
        step: event.step,
        steps: event.steps,
      };
    case 'server-step':
      return { ...enter('server-training'), round: event.round, step: event.step, steps: event.steps };
    case 'states': {
      if (event.doing === 'send' && event.done === event.parts) return { ...enter('waiting-result'), states: null };
      const phase = event.doing === 'compute' ? 'computing-states' : 'sending-states';
      const { doneBytes, totalBytes } = event;
      return { ...enter(phase), step: event.done, steps: event.parts, states: { doneBytes, totalBytes } };
    }
    case 'alone-step':
      return { ...progress, aloneStep: { step: event.step, steps: event.steps } };
    case 'working': {
      const { kind: _kind, ...work } = event;
      const sinceMs = progress.work?.activity === work.activity ? progress.work.sinceMs : atMs;
      return { ...progress, work: { ...work, sinceMs } };
    }
    case 'waiting': {
      const { kind: _kind, late, ...note } = event;
      return { ...progress, ...(late && { late }), waiting: note.hospitals.length === 0 ? null : note };
    }
    case 'contributed':
      return enter('waiting-result');
    case 'published':
      return enter('waiting-round');
    case 'standing':
      return { ...progress, waiting: event.standing.isPaused ? null : progress.waiting };
    case 'warning':
    case 'evaluation':
    case 'status':
    case 'finished':
    case 'count':
    case 'counts-sent':
    case 'members':
    case 'left':
    case 'compared':
      return progress;
  }
}
