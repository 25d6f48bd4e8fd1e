// A switch for a setting that takes effect immediately. Use a checkbox for a choice that has to be saved.

import { useId, type ReactElement, type ReactNode } from 'react';
import { Switch as AriaSwitch } from 'react-aria-components/Switch';
import '../styles/field.css';
import { present } from './present.ts';

type SwitchProps = {
  readonly children: ReactNode;
  readonly isSelected: boolean;
  readonly onChange: (isSelected: boolean) => void;
  readonly help?: ReactNode;
};

export function Switch({ children, isSelected, onChange, help }: SwitchProps): ReactElement {
  const id = useId();
  return (
    <AriaSwitch
      className="choice"
      isSelected={isSelected}
      onChange={onChange}
      {...present({ 'aria-describedby': help === undefined ? undefined : id })}
    >
      <span className="track">
        <i />
      </span>
      <span className="text">
        {children}
        {help === undefined ? null : (
          <span className="hint" id={id}>
            {help}
          </span>
        )}
      </span>
    </AriaSwitch>
  );
}
