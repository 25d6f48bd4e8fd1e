// A checkbox with optional help text. One that confirms a statement must never be ticked by default.

import { useId, type ReactElement, type ReactNode } from 'react';
import { Checkbox as AriaCheckbox } from 'react-aria-components/Checkbox';
import '../styles/field.css';
import { Icon } from './icon.tsx';
import { present } from './present.ts';

type CheckboxProps = {
  readonly children: ReactNode;
  readonly isSelected: boolean;
  readonly onChange: (isSelected: boolean) => void;
  readonly isDisabled?: boolean;
  readonly help?: ReactNode;
};

export function Checkbox({ children, isSelected, onChange, isDisabled = false, help }: CheckboxProps): ReactElement {
  const id = useId();
  return (
    <div className="choice-field">
      <AriaCheckbox
        className="choice"
        isSelected={isSelected}
        isDisabled={isDisabled}
        onChange={onChange}
        {...present({ 'aria-describedby': help === undefined ? undefined : id })}
      >
        <span className="box">{isSelected ? <Icon name="check" size={12} /> : null}</span>
        <span className="text">
          {children}
          {help === undefined ? null : (
            <span className="hint" id={id}>
              {help}
            </span>
          )}
        </span>
      </AriaCheckbox>
    </div>
  );
}
