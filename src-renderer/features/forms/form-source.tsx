// Lets the study office choose the form of a structured extraction: that of its dataset or run, or one from a schema file.

import type { ReactElement } from 'react';
import type { StudyForm } from '../../../src-main/contract/index.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { FormFields } from './form-fields.tsx';
import { SchemaPick } from './schema-pick.tsx';

type FormSourceProps = {
  readonly value: StudyForm['extracted'];
  readonly onChange: (value: StudyForm['extracted']) => void;
  readonly error: string | undefined;
};

export function FormSource({ value, onChange, error }: FormSourceProps): ReactElement {
  const { t } = useTexts();
  const form = value !== undefined && 'form' in value ? value.form : undefined;
  return (
    <>
      {form && <FormFields form={form} />}
      <SchemaPick
        help={form ? `${t('forms.published')} ${t('forms.schemaHelp')}` : t('forms.schemaHelp')}
        chosen={value !== undefined && 'schema' in value ? value.schema.name : undefined}
        error={error}
        onPick={(schema) => onChange({ schema })}
      />
    </>
  );
}
