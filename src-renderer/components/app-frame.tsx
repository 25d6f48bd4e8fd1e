// The window's layout: title bar, sidebar, content and boundary bar. The boundary bar shows what has left this computer, so it is always
// visible, even in wizards. The frame also hosts the live regions and toasts, and moves focus between regions on F6.

import { useRef, type ReactElement, type ReactNode } from 'react';
import '../styles/base.css';
import '../styles/layout.css';
import '../styles/frame.css';
import { classNames } from './class-names.ts';
import { LiveRegions } from './live-regions.tsx';
import { useRegionKeys } from './region-keys.ts';
import { ToastRegion } from './toast.tsx';

type AppFrameProps = {
  readonly titleBar: ReactNode;
  /** Omitted on the welcome page. */
  readonly sidebar?: ReactNode;
  readonly boundary: ReactNode;
  readonly children: ReactNode;
  /** Collapses the sidebar to icons, as in wizards. Below 1180 px it collapses regardless. */
  readonly isRail?: boolean;
};

/** Render this once, around the whole app. */
export function AppFrame(props: AppFrameProps): ReactElement {
  const { titleBar, sidebar, boundary, children, isRail = false } = props;
  const root = useRef<HTMLDivElement>(null);
  useRegionKeys(root);
  return (
    <div className={classNames('app-frame', isRail && 'rail', sidebar === undefined && 'no-sidebar')} ref={root}>
      {/* This ID stops react-aria from injecting a style element that the content security policy would block. base.css has its rule. */}
      <span id="react-aria-pressable-style" hidden />
      {titleBar}
      {sidebar}
      <main id="main" data-region="main" tabIndex={-1}>
        <div className="main-inner">{children}</div>
      </main>
      {boundary}
      <ToastRegion />
      <LiveRegions />
    </div>
  );
}
