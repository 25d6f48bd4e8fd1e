// Renders the study office's account as the study's status line.

import type { ReactElement, ReactNode } from 'react';
import {
  hospitalNameIn,
  latenessPhrase,
  renderMessage,
  sayCountStatus,
  sayEnding,
  withHospitalNames,
  type OfficeAccount,
  type OfficeRecord,
} from '../../../src-main/contract/index.ts';
import { StatusLine, type StatusTone } from '../../components/status-line.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { TrainingDecision } from '../counts/office-counts.tsx';
import { FailurePanel } from '../frame/failure-panel.tsx';
import { shortageWords } from '../studies/contributor-notes.tsx';
import { EndStudyButton } from './end-study.tsx';
import { tryAgain } from './office-commands.ts';
import { OfficeUnlock } from './office-passphrase.tsx';
import { officeAccount } from './office-status.ts';

/** The Hospitals tab shows all late hospitals. */
const maxLateShown = 3;

/** A tone, and the sentences of the status. The first has a line of its own. */
type Words = readonly [tone: StatusTone, first: string, ...rest: string[]];

function useOfficeWords(record: OfficeRecord, account: OfficeAccount): Words | null {
  const { t, format, language } = useTexts();
  const { view, failure } = record;
  const { cause, rounds, deadline, state } = account;
  const since = (time: number | string = record.sinceMs): string =>
    t('office.status.since', { time: format.dateTime(new Date(time)) });
  const place = { round: format.count(rounds.current), rounds: format.count(rounds.planned) };
  const late = (view?.hospitals ?? [])
    .flatMap(({ hospital, late: one }) =>
      one && one.state !== 'back'
        ? `${hospitalNameIn(record, hospital)}: ${renderMessage(latenessPhrase(one), language)}.`
        : [],
    )
    .slice(0, maxLateShown);
  const [ending] = sayEnding(account, language);
  switch (cause.kind) {
    case 'locked':
    case 'failed':
      return null;
    case 'connecting':
      return ['preparing', t('office.status.connecting')];
    case 'offline':
      if (view === null && record.study?.terms.consortium?.isSubmitted && failure?.code !== 'proxy-login')
        return ['offline', t('consortia.office.offline'), since()];
      return [
        'offline',
        t(failure?.code === 'proxy-login' ? 'office.status.proxyLogin' : 'office.status.offline'),
        since(),
        t(view === null ? 'office.status.sendFirst' : 'office.status.seenBefore'),
        t('office.status.retries'),
      ];
    case 'disconnected':
      return ['paused', t('office.status.stopped')];
    case 'disk-full':
      return ['broken', t('office.status.diskFull'), since(view?.trouble?.since)];
    case 'office-pause':
      return ['paused', t('office.status.paused', place)];
    case 'not-begun':
      return ['idle', t('office.status.notBegun'), since(view?.waitingSince)];
    case 'decision':
      return ['idle', t('counts.yours')];
    case 'too-few': {
      const { tone, firstLine, secondLine } = shortageWords(withHospitalNames(record, cause.shortage), language);
      return [tone, firstLine, secondLine];
    }
    case 'count': {
      const first = sayCountStatus(withHospitalNames(record, cause.count), language);
      return [state === 'finished' ? 'finished' : 'onTime', first, ...sayEnding(account, language)];
    }
    case 'busy':
      return ['onTime', t('office.status.busy', place), ...late];
    case 'waits': {
      const names = format.list(cause.hospitals.map((id) => hospitalNameIn(record, id)));
      const then =
        deadline.kind === 'at'
          ? t('office.status.goesOn', { time: format.dateTime(deadline.atMs), minimum: format.count(deadline.minimum) })
          : t(deadline.kind === 'needs-all' ? 'office.status.needsAll' : 'office.status.noDeadline');
      return ['onTime', t('office.status.waits', { ...place, names }), since(cause.sinceMs), then, ...late];
    }
    case 'ended':
      if (ending === undefined) return ['finished', t('office.status.finished', place)];
      return [state === 'cancelled' ? 'idle' : 'endedEarly', ending];
  }
}

type OfficeStatusProps = { readonly record: OfficeRecord; readonly action: ReactNode };

export function OfficeStatusLine({ record, action }: OfficeStatusProps): ReactElement | null {
  const account = officeAccount(record);
  const words = useOfficeWords(record, account);
  const { id, failure } = record;
  if (account.cause.kind === 'locked') return <OfficeUnlock id={id} />;
  if (words === null) return failure && <FailurePanel failure={failure} onRetry={() => void tryAgain(id)} />;
  const [tone, first, ...rest] = words;
  const shown =
    account.cause.kind === 'decision' ? (
      <TrainingDecision record={record} />
    ) : account.state === 'blocked' ? (
      <div className="row wrap">
        <EndStudyButton record={record} />
        {action}
      </div>
    ) : (
      action
    );
  return <StatusLine tone={tone} firstLine={first} secondLine={rest.join(' ') || undefined} action={shown} />;
}
