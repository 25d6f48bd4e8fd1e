import { describe, expect, it } from 'vitest';
import type { HospitalEvent } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import { noProgress, unlinked, withEvent } from '../../../src-enclave/common/schemas/study/study-progress.ts';
import type { StudyProgress } from '../../../src-enclave/common/schemas/study/study-record.ts';

const proof = { kind: 'simulated', class: 'simulated', facts: {}, validUntilMs: null, checks: [] };
const metrics = (accuracy: number) => ({ metrics: { examples: 8, loss: 0.5, accuracy }, confusion: null });

const events: readonly HospitalEvent[] = [
  { kind: 'connecting', server: 'ws://a:1' },
  { kind: 'verified', proof, isAgain: false },
  { kind: 'announced', round: 1, rounds: 2, quorum: 2, deadline: '2026-11-27T09:30:00.000Z' },
  { kind: 'evaluation', round: 1, isShared: false, split: 'validation', ...metrics(0.6) },
  { kind: 'contributed', round: 1, examples: 64, loss: 0.6 },
  { kind: 'published', round: 1, hospitals: 2, loss: 0.58, adapterHash: 'a' },
  { kind: 'evaluation', round: 1, isShared: true, split: 'validation', ...metrics(0.7) },
];

const folded = (isLive: boolean, more: readonly HospitalEvent[] = []): StudyProgress =>
  [...events, ...more].reduce(
    (progress, event, index) => withEvent(progress, { event, atMs: 1000 * (index + 1) }, isLive),
    noProgress(0),
  );

const withoutTimes = ({ rounds }: StudyProgress): readonly object[] =>
  rounds.map((row) => ({ ...row, startedAtMs: null, publishedAtMs: null }));

it('keeps a warning with its arguments, however often another one recurs', () => {
  const note = { code: 'labels-swapped', args: { labels: 'yes' } };
  const late = Array.from({ length: 30 }, () => ({ kind: 'warning', code: 'late', message: '' }) as const);
  const { warnings } = folded(true, [{ kind: 'warning', code: 'labels-swapped', message: '', note }, ...late]);
  expect(warnings).toMatchObject([{ code: 'labels-swapped', note }, { code: 'late' }]);
});

describe('the events of a study’s process', () => {
  it('are folded into its rounds and current state', () => {
    expect(folded(true)).toMatchObject({
      link: { state: 'open', sinceMs: 2000 },
      proof: { kind: 'simulated', atMs: 2000 },
      phase: 'waiting-round',
      rounds: [
        {
          round: 1,
          examples: 64,
          ownLoss: 0.6,
          hospitals: 2,
          loss: 0.58,
          own: { accuracy: 0.6 },
          shared: { accuracy: 0.7 },
          startedAtMs: 3000,
          publishedAtMs: 6000,
        },
      ],
    });
  });

  it('restore no connection state when replayed from an earlier process', () => {
    const replayed = folded(false);
    expect(replayed.rounds).toEqual(folded(true).rounds);
    expect(replayed).toMatchObject({ link: { state: 'closed' }, proof: null, phase: 'idle' });
  });

  it('give the progress of a split study’s hidden states, and who is training', () => {
    const states = { kind: 'states', parts: 4, doneBytes: 1, totalBytes: 4 } as const;
    const numbers = { loss: 0.5, learningRate: 1, gradientNorm: 1, tokens: 1, seconds: 1 };
    const after = (event: HospitalEvent): object => {
      const { phase, step, steps } = folded(true, [event]);
      return { phase, step, steps };
    };
    expect(after({ ...states, doing: 'compute', done: 4 })).toEqual({ phase: 'computing-states', step: 4, steps: 4 });
    expect(after({ ...states, doing: 'send', done: 1 })).toEqual({ phase: 'sending-states', step: 1, steps: 4 });
    expect(after({ ...states, doing: 'send', done: 4 })).toMatchObject({ phase: 'waiting-result' });
    expect(after({ kind: 'server-step', round: 2, step: 3, steps: 9, ...numbers })).toEqual({
      phase: 'server-training',
      step: 3,
      steps: 9,
    });
  });

  it('give the same state when replayed twice', () => {
    const twice = folded(false, events);
    expect(withoutTimes(twice)).toEqual(withoutTimes(folded(false)));
    expect(twice.rounds[0]?.startedAtMs).toBe(3000);
  });

  it('keep the offline time across retries, and a refusal’s reason after the process has ended', () => {
    const offline = (sinceMs: number): HospitalEvent => ({
      kind: 'offline',
      code: 'server-unreachable',
      message: 'Nothing listens.',
      sinceMs,
      retryInMs: 500,
    });
    const away = folded(true, [offline(7500), { kind: 'connecting', server: 'ws://a:1' }, offline(7500)]);
    expect(away.link).toMatchObject({ state: 'offline', sinceMs: 7500, retryAtMs: 10_500 });
    const refused = folded(true, [
      { kind: 'refused', code: 'measurement-not-allowed', checks: [{ id: 'software', verdict: 'failed' }] },
    ]);
    expect(unlinked(refused, 20_000, 'idle')).toMatchObject({
      link: { state: 'refused' },
      refusal: { code: 'measurement-not-allowed' },
    });
    expect(unlinked(refused, 20_000, 'preparing').link.state).toBe('closed');
  });

  it('give the test result and the finished phase, even when replayed', () => {
    const done = folded(false, [
      { kind: 'evaluation', round: 2, isShared: true, split: 'test', ...metrics(0.8) },
      { kind: 'finished', adapterHash: 'b', rounds: 2, folder: '/x' },
    ]);
    expect(done).toMatchObject({ phase: 'finished', test: { accuracy: 0.8 } });
    expect(unlinked(done, 30_000, 'preparing')).toMatchObject({ phase: 'finished', phaseSinceMs: done.phaseSinceMs });
  });
});
