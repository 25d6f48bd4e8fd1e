// Shows an estimate of how long a run will take on this computer, before it starts.

import type { ReactElement } from 'react';
import { tokensRead, type RunEstimateRequest, type TextLengths } from '../../../src-main/contract/index.ts';
import { api } from '../../app/api.ts';
import { liveRun } from '../../app/run-facts.ts';
import { roughRange } from '../../app/rough-time.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';

type TimeAheadProps = {
  /** The run to estimate, or null if the form is not valid yet. */
  readonly run: Omit<RunEstimateRequest, 'tokens'> | null;
  /** The lengths of the dataset's texts, or null if they are not known yet. */
  readonly lengths: TextLengths | null;
};

export function TimeAhead({ run, lengths }: TimeAheadProps): ReactElement {
  const { t, format } = useTexts();
  // No estimate is made during a run, because the measurement and the run would slow each other down.
  const isBusy = useApp(({ runs }) => (liveRun(runs ?? [])?.state ?? 'paused') !== 'paused');
  const asked =
    run === null || lengths === null || isBusy ? null : { ...run, tokens: tokensRead(lengths, run.choice.maxTokens) };
  const { answer } = useCallResult(async () => asked && (await api.runs.estimate(asked)), JSON.stringify(asked));
  const time = answer && roughRange(answer.leastSeconds, answer.mostSeconds);
  const write = (seconds: number): string => format.duration(1000 * seconds);
  return (
    <p role="status">
      {time === null
        ? null
        : time.least === null
          ? t('runs.time.about', { time: write(time.most) })
          : t('runs.time.between', { least: write(time.least), most: write(time.most) })}
    </p>
  );
}
