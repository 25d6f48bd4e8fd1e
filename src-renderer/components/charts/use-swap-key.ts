// A hook that switches between a chart and its table when T is pressed anywhere inside the card, and keeps the focus in the card.

import { useEffect, useRef, type KeyboardEvent, type RefObject } from 'react';

type SwapKey = {
  readonly boxRef: RefObject<HTMLDivElement | null>;
  readonly onKeyDown: (event: KeyboardEvent) => void;
};

/** @param view The current view. When it changes after T was pressed, focus moves to the first focusable element of the new content. */
export function useSwapKey(view: string, onSwap: () => void): SwapKey {
  const boxRef = useRef<HTMLDivElement>(null);
  const hasSwapped = useRef(false);
  useEffect(() => {
    if (!hasSwapped.current) return;
    hasSwapped.current = false;
    const box = boxRef.current;
    // A focused control in the card's header survives the switch and keeps the focus.
    if (box === null || box.contains(document.activeElement)) return;
    const target = box.querySelector('.body [tabindex="0"], .body button');
    if (target instanceof HTMLElement) target.focus();
  }, [view]);
  return {
    boxRef,
    onKeyDown: (event) => {
      const isTyping = event.target instanceof HTMLInputElement || event.target instanceof HTMLTextAreaElement;
      if (isTyping || event.ctrlKey || event.altKey || event.metaKey || event.key.toLowerCase() !== 't') return;
      event.preventDefault();
      // This stops the window's global T shortcut from switching every chart on the page.
      event.stopPropagation();
      hasSwapped.current = true;
      onSwap();
    },
  };
}
