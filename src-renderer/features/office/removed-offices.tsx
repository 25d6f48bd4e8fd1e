// The question before a study office removes its study from the list, and the list from which a removed study is restored.

import type { ReactElement } from 'react';
import type { OfficeRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { ConfirmDialog } from '../../components/confirm-dialog.tsx';
import { Disclosure } from '../../components/disclosure.tsx';
import { api } from '../../app/api.ts';
import { succeeds } from '../../app/attempt.ts';
import { go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';

type DialogProps = { readonly record: OfficeRecord; readonly onClose: () => void };

export function RemoveOfficeDialog({ record, onClose }: DialogProps): ReactElement {
  const { t, format } = useTexts();
  const { id, state, study, serving, servedBy, folderName } = record;
  const offices = useApp((all) => all.offices) ?? [];
  const stopsServer = serving !== null && servedBy === undefined;
  const titles = offices.flatMap((one) =>
    one.servedBy === id && one.state !== 'over' ? (one.study?.title ?? []) : [],
  );
  const remove = async (): Promise<void> => {
    onClose();
    if (await succeeds(api.office.remove({ id }))) go({ kind: 'studies' });
  };
  return (
    <ConfirmDialog
      isDanger={state !== 'over' || (stopsServer && titles.length > 0)}
      title={t('removedOffices.title', { title: study?.title ?? folderName })}
      confirmLabel={t('common.removeFromTheList')}
      onCancel={onClose}
      onConfirm={() => void remove()}
    >
      <div className="stack">
        {state !== 'over' && <p>{t('removedOffices.continues')}</p>}
        {stopsServer && <p>{t('removedOffices.serverStops')}</p>}
        {stopsServer && titles.length > 0 && (
          <p>{t('consortia.office.serverStops', { titles: format.list(titles) })}</p>
        )}
        <p>{t('removedOffices.stays', { folder: folderName })}</p>
      </div>
    </ConfirmDialog>
  );
}

async function restore(id: string): Promise<void> {
  if (await succeeds(api.office.restore({ id }))) go({ kind: 'study', id, tab: null });
}

export function RemovedOffices(): ReactElement | null {
  const { t } = useTexts();
  const listed = useApp(({ offices }) => offices?.length);
  const removed = useCallResult(async () => await api.office.listRemoved(), String(listed)).answer ?? [];
  if (removed.length === 0) return null;
  return (
    <Disclosure title={t('removedOffices.list')}>
      {removed.map(({ id, folderName }) => (
        <div className="row" key={id}>
          <span>{folderName}</span>
          <Button
            size="sm"
            label={t('removedOffices.restoreOne', { folder: folderName })}
            onPress={() => void restore(id)}
          >
            {t('removedOffices.restore')}
          </Button>
        </div>
      ))}
    </Disclosure>
  );
}
