// A radio group whose options each have a title and a line of help, laid out as cards or as a list.

import type { ReactElement, ReactNode } from 'react';
import { Radio, RadioGroup as AriaRadioGroup } from 'react-aria-components/RadioGroup';
import '../styles/field.css';
import { FieldFoot, FieldLabel } from './field-parts.tsx';
import { present } from './present.ts';

export type RadioOption<Id extends string> = {
  readonly id: Id;
  readonly title: string;
  readonly help?: ReactNode;
  readonly tag?: ReactNode;
  /** Blocks the option. The reason is shown instead of the help text. */
  readonly blockedReason?: string | undefined;
};

type RadioGroupProps<Id extends string> = {
  readonly label: string;
  readonly options: readonly RadioOption<Id>[];
  readonly value: Id | null;
  readonly onChange: (value: Id) => void;
  readonly layout?: 'cards' | 'list';
  readonly help?: ReactNode;
  readonly isLabelHidden?: boolean;
};

/** The arrow keys move between the options and select them. */
export function RadioGroup<Id extends string>(props: RadioGroupProps<Id>): ReactElement {
  const { label, options, value, onChange, layout = 'cards', help } = props;
  return (
    <AriaRadioGroup
      className="field"
      value={value}
      onChange={(key) => {
        const option = options.find(({ id }) => id === key);
        // A blocked option can be focused and read, but not selected.
        if (option !== undefined && option.blockedReason === undefined) onChange(option.id);
      }}
    >
      <FieldLabel isHidden={props.isLabelHidden}>{label}</FieldLabel>
      <div className={layout === 'cards' ? 'choice-list cards' : 'choice-list'}>
        {options.map(({ id, title, help: optionHelp, tag, blockedReason }) => (
          <Radio
            key={id}
            value={id}
            className="choice"
            {...present({ 'data-blocked': blockedReason === undefined ? undefined : true })}
          >
            <span className="dot" />
            <span className="text">
              <span className="choice-title">
                {title}
                {tag}
              </span>
              {(blockedReason ?? optionHelp) === undefined ? null : (
                <span className="hint">{blockedReason ?? optionHelp}</span>
              )}
            </span>
          </Radio>
        ))}
      </div>
      <FieldFoot help={help} />
    </AriaRadioGroup>
  );
}
