// “Broken or just slow?”: the table of verdicts, as far as a simulation can have them.

import { describe, expect, it } from 'vitest';
import {
  runStatus,
  usualSeconds,
  type RunStatus,
  type StatusInput,
} from '../../../src-renderer/features/home/status-verdict.ts';
import { home } from '../../../src-enclave/common/i18n/en/screens/home.ts';
import type { RunNow, RunState } from '../../../src-main/contract/index.ts';
import { enclave, metrics, runNow, startMs, summary } from '../records.ts';

const roundRow = (round: number, seconds: number) => ({
  round,
  hospitals: 4,
  seconds,
  loss: 0.5,
  bytesUp: 1,
  bytesDown: 1,
});

const input = (change: Partial<StatusInput> = {}): StatusInput => ({
  summary: summary(),
  now: runNow(),
  roundRows: [],
  enclave: enclave(),
  link: { isConnected: true, sinceMs: startMs },
  nowMs: startMs + 6000,
  rows: 1600,
  ...change,
});

const keys = ({ verdict, first, second }: RunStatus) => [verdict, first.key, second.map(({ key }) => key).join(' ')];
const keysOf = (change: Partial<StatusInput>) => keys(runStatus(input(change)));

describe('the status of an active run', () => {
  it('is preparing until a round can begin', () => {
    expect(keysOf({ now: null, summary: summary({ state: 'preparing' }) })).toEqual([
      'preparing',
      'preparing',
      'preparingSince',
    ]);
    expect(keysOf({ now: runNow({ phase: 'preparing' }), rows: null })[1]).toBe('preparingPlain');
    expect(keysOf({ now: null, summary: summary({ model: 'other' }) })[1]).toBe('preparingModel');
  });

  it('says that the run is resuming when it is prepared again', () => {
    const again = summary({ state: 'running', roundsDone: 2, isResumed: true });
    expect(keysOf({ now: null, summary: again })).toEqual(['preparing', 'continuing', 'restartingNext']);
    expect(keysOf({ now: runNow({ phase: 'preparing' }), summary: summary({ isResumed: true }) })).toEqual([
      'preparing',
      'continuingEarly',
      'continuingSince restartingNext',
    ]);
  });

  it('says “on time” only if the durations of earlier rounds support it', () => {
    expect(runStatus(input()).lead).toBeNull();
    expect(runStatus(input({ roundRows: [roundRow(1, 20)] })).lead).toMatchObject({ key: 'onTime' });
    // Two thirds are done after 6 seconds: it will take 9, where rounds have taken 5.
    expect(runStatus(input({ roundRows: [roundRow(1, 5)] })).lead).toBeNull();
    const waiting = runNow().hospitals.map((hospital) => ({ ...hospital, state: 'waiting' as const, step: 0 }));
    expect(runStatus(input({ roundRows: [roundRow(1, 20)], now: runNow({ hospitals: waiting }) })).lead).toBeNull();
  });

  it('names the hospital that is training, and says that hospitals take turns', () => {
    const status = runStatus(input());
    expect(keys(status)).toEqual(['onTime', 'round', 'turns roundStarted noEarlierRound']);
    expect(status.first.values).toMatchObject({
      who: { kind: 'hospital', id: 'hospital-3' },
      step: { count: 31 },
      steps: { count: 48 },
      round: { count: 2 },
      rounds: { count: 4 },
    });
  });

  it('gives the usual round duration once a round has ended', () => {
    expect(keysOf({ roundRows: [roundRow(1, 20)] })[2]).toContain('usualOne');
    expect(keysOf({ roundRows: [roundRow(1, 20), roundRow(2, 25)] })[2]).toContain('usual');
    expect(usualSeconds([roundRow(1, 25), roundRow(2, 20)])).toEqual({ from: 20, to: 25 });
    expect(usualSeconds([])).toBeNull();
  });

  it('is slow when the round takes much longer than earlier ones but progress is still reported', () => {
    const late = { roundRows: [roundRow(1, 20)], nowMs: startMs + 31_000 };
    const now = runNow({ lastReportAtMs: startMs + 30_000 });
    const status = runStatus(input({ ...late, now }));
    expect(keys(status)).toEqual(['slow', 'slow', 'roundStarted usualOne reported closesWithAll']);
    expect(status.second[2]?.values).toMatchObject({ ago: { seconds: 1 } });
    // Ten seconds more than a short round are nothing.
    expect(keysOf({ roundRows: [roundRow(1, 2)], nowMs: startMs + 11_000, now })[0]).toBe('onTime');
  });

  it('is quiet when no report came for fifteen seconds, or three steps where those take longer', () => {
    expect(keysOf({ nowMs: startMs + 5000 + 15_000 })[0]).toBe('onTime');
    expect(keysOf({ nowMs: startMs + 5000 + 15_001 })).toEqual(['quiet', 'quiet', 'lastHeardStep quietNext']);
    const now = runNow({ stepSeconds: 20 });
    expect(keysOf({ now, nowMs: startMs + 5000 + 59_000 })[0]).toBe('onTime');
    expect(keysOf({ now, nowMs: startMs + 5000 + 61_000 })[0]).toBe('quiet');
  });

  it('tolerates a longer silence if the run has had long silences before', () => {
    const now = runNow({ longestSilenceSeconds: 40 });
    expect(keysOf({ now, nowMs: startMs + 5000 + 79_000 })[0]).toBe('onTime');
    expect(keysOf({ now, nowMs: startMs + 5000 + 81_000 })[2]).toBe('lastHeardStep quietUsual quietNext');
  });

  it('tolerates a minute of silence during testing, which rarely reports progress', () => {
    const now = runNow({ phase: 'testing', step: 0, steps: 0, hospitals: [], hospital: null });
    expect(keysOf({ now, nowMs: startMs + 60_000 })).toEqual(['onTime', 'testing', 'phaseSince']);
    expect(keysOf({ now, nowMs: startMs + 70_000 })).toEqual(['quiet', 'quietPlain', 'lastHeard quietNext']);
  });

  it('names the phases other than a training round', () => {
    const phase = (change: Parameters<typeof runNow>[0]) => keysOf({ now: runNow(change) }).slice(1);
    expect(phase({ phase: 'baseline' })).toEqual(['baseline', 'phaseSince']);
    expect(phase({ phase: 'combining' })).toEqual(['combining', 'phaseSince']);
    expect(phase({ phase: 'alone' })).toEqual(['alone', 'phaseSince roundsAreDone']);
    expect(phase({ phase: 'centralised' })).toEqual(['centralised', 'phaseSince roundsAreDone']);
    expect(phase({ phase: 'training' })).toEqual(['training', 'phaseSince']);
    expect(phase({ phase: 'saving' })).toEqual(['saving', 'phaseSince']);
  });

  it('says that the server is training in a split run', () => {
    const hospitals = runNow().hospitals.map((one) => ({ ...one, state: 'sent' as const }));
    expect(keysOf({ now: runNow({ hospital: null, hospitals }) })[1]).toBe('serverTrains');
    const sending = hospitals.map((one, index) => (index === 2 ? { ...one, state: 'sending' as const } : one));
    expect(keysOf({ now: runNow({ hospital: null, hospitals: sending }) })[1]).toBe('sendingStates');
  });

  it('is pausing until the round ends', () => {
    expect(keysOf({ summary: summary({ state: 'pausing' }) }).slice(0, 2)).toEqual(['pausing', 'pausing']);
  });
});

