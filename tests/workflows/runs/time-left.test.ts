import { describe, expect, it } from 'vitest';
import { timeAhead } from '../../../src-enclave/programs/desktop/runs/estimate-duration.ts';
import { TimeLeft } from '../../../src-enclave/workflows/runs/plan/time-left.ts';
import { parseModelConfig } from '../../../src-enclave/ml/model/parse-config.ts';
import { chosenRunSchema } from '../../../src-enclave/common/ipc/run-calls.ts';
import type { RunEvent } from '../../../src-enclave/common/schemas/results/run-events.ts';
import { goldenJson } from '../../support/golden.ts';
import { simulateEvents, trainEvents } from '../../support/run-events.ts';
import { changedPlan } from '../../support/federation/changed-terms.ts';

/** When it says that the run ends, after each step, where every step takes a second. */
function foretold(events: readonly RunEvent[], isLocal: boolean) {
  const left = new TimeLeft(isLocal);
  const ends: (number | null)[] = [];
  for (const event of events) {
    left.apply(event, 1000 * (ends.length + 1));
    if (event.kind === 'step') ends.push(left.ends?.latestMs ?? null);
  }
  return { ends, endMs: 1000 * ends.length };
}

describe('the time that a run has left', () => {
  it('is unknown until the speed is measured, and then exact if the speed is constant', () => {
    const { ends, endMs } = foretold(trainEvents(), false);
    expect(ends.slice(0, 2)).toEqual([null, null]);
    for (const end of ends.slice(3)) expect(end).toBeCloseTo(endMs, -1);
  });

  it('follows hospitals that take turns, and counts the comparisons that come after their rounds', () => {
    const rounds = (isCompared: boolean) =>
      simulateEvents({ isCompared }).filter((event) => event.kind !== 'step' || event.setting === 'federated');
    const endOf = ({ ends, endMs }: ReturnType<typeof foretold>) => (ends[Math.floor(ends.length / 2)] ?? 0) / endMs;
    expect(endOf(foretold(rounds(false), false))).toBeCloseTo(1, 0);
    const [compared, both] = [endOf(foretold(rounds(true), false)), endOf(foretold(rounds(true), true))];
    expect(compared).toBeGreaterThan(1.8);
    expect(both).toBeGreaterThan(compared + 0.8);
  });

  it('is estimated while the texts are read, with and without the fine-tuning that may follow', () => {
    const [started] = trainEvents();
    if (started?.kind !== 'started') throw new TypeError('no plan');
    const left = new TimeLeft(false);
    const plan = changedPlan(started.plan, { headFirst: { words: true } });
    left.apply({ ...started, plan }, 0);
    for (const doneBytes of [0, 10, 20])
      left.apply({ kind: 'states', hospital: null, doneBytes, totalBytes: 100 }, 1000 * doneBytes);
    // Reading takes 100 s. The linear stage adds 0.3 of the time that the training rows, four fifths of all, take to read.
    expect(left.ends?.soonestMs).toBeCloseTo(124_000, -2);
    expect(left.ends?.latestMs).toBeGreaterThan(300_000);
  });

  it('is steady if slow steps differ in length', () => {
    const left = new TimeLeft(false);
    const stepSeconds: number[] = [];
    let nowMs = 0;
    for (const event of trainEvents()) {
      if (event.kind === 'step') nowMs += event.step % 2 === 0 ? 10_000 : 50_000;
      left.apply(event, nowMs);
      if (event.kind === 'step' && event.step > 8 && event.step < event.steps)
        stepSeconds.push((left.secondsInStage ?? 0) / (event.steps - event.step));
    }
    expect(Math.min(...stepSeconds)).toBeGreaterThan(27);
    expect(Math.max(...stepSeconds)).toBeLessThan(33);
    expect(stepSeconds.length).toBeGreaterThan(2);
  });

  it('does not count a pause as working time', () => {
    const [started, ...steps] = trainEvents().filter(({ kind }) => kind !== 'evaluation');
    const left = new TimeLeft(false);
    for (const [place, event] of [started, ...steps.slice(0, 10)].entries()) if (event) left.apply(event, 1000 * place);
    const before = left.ends?.latestMs ?? 0;
    left.wake(10_000 + 3_600_000);
    if (steps[10]) left.apply(steps[10], 11_000 + 3_600_000);
    expect(left.ends?.latestMs).toBeCloseTo(before + 3_600_000, -1);
  });
});

describe('the time that a run will take', () => {
  const config = parseModelConfig(goldenJson('models', 'bert', 'config.json'), 'config.json');
  const ahead = (choice: object, more: { tokens?: number; train?: number; heldOut?: number } = {}, pace = 1e-6) => {
    const rows = { task: 'classification', train: 4000, heldOut: 1000, tokens: 500, ...more } as const;
    return timeAhead({ ...rows, choice: chosenRunSchema.parse(choice) }, config, pace);
  };
  const here = { kind: 'train' };

  it('grows linearly with the number of tokens, and with a slower computer', () => {
    const { leastSeconds, mostSeconds } = ahead(here);
    expect(ahead(here, { tokens: 5000 }).leastSeconds / leastSeconds).toBeCloseTo(10, 0);
    expect(ahead(here, {}, 2e-6).mostSeconds / mostSeconds).toBeCloseTo(2, 1);
  });

  it('is a range if the linear stage may be enough, whose upper bound grows with cross-validation', () => {
    const [plain, folded] = [ahead(here), ahead({ ...here, crossValidates: true })];
    expect(plain.leastSeconds).toBeLessThan(plain.mostSeconds / 1.5);
    expect(folded.leastSeconds).toBeLessThan(2 * plain.leastSeconds);
    expect(folded.mostSeconds).toBeGreaterThan(3 * plain.mostSeconds);
    const noisy = ahead({ ...here, epsilon: 8 });
    expect(noisy.leastSeconds).toBe(noisy.mostSeconds);
  });

  it('expects key passages to cost the same however long the texts are', () => {
    const tuning = (tokens: number): number => {
      const { leastSeconds, mostSeconds } = ahead(here, { tokens, heldOut: 0 });
      return mostSeconds - leastSeconds;
    };
    expect(tuning(8000) / tuning(2000)).toBeCloseTo(1);
  });

  it('allows for a linear stage with a decoder too', () => {
    const decoder = parseModelConfig(goldenJson('models', 'gpt2', 'config.json'), 'config.json');
    const run = { task: 'classification', train: 400, heldOut: 100, tokens: 50 } as const;
    const { leastSeconds, mostSeconds } = timeAhead({ ...run, choice: chosenRunSchema.parse(here) }, decoder, 1e-6);
    expect(leastSeconds).toBeLessThan(mostSeconds);
  });

  it('is longer with every comparison of a simulation', () => {
    const [plain = 0, alone = 0, both = 0] = [{ local: false }, {}, { compare: true }].map(
      (choice) => ahead(choice).mostSeconds,
    );
    expect(alone).toBeGreaterThan(1.3 * plain);
    expect(both).toBeGreaterThan(1.2 * alone);
  });
});
