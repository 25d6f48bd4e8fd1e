// A study's status line as the study office sees it.

import type { ReactElement, ReactNode } from 'react';
import {
  hospitalNameIn,
  renderMessage,
  latenessPhrase,
  withHospitalNames,
  type OfficeRecord,
} from '../../../src-main/contract/index.ts';
import { StatusLine } from '../../components/status-line.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { CountStatus, leadingCount } from '../counts/office-counts.tsx';
import { FailurePanel } from '../frame/failure-panel.tsx';
import { ShortageLine } from '../studies/contributor-notes.tsx';
import { tryAgain } from './office-commands.ts';
import { OfficeUnlock } from './office-passphrase.tsx';
import { isLocked, officeStatus, type OfficeSentence } from './office-status.ts';

/** The Hospitals tab shows all late hospitals. */
const maxLateShown = 3;

type OfficeStatusProps = { readonly record: OfficeRecord; readonly action: ReactNode };

export function OfficeStatusLine({ record, action }: OfficeStatusProps): ReactElement {
  const { t, format, language } = useTexts();
  const words = (sentence: OfficeSentence): string => {
    switch (sentence.key) {
      case 'busy':
      case 'paused':
        return t(`office.status.${sentence.key}`, {
          round: format.count(sentence.round),
          rounds: format.count(sentence.rounds),
        });
      case 'waits':
        return t('office.status.waits', {
          round: format.count(sentence.round),
          rounds: format.count(sentence.rounds),
          names: format.list(sentence.names.map((id) => hospitalNameIn(record, id))),
        });
      case 'finished':
        return t('office.status.finished', { round: format.count(sentence.round) });
      case 'since':
        return t('office.status.since', { time: format.dateTime(sentence.atMs) });
      case 'goesOn':
        return t('office.status.goesOn', {
          time: format.dateTime(sentence.atMs),
          minimum: format.count(sentence.minimum),
        });
      default:
        return t(`office.status.${sentence.key}`);
    }
  };
  const { state, failure, view } = record;
  if (isLocked(record)) return <OfficeUnlock id={record.id} />;
  if (state === 'failed' && failure !== null)
    return <FailurePanel failure={failure} onRetry={() => void tryAgain(record.id)} />;
  const count = leadingCount(record);
  if (count !== undefined) return <CountStatus id={record.id} count={withHospitalNames(record, count)} />;
  if (state === 'connected' && view?.shortage && view.trouble === null)
    return <ShortageLine shortage={withHospitalNames(record, view.shortage)} action={action} />;
  const { tone, first, second } = officeStatus(record);
  const lateLines = (state === 'connected' && view?.state === 'running' ? view.hospitals : []).flatMap(
    ({ hospital, late }) =>
      late && late.state !== 'back'
        ? `${hospitalNameIn(record, hospital)}: ${renderMessage(latenessPhrase(late), language)}.`
        : [],
  );
  return (
    <StatusLine
      tone={tone}
      firstLine={words(first)}
      secondLine={[...second.map(words), ...lateLines.slice(0, maxLateShown)].join(' ') || undefined}
      action={action}
    />
  );
}
