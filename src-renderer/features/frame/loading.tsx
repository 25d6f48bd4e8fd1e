// The loading state of a page: nothing at first, then skeleton placeholders, and after two seconds also a progress bar.

import type { ReactElement } from 'react';
import { Delayed } from '../../components/delayed.tsx';
import { ProgressLine } from '../../components/progress-line.tsx';
import { Skeleton, type SkeletonProps } from '../../components/skeleton.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

export type LoadingProps = { readonly shapes: readonly NonNullable<SkeletonProps['shape']>[] };

export function Loading({ shapes }: LoadingProps): ReactElement {
  const { t } = useTexts();
  return (
    <>
      <Delayed afterMs={2000}>
        <ProgressLine label={t('app.loading')} />
      </Delayed>
      {shapes.map((shape) => (
        <Skeleton key={shape} shape={shape} lines={5} />
      ))}
    </>
  );
}
