// A static loading placeholder in the shape of the expected content. It appears only after 300 ms, and screens add a `ProgressLine` after
// two seconds.

import type { ReactElement } from 'react';
import '../styles/progress.css';
import { classNames } from './class-names.ts';
import { Delayed } from './delayed.tsx';

export type SkeletonProps = {
  readonly shape?: 'lines' | 'table' | 'figures' | 'chart';
  readonly lines?: number;
};

/** The placeholder is hidden from screen readers, because it has no content. */
export function Skeleton({ shape = 'lines', lines = 3 }: SkeletonProps): ReactElement {
  const count = shape === 'chart' ? 1 : lines;
  return (
    <Delayed>
      <div className={classNames('skeleton', shape !== 'lines' && shape)} aria-hidden="true">
        {Array.from({ length: count }, (_, index) => (
          <i key={index} />
        ))}
      </div>
    </Delayed>
  );
}
