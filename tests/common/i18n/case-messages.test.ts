import { describe, expect, it } from 'vitest';
import { measureOf, withConfusion } from '../../../src-enclave/common/schemas/results/case-figures.ts';
import { largeFigures, sayBriefly } from '../../../src-enclave/common/i18n/case-messages.ts';
import { findingLines } from '../../../src-enclave/common/i18n/finding-messages.ts';
import type { Metrics } from '../../../src-enclave/common/schemas/results/metrics.ts';
import { findingOf, hasLearnedNothing } from '../../../src-enclave/common/schemas/results/run-finding.ts';
import { accuracy, macroF1OfOccurring } from '../../../src-enclave/ml/training/evaluation/confusion.ts';

/** As an older version wrote them down, with what follows from their matrix. */
function of(counts: number[][], more: Partial<Metrics> = {}): Metrics {
  const examples = counts.flat().reduce((sum, count) => sum + count);
  const metrics = { examples, loss: 0.5, accuracy: accuracy(counts), macroF1: macroF1OfOccurring(counts), ...more };
  return withConfusion(metrics, { labels: ['no', 'yes', 'maybe'].slice(0, counts.length), counts });
}
const cases = (found: number, missed: number, alarms: number, cleared: number, more?: Partial<Metrics>): Metrics =>
  of(
    [
      [cleared, alarms],
      [missed, found],
    ],
    more,
  );
const said = (test: Metrics, language: 'en' | 'de' = 'en'): readonly string[] =>
  findingLines(findingOf({ test }), language);

describe('the verdict on a rare finding', () => {
  it('states true and false positives, even if accuracy is barely above the majority baseline', () => {
    expect(said(cases(35, 25, 25, 115, { auroc: 0.8 }))).toEqual([
      'The model found 35 of 60 cases of “yes”, with 25 false positives among 140 negative rows.',
      'On similar data, expect a sensitivity of 45–70% and a positive predictive value of 45–70% (95% confidence intervals).',
    ]);
    expect(said(cases(35, 25, 1, 139), 'de')[0]).toBe(
      'Das Modell fand 35 von 60 Fällen mit „yes“, bei 1 falsch positiven Ergebnis unter 140 negativen Zeilen.',
    );
  });

  it('says that a model predicts one label for all rows, however few they are', () => {
    const test = cases(0, 3, 0, 27);
    expect(said(test)[0]).toBe(
      'The model predicts “no” for all 30 test rows. The model found 0 of 3 cases of “yes”, with no false positives among 27 negative rows.',
    );
    expect(hasLearnedNothing(findingOf({ test }))).toBe(true);
    expect(
      said(
        of([
          [0, 40, 0],
          [0, 30, 0],
          [0, 30, 0],
        ]),
      )[0],
    ).toBe('The model predicts “yes” for all 100 test rows.');
  });

  it('judges the sample size by the positive cases, not by the rows', () => {
    const [headline, detail] = said(cases(9, 3, 2, 986));
    expect(headline).toMatch(/There are too few positive cases for a reliable result\.$/);
    expect(detail).toContain('sensitivity of 46–92%');
    expect(said(cases(0, 0, 2, 98))[0]).toMatch(
      /^No test row is labelled “yes”.*2 false positives in 100 test rows\.$/,
    );
  });

  it('says so if the predictions are not clearly better than chance', () => {
    expect(said(cases(6, 24, 50, 220))[1]).toMatch(/^This result is not clearly better than chance\./);
  });

  it('compares federated with local-only training by F1', () => {
    const paired = { measure: 'f1', score: 0.4, difference: 0.35, low: 0.2, high: 0.5 } as const;
    const localOnly = cases(10, 20, 10, 260, { besideShared: { onlyThis: 2, onlyShared: 17, paired } });
    const finding = findingOf({ federated: cases(24, 6, 10, 260), localOnly });
    expect(findingLines(finding, 'en')[2]).toMatch(
      /^Federated training did better: F1 75\.0%, compared with 40\.0% with local-only/,
    );
  });
});

