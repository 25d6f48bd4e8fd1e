// A number input in the user's locale, with stepper buttons and a unit. An empty field has the value null.

import type { ReactElement, ReactNode } from 'react';
import { Button as AriaButton } from 'react-aria-components/Button';
import { Group } from 'react-aria-components/Group';
import { Input } from 'react-aria-components/Input';
import { NumberField as AriaNumberField } from 'react-aria-components/NumberField';
import { useTexts } from '../i18n/use-texts.ts';
import { FieldFoot, FieldLabel } from './field-parts.tsx';
import { Icon } from './icon.tsx';
import { present } from './present.ts';
import '../styles/field.css';

type NumberFieldProps = {
  readonly label: string;
  readonly value: number | null;
  readonly onChange: (value: number | null) => void;
  readonly min?: number;
  readonly max?: number;
  readonly step?: number;
  /** A unit shown inside the field after the number, such as "rounds". */
  readonly unit?: string;
  readonly format?: Intl.NumberFormatOptions;
  readonly help?: ReactNode;
  readonly error?: string | undefined;
  readonly name?: string;
};

/** The arrow keys, Page Up and Page Down change the value. */
export function NumberField(props: NumberFieldProps): ReactElement {
  const { label, value, onChange, min, max, step, unit, format, help, error } = props;
  const { t } = useTexts();
  return (
    <AriaNumberField
      className="field"
      value={value ?? Number.NaN}
      onChange={(next) => onChange(Number.isNaN(next) ? null : next)}
      isInvalid={error !== undefined}
      validationBehavior="aria"
      {...present({
        minValue: min,
        maxValue: max,
        step,
        formatOptions: format,
        name: props.name,
        incrementAriaLabel: t('common.more'),
        decrementAriaLabel: t('components.field.decrease'),
      })}
    >
      <FieldLabel>{label}</FieldLabel>
      <Group className="input-group">
        <Input className="input" />
        {unit === undefined ? null : <span className="unit">{unit}</span>}
        <AriaButton slot="decrement" className="step">
          <Icon name="minimise" />
        </AriaButton>
        <AriaButton slot="increment" className="step">
          <Icon name="plus" />
        </AriaButton>
      </Group>
      <FieldFoot help={help} error={error} />
    </AriaNumberField>
  );
}
