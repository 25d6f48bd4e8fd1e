// The study office's page for a study: its status, hospitals, results and invitations, and the controls for steering it while it runs.

import { useRef, useState, type ReactElement } from 'react';
import type { OfficeRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { ConfirmDialog } from '../../components/confirm-dialog.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { MenuButton } from '../../components/menu-button.tsx';
import { NumberField } from '../../components/number-field.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { StatusLine } from '../../components/status-line.tsx';
import { go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { FailurePanel } from '../frame/failure-panel.tsx';
import { Loading } from '../frame/loading.tsx';
import { ShortageLine } from '../studies/contributor-notes.tsx';
import { SimulatedStudyBanner } from '../studies/simulated-banner.tsx';
import { give, removeOffice, renewPolicy, save, tryAgain } from './office-commands.ts';
import { OfficeFiles, OfficeServer } from './office-files.tsx';
import { InviteAnother, OfficeHospitals } from './office-hospitals.tsx';
import { OfficeRefusals, OfficeRounds } from './office-rounds.tsx';
import { officeStatus, type OfficeSentence } from './office-status.ts';
import { OfficeTag } from './office-tag.tsx';
import { CountStatus, leadingCount, OfficeCounts } from '../counts/office-counts.tsx';

export function OfficeScreen({ id }: { readonly id: string }): ReactElement {
  const { t } = useTexts();
  const offices = useApp((state) => state.offices);
  const record = offices?.find((one) => one.id === id);
  const breadcrumb = [{ label: t('studies.title'), onPress: () => go({ kind: 'studies' }) }];
  if (offices === null) return <Loading shapes={['lines']} />;
  if (record === undefined)
    return (
      <div className="page">
        <PageHeader title={t('app.places.office')} breadcrumb={breadcrumb} />
        <EmptyState icon="study" title={t('office.missing.title')}>
          {t('office.missing.text')}
        </EmptyState>
      </div>
    );
  const { study, view, state, failure, folderName } = record;
  return (
    <div className="page">
      {study?.isSimulated === true ? <SimulatedStudyBanner /> : null}
      <PageHeader
        title={study?.title ?? folderName}
        breadcrumb={breadcrumb}
        help={t('office.help', { folder: folderName })}
        tag={<OfficeTag record={record} />}
        actions={<Steering record={record} />}
      />
      {state === 'failed' && failure !== null ? (
        <FailurePanel failure={failure} onRetry={() => void tryAgain(id)} />
      ) : (
        <Status record={record} />
      )}
      <OfficeCounts record={record} />
      <OfficeFiles record={record} />
      <OfficeHospitals record={record} />
      {view === null ||
      view.state === 'waiting' ||
      (view.state === 'finished' && view.completed.length === 0) ? null : (
        <OfficeRounds rounds={view.completed} />
      )}
      <OfficeRefusals refusals={view?.refusals ?? []} />
      <InviteAnother record={record} />
      <OfficeServer record={record} />
    </div>
  );
}

function Status({ record }: { readonly record: OfficeRecord }): ReactElement {
  const { t, format } = useTexts();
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
          names: format.list(sentence.names),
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
  const count = leadingCount(record);
  if (count !== undefined) return <CountStatus id={record.id} count={count} />;
  const { state, view } = record;
  if (state === 'connected' && view?.shortage && view.trouble === null)
    return <ShortageLine shortage={view.shortage} />;
  const { tone, first, second } = officeStatus(record);
  return <StatusLine tone={tone} firstLine={words(first)} secondLine={second.map(words).join(' ') || undefined} />;
}

type Asked = 'end' | 'wait' | null;

/** The controls for a study. Pause and resume are buttons, and rarer actions are in a menu. */
function Steering({ record }: { readonly record: OfficeRecord }): ReactElement {
  const { t } = useTexts();
  const [asked, setAsked] = useState<Asked>(null);
  const policy = useRef<HTMLInputElement>(null);
  const { id, view, state } = record;
  const canSteer = state === 'connected' && view !== null && view.state !== 'finished';
  const isPaused = view?.state === 'paused';
  const hasResult = (view?.completed.length ?? 0) > 0;
  const act = (action: string): void => {
    if (action === 'end' || action === 'wait') setAsked(action);
    else if (action === 'policy') policy.current?.click();
    else removeOffice(record);
  };
  return (
    <>
      {canSteer && view.state !== 'waiting' ? (
        <Button
          icon={isPaused ? 'play' : 'pause'}
          onPress={() => void give(id, { kind: isPaused ? 'resume' : 'pause' })}
        >
          {t(isPaused ? 'common.goOn' : 'common.pause')}
        </Button>
      ) : null}
      {hasResult && view?.completed.at(-1)?.hasAdapter === true ? (
        <Button icon="save" onPress={() => void save(id, 'results')}>
          {t('office.actions.saveResult')}
        </Button>
      ) : null}
      {state === 'stopped' ? (
        <Button variant="primary" icon="redo" onPress={() => void tryAgain(id)}>
          {t('office.actions.follow')}
        </Button>
      ) : null}
      <MenuButton
        label={t('common.more')}
        items={[
          { id: 'wait', label: t('office.actions.wait'), isDisabled: !canSteer },
          { id: 'end', label: t('office.actions.end'), isDisabled: !canSteer || !hasResult },
          { id: 'policy', label: t('office.actions.policy'), isDisabled: state !== 'connected' },
          { separator: true },
          { id: 'remove', label: t('common.removeFromTheList') },
        ]}
        onAction={act}
      />
      <input
        ref={policy}
        type="file"
        accept=".json"
        hidden
        aria-label={t('office.actions.policy')}
        onChange={({ currentTarget }) => {
          const [file] = currentTarget.files ?? [];
          currentTarget.value = '';
          if (file !== undefined) void renewPolicy(id, file);
        }}
      />
      {asked === 'end' ? <EndDialog record={record} onClose={() => setAsked(null)} /> : null}
      {asked === 'wait' ? <WaitDialog record={record} onClose={() => setAsked(null)} /> : null}
    </>
  );
}

type DialogProps = { readonly record: OfficeRecord; readonly onClose: () => void };

function EndDialog({ record: { id, view }, onClose }: DialogProps): ReactElement {
  const { t, format } = useTexts();
  return (
    <ConfirmDialog
      isDanger
      title={t('office.end.title')}
      confirmLabel={t('office.end.confirm')}
      onCancel={onClose}
      onConfirm={() => {
        onClose();
        void give(id, { kind: 'end' });
      }}
    >
      {t('office.end.text', { round: format.count(view?.completed.at(-1)?.round ?? 0) })}
    </ConfirmDialog>
  );
}

function WaitDialog({ record: { id, view }, onClose }: DialogProps): ReactElement {
  const { t, format } = useTexts();
  const [minutes, setMinutes] = useState<number | null>(60);
  const change = (): void => {
    if (minutes === null) return;
    onClose();
    void give(id, { kind: 'wait', minutes });
  };
  return (
    <Dialog
      size="sm"
      title={t('office.wait.title')}
      onClose={onClose}
      actions={
        <>
          <Button onPress={onClose}>{t('common.cancel')}</Button>
          <Button variant="primary" onPress={change}>
            {t('common.change')}
          </Button>
        </>
      }
    >
      <NumberField
        label={t('office.wait.minutes')}
        unit={t('office.wait.unit')}
        help={t('office.wait.help', { minimum: format.count(view?.minimum ?? 0) })}
        min={0}
        max={525_600}
        value={minutes}
        onChange={setMinutes}
      />
    </Dialog>
  );
}
