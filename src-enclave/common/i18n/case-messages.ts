// Formats a classifier's metrics, including those of a rare positive label, for the terminal, the report, the page for colleagues and the
// app.

import { aurocIntervalOf } from '../schemas/results/auroc.ts';
import { measureOf, rareFinding } from '../schemas/results/case-figures.ts';
import { areTooFewForVerdict, intervalOf, type Interval } from '../schemas/results/confidence-intervals.ts';
import type { CaseFigures, ComparedMeasure, Metrics } from '../schemas/results/metrics.ts';
import type { Figures } from '../schemas/study/counts.ts';
import { formatIn } from './number-format.ts';
import { resultNumbers, shareWithRows, type ResultLanguage } from './result-numbers.ts';
import { writtenFigures } from './generation-messages.ts';
import { labelMessages } from './label-messages.ts';
import { messagesOf } from './sentence.ts';
import { formMessages, wholeForms } from './form-messages.ts';

export const caseMessages = messagesOf('cases');

/** Formats a score with its measure, such as "F1 71.4%". */
export function sayScore(measure: ComparedMeasure, score: number, language: ResultLanguage): string {
  return caseMessages[language].score[measure]({ score: resultNumbers(language).scaleOf(measure).value(score) });
}

/** Formats the true and false positives, such as "9 of 12 found, 3 false alarms". */
export function sayCases(
  { found, cases, falseAlarms }: Pick<CaseFigures, 'found' | 'cases' | 'falseAlarms'>,
  language: ResultLanguage,
): string {
  return caseMessages[language].short({ found, cases, count: falseAlarms });
}

/** Appends a note to formatted metrics if they come from cross-validation. */
export function withFolds(figures: string, { folds }: Pick<Metrics, 'folds'>, language: ResultLanguage): string {
  return folds === undefined ? figures : `${figures}, ${caseMessages[language].folded}`;
}

/** Returns a compact summary of a classifier's quality, or null for a generative model. */
export function sayBriefly(metrics: Metrics | null | undefined, language: ResultLanguage): string | null {
  if (metrics?.form !== undefined)
    return formMessages[language].briefly({ right: metrics.form.right, examples: metrics.examples });
  if (metrics?.microF1 !== undefined)
    return withFolds(sayScore('microF1', metrics.microF1, language), metrics, language);
  if (metrics?.accuracy === undefined) return null;
  const { accuracy, macroF1 = 0, examples, designEffect } = metrics;
  const finding = rareFinding(metrics);
  const said = (figures: string): string => withFolds(figures, metrics, language);
  if (finding !== null) return said(sayCases(finding, language));
  if (measureOf(metrics) === 'accuracy')
    return said(shareWithRows({ share: accuracy, examples, designEffect }, language));
  return said(sayScore('macroF1', macroF1, language));
}

export type LargeFigure = {
  readonly id: string;
  readonly label: string;
  readonly figure: string;
  readonly unit?: string;
  readonly detail: string;
};

function bothF1(
  { microF1 = 0, macroF1 = 0, examples, form }: Metrics,
  language: ResultLanguage,
): readonly LargeFigure[] {
  const { percent, interval, rightOf, testRows } = resultNumbers(language);
  if (form !== undefined) {
    const [whole, words] = [wholeForms(form, examples), formMessages[language]];
    return [
      {
        id: 'forms',
        label: words.wholeForms,
        figure: areTooFewForVerdict(examples) ? rightOf({ share: whole.share, examples }) : percent(whole.share),
        detail: `${interval(whole)} · ${testRows(examples)}`,
      },
      { id: 'microF1', label: words.valueF1, figure: percent(microF1), detail: words.valueF1Note },
    ];
  }
  const { measures, macroNote } = caseMessages[language];
  const detail = `${labelMessages[language].microNote} · ${testRows(examples)}`;
  return [
    { id: 'microF1', label: measures.microF1, figure: percent(microF1), detail },
    { id: 'macroF1', label: measures.macroF1, figure: percent(macroF1), detail: macroNote },
  ];
}

/** Returns the headline figures to show instead of accuracy when that would be misleading or unavailable. Null if accuracy can be shown. */
export function largeFigures(metrics: Metrics | null, language: ResultLanguage): readonly LargeFigure[] | null {
  if (metrics?.microF1 !== undefined) return bothF1(metrics, language);
  if (metrics?.accuracy === undefined) return metrics && writtenFigures(metrics, language);
  const { count, percent, interval, testRows } = resultNumbers(language);
  const words = caseMessages[language];
  const finding = rareFinding(metrics);
  if (finding === null) {
    const { accuracy, macroF1, commonest = 0, examples, designEffect } = metrics;
    const least = areTooFewForVerdict(examples)
      ? accuracy
      : intervalOf({ share: accuracy, examples, designEffect }).low;
    if (macroF1 === undefined || (measureOf(metrics) === 'accuracy' && least > commonest)) return null;
    const detail = `${words.macroNote} · ${testRows(examples)}`;
    return [{ id: 'macroF1', label: words.measures.macroF1, figure: percent(macroF1), detail }];
  }
  const { found, cases, falseAlarms, others, sensitivity, ppv } = finding;
  const rests = (name: 'sensitivity' | 'ppv', share: CaseFigures['ppv']): readonly string[] =>
    share === null ? [] : [`${words.figures[name].name} ${percent(share.value)} (${interval(share)})`];
  return [
    {
      id: 'found',
      label: words.casesFound,
      figure: count(found),
      unit: `${words.of} ${count(cases)}`,
      detail: rests('sensitivity', sensitivity)[0] ?? testRows(metrics.examples),
    },
    {
      id: 'falseAlarms',
      label: words.falseAlarms,
      figure: count(falseAlarms),
      detail: [words.among({ others: count(others) }), ...rests('ppv', ppv)].join(' · '),
    },
  ];
}

