// A forest plot of a study's test results: one row for each model and one column for each metric, with 95% confidence intervals.

import type { ReactElement } from 'react';
import type { ResultChart } from '../../../src-main/contract/index.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import './count-chart.css';

const percent = (share: number): string => `${100 * share}%`;

/** The table with the same numbers serves screen readers, so the chart is a single image to them. */
export function CountChart({ chart: { names, columns } }: { readonly chart: ResultChart }): ReactElement | null {
  const { t } = useTexts();
  if (columns.length === 0) return null;
  return (
    <div
      className="count-chart"
      role="img"
      aria-label={t('finishedStudy.chart')}
      style={{ gridTemplateRows: `repeat(${names.length + 2}, auto)` }}
    >
      <div>
        <span />
        {names.map((name) => (
          <span key={name}>{name}</span>
        ))}
      </div>
      {columns.map(({ title, ends, estimates }) => (
        <div key={title}>
          <span className="t2">{title}</span>
          {estimates.map((estimate, row) => (
            <div className="count-chart-scale" key={names[row]}>
              {estimate?.range && (
                <i style={{ left: percent(estimate.range.low), right: percent(1 - estimate.range.high) }} />
              )}
              {estimate && <b style={{ left: percent(estimate.value) }} />}
            </div>
          ))}
          <div className="count-chart-ends t2 num">
            {ends.map((end) => (
              <span key={end}>{end}</span>
            ))}
          </div>
        </div>
      ))}
    </div>
  );
}
