// A multi-line text input that otherwise behaves like text-field.tsx.

import type { ReactElement } from 'react';
import { TextArea as AriaTextArea } from 'react-aria-components/TextArea';
import { TextField as AriaTextField } from 'react-aria-components/TextField';
import '../styles/field.css';
import { classNames } from './class-names.ts';
import { FieldFoot, FieldLabel } from './field-parts.tsx';
import { present } from './present.ts';
import type { TextFieldProps } from './text-field.tsx';

type TextAreaProps = Omit<TextFieldProps, 'type' | 'inputRef' | 'isLabelInside'> & {
  readonly rows?: number;
};

export function TextArea(props: TextAreaProps): ReactElement {
  const { label, value, onChange, help, error, isRequired, isMono, autoFocus, rows = 4 } = props;
  return (
    <AriaTextField
      className="field"
      value={value}
      onChange={onChange}
      isInvalid={error !== undefined}
      validationBehavior="aria"
      spellCheck="false"
      autoComplete="off"
      {...present({ isRequired, autoFocus, name: props.name, maxLength: props.maxLength })}
    >
      <FieldLabel isRequired={isRequired}>{label}</FieldLabel>
      <AriaTextArea className={classNames('input', isMono === true && 'mono')} rows={rows} />
      <FieldFoot help={help} error={error} />
    </AriaTextField>
  );
}