/** Formats the AUROC's interval, rounded outwards, or returns an empty string if there is none. */
function aurocRange(range: Interval | null, language: ResultLanguage): string {
  const ends = range === null ? [] : [Math.floor(100 * range.low), Math.ceil(100 * range.high)];
  return ends.map((end) => formatIn(language).number(end / 100, 2)).join('–');
}

/** Formats the AUROC with its interval, such as "0.776 (0.65–0.90)". Returns null if there is no AUROC. */
export function sayAuroc(figures: Partial<Figures>, language: ResultLanguage): string | null {
  return typeof figures.auroc === 'number' ? aurocWithRange(figures.auroc, aurocIntervalOf(figures), language) : null;
}

export function aurocWithRange(auroc: number, interval: Interval | null, language: ResultLanguage): string {
  const range = aurocRange(interval, language);
  return `${formatIn(language).number(auroc, 3)}${range && ` (${range})`}`;
}

export type FigureRow = {
  readonly name: string;
  readonly meaning: string;
  readonly value: string;
  /** The confidence interval. Empty if none is computed. */
  readonly interval: string;
  /** The word-count baseline's value. Null if there is no baseline. */
  readonly words: string | null;
};

/** Returns one table row for each binary classification metric. The list is empty unless the task has two labels. */
export function figureRows(
  { finding, auroc, aurocInterval, baseline }: Metrics,
  language: ResultLanguage,
): readonly FigureRow[] {
  if (finding === undefined) return [];
  const { percent, interval } = resultNumbers(language);
  const area = (value: number): string => formatIn(language).number(value, 3);
  type Figure = number | null | undefined;
  const row = (
    id: keyof typeof caseMessages.en.figures,
    write: typeof area,
    own: Figure,
    other: Figure,
    range = '',
  ): FigureRow => {
    const { name, meaning } = caseMessages[language].figures[id];
    const cell = (value: Figure): string => (typeof value === 'number' ? write(value) : '–');
    return { name, meaning, value: cell(own), interval: range, words: baseline === undefined ? null : cell(other) };
  };
  const counted = baseline?.finding;
  return [
    ...(['sensitivity', 'specificity', 'ppv', 'npv'] as const).map((id) => {
      const share = finding[id];
      return row(id, percent, share?.value, counted?.[id]?.value, share === null ? '' : interval(share));
    }),
    row('f1', percent, finding.f1, counted?.f1),
    row(
      'auroc',
      area,
      auroc,
      baseline?.auroc,
      aurocRange(aurocIntervalOf({ auroc, aurocInterval, finding }), language),
    ),
    ...(finding.averagePrecision === undefined
      ? []
      : [row('averagePrecision', area, finding.averagePrecision, counted?.averagePrecision)]),
  ];
}

export type FindingCurve = {
  readonly id: 'roc' | 'precisionRecall';
  readonly title: string;
  readonly xLabel: string;
  readonly yLabel: string;
  /** The y values at x = 0% to 100%. */
  readonly values: readonly number[];
  readonly chance: readonly number[];
  /** The point of the model's threshold, with x in per cent. Null if it is undefined, as the PPV is when nothing is predicted positive. */
  readonly mark: { readonly x: number; readonly y: number; readonly label: string } | null;
};

/** Returns the ROC and precision-recall curves, ready to plot. The list is empty if the result has no curves. */
export function curvesOf(finding: CaseFigures, language: ResultLanguage): readonly FindingCurve[] {
  const { curves, cases, others, found, falseAlarms, threshold = 0.5 } = finding;
  if (curves === undefined) return [];
  const words = caseMessages[language];
  const label = words.threshold({ threshold: resultNumbers(language).percent(threshold) });
  return (['roc', 'precisionRecall'] as const).map((id) => {
    const figure = id === 'roc' ? 'sensitivity' : 'ppv';
    const [x, y] = [100 * (id === 'roc' ? falseAlarms / others : found / cases), finding[figure]?.value];
    return {
      id,
      title: words[id].title,
      xLabel: words[id].x,
      yLabel: words.figures[figure].name,
      values: curves[id],
      chance: curves[id].map((_, hundredths) => (id === 'roc' ? hundredths / 100 : cases / (cases + others))),
      mark: y === undefined ? null : { x, y, label },
    };
  });
}