describe('the status when something is wrong', () => {
  it('is offline while the main process is disconnected, whatever the last known state', () => {
    const status = runStatus(input({ link: { isConnected: false, sinceMs: startMs + 1000 } }));
    expect(keys(status)).toEqual(['offline', 'offline', 'offlineNext']);
    expect(status.first.values).toEqual({ since: { kind: 'time', ms: startMs + 1000 } });
  });

  it('is restarting while the isolated process restarts', () => {
    expect(keysOf({ enclave: enclave({ state: 'restarting' }) })).toEqual([
      'restarting',
      'restarting',
      'restartingSince restartingNext',
    ]);
    expect(keysOf({ summary: summary({ state: 'interrupted' }), enclave: enclave({ state: 'restarting' }) })[0]).toBe(
      'restarting',
    );
  });

  it('is broken when the isolated process does not come back, and when the run failed', () => {
    expect(keysOf({ enclave: enclave({ state: 'failed' }) }).slice(0, 2)).toEqual(['broken', 'enclaveFailed']);
    const failed = runStatus(
      input({ summary: summary({ state: 'failed', failure: { code: 'out-of-memory', detail: '' } }), now: null }),
    );
    expect(keys(failed)).toEqual(['broken', 'broken', 'brokenNext']);
    expect(failed.first.values).toEqual({ failure: { kind: 'failure', code: 'out-of-memory' } });
  });
});

