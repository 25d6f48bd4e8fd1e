// A link to another page of the app. It never opens external URLs.

import type { ReactElement, ReactNode } from 'react';
import { Link as AriaLink } from 'react-aria-components/Link';
import '../styles/button.css';
import { classNames } from './class-names.ts';
import { present } from './present.ts';

type LinkProps = {
  readonly children: ReactNode;
  /** A route within the app, such as `#/trust/left`. */
  readonly href?: string | undefined;
  readonly onPress?: (() => void) | undefined;
  /** Styles the link like the surrounding text until it is hovered, as in breadcrumbs and table cells. */
  readonly isQuiet?: boolean;
  readonly label?: string;
};

export function Link({ children, href, onPress, isQuiet = false, label }: LinkProps): ReactElement {
  return (
    <AriaLink
      className={classNames('link', isQuiet && 'quiet')}
      {...present({ href, onPress: onPress === undefined ? undefined : () => onPress(), 'aria-label': label })}
    >
      {children}
    </AriaLink>
  );
}
