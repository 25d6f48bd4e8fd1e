// How long a run will take on this computer, said before it is started.

import type { ReactElement } from 'react';
import { tokensRead, type RunAhead, type TextLengths } from '../../../src-main/contract/index.ts';
import { api } from '../../app/api.ts';
import { liveRun } from '../../app/run-facts.ts';
import { roughRange } from '../../app/rough-time.ts';
import { useAnswer } from '../../app/use-answer.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';

type TimeAheadProps = {
  /** Null: what is chosen is no run yet. */
  readonly run: Omit<RunAhead, 'tokens'> | null;
  /** Null: not known yet. */
  readonly lengths: TextLengths | null;
};

export function TimeAhead({ run, lengths }: TimeAheadProps): ReactElement {
  const { t, format } = useTexts();
  // Measuring would slow a run that is under way, and be slowed by it.
  const isBusy = useApp(({ runs }) => (liveRun(runs ?? [])?.state ?? 'paused') !== 'paused');
  const asked =
    run === null || lengths === null || isBusy ? null : { ...run, tokens: tokensRead(lengths, run.choice.maxTokens) };
  const { answer } = useAnswer(async () => asked && (await api.runs.estimate(asked)), JSON.stringify(asked));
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
