// How results are written on screen: the same sentences and intervals as in the report and the terminal.

import {
  caseWords,
  largeFigures,
  resultNumbers,
  sayBriefly,
  sayFinding,
  sayScore,
  shareWithRows,
  type Finding,
  type LargeFigure,
  type Measure,
  type MeasuredShare,
  type Metrics,
  type ResultLanguage,
} from '../../src-main/contract/index.ts';
import { useTexts } from '../i18n/use-texts.ts';

export type ResultWords = ReturnType<typeof resultNumbers> & {
  /** 95.0% of 600 (93–97%): accuracy never stands without the rows that it rests on. */
  readonly share: (measured: MeasuredShare) => string;
  /** The same, or cases found and false alarms where a finding is rare; null for a model that writes. */
  readonly brief: (metrics: Metrics | null) => string | null;
  /** Null: accuracy may stand in large type. */
  readonly large: (metrics: Metrics | null) => readonly LargeFigure[] | null;
  readonly measure: (measure: Measure) => string;
  /** A bare percentage is accuracy; any other has its name. */
  readonly score: (measure: Measure | undefined, score: number) => string;
  readonly finding: (finding: Finding, whose?: 'each' | 'own') => ReturnType<typeof sayFinding>;
};

export function resultWordsFor(language: ResultLanguage): ResultWords {
  return {
    ...resultNumbers(language),
    share: (measured) => shareWithRows(measured, language),
    brief: (metrics) => sayBriefly(metrics, language),
    large: (metrics) => largeFigures(metrics, language),
    measure: (measure) => caseWords[language].measures[measure],
    score: (measure = 'accuracy', score) =>
      measure === 'accuracy' ? resultNumbers(language).percent(score) : sayScore(measure, score, language),
    finding: (finding, whose) => sayFinding(finding, language, whose),
  };
}

export function useResultWords(): ResultWords {
  return resultWordsFor(useTexts().language);
}
