// A labelled progress bar with a count, a rate, the time left and a stop button. It always names the task, unlike a bare spinner.

import type { ReactElement } from 'react';
import { ProgressBar } from 'react-aria-components/ProgressBar';
import { useTexts } from '../i18n/use-texts.ts';
import { Button } from './button.tsx';
import { classNames } from './class-names.ts';
import '../styles/progress.css';

type ProgressLineProps = {
  /** The task, such as "Reading discharge_letters.csv". */
  readonly label: string;
  /** The progress from 0 to 1. If it is absent, the bar is indeterminate. */
  readonly value?: number | undefined;
  /** The progress as text, such as "9,400 of about 18,000 rows". */
  readonly count?: string | undefined;
  readonly rate?: string | undefined;
  readonly timeLeft?: string | undefined;
  readonly onCancel?: (() => void) | undefined;
  readonly cancelLabel?: string;
};

export function ProgressLine(props: ProgressLineProps): ReactElement {
  const { label, value, count, rate, timeLeft, onCancel, cancelLabel } = props;
  const { t } = useTexts();
  const isUnknown = value === undefined;
  const facts = [count, rate, timeLeft].filter((fact) => fact !== undefined);
  return (
    <div className="progress-line">
      <ProgressBar
        className="bar"
        aria-label={label}
        maxValue={1}
        isIndeterminate={isUnknown}
        {...(isUnknown ? {} : { value })}
        {...(count === undefined || isUnknown ? {} : { valueLabel: count })}
      >
        {({ percentage }) => (
          <>
            <div className="head">
              <span className="label">{label}</span>
              <span className="facts">{facts.join(' · ')}</span>
            </div>
            <div className={classNames('meter-track', isUnknown && 'unknown')}>
              <i style={isUnknown ? {} : { width: `${percentage ?? 0}%` }} />
            </div>
          </>
        )}
      </ProgressBar>
      {onCancel === undefined ? null : (
        <Button size="sm" onPress={onCancel}>
          {cancelLabel ?? t('components.progress.stop')}
        </Button>
      )}
    </div>
  );
}
