// A hook for the chart-or-table preference, which applies to all charts and is stored in the settings. The view changes immediately,
// without waiting for the save.

import { useState } from 'react';
import type { ChartView } from '../../components/charts/chart-with-table.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { useApp } from '../../app/use-app.ts';

export function useChartView(): { readonly view: ChartView; readonly onViewChange: (view: ChartView) => void } {
  const saved = useApp(({ settings }) => settings?.settings.charts ?? 'chart');
  /** The optimistic value, held until the settings change succeeds or fails. */
  const [asked, setAsked] = useState<ChartView | null>(null);
  const onViewChange = (view: ChartView): void => {
    setAsked(view);
    void attempt(api.settings.change({ charts: view })).finally(() => setAsked(null));
  };
  return { view: asked ?? saved, onViewChange };
}
