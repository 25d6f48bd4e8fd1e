// Provides the labels of the input fields for a task: one text, or two for a pair. The sample datasets have their own labels.

import { sampleOfFile, samples, specOf, type RunSummary } from '../../../src-main/contract/index.ts';
import { useTexts } from '../../i18n/use-texts.ts';

type TryField = { readonly label: string; readonly help?: string };
type TryFields = {
  readonly first: TryField;
  /** Null if the task takes only one text. */
  readonly second: TryField | null;
};

export function useTryFields(run: Pick<RunSummary, 'task' | 'dataset'>): TryFields {
  const { t } = useTexts();
  const sample = sampleOfFile(run.dataset);
  if (run.task === samples.letters.task && sample === 'letters')
    return { first: { label: t('models.trying.letter') }, second: null };
  if (run.task === samples.pairs.task && sample === 'pairs')
    return {
      first: { label: t('models.trying.consumer'), help: t('models.trying.consumerHelp') },
      second: { label: t('models.trying.known'), help: t('models.trying.knownHelp') },
    };
  switch (run.task && specOf(run.task).input) {
    case 'pair':
      return { first: { label: t('models.trying.first') }, second: { label: t('common.secondText') } };
    case 'context':
      return { first: { label: t('models.trying.question') }, second: { label: t('models.trying.context') } };
    case 'question':
    case 'conversation':
      return { first: { label: t('models.trying.question') }, second: null };
    default:
      return { first: { label: t('common.text') }, second: null };
  }
}
