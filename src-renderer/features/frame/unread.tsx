// Stands in for data that has not loaded: a loading placeholder, or an error panel if loading failed.

import type { ReactElement } from 'react';
import type { FailureRecord } from '../../../src-main/contract/index.ts';
import { readAll } from '../../app/use-app.ts';
import { FailurePanel } from './failure-panel.tsx';
import { Loading, type LoadingProps } from './loading.tsx';

type UnreadProps = LoadingProps & { readonly failure: FailureRecord | null; readonly onRetry?: () => unknown };

export function Unread({ failure, shapes, onRetry = readAll }: UnreadProps): ReactElement {
  if (failure === null) return <Loading shapes={shapes} />;
  return <FailurePanel failure={failure} onRetry={() => void onRetry()} />;
}
