// A drop-down for choosing from a list that is too long for radio buttons.

import type { ReactElement, ReactNode } from 'react';
import { Button as AriaButton } from 'react-aria-components/Button';
import { ListBox, ListBoxItem } from 'react-aria-components/ListBox';
import { Popover } from 'react-aria-components/Popover';
import { Select as AriaSelect, SelectValue } from 'react-aria-components/Select';
import { useTexts } from '../i18n/use-texts.ts';
import { classNames } from './class-names.ts';
import { FieldFoot, FieldLabel } from './field-parts.tsx';
import { Icon } from './icon.tsx';
import { present } from './present.ts';
import '../styles/field.css';
import '../styles/overlay.css';

type SelectOption<Id extends string> = {
  readonly id: Id;
  readonly label: string;
  readonly help?: string;
  /** Disables the option. The reason is shown instead of the help text. */
  readonly blockedReason?: string | undefined;
};

type SelectProps<Id extends string> = {
  readonly label: string;
  readonly options: readonly SelectOption<Id>[];
  readonly value: Id | null;
  readonly onChange: (value: Id) => void;
  readonly placeholder?: string;
  readonly help?: ReactNode;
  readonly error?: string | undefined;
  readonly size?: 'sm' | 'md';
  readonly isLabelHidden?: boolean;
  readonly name?: string;
};

/** Typing jumps to the matching option. */
export function Select<Id extends string>(props: SelectProps<Id>): ReactElement {
  const { label, options, value, onChange, placeholder, help, error, size = 'md' } = props;
  const { t } = useTexts();
  return (
    <AriaSelect
      className="field"
      value={value}
      onChange={(key) => {
        const option = options.find(({ id }) => id === key);
        if (option !== undefined) onChange(option.id);
      }}
      placeholder={placeholder ?? t('components.select.placeholder')}
      isDisabled={options.length === 0}
      isInvalid={error !== undefined}
      validationBehavior="aria"
      {...present({ name: props.name })}
    >
      <FieldLabel isHidden={props.isLabelHidden}>{label}</FieldLabel>
      <AriaButton className={classNames('select', size === 'sm' && 'sm')}>
        <SelectValue />
        <Icon name="chev" size={13} />
      </AriaButton>
      <FieldFoot help={help} error={error} />
      <Popover className="popover" offset={4}>
        <ListBox className="list-box">
          {options.map(({ id, label: name, blockedReason, help: usualHelp }) => (
            <ListBoxItem key={id} id={id} textValue={name} className="option" isDisabled={blockedReason !== undefined}>
              {({ isSelected }) => (
                <>
                  {isSelected ? <Icon name="check" size={14} /> : null}
                  <span className="option-text">
                    {name}
                    {(blockedReason ?? usualHelp) === undefined ? null : (
                      <span className="option-help">{blockedReason ?? usualHelp}</span>
                    )}
                  </span>
                </>
              )}
            </ListBoxItem>
          ))}
        </ListBox>
      </Popover>
    </AriaSelect>
  );
}
