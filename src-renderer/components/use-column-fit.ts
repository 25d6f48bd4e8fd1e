// A hook that works out how many table columns fit. It drops the least important priority when the table overflows its container and
// restores it when there is room again. It measures after layout, so no column is ever clipped.

import { useLayoutEffect, useRef, useState, type RefObject } from 'react';

type ColumnFit = {
  readonly boxRef: RefObject<HTMLDivElement | null>;
  readonly droppedLevels: number;
  /** True if the table still overflows with nothing left to drop. The container then scrolls and must be focusable. */
  readonly isOverflowing: boolean;
};

/** @param levelCount The number of priority levels that can be dropped. */
export function useColumnFit(levelCount: number): ColumnFit {
  const boxRef = useRef<HTMLDivElement>(null);
  const needed = useRef<readonly number[]>([]);
  const [droppedLevels, setDroppedLevels] = useState(0);
  const [isOverflowing, setIsOverflowing] = useState(false);

  useLayoutEffect(() => {
    const box = boxRef.current;
    if (box === null) return undefined;
    const measure = (): void => {
      const width = box.clientWidth;
      if (width === 0) return;
      const isTooWide = box.scrollWidth > width + 1;
      setIsOverflowing(isTooWide && droppedLevels >= levelCount);
      if (isTooWide && droppedLevels < levelCount) {
        needed.current = [...needed.current.slice(0, droppedLevels), box.scrollWidth];
        setDroppedLevels(droppedLevels + 1);
        return;
      }
      const back = needed.current[droppedLevels - 1];
      if (droppedLevels > 0 && back !== undefined && width >= back) setDroppedLevels(droppedLevels - 1);
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(box);
    if (box.firstElementChild !== null) observer.observe(box.firstElementChild);
    return () => observer.disconnect();
  }, [droppedLevels, levelCount]);

  return { boxRef, droppedLevels, isOverflowing };
}
