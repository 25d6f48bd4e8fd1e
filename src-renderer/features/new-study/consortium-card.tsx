// The card of the new-study form that keeps the study in the consortium of an earlier one, and so on that study's server.

import { useState, type ReactElement } from 'react';
import type { OfficeRecord } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { FilePick } from '../../components/file-pick.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import type { FieldsProps } from './fields-props.ts';
import { addressHere, inConsortiumOf } from './first-form.ts';
import { maxPolicyBytes } from './study-cards.tsx';

export function ConsortiumCard(props: FieldsProps & { readonly earlier: OfficeRecord }): ReactElement {
  const { form, onChange, earlier } = props;
  const { t } = useTexts();
  const offices = useApp((state) => state.offices) ?? [];
  const [policyName, setPolicyName] = useState<string>();
  const isShared = form.after !== undefined;
  const choose = (isSelected: boolean): void => {
    setPolicyName(undefined);
    const server = form.serving === 'simulated' ? { serving: 'here' as const, server: addressHere(offices) } : {};
    onChange(isSelected ? inConsortiumOf(earlier) : { after: undefined, policy: null, server: '', ...server });
  };
  const takePolicy = async (file: File): Promise<void> => {
    setPolicyName(file.name);
    onChange({ policy: await file.slice(0, maxPolicyBytes).text() });
  };
  return (
    <Card title={t('consortia.form.title')}>
      <div className="stack loose study-server">
        <Checkbox
          isSelected={isShared}
          onChange={choose}
          help={t(`consortia.form.${isShared ? 'shared' : 'separate'}`)}
        >
          {t('consortia.form.use', { title: earlier.study?.title ?? earlier.folderName })}
        </Checkbox>
        {isShared && <KeyValues items={[{ term: t('newStudy.fields.server'), value: form.server, isMono: true }]} />}
        {isShared && (
          <Checkbox
            isSelected={form.otherPatients === true}
            onChange={(otherPatients) => onChange({ otherPatients })}
            help={t('consortia.form.otherPatientsHelp')}
          >
            {t('consortia.form.otherPatients')}
          </Checkbox>
        )}
        {isShared && form.serving === 'attested' && (
          <FilePick
            label={t('consortia.form.policy')}
            help={t('consortia.form.policyHelp')}
            accept={['.json']}
            chosen={policyName}
            onPick={([file]) => {
              if (file !== undefined) void takePolicy(file);
            }}
          />
        )}
      </div>
    </Card>
  );
}
