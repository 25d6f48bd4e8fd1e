// Renders a line icon in the current text colour. It is decorative and hidden from screen readers.

import type { CSSProperties, ReactElement } from 'react';
import '../styles/icon.css';
import { iconPaths, type IconName } from './icon-paths.ts';

export type { IconName } from './icon-paths.ts';

type IconProps = {
  readonly name: IconName;
  /** The size in CSS pixels at the default text size. */
  readonly size?: number;
};

/** Returns a square size in rem, so that the icon scales with the user's text size. */
export const squareOf = (size: number): CSSProperties => ({ width: `${size / 16}rem`, height: `${size / 16}rem` });

export function Icon({ name, size = 16 }: IconProps): ReactElement {
  return (
    <svg className="icon" style={squareOf(size)} viewBox="0 0 16 16" aria-hidden>
      <path d={iconPaths[name]} />
    </svg>
  );
}
