import { describe, expect, it } from 'vitest';
import { describeSentSteps } from '../../../src-enclave/programs/cli/study/describe-rows-used.ts';
import { createJoinProgress } from '../../../src-enclave/programs/cli/study/join-progress.ts';
import type { HospitalEvent } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';

const numbers = { loss: 1, learningRate: 0.1, gradientNorm: 1, tokens: 8, seconds: 1 };
const step = (at: number, round = 1): HospitalEvent => ({ kind: 'step', round, step: at, steps: 30, ...numbers });
const upTo = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);

/** Returns the lines for events that are `gapMs` apart. */
function linesOf(events: readonly HospitalEvent[], gapMs = 1000): string[] {
  const progress = createJoinProgress();
  return events.flatMap((event, at) => progress(event, at * gapMs) ?? []);
}

describe('the progress lines of join', () => {
  const round = upTo(30).map((at) => step(at));

  it('report a long round every ten seconds, and a short round not at all', () => {
    expect(linesOf(round)).toEqual([
      'Round 1: training, step 11 of 30 (37%), about 19 s left.',
      'Round 1: training, step 21 of 30 (70%), about 9 s left.',
    ]);
    expect(linesOf(round, 100)).toEqual([]);
  });

  it('start again with a new round or a restart, and leave the last step to its own line', () => {
    expect(linesOf([step(20), step(1), step(2), step(30), step(1, 2), step(2, 2)], 60_000)).toEqual([
      expect.stringMatching(/^Round 1: training, step 2 of 30 .* 28 min/),
      expect.stringMatching(/^Round 2: training, step 2 of 30 .* 28 min/),
    ]);
  });

  it('announce the computations after the last round at once', () => {
    const activities = ['validating', 'testing', 'testing', 'trainingLocalOnly'] as const;
    expect(linesOf(activities.map((activity) => ({ kind: 'working', activity })))).toEqual([
      expect.stringMatching(/^Evaluating the final model/),
      expect.stringMatching(/local-only model/),
    ]);
  });

  it('announce the final test once, and then count its texts', () => {
    expect(linesOf(upTo(20).map((done) => ({ kind: 'working', activity: 'testing', done, total: 20 })))).toEqual([
      'Evaluating the final model on this computer.',
      expect.stringMatching(/^Evaluating the final model, text 12 of 20 /),
    ]);
  });

  it.each<[RegExp, (done: number) => HospitalEvent]>([
    [/text 11 of 20 /, (done) => ({ kind: 'working', activity: 'readingTexts', done, total: 20 })],
    [/response 11 of 20 /, (done) => ({ kind: 'working', activity: 'writingResponses', done, total: 20 })],
    [/linear models, sum 11\.$/, (done) => ({ kind: 'working', activity: 'fittingLinear', done })],
    [/server .* step 11 of 20 /, (at) => ({ kind: 'server-step', round: 1, step: at, steps: 20, ...numbers })],
    [/local-only .* step 11 of 20 /, (at) => ({ kind: 'alone-step', step: at, steps: 20 })],
    [
      /Sending .* 11 of 20 /,
      (done) => ({ kind: 'states', doing: 'send', done, parts: 20, doneBytes: 0, totalBytes: 1 }),
    ],
  ])('report other long work: %s', (line, eventAt) => {
    expect(linesOf(upTo(20).map(eventAt))).toEqual([expect.stringMatching(line)]);
  });
});

it('reports gradients for a round whose linear stage was abandoned and replaced by steps', () => {
  const head = { steps: 2, rate: 0.1, penalty: 0.1, tensors: ['weight', 'bias'] };
  const steps = { leastRows: 4, passes: 3, fitted: [], rates: {}, head, linear: { words: true, maxBytes: 1 } };
  const terms = sampleTerms({ steps });
  expect(describeSentSteps(terms, [], 1)).toMatch(/linear stage/);
  expect(describeSentSteps(terms, [step(1)], 1)).toBe('Round 1: sent gradients.');
});
