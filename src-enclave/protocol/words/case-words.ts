// The figures of a classifier by name, and what is said of a rare finding, in the words that the terminal, the report, the page for
// colleagues and the app share.

import { measureOf, rareFinding } from '../results/case-figures.ts';
import { areTooFewToTell, intervalOf } from '../results/certainty.ts';
import type { CaseFigures, Measure, Metrics } from '../results/metrics.ts';
import { formatIn } from './number-format.ts';
import { resultNumbers, shareWithRows, type ResultLanguage } from './result-numbers.ts';
import { writtenFigures } from './written-words.ts';
import { labelWords } from './label-words.ts';

const one = (value: number, singular: string, plural: string): string => (value === 1 ? singular : plural);

const en = {
  measures: { accuracy: 'Accuracy', f1: 'F1 of the finding', macroF1: 'Macro F1', microF1: 'Micro F1' },
  score: { accuracy: '{} right', f1: 'F1 {}', macroF1: 'macro F1 {}', microF1: 'micro F1 {}' },
  casesFound: 'Cases found',
  falseAlarms: 'False alarms',
  of: 'of',
  interval: '95% interval',
  alarms: (alarms: number) => one(alarms, 'false alarm', 'false alarms'),
  short: (found: string, alarms: string) => `${found} found, ${alarms}`,
  macroNote: 'every label counts the same',
  among: (others: string) => `among ${others} other rows`,
  title: (label: string) => `Finding “${label}”`,
  columns: { figure: 'Figure', model: 'This model', words: 'Counting words', meaning: 'What it says' },
  figures: {
    sensitivity: ['Sensitivity', 'cases that are found'],
    specificity: ['Specificity', 'other rows that raise no alarm'],
    ppv: ['PPV', 'alarms that are cases'],
    npv: ['NPV', 'rows without an alarm that are no case'],
    f1: ['F1', 'sensitivity and PPV in one'],
    auroc: ['AUROC', 'a case ranks above another row; chance: 0.5'],
    averagePrecision: ['Average precision', 'PPV over all thresholds; chance: the share of cases'],
  },
  roc: { title: 'ROC curve', x: 'false alarms in 100 other rows' },
  precisionRecall: { title: 'Precision-recall curve', x: 'cases found of 100' },
  atThreshold: 'At the threshold',
  chance: 'Chance',
  folded: 'cross-validated',
  onTestRows: 'On test rows, at every threshold',
};

const de: typeof en = {
  measures: { accuracy: 'Genauigkeit', f1: 'F1 des Befunds', macroF1: 'Makro-F1', microF1: 'Mikro-F1' },
  score: { accuracy: '{} richtig', f1: 'F1 {}', macroF1: 'Makro-F1 {}', microF1: 'Mikro-F1 {}' },
  casesFound: 'Gefundene Fälle',
  falseAlarms: 'Fehlalarme',
  of: 'von',
  interval: '95-%-Intervall',
  alarms: (alarms) => one(alarms, 'Fehlalarm', 'Fehlalarme'),
  short: (found, alarms) => `${found} gefunden, ${alarms}`,
  macroNote: 'jede Antwort zählt gleich',
  among: (others) => `unter ${others} anderen Zeilen`,
  title: (label) => `Befund „${label}“`,
  columns: { figure: 'Kennzahl', model: 'Dieses Modell', words: 'Wörter zählen', meaning: 'Was sie sagt' },
  figures: {
    sensitivity: ['Sensitivität', 'Fälle, die gefunden werden'],
    specificity: ['Spezifität', 'andere Zeilen ohne Alarm'],
    ppv: ['PPV', 'Alarme, die Fälle sind'],
    npv: ['NPV', 'Zeilen ohne Alarm, die kein Fall sind'],
    f1: ['F1', 'Sensitivität und PPV in einem'],
    auroc: ['AUROC', 'ein Fall steht vor einer anderen Zeile; Zufall: 0,5'],
    averagePrecision: ['Mittlere Präzision', 'PPV über alle Schwellen; Zufall: der Anteil der Fälle'],
  },
  roc: { title: 'ROC-Kurve', x: 'Fehlalarme bei 100 anderen Zeilen' },
  precisionRecall: { title: 'Precision-Recall-Kurve', x: 'gefundene Fälle von 100' },
  atThreshold: 'An der Schwelle',
  chance: 'Zufall',
  folded: 'kreuzvalidiert',
  onTestRows: 'An Testzeilen, bei jeder Schwelle',
};

export const caseWords: Readonly<Record<ResultLanguage, typeof en>> = { en, de };

/** 95.0% right; F1 71.4% */
export function sayScore(measure: Measure, score: number, language: ResultLanguage): string {
  return caseWords[language].score[measure].replace('{}', resultNumbers(language).percent(score));
}

/** 9 of 12 found, 3 false alarms */
export function sayCases(
  { found, cases, falseAlarms }: Pick<CaseFigures, 'found' | 'cases' | 'falseAlarms'>,
  language: ResultLanguage,
): string {
  const { count } = resultNumbers(language);
  const { short, of, alarms } = caseWords[language];
  return short(`${count(found)} ${of} ${count(cases)}`, `${count(falseAlarms)} ${alarms(falseAlarms)}`);
}

