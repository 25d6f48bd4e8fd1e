// Asks how a further file is to be read: what its empty cells mean, and why stored letters come under other patient IDs.

import type { ReactElement } from 'react';
import type { AdditionSummary } from '../../../src-main/contract/index.ts';
import type { AdditionChoices } from '../../../src-main/contract/dataset-files.ts';
import { Checkbox } from '../../components/checkbox.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

type AdditionChoicesProps = {
  readonly summary: AdditionSummary;
  readonly choices: AdditionChoices;
  readonly onChange: (choices: AdditionChoices) => void;
};

export function AdditionChoiceFields({ summary, choices, onChange }: AdditionChoicesProps): ReactElement {
  const { t } = useTexts();
  const { mergeable = 0, misfiled = 0 } = summary.otherPatients ?? {};
  const field = (name: 'emptyMeansNone' | 'mergesPatients' | 'movesLetters', applies: boolean) =>
    (applies || choices[name] !== undefined) && (
      <Checkbox
        isSelected={choices[name] === true}
        onChange={(isOn) =>
          // If a merge would explain every letter, the two answers exclude each other.
          onChange({
            ...choices,
            ...(name !== 'emptyMeansNone' && misfiled === 0 && { mergesPatients: false, movesLetters: false }),
            [name]: isOn,
          })
        }
        help={t(`question.add.${name}Help`)}
      >
        {t(`question.add.${name}`)}
      </Checkbox>
    );
  return (
    <>
      {field('emptyMeansNone', summary.hasEmptyCells === true)}
      {field('mergesPatients', mergeable > 0)}
      {field('movesLetters', mergeable + misfiled > 0)}
    </>
  );
}
