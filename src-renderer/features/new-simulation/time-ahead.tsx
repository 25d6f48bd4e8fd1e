// How long a run will take on this computer, said before it is started.

import type { ReactElement } from 'react';
import { tokensRead, type RunAhead, type TextLengths } from '../../../src-main/contract/index.ts';
import { api } from '../../app/api.ts';
import { liveRun } from '../../app/run-facts.ts';
import { roughMs } from '../../app/rough-time.ts';
import { useAnswer } from '../../app/use-answer.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';

type TimeAheadProps = {
  /** Null: what is chosen is no run yet. */
  readonly run: Omit<RunAhead, 'tokens'> | null;
  /** Null: not known yet. */
  readonly lengths: TextLengths | null;
};

/** Up to so many times the shortest time, one number is said. */
const alike = 1.3;

export function TimeAhead({ run, lengths }: TimeAheadProps): ReactElement {
  const { t, format } = useTexts();
  // Measuring would slow a run that is under way, and be slowed by it.
  const isBusy = useApp(({ runs }) => (liveRun(runs ?? [])?.state ?? 'paused') !== 'paused');
  const asked =
    run === null || lengths === null || isBusy ? null : { ...run, tokens: tokensRead(lengths, run.choice.maxTokens) };
  const { answer } = useAnswer(async () => asked && (await api.runs.estimate(asked)), JSON.stringify(asked));
  const write = (seconds: number): string => format.duration(roughMs(seconds));
  return (
    <p role="status">
      {answer === null
        ? null
        : answer.mostSeconds <= alike * answer.leastSeconds
          ? t('runs.time.about', { time: write(answer.mostSeconds) })
          : t('runs.time.between', { least: write(answer.leastSeconds), most: write(answer.mostSeconds) })}
    </p>
  );
}
