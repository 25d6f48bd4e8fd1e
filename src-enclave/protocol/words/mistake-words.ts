// Where a model is wrong and whether it may be believed when it is sure, as sentences that the app, the report and the page for
// colleagues share. Counts of test rows only.

import { areTooFewToTell, intervalOf, sureFrom } from '../results/certainty.ts';
import { resultNumbers, type ResultLanguage } from './result-numbers.ts';
import type { Confusion, Metrics } from '../results/run-events.ts';

type Mix = {
  readonly truth: string;
  readonly said: string;
  readonly rows: number;
  readonly of: number;
};

/** Most rows first. */
export function mixesOf({ labels, counts }: Confusion): readonly Mix[] {
  return counts
    .flatMap((row, truth) => {
      const of = row.reduce((sum, count) => sum + count, 0);
      return row.flatMap((rows, said) =>
        said === truth || rows === 0 ? [] : [{ truth: labels[truth] ?? '', said: labels[said] ?? '', rows, of }],
      );
    })
    .toSorted((a, b) => b.rows - a.rows);
}

export function sayMix({ truth, said, rows, of }: Mix, language: ResultLanguage): string {
  const { count } = resultNumbers(language);
  return language === 'de'
    ? `${count(rows)} von ${count(of)} ${of === 1 ? 'Zeile' : 'Zeilen'} mit der Antwort „${truth}“ ${rows === 1 ? 'wurde' : 'wurden'} für „${said}“ gehalten.`
    : `${count(rows)} of ${count(of)} ${of === 1 ? 'row' : 'rows'} whose answer is “${truth}” ${rows === 1 ? 'was' : 'were'} taken for “${said}”.`;
}

type Calibration = 'few' | 'honest' | 'too-sure' | 'too-shy';

/** Whether the model is right as often as it is sure. Null in runs of older versions, and where text is generated. */
function calibrationOf({ sure }: Pick<Metrics, 'sure'>): Calibration | null {
  if (sure === undefined) return null;
  if (areTooFewToTell(sure.examples)) return 'few';
  const { low, high } = intervalOf({ share: sure.right / sure.examples, examples: sure.examples });
  return sure.mean > high ? 'too-sure' : sure.mean < low ? 'too-shy' : 'honest';
}

type Words = Readonly<
  Record<Calibration, (values: Readonly<Record<'right' | 'share' | 'mean' | 'from', string>>) => string>
>;

const texts: Readonly<Record<ResultLanguage, Words>> = {
  en: {
    few: ({ from }) => `It was rarely at least ${from} sure, too rarely to say whether it can be believed then.`,
    honest: ({ right, share, from }) =>
      `When it is at least ${from} sure, it can be believed as far as it says: ${right} such answers were right (${share}).`,
    'too-sure': ({ right, share, mean, from }) =>
      `It is surer than it should be: of answers that it was at least ${from} sure of, ${mean} on average, ${right} were right (${share}).`,
    'too-shy': ({ right, share, mean, from }) =>
      `It is right more often than it says: of answers that it was at least ${from} sure of, ${mean} on average, ${right} were right (${share}).`,
  },
  de: {
    few: ({ from }) =>
      `Es war selten zu mindestens ${from} sicher, zu selten, um zu sagen, ob man ihm dann glauben kann.`,
    honest: ({ right, share, from }) =>
      `Wenn es zu mindestens ${from} sicher ist, kann man ihm so weit glauben, wie es sagt: ${right} solche Antworten waren richtig (${share}).`,
    'too-sure': ({ right, share, mean, from }) =>
      `Es ist sicherer, als es sein dürfte: Von den Antworten, bei denen es zu mindestens ${from} sicher war, im Mittel zu ${mean}, waren ${right} richtig (${share}).`,
    'too-shy': ({ right, share, mean, from }) =>
      `Es hat öfter recht, als es sagt: Von den Antworten, bei denen es zu mindestens ${from} sicher war, im Mittel zu ${mean}, waren ${right} richtig (${share}).`,
  },
};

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
    from: wholePercent(sureFrom),
  });
}
