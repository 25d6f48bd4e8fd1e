// The state that the parts of a dataset's table page share.

import {
  formMessages,
  type DatasetCard,
  type PredictedValue,
  type ReviewSummary,
} from '../../../src-main/contract/index.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export type Review = {
  readonly card: DatasetCard;
  readonly summary: ReviewSummary;
  /** False if the labels were imported from a file. */
  readonly isEditable: boolean;
  /** Changes whenever the labels must be fetched again. */
  readonly revision: string;
  readonly refresh: () => void;
  /** The name under which changes are saved. */
  readonly by: string;
  /** Corrects or confirms a row's labels. Resolves to false after showing an error. */
  readonly decide: (row: number, labels: readonly number[], resolves?: boolean) => Promise<boolean>;
};

/** Returns a function that gives the names of a row's labels. */
export function useLabelNames({ summary }: Review): (labels: readonly number[]) => string {
  const { t } = useTexts();
  return (labels) => labels.map((label) => summary.names[label]).join('; ') || t('labelling.none');
}

/** Returns a function that writes one value of a row. */
export function useValueMessages(): (value?: PredictedValue['value']) => string {
  const { t, language } = useTexts();
  const { yes, no, notStated } = formMessages[language].values;
  return (value = null) => {
    if (typeof value === 'number')
      return value.toLocaleString(language, { useGrouping: false, maximumFractionDigits: 6 });
    return typeof value === 'boolean' ? (value ? yes : no) : (value ?? notStated) || t('labelling.none');
  };
}
