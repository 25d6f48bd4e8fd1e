// An icon-only button. Its label serves as both its accessible name and its tooltip.

import { useId, type ReactElement } from 'react';
import { Button as AriaButton, type ButtonProps as AriaButtonProps } from 'react-aria-components/Button';
import '../styles/button.css';
import { classNames } from './class-names.ts';
import { Icon, type IconName } from './icon.tsx';
import { present } from './present.ts';
import { Tooltip } from './tooltip.tsx';

type IconButtonProps = {
  readonly icon: IconName;
  readonly label: string;
  readonly onPress?: () => void;
  readonly size?: 'sm' | 'md';
  readonly blockedReason?: string | undefined;
  readonly isCurrent?: boolean;
  readonly tooltipPlacement?: 'top' | 'bottom' | 'start' | 'end';
};

/** The button is 32 px square, or 28 px in the small size used in tables. */
export function IconButton(props: IconButtonProps): ReactElement {
  const { icon, label, onPress, size = 'md', blockedReason, isCurrent } = props;
  const reasonId = useId();
  const isBlocked = blockedReason !== undefined;
  const current: AriaButtonProps['aria-current'] = isCurrent === true ? 'page' : undefined;
  return (
    <>
      <Tooltip text={blockedReason ?? label} placement={props.tooltipPlacement ?? 'top'}>
        <AriaButton
          className={classNames('icon-btn', size, isBlocked && 'blocked')}
          aria-label={label}
          {...present({
            onPress: isBlocked || onPress === undefined ? undefined : () => onPress(),
            'aria-disabled': isBlocked ? true : undefined,
            'aria-describedby': isBlocked ? reasonId : undefined,
            'aria-current': current,
          })}
        >
          <Icon name={icon} />
        </AriaButton>
      </Tooltip>
      {isBlocked ? (
        <span className="visually-hidden" id={reasonId}>
          {blockedReason}
        </span>
      ) : null}
    </>
  );
}
