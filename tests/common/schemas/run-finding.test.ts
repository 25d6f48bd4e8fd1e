// What a run shows is decided in one place, and never more strongly than its numbers.

import { describe, expect, it } from 'vitest';
import type { Metrics } from '../../../src-enclave/common/schemas/results/run-events.ts';
import { sayFinding } from '../../../src-enclave/common/i18n/finding-messages.ts';
import {
  findingOf,
  hasLearnedNothing,
  isGuessing,
  isNoSuccess,
  mainMetrics,
  showsLearning,
} from '../../../src-enclave/common/schemas/results/run-finding.ts';

const metrics = (accuracy: number, commonest?: number, examples = 600) => ({
  examples,
  loss: 0.5,
  accuracy,
  ...(commonest === undefined ? {} : { commonest }),
});

describe('guessing', () => {
  it('means an accuracy that is not significantly above the majority baseline', () => {
    // 1.96 · sqrt(0.25 / 600) = 0.04
    expect([0.3, 0.5, 0.539, 0.541, 0.9].map((accuracy) => isGuessing(metrics(accuracy, 0.5)))).toEqual([
      true,
      true,
      true,
      false,
      false,
    ]);
  });

  it('includes 90 % accuracy if 9 of 10 rows have the same label', () => {
    expect(isGuessing(metrics(0.9, 0.9))).toBe(true);
    expect(isGuessing(metrics(0.95, 0.9))).toBe(false);
  });

  it('is not claimed if the majority baseline is unknown', () => {
    expect(isGuessing(metrics(0.5))).toBe(false);
    expect(isGuessing({ examples: 40 })).toBe(false);
    expect(isGuessing(null)).toBe(false);
  });

  it('takes precedence over a gain, and needs enough test rows', () => {
    const [together, alone] = [metrics(0.52, 0.5), metrics(0.4, 0.5)];
    expect(findingOf({ federated: together, localOnly: alone })).toMatchObject({
      kind: 'guessing',
      measured: { share: 0.52, examples: 600 },
      commonest: 0.5,
    });
    expect(findingOf({ test: metrics(0.6, 0.5, 20) }).kind).toBe('few');
  });

  it('is not reported as learning nothing if the AUROC of a rare label is above chance', () => {
    // 18 of 300 rows have it: the area would be known to about 0.11 on either side.
    const rare = (auroc: number) => ({ ...metrics(0.933, 0.94, 300), auroc });
    const [ranking, chance] = [0.862, 0.6].map((auroc) => findingOf({ test: rare(auroc) }));
    expect([ranking, chance]).toMatchObject([{ kind: 'guessing', ranked: 0.862 }, { ranked: null }]);
    expect([ranking, chance].map((found) => found && [hasLearnedNothing(found), isNoSuccess(found)])).toEqual([
      [false, true],
      [true, true],
    ]);
    expect(ranking && sayFinding(ranking, 'en')?.detail).toContain('in 86.2% of pairs (AUROC)');
  });

  it('is reported as unclear if the model is a few rows above the majority baseline', () => {
    const [more, same] = [33, 30].map((right) => findingOf({ test: metrics(right / 50, 0.6, 50) }));
    expect([more, same].map((found) => found && hasLearnedNothing(found))).toEqual([false, true]);
    expect(more && sayFinding(more, 'en')?.sentence).toBe(
      'It is unclear whether the model learned anything: 33 of 50 test rows are correct (66.0%), and always predicting the most common label scores 60.0%.',
    );
    expect(more && sayFinding(more, 'de')?.sentence).toMatch(
      /^Ob das Modell etwas gelernt hat, ist unklar: 33 von 50/u,
    );
    expect(same && sayFinding(same, 'en')?.sentence).toMatch(/^The model did not learn: 30 of 50/u);
  });

  it('means an unchanged perplexity for a generative model, which federated training may also make worse', () => {
    const written = (perplexity: number, untrained?: number) => ({
      examples: 60,
      loss: 2,
      perplexity,
      ...(untrained === undefined ? {} : { besideUntrained: { trained: perplexity, untrained } }),
    });
    expect(findingOf({ test: written(13.05, 13.1) })).toEqual({
      kind: 'unlearned',
      perplexity: 13.05,
      untrained: 13.1,
      examples: 60,
    });
    expect(findingOf({ test: written(Number.NaN, 13.1) }).kind).toBe('unlearned');
    expect(findingOf({ test: written(9, 13) })).toEqual({
      kind: 'perplexity',
      perplexity: 9,
      alone: null,
      before: { trained: 9, untrained: 13 },
      examples: 60,
    });
    expect(findingOf({ federated: written(9, 13), localOnly: written(8) }).kind).toBe('worsePerplexity');
    expect(findingOf({ federated: written(9, 13), localOnly: written(11) })).toMatchObject({
      kind: 'perplexity',
      alone: 11,
    });
  });

  it('states the perplexity before training, and whether it was measured on a subset', () => {
    const said = (trained: number, language: 'en' | 'de') =>
      sayFinding(
        findingOf({
          test: { examples: 600, loss: 2, perplexity: 9, besideUntrained: { trained, untrained: 1541.68 } },
        }),
        language,
      );
    expect(said(9, 'en')).toEqual({
      sentence: 'The model’s perplexity is 9.00 on the test rows (not used in training).',
      detail: expect.stringMatching(/^Before training, the perplexity was 1,542\. Perplexity is .* lower is better/u),
    });
    expect(said(9.5, 'en')?.detail).toMatch(
      /^On a subset of these rows, the perplexity was 1,542 before training and 9\.50 after\./u,
    );
    expect(said(9.5, 'de')?.detail).toMatch(/vor dem Training 1\.542 und ist danach 9,50\./u);
  });

  it('says if only the federated model was trained with differential privacy', () => {
    const hiding = { epsilon: 8, isByPerson: true, rightGuesses: 0.7 };
    const [plain, hidden] = [null, hiding].map((noise) =>
      sayFinding(findingOf({ federated: metrics(0.7), localOnly: metrics(0.9), hiding: noise }), 'en'),
    );
    expect(plain?.sentence).toMatch(/^Federated training did worse: .* with local-only training\.$/u);
    expect(hidden?.sentence).toMatch(
      /^Federated training did worse: .* with local-only training and without differential privacy\.$/u,
    );
    expect(hidden?.detail).toContain('Differential privacy reduces accuracy, which may explain this result.');
    const vain = sayFinding(findingOf({ test: metrics(0.5, 0.6), hiding }), 'en');
    expect(vain?.detail).toMatch(/^Differential privacy reduces accuracy, which may explain this result\. Check that/u);
  });

  it('does not claim that rows chosen by the user were unseen in training', () => {
    const said = (test: Metrics) => sayFinding(findingOf({ test }), 'en', 'each', 'chosen');
    for (const found of [said(metrics(0.9)), said({ examples: 60, loss: 2, perplexity: 9 })]) {
      expect(found?.sentence).not.toContain('not used in training');
      expect(found?.detail).toContain('If the model was trained on any of these rows, the result is too optimistic.');
    }
  });

  it('claims neither learning nor a worse federated model from a few generated responses', () => {
    const [few, one] = [4, 1].map((examples) =>
      findingOf({ federated: { examples, loss: 2, perplexity: 9 }, localOnly: { examples, loss: 2, perplexity: 8 } }),
    );
    expect(few).toMatchObject({ kind: 'perplexity', alone: 8 });
    expect(
      [few, findingOf({ test: { examples: 60, loss: 2, perplexity: 9 } })].map(
        (found) => found && showsLearning(found),
      ),
    ).toEqual([false, true]);
    expect(few && sayFinding(few, 'en')?.detail).toMatch(
      /^The model was evaluated on 4 test rows, too few for a reliable result\. Perplexity is/u,
    );
    expect(one && sayFinding(one, 'de')?.detail).toMatch(/^Das Modell wurde an 1 Testzeile ausgewertet, zu wenig/u);
  });

  it('is detected in an older run from the labels of its training rows', () => {
    expect(findingOf({ federated: metrics(0.52), guessing: 0.5 }).kind).toBe('guessing');
    expect(mainMetrics({ test: metrics(0.52, 0.3), guessing: 0.5 })?.commonest).toBe(0.3);
  });
});

it('does not say that a model which always predicts one label beats the baseline', () => {
  const paired = { measure: 'f1', score: 0, difference: 0.46, low: 0.4, high: 0.5 } as const;
  const test = {
    loss: 1,
    examples: 400,
    accuracy: 0.3,
    commonest: 0.7,
    baseline: { macroF1: 0.4, auroc: 0.5, paired },
  };
  const withYesFor = (examples: number) => findingOf({ test: { ...test, mostGiven: { label: 'yes', examples } } });
  expect(withYesFor(400).baseline).toBeUndefined();
  expect(withYesFor(300).baseline).toEqual({ paired, examples: 400 });
});
