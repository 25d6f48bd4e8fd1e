// A bar that shows how much of a limit is used, such as a privacy budget, a pad book or a disk. It should always be accompanied by a
// number.

import type { ReactElement } from 'react';
import { Meter as AriaMeter } from 'react-aria-components/Meter';
import '../styles/progress.css';
import { classNames } from './class-names.ts';
import { present } from './present.ts';

export type MeterProps = {
  readonly label: string;
  readonly value: number;
  readonly max?: number;
  /** The value as text, such as "3.1 of 8". It is shown next to the label and read out instead of a percentage. */
  readonly valueText?: string;
  readonly tone?: 'accent' | 'caution' | 'danger';
  /** Hides the label and the value, for when they already appear elsewhere on screen. */
  readonly isLabelHidden?: boolean;
};

/** The bar ranges from 0 to `max`, which defaults to 1. */
export function Meter(props: MeterProps): ReactElement {
  const { label, value, max = 1, valueText, tone = 'accent', isLabelHidden = false } = props;
  return (
    <AriaMeter
      className={classNames('meter', tone !== 'accent' && tone)}
      aria-label={label}
      value={Math.min(Math.max(value, 0), max)}
      maxValue={max}
      {...present({ valueLabel: valueText })}
    >
      {({ percentage }) => (
        <>
          {isLabelHidden ? null : (
            <div className="meter-head" aria-hidden="true">
              <span>{label}</span>
              <span className="t2 num">{valueText}</span>
            </div>
          )}
          <div className="meter-track">
            <i style={{ width: `${percentage}%` }} />
          </div>
        </>
      )}
    </AriaMeter>
  );
}
