// The study office's menu for steering a study, with its dialogs.

import { useRef, useState, type ReactElement } from 'react';
import { can, type OfficeRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { MenuButton } from '../../components/menu-button.tsx';
import { NumberField } from '../../components/number-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { EndDialog } from './end-study.tsx';
import { give, renewPolicy, save } from './office-commands.ts';
import { PassphraseDialog } from './office-passphrase.tsx';
import { officeAccount } from './office-status.ts';
import { RemoveOfficeDialog } from './removed-offices.tsx';

type Asked = 'end' | 'wait' | 'passphrase' | 'remove' | null;

export function OfficeMenu({ record }: { readonly record: OfficeRecord }): ReactElement {
  const { t } = useTexts();
  const [asked, setAsked] = useState<Asked>(null);
  const policy = useRef<HTMLInputElement>(null);
  const { id, view, state } = record;
  const account = officeAccount(record);
  const act = (action: string): void => {
    if (action === 'end' || action === 'wait' || action === 'passphrase') setAsked(action);
    else if (action === 'policy') policy.current?.click();
    else if (action === 'pause') void give(id, { kind: 'pause' });
    else if (action === 'results') void save(id, 'results');
    else setAsked('remove');
  };
  return (
    <>
      <MenuButton
        label={t('office.actions.menu')}
        items={[
          {
            id: 'results',
            label: t('office.actions.saveResult'),
            isDisabled: view?.completed.at(-1)?.hasAdapter !== true,
          },
          { id: 'pause', label: t('office.actions.pause'), isDisabled: !can(account, 'pause') },
          { id: 'wait', label: t('office.actions.wait'), isDisabled: !can(account, 'deadline') },
          { id: 'end', label: t('office.actions.end'), isDisabled: !can(account, 'end') },
          ...(record.study?.terms.unattested
            ? []
            : [{ id: 'policy', label: t('office.actions.policy'), isDisabled: state !== 'connected' }]),
          {
            id: 'passphrase',
            label: t('office.actions.passphrase'),
            isDisabled: record.study === null || account.cause.kind === 'locked',
          },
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
      {asked === 'remove' ? <RemoveOfficeDialog record={record} onClose={() => setAsked(null)} /> : null}
      {asked === 'passphrase' ? <PassphraseDialog record={record} onClose={() => setAsked(null)} /> : null}
    </>
  );
}

type DialogProps = { readonly record: OfficeRecord; readonly onClose: () => void };

function WaitDialog({ record: { id, view }, onClose }: DialogProps): ReactElement {
  const { t, format } = useTexts();
  const [minutes, setMinutes] = useState<number | null>(60);
  const isForResults = view?.state === 'finished';
  const change = (): void => {
    if (minutes === null) return;
    onClose();
    void give(id, { kind: 'wait', minutes });
  };
  return (
    <Dialog
      size="sm"
      title={t(isForResults ? 'office.wait.resultsTitle' : 'office.wait.title')}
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
        help={
          isForResults
            ? t('office.wait.resultsHelp')
            : t('office.wait.help', { minimum: format.count(view?.minimum ?? 0) })
        }
        min={isForResults ? 1 : 0}
        max={525_600}
        value={minutes}
        onChange={setMinutes}
      />
    </Dialog>
  );
}
