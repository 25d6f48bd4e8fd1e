// The option to evaluate a local run on all rows by cross-validation. It is forced on if the test set alone would hold too few cases of a
// rare label.

import { useState, type ReactElement } from 'react';
import { expectedPositivesIfTooFew, type TextLengths } from '../../../src-main/contract/index.ts';
import { Checkbox } from '../../components/checkbox.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type Folds = {
  /** False if cross-validation is unavailable, as in a simulation, with differential privacy or for a generative model. */
  readonly isOffered: boolean;
  readonly crossValidates: boolean;
  /** The expected number of rare-label cases in the test set if that is too few, and otherwise null. */
  readonly fewCases: number | null;
  readonly onChange: (isWanted: boolean) => void;
};

/**
 * @param isPlain True for a run that is not a simulation, has no differential privacy, and whose rows were not selected by a model during
 * labelling.
 */
export function useFolds(isPlain: boolean, lengths: TextLengths | null, testRows: number): Folds {
  const [isWanted, onChange] = useState(false);
  const isOffered = isPlain && lengths?.canFitHead === true;
  const fewCases = isOffered ? expectedPositivesIfTooFew(lengths, testRows) : null;
  return { isOffered, crossValidates: isOffered && (isWanted || fewCases !== null), fewCases, onChange };
}

export function FoldsChoice({ isOffered, crossValidates, fewCases, onChange }: Folds): ReactElement | null {
  const { t, format } = useTexts();
  if (!isOffered) return null;
  if (fewCases !== null) return <p>{t('runs.folds.taken', { count: fewCases, cases: format.count(fewCases) })}</p>;
  return (
    <Checkbox isSelected={crossValidates} onChange={onChange} help={t('runs.folds.help')}>
      {t('runs.folds.label')}
    </Checkbox>
  );
}
