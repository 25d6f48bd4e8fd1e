// Lets the user choose between training directly on their own rows and simulating a study by dividing the rows among virtual hospitals.

import type { ReactElement } from 'react';
import type { ChosenRun } from '../../../src-main/contract/index.ts';
import { RadioGroup } from '../../components/radio-group.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

export type RunKind = ChosenRun['kind'];

type KindChoiceProps = { readonly value: RunKind; readonly onChange: (kind: RunKind) => void };

export function KindChoice({ value, onChange }: KindChoiceProps): ReactElement {
  const { t } = useTexts();
  return (
    <RadioGroup
      label={t('runs.kind.label')}
      isLabelHidden
      value={value}
      onChange={onChange}
      options={(['train', 'simulate'] as const).map((id) => ({
        id,
        title: t(`runs.kind.${id}`),
        help: t(`runs.kind.${id}Help`),
      }))}
    />
  );
}