describe('the status of an inactive run', () => {
  it('says whether it was paused, stopped or interrupted, and what to do next', () => {
    const of = (state: Parameters<typeof summary>[0]) => keysOf({ summary: summary(state), now: null });
    expect(of({ state: 'paused', roundsDone: 2 })).toEqual(['paused', 'paused', 'pausedNext']);
    expect(of({ state: 'stopped', roundsDone: 2 })).toEqual(['stopped', 'stopped', 'stoppedNext']);
    expect(of({ state: 'stopped', roundsDone: 0 })).toEqual(['stopped', 'stoppedEarly', 'stoppedEarlyNext']);
    expect(of({ state: 'interrupted', roundsDone: 2 })).toEqual(['interrupted', 'interrupted', 'interruptedNext']);
  });

  it('includes the result of a finished run', () => {
    const done = { state: 'finished' as const, roundsDone: 4, seconds: 82, federated: metrics(0.961) };
    const status = runStatus(input({ summary: summary({ ...done, guessing: 0.51 }), now: null }));
    expect(keys(status)).toEqual(['finished', 'finished', 'finishedDetail took']);
    expect(status.first.values).toMatchObject({
      finding: { finding: { kind: 'measured', measured: { share: 0.961 } } },
    });
    expect(keysOf({ summary: summary({ state: 'finished' }), now: null })[1]).toBe('finishedPlain');
  });

  it('does not show success for too few test rows, or for a result that does not beat the baselines', () => {
    const of = (change: Parameters<typeof summary>[0]) =>
      keysOf({ summary: summary({ state: 'finished', roundsDone: 4, ...change }), now: null })[0];
    expect(of({ federated: { ...metrics(1), examples: 6 } })).toBe('finishedOpen');
    expect(of({ federated: metrics(0.7), localOnly: metrics(0.9) })).toBe('learnedNothing');
    expect(of({ federated: metrics(0.5), guessing: 0.5 })).toBe('learnedNothing');
  });
});

describe('the status of centralised training', () => {
  const here = (state: RunState) => summary({ kind: 'train', state, hospitals: 0, rounds: 0, roundsDone: 0 });

  it('says whether texts are read or trained on', () => {
    const doing = (now: Partial<RunNow>) =>
      keysOf({
        summary: here('running'),
        now: runNow({ phase: 'training', hospitals: [], step: 0, steps: 0, ...now }),
      })[1];
    expect(doing({ states: { doneBytes: 1, totalBytes: 4 } })).toBe('reading');
    expect(doing({})).toBe('measuring');
    expect(doing({ step: 3, steps: 9 })).toBe('training');
  });

  it.each(['preparing', 'pausing', 'paused', 'stopped', 'interrupted', 'failed', 'finished'] as const)(
    'mentions no round or hospital when it is %s',
    (state) => {
      const now = state === 'pausing' ? runNow({ phase: 'training', hospitals: [] }) : null;
      const { first, second } = runStatus(input({ summary: here(state), now }));
      const sentences = new Map<string, unknown>([
        ...Object.entries(home.status),
        ...Object.entries(home.status.here).map(([key, words]) => [`here.${key}`, words] as const),
      ]);
      for (const { key } of [first, ...second]) expect(sentences.get(key)).not.toMatch(/round|hospital|sent/i);
    },
  );
});
