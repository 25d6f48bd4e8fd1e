// The card of the new-study form that keeps the study in the consortium of an earlier one, and so on that study's server.

import type { ReactElement } from 'react';
import type { OfficeRecord } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { Checkbox } from '../../components/checkbox.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import type { FieldsProps } from './fields-props.ts';
import { addressHere, inConsortiumOf } from './first-form.ts';
import { PolicyPick } from './policy-pick.tsx';

export function ConsortiumCard(props: FieldsProps & { readonly earlier: OfficeRecord }): ReactElement {
  const { form, onChange, earlier } = props;
  const { t } = useTexts();
  const offices = useApp((state) => state.offices) ?? [];
  const isShared = form.after !== undefined;
  const choose = (isSelected: boolean): void => {
    const server = form.serving === 'simulated' ? { serving: 'here' as const, server: addressHere(offices) } : {};
    onChange(isSelected ? inConsortiumOf(earlier) : { after: undefined, policy: null, server: '', ...server });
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
          <PolicyPick {...props} label={t('consortia.form.policy')} help={t('consortia.form.policyHelp')} />
        )}
      </div>
    </Card>
  );
}
