// The option to give each patient one label for all their notes, in a run or a study.

import type { ReactElement } from 'react';
import { Checkbox } from '../../components/checkbox.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type PatientLevelChoiceProps = { readonly value: boolean | undefined; readonly onChange: (isOn: boolean) => void };

export function PatientLevelChoice({ value = false, onChange }: PatientLevelChoiceProps): ReactElement {
  const { t } = useTexts();
  return (
    <Checkbox isSelected={value} onChange={onChange} help={t('runs.patientLevelHelp')}>
      {t('newStudy.fields.patientLevel')}
    </Checkbox>
  );
}
