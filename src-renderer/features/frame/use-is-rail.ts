// A hook that tells whether the sidebar collapses to icons, which it does if the window is narrower than 1180 px after zooming.

import { useSyncExternalStore } from 'react';

const railBelowPx = 1180;

function subscribe(onChange: () => void): () => void {
  window.addEventListener('resize', onChange);
  return () => window.removeEventListener('resize', onChange);
}

export function useIsRail(zoom: number): boolean {
  return useSyncExternalStore(subscribe, () => window.innerWidth / zoom < railBelowPx);
}
