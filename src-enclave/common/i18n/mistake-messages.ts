// Describes which labels a model confuses and how well its confident predictions are calibrated, for the app, the report and the page for
// colleagues. It uses only counts of test rows.

import { areTooFewForVerdict, intervalOf, confidentThreshold } from '../schemas/results/confidence-intervals.ts';
import { resultNumbers, type ResultLanguage } from './result-numbers.ts';
import type { Confusion, Metrics } from '../schemas/results/run-events.ts';
import { messagesOf, renderMessage, sentence } from './sentence.ts';

type LabelConfusion = {
  readonly truth: string;
  readonly said: string;
  readonly rows: number;
  readonly of: number;
};

/** Returns the off-diagonal entries of a confusion matrix, most frequent first. */
export function labelConfusionsOf({ labels, counts }: Confusion): readonly LabelConfusion[] {
  return counts
    .flatMap((row, truth) => {
      const of = row.reduce((sum, count) => sum + count, 0);
      return row.flatMap((rows, said) =>
        said === truth || rows === 0 ? [] : [{ truth: labels[truth] ?? '', said: labels[said] ?? '', rows, of }],
      );
    })
    .toSorted((a, b) => b.rows - a.rows);
}

export function sayLabelConfusion({ truth, said, rows, of }: LabelConfusion, language: ResultLanguage): string {
  return renderMessage(
    sentence('numbers.mix', { count: rows, of: sentence('numbers.rows', { count: of }), truth, said }),
    language,
  );
}

type Calibration = 'few' | 'honest' | 'too-sure' | 'too-shy';

/** Judges whether the confident predictions are as accurate as their confidence. Null for older runs and for generative models. */
function calibrationOf({ sure }: Pick<Metrics, 'sure'>): Calibration | null {
  if (sure === undefined) return null;
  if (areTooFewForVerdict(sure.examples)) return 'few';
  const { low, high } = intervalOf({ share: sure.right / sure.examples, examples: sure.examples });
  return sure.mean > high ? 'too-sure' : sure.mean < low ? 'too-shy' : 'honest';
}

const texts = messagesOf('calibration');

export function sayCalibration(metrics: Pick<Metrics, 'sure'>, language: ResultLanguage): string | null {
  const { sure } = metrics;
  const calibration = calibrationOf(metrics);
  if (sure === undefined || calibration === null) return null;
  const { percent, rightOf, wholePercent } = resultNumbers(language);
  const measured = { share: sure.examples === 0 ? 0 : sure.right / sure.examples, examples: sure.examples };
  return texts[language][calibration]({
    right: rightOf(measured),
    share: percent(measured.share),
    mean: percent(sure.mean),
    from: wholePercent(confidentThreshold),
  });
}
