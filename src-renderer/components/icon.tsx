// One line icon. It takes the colour of the text around it, and is hidden from screen readers: beside words it says nothing new.

import type { CSSProperties, ReactElement } from 'react';
import '../styles/icon.css';
import { iconPaths, type IconName } from './icon-paths.ts';

export type { IconName } from './icon-paths.ts';

type IconProps = {
  readonly name: IconName;
  /** CSS pixels at the usual size of text. */
  readonly size?: number;
};

/** In rem, so that a drawing grows with the size that a person has set. */
export const squareOf = (size: number): CSSProperties => ({ width: `${size / 16}rem`, height: `${size / 16}rem` });

export function Icon({ name, size = 16 }: IconProps): ReactElement {
  return (
    <svg className="icon" style={squareOf(size)} viewBox="0 0 16 16" aria-hidden>
      <path d={iconPaths[name]} />
    </svg>
  );
}
