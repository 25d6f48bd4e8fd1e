// What a run found is never said more strongly than its numbers are.

import { findingOf } from '../../../src-main/contract/index.ts';
import { describe, expect, it } from 'vitest';
import { finishedLook } from '../../../src-renderer/features/runs/finished-look.ts';
import { metrics, summary } from '../records.ts';

const finished = (id: string, accuracy: number, alone?: number) =>
  summary({
    id,
    state: 'finished',
    federated: metrics(accuracy),
    localOnly: alone === undefined ? null : metrics(alone),
  });

describe('the finding of a run', () => {
  it('gets a green tick only if the numbers support it', () => {
    const ticked = (['gain', 'noGain', 'measured', 'perplexity'] as const).map(
      (kind) => finishedLook({ kind }).verdict,
    );
    expect(new Set(ticked)).toEqual(new Set(['proved']));
    for (const kind of ['guessing', 'unlearned', 'worse', 'worsePerplexity', 'few', 'none'] as const)
      expect(finishedLook({ kind }).verdict, kind).not.toBe('proved');
  });

  it.each([
    [0.97, 0.63, 'gain'],
    [0.74, 0.75, 'noGain'],
    [0.75, 0.74, 'noGain'],
    [0.5, 0.8, 'worse'],
  ])('federated %d against local-only %d is %s', (together, alone, kind) => {
    expect(findingOf(finished('a', together, alone))).toMatchObject({
      kind,
      together: { share: together },
      alone: { share: alone },
    });
  });

  it('is a plain measurement if there is no local-only baseline', () => {
    expect(findingOf(finished('a', 0.9))).toMatchObject({
      kind: 'measured',
      measured: { share: 0.9, examples: 600 },
    });
  });

  it('is a perplexity for text generation, and none before the run ends', () => {
    const generated = summary({ test: { examples: 40, loss: 2, perplexity: 7.4 } });
    expect(findingOf(generated)).toEqual({
      kind: 'perplexity',
      perplexity: 7.4,
      alone: null,
      before: null,
      examples: 40,
    });
    expect(findingOf(summary())).toEqual({ kind: 'none' });
  });

  it('compares federated and local-only accuracy on the same rows if paired counts are available', () => {
    const local = { ...metrics(0.79), examples: 300, besideShared: { onlyThis: 6, onlyShared: 54 } };
    const finding = findingOf({ ...finished('a', 0.97), localOnly: local });
    expect(finding).toMatchObject({ kind: 'gain', alone: { share: 0.79, examples: 300 } });
    expect(finding.kind === 'gain' ? finding.together.share : 0).toBeCloseTo(0.95, 9);
  });

  it('is inconclusive with too few test rows, whatever the scores', () => {
    expect(findingOf({ federated: { ...metrics(1), examples: 6 }, localOnly: metrics(0.5) })).toEqual({
      kind: 'few',
      measured: { share: 1, examples: 6 },
    });
  });
});
