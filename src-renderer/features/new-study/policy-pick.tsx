// Lets the study office choose the attestation policy of a new study.

import { useState, type ReactElement } from 'react';
import { maxPolicyBytes } from '../../../src-main/contract/index.ts';
import { FilePick } from '../../components/file-pick.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import type { FieldsProps } from './fields-props.ts';

type PolicyPickProps = Pick<FieldsProps, 'onChange' | 'errorOf'> & { readonly label: string; readonly help: string };

export function PolicyPick({ label, help, onChange, errorOf }: PolicyPickProps): ReactElement {
  const { t } = useTexts();
  const [chosen, setChosen] = useState<File>();
  const take = async (file: File): Promise<void> => {
    setChosen(file);
    onChange({ policy: file.size > maxPolicyBytes ? null : await file.text() });
  };
  const isTooLarge = chosen !== undefined && chosen.size > maxPolicyBytes;
  return (
    <FilePick
      label={label}
      help={help}
      accept={['.json']}
      chosen={isTooLarge ? undefined : chosen?.name}
      error={isTooLarge ? t('newStudy.policyTooLarge') : errorOf('policy')}
      onPick={([file]) => {
        if (file !== undefined) void take(file);
      }}
    />
  );
}