describe('the details after a verdict', () => {
  const beside = (difference: number, low: number, high: number): Partial<Metrics> => ({
    baseline: { accuracy: 0.9, macroF1: 0.8, auroc: 0.9, paired: { measure: 'f1', score: 0.6, difference, low, high } },
  });

  it.each([
    [
      beside(0.15, 0.02, 0.3),
      'The model beats the word-count baseline (TF-IDF): the model has F1 75.0%, the baseline 60.0% (+15.0',
    ],
    [beside(0.15, -0.02, 0.3), 'The model does not clearly beat the word-count baseline'],
    [beside(0, -0.1, 0.1), 'The model does not beat the word-count baseline'],
    [beside(-0.2, -0.3, -0.1), 'The word-count baseline (TF-IDF) beats the model'],
    [{ folds: 5 }, 'Results are from 5-fold cross-validation'],
    [{ unread: 0.3 }, '30.0% of the text was truncated, so the model did not read it.'],
  ])('describe the metrics %j', (more, start) => {
    expect(said(cases(24, 6, 10, 260, more))[2]?.slice(0, start.length)).toBe(start);
  });

  it('a model that guesses is not said to beat a baseline that finds no case', () => {
    const paired = { measure: 'f1', score: 0, difference: 0.464, low: 0.375, high: 0.546 } as const;
    const baseline = { accuracy: 0.69, macroF1: 0.41, auroc: 0.594, paired };
    expect(said(cases(49, 5, 108, 14, { auroc: 0.534, baseline })).at(-1)).toContain(
      'so F1 is not compared. The model has AUROC 0.534, the baseline 0.594',
    );
    expect(said(cases(49, 5, 108, 14, { baseline })).at(-1)).toContain(
      'has F1 0.0%, which is less than a constant prediction scores',
    );
  });

  it('the demo of release 0.3.0 is compared by AUROC, because always predicting “yes” has an F1 of 47.0%', () => {
    const lead = (score: number) => ({ measure: 'f1', score, difference: 0.904 - score, low: 0.3, high: 1 }) as const;
    const federated = cases(52, 2, 9, 113, { auroc: 0.984, baseline: { macroF1: 0.41, auroc: 0.6, paired: lead(0) } });
    const linesAt = (score: number) => {
      const besideShared = { onlyThis: 2, onlyShared: 60, paired: lead(score) };
      return findingLines(
        findingOf({ federated, localOnly: cases(20, 34, 38, 84, { auroc: 0.599, besideShared }) }),
        'en',
      );
    };
    expect(linesAt(0.356).slice(2)).toEqual([
      expect.stringContaining('AUROC 0.984, compared with 0.599 with local-only training. The difference is +0.385'),
      expect.stringContaining('The model has AUROC 0.984, the baseline 0.600 (+0.384, 95% CI +0.291 to +0.477).'),
    ]);
    expect(linesAt(0.469)[2]).toContain('AUROC 0.984');
    expect(linesAt(0.471)[2]).toContain('F1 90.4%, compared with 47.1%');
  });

  it('no lead is claimed over a multi-label baseline that scores below a constant prediction', () => {
    const paired = { measure: 'microF1', score: 0, difference: 0.8, low: 0.7, high: 0.9 } as const;
    const test = {
      examples: 200,
      loss: 0.2,
      microF1: 0.8,
      commonest: 0.3,
      baseline: { macroF1: 0, auroc: 0.6, paired },
    };
    expect(said(test).at(-1)).toMatch(/baseline \(TF-IDF\) has micro-F1 0\.0%, .* not a useful comparison\.$/);
  });

  it('truncation is named as the likely cause of a poor model, instead of too few rows', () => {
    const writer = {
      examples: 80,
      loss: 2,
      perplexity: 7,
      besideUntrained: { trained: 7, untrained: 7 },
      unread: 0.73,
    };
    for (const poor of [cases(0, 12, 0, 87, { unread: 0.73 }), writer]) {
      expect(said(poor)[1]).toMatch(/^Likely cause: 73\.0% of the text was truncated/);
      expect(said(poor).join(' ')).not.toContain('more rows');
    }
  });
});

describe('the headline figures', () => {
  const large = (metrics: Metrics): unknown => largeFigures(metrics, 'en')?.map(({ label, figure }) => [label, figure]);

  it('show accuracy only if predicting the most common label would not reach it', () => {
    expect(large(cases(90, 10, 10, 90))).toBeUndefined();
    expect(large(cases(0, 3, 0, 27))).toEqual([
      ['True positives', '0'],
      ['False positives', '0'],
    ]);
    expect(large(cases(0, 90, 0, 110))).toEqual([['Macro-F1', '35.5%']]);
    const skewed = of([
      [90, 0, 0],
      [5, 0, 0],
      [5, 0, 0],
    ]);
    expect([measureOf(skewed), sayBriefly(skewed, 'en')]).toEqual(['macroF1', 'macro-F1 31.6%']);
    expect(sayBriefly(cases(9, 3, 1, 87, { folds: 5 }), 'en')).toBe(
      '9 of 12 cases found, 1 false positive, cross-validated',
    );
  });
});
