// What an answer is called: those of the sample have words, others stand as they are in the file.

import { sampleOfFile, type RunSummary } from '../../../src-main/contract/index.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { sampleAnswerOf } from '../data/dataset-facts.ts';

export function useAnswerWords(run: Pick<RunSummary, 'dataset'>): (label: string) => string {
  const { t } = useTexts();
  const isSample = sampleOfFile(run.dataset) !== null;
  return (label) => {
    const known = isSample ? sampleAnswerOf(label) : null;
    return known === null ? label : t(`data.answers.${known}`);
  };
}
