// A tooltip shown on hover and keyboard focus. It may repeat a label or add a number, but must never hold essential information or patient
// text.

import type { ReactElement, ReactNode } from 'react';
import { Tooltip as AriaTooltip, TooltipTrigger } from 'react-aria-components/Tooltip';
import '../styles/overlay.css';

type TooltipProps = {
  readonly text: ReactNode;
  /** A single focusable react-aria element, such as `Button`, `IconButton` or `Link`. */
  readonly children: ReactNode;
  readonly placement?: 'top' | 'bottom' | 'start' | 'end';
  readonly isDisabled?: boolean;
};

export function Tooltip({ text, children, placement = 'top', isDisabled = false }: TooltipProps): ReactElement {
  return (
    <TooltipTrigger delay={500} closeDelay={100} isDisabled={isDisabled}>
      {children}
      <AriaTooltip className="tooltip" placement={placement} offset={6}>
        {text}
      </AriaTooltip>
    </TooltipTrigger>
  );
}
