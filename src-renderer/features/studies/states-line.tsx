// Shows the progress of computing or sending hidden states in split training: bytes, percentage and time left.

import type { ReactElement } from 'react';
import type { StatesProgress } from '../../../src-main/contract/index.ts';
import { ProgressLine } from '../../components/progress-line.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { timeLeftMs } from '../models/job-rate.ts';
import { useRate } from '../models/use-rate.ts';

type StatesLineProps = {
  /** The current phase. `both` is for a simulation, where one computer computes and sends part by part. */
  readonly doing: 'compute' | 'send' | 'both';
  readonly states: StatesProgress;
};

export function StatesLine({ doing, states }: StatesLineProps): ReactElement {
  const { t, format } = useTexts();
  const { doneBytes, totalBytes } = states;
  const left = timeLeftMs(states, useRate({ state: doing, doneBytes }));
  const share = totalBytes === 0 ? 0 : doneBytes / totalBytes;
  return (
    <ProgressLine
      label={t(`method.states.${doing}`)}
      value={share}
      count={t('method.states.bytes', {
        done: format.bytes(doneBytes),
        total: format.bytes(totalBytes),
        share: format.percent(share, 0),
      })}
      timeLeft={left === null ? undefined : t('models.jobs.timeLeft', { time: format.duration(left) })}
    />
  );
}
