// A single-line text input. Spell checking and autofill are always off, because typed text must not reach another service.

import type { ReactElement, ReactNode, Ref } from 'react';
import { Input } from 'react-aria-components/Input';
import { TextField as AriaTextField } from 'react-aria-components/TextField';
import '../styles/field.css';
import { classNames } from './class-names.ts';
import { FieldFoot, FieldLabel } from './field-parts.tsx';
import { present } from './present.ts';

export type TextFieldProps = {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly help?: ReactNode;
  readonly error?: string | undefined;
  readonly isRequired?: boolean;
  /** Shows the label inside the empty field instead of above it, as in a search box. */
  readonly isLabelInside?: boolean;
  /** Uses a monospace font, for hashes, addresses and codes. */
  readonly isMono?: boolean;
  readonly autoFocus?: boolean;
  readonly name?: string;
  readonly maxLength?: number;
  readonly type?: 'text' | 'url' | 'password' | 'date';
  readonly inputRef?: Ref<HTMLInputElement>;
};

export function TextField(props: TextFieldProps): ReactElement {
  const { label, value, onChange, help, error, isRequired, isMono, autoFocus, name } = props;
  return (
    <AriaTextField
      className="field"
      value={value}
      onChange={onChange}
      isInvalid={error !== undefined}
      validationBehavior="aria"
      spellCheck="false"
      autoComplete="off"
      {...present({ isRequired, autoFocus, name, maxLength: props.maxLength, type: props.type })}
    >
      <FieldLabel isRequired={isRequired} isHidden={props.isLabelInside}>
        {label}
      </FieldLabel>
      <Input
        className={classNames('input', isMono === true && 'mono')}
        {...present({ ref: props.inputRef, placeholder: props.isLabelInside ? label : undefined })}
      />
      <FieldFoot help={help} error={error} />
    </AriaTextField>
  );
}
