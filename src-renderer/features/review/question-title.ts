// Says which question a review answers, as the title of its page.

import type { DatasetEntry } from '../../../src-main/contract/index.ts';
import { useTexts } from '../../i18n/use-texts.ts';

/** Returns the question that the user asked. Without one, it names the finding's description, or else the column that held the labels. */
export function useQuestionTitle({ card, toLabel }: Pick<DatasetEntry, 'card' | 'toLabel'>): string | undefined {
  const { t } = useTexts();
  if (toLabel?.question) return toLabel.question;
  if (toLabel?.description) return t('labelling.titleFor', { description: toLabel.description });
  const column = card.form ? undefined : card.columns.find(({ use }) => use === 'answer')?.name;
  return column && t('review.titleOfColumn', { column });
}