/** Figures that are of cross-validation say so. */
export function withFolds(figures: string, { folds }: Pick<Metrics, 'folds'>, language: ResultLanguage): string {
  return folds === undefined ? figures : `${figures}, ${caseWords[language].folded}`;
}

/** How good a classifier is, where there is little room; null for a model that writes. */
export function sayBriefly(metrics: Metrics | null | undefined, language: ResultLanguage): string | null {
  if (metrics?.microF1 !== undefined)
    return withFolds(sayScore('microF1', metrics.microF1, language), metrics, language);
  if (metrics?.accuracy === undefined) return null;
  const { accuracy, macroF1 = 0, examples } = metrics;
  const finding = rareFinding(metrics);
  const said = (figures: string): string => withFolds(figures, metrics, language);
  if (finding !== null) return said(sayCases(finding, language));
  if (measureOf(metrics) === 'accuracy') return said(shareWithRows({ share: accuracy, examples }, language));
  return said(sayScore('macroF1', macroF1, language));
}

export type LargeFigure = {
  readonly id: string;
  readonly label: string;
  readonly figure: string;
  readonly unit?: string;
  readonly detail: string;
};

function bothF1({ microF1 = 0, macroF1 = 0, examples }: Metrics, language: ResultLanguage): readonly LargeFigure[] {
  const { percent, testRows } = resultNumbers(language);
  const { measures, macroNote } = caseWords[language];
  const detail = `${labelWords[language].microNote} · ${testRows(examples)}`;
  return [
    { id: 'microF1', label: measures.microF1, figure: percent(microF1), detail },
    { id: 'macroF1', label: measures.macroF1, figure: percent(macroF1), detail: macroNote },
  ];
}

/** What stands in large type instead of accuracy, wherever the commonest label would give that. Null: accuracy may stand. */
export function largeFigures(metrics: Metrics | null, language: ResultLanguage): readonly LargeFigure[] | null {
  if (metrics?.microF1 !== undefined) return bothF1(metrics, language);
  if (metrics?.accuracy === undefined) return metrics && writtenFigures(metrics, language);
  const { count, percent, interval, testRows } = resultNumbers(language);
  const words = caseWords[language];
  const finding = rareFinding(metrics);
  if (finding === null) {
    const { accuracy, macroF1, commonest = 0, examples } = metrics;
    const least = areTooFewToTell(examples) ? accuracy : intervalOf({ share: accuracy, examples }).low;
    if (macroF1 === undefined || (measureOf(metrics) === 'accuracy' && least > commonest)) return null;
    const detail = `${words.macroNote} · ${testRows(examples)}`;
    return [{ id: 'macroF1', label: words.measures.macroF1, figure: percent(macroF1), detail }];
  }
  const { found, cases, falseAlarms, others, sensitivity, ppv } = finding;
  const rests = (name: 'sensitivity' | 'ppv', share: CaseFigures['ppv']): readonly string[] =>
    share === null ? [] : [`${words.figures[name][0]} ${percent(share.value)} (${interval(share)})`];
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
      detail: [words.among(count(others)), ...rests('ppv', ppv)].join(' · '),
    },
  ];
}

export type FigureRow = {
  readonly name: string;
  readonly meaning: string;
  readonly value: string;
  /** Empty where none is computed. */
  readonly interval: string;
  /** Of the word-count model; null without one. */
  readonly words: string | null;
};

/** All figures of a finding, a row each; none without two labels. */
export function figureRows({ finding, auroc, baseline }: Metrics, language: ResultLanguage): readonly FigureRow[] {
  if (finding === undefined) return [];
  const { percent, interval } = resultNumbers(language);
  const area = (value: number): string => formatIn(language).number(value, 3);
  type Figure = number | null | undefined;
  const row = (id: keyof typeof en.figures, write: typeof area, own: Figure, other: Figure, range = ''): FigureRow => {
    const [name = '', meaning = ''] = caseWords[language].figures[id];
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
    row('auroc', area, auroc, baseline?.auroc),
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
  /** At 0 to 100. */
  readonly values: readonly number[];
  readonly chance: readonly number[];
  /** What the model's threshold gives; null where it raises no alarm. */
  readonly atThreshold: number | null;
};

/** Both curves as they are drawn; none in runs of older versions. */
export function curvesOf(finding: CaseFigures, language: ResultLanguage): readonly FindingCurve[] {
  const { curves, cases, others } = finding;
  if (curves === undefined) return [];
  const words = caseWords[language];
  return (['roc', 'precisionRecall'] as const).map((id) => {
    const figure = id === 'roc' ? 'sensitivity' : 'ppv';
    return {
      id,
      title: words[id].title,
      xLabel: words[id].x,
      yLabel: words.figures[figure][0] ?? '',
      values: curves[id],
      chance: curves[id].map((_, hundredths) => (id === 'roc' ? hundredths / 100 : cases / (cases + others))),
      atThreshold: finding[figure]?.value ?? null,
    };
  });
}
