// A two-line status that tells the user whether a run is broken or just slow. The first line gives the verdict and is announced when it
// changes. The second gives timings and what happens next; it updates constantly and is not announced.

import type { ReactElement, ReactNode } from 'react';
import { useTexts } from '../i18n/use-texts.ts';
import { classNames } from './class-names.ts';
import { Icon, type IconName } from './icon.tsx';
import { useAnnounce } from './use-announce.ts';
import { VerdictShape } from './verdict-shape.tsx';
import '../styles/card.css';

export type StatusTone =
  | 'onTime'
  | 'slow'
  | 'quiet'
  | 'broken'
  | 'paused'
  | 'offline'
  | 'finished'
  | 'learnedNothing'
  | 'endedEarly'
  | 'serverSilent'
  | 'preparing'
  | 'idle';

type StatusLineProps = {
  readonly tone: StatusTone;
  readonly firstLine: string;
  readonly secondLine?: ReactNode;
  readonly action?: ReactNode;
};

const icons: Readonly<Record<Exclude<StatusTone, 'broken' | 'learnedNothing' | 'endedEarly'>, IconName>> = {
  onTime: 'run',
  slow: 'clock',
  quiet: 'clock',
  paused: 'pause',
  offline: 'offline',
  finished: 'check',
  serverSilent: 'server',
  preparing: 'redo',
  idle: 'dot',
};

/** Use one per run. */
export function StatusLine({ tone, firstLine, secondLine, action }: StatusLineProps): ReactElement {
  const { t } = useTexts();
  useAnnounce(firstLine, { isAssertive: tone === 'broken', topic: `status ${tone}` });
  return (
    <section className={classNames('card', 'status-line', tone)} aria-label={t('components.status.region')}>
      <span className="mark">
        {tone === 'broken' || tone === 'learnedNothing' || tone === 'endedEarly' ? (
          <VerdictShape kind={tone === 'broken' ? 'failed' : 'caution'} size={20} isDecorative />
        ) : (
          <Icon name={icons[tone]} size={20} />
        )}
      </span>
      <div className="grow">
        <p className="first">{firstLine}</p>
        {secondLine === undefined ? null : <p className="second">{secondLine}</p>}
      </div>
      {action}
    </section>
  );
}
