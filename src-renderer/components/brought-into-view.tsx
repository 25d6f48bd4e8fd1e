// Scrolls its content into view when it mounts, for results of an action that may appear off screen.

import type { ReactElement, ReactNode } from 'react';

/** Waits two frames before scrolling, because elements removed at the same time shift the layout. */
const show = (element: HTMLElement | null): void =>
  void requestAnimationFrame(() => requestAnimationFrame(() => element?.scrollIntoView({ block: 'nearest' })));

export function BroughtIntoView({ children }: { readonly children: ReactNode }): ReactElement {
  return <div ref={show}>{children}</div>;
}
