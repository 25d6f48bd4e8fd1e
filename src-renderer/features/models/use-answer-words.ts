// A hook that gives labels their display names. The sample datasets' labels are translated, and others appear as they do in the file.

import { sampleOfFile, type RunSummary } from '../../../src-main/contract/index.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { sampleLabelOf } from '../data/dataset-facts.ts';

export function useLabelNames(run: Pick<RunSummary, 'dataset'>): (label: string) => string {
  const { t } = useTexts();
  const isSample = sampleOfFile(run.dataset) !== null;
  return (label) => {
    const known = isSample ? sampleLabelOf(label) : null;
    return known === null ? label : t(`data.answers.${known}`);
  };
}
