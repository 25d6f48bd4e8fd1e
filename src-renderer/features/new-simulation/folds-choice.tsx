// Whether training here is tested on all rows, by cross-validation. It is where the test rows alone would hold too few cases.

import { useState, type ReactElement } from 'react';
import { fewCasesAmong, type TextLengths } from '../../../src-main/contract/index.ts';
import { Checkbox } from '../../components/checkbox.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type Folds = {
  /** False where it cannot be done: in a simulation, with noise, with a model that writes. */
  readonly isOffered: boolean;
  readonly crossValidates: boolean;
  /** That the test rows would hold, where they are too few. */
  readonly fewCases: number | null;
  readonly onChange: (isWanted: boolean) => void;
};

/** @param isPlain It is trained here, without noise, on rows that no proposals chose. */
export function useFolds(isPlain: boolean, lengths: TextLengths | null, testRows: number): Folds {
  const [isWanted, onChange] = useState(false);
  const isOffered = isPlain && lengths?.canFitHead === true;
  const fewCases = isOffered ? fewCasesAmong(lengths, testRows) : null;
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
