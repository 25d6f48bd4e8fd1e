// Moves the focus to the page heading after navigation, so that screen readers announce the new page and keyboard navigation continues from
// there.

import { useEffect } from 'react';

/** How long to watch for a page replacing its placeholder heading with the real one. */
const replacedWithinMs = 5000;

let shownPlace: string | null = null;

function focusHeading(main: HTMLElement): void {
  const heading = main.querySelector<HTMLElement>('h1');
  (heading ?? main).focus({ preventScroll: true });
}

/** Render this after the screen, inside the same Suspense boundary, so that it mounts once the screen has loaded. */
export function Arrival({ placeKey }: { readonly placeKey: string }): null {
  useEffect(() => {
    const isFirst = shownPlace === null;
    const isSame = shownPlace === placeKey;
    shownPlace = placeKey;
    const main = document.querySelector('main');
    // On the first page after launch, the page sets the focus itself, as the welcome page does.
    if (isFirst || isSame || main === null) return;
    main.scrollTo({ top: 0 });
    // The screen may already have focused the element that the user came for.
    if (!main.contains(document.activeElement) || document.activeElement === main) focusHeading(main);
    const observer = new MutationObserver(() => {
      // The focused heading belonged to a placeholder and was removed with it.
      if (document.activeElement === null || document.activeElement === document.body) focusHeading(main);
    });
    observer.observe(main, { childList: true, subtree: true });
    const timer = window.setTimeout(() => observer.disconnect(), replacedWithinMs);
    return () => {
      observer.disconnect();
      window.clearTimeout(timer);
    };
  }, [placeKey]);
  return null;
}
