// The label, hint and error message that all form fields share. Errors include an icon, so that they do not rely on colour alone.

import type { ReactElement, ReactNode } from 'react';
import { FieldError } from 'react-aria-components/FieldError';
import { Label } from 'react-aria-components/Label';
import { Text } from 'react-aria-components/Text';
import { useTexts } from '../i18n/use-texts.ts';
import { classNames } from './class-names.ts';
import { VerdictShape } from './verdict-shape.tsx';
import '../styles/field.css';

export function FieldLabel(props: {
  readonly children: string;
  readonly isRequired?: boolean | undefined;
  readonly isHidden?: boolean | undefined;
}): ReactElement {
  const { t } = useTexts();
  return (
    <Label className={classNames('label', props.isHidden === true && 'visually-hidden')}>
      {props.children}
      {props.isRequired === true ? <span className="required"> {t('components.field.required')}</span> : null}
    </Label>
  );
}

export function FieldFoot(props: { readonly help?: ReactNode; readonly error?: string | undefined }): ReactElement {
  return (
    <>
      {props.help === undefined ? null : (
        <Text slot="description" className="hint">
          {props.help}
        </Text>
      )}
      <FieldError className="error">
        <VerdictShape kind="failed" size={13} isDecorative />
        <span>{props.error}</span>
      </FieldError>
    </>
  );
}
