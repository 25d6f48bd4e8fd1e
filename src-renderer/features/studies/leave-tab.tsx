// The tab for leaving a study, with a single confirmation. It gives equal space to what leaving changes and what it cannot undo.

import { useState, type ReactElement } from 'react';
import { actionOf, sayEffect, sayOwnRows, type StudyView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { ConfirmDialog } from '../../components/confirm-dialog.tsx';
import { FactList } from '../../components/fact-list.tsx';
import { Note } from '../../components/note.tsx';
import { toasts } from '../../components/toast.tsx';
import { api } from '../../app/api.ts';
import { succeeds } from '../../app/attempt.ts';
import { go } from '../../app/places.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { hospitalAccount } from '../study-page/next-steps.ts';

export function LeaveTab({ study }: { readonly study: StudyView }): ReactElement {
  const { t, format, language } = useTexts();
  const [isAsked, setAsked] = useState(false);
  const { leftAtMs, agreement } = study;
  const words = study.validates ? 'studies.leave.validator' : 'studies.leave';
  const account = hospitalAccount(study);
  const kept = account.model.isUsed ? [t('studies.leave.staysText'), t('studies.leave.law')] : [];
  const now = [t(`${words}.nowText`), ...sayEffect(actionOf(account, 'leave'), language)].join(' ');
  if (agreement === null) return <Note>{t('studies.leave.notIn')}</Note>;
  return (
    <div className="page">
      {leftAtMs === null ? null : (
        <Note tone="info">
          {t('studies.leave.already', { time: format.dateTime(leftAtMs) })} <ServerNotified study={study} />
        </Note>
      )}
      <Card title={t('studies.leave.title')}>
        <FactList
          isStacked
          facts={[
            { kind: 'proved', title: t('studies.leave.now'), text: now },
            {
              kind: 'unproved',
              title: t('studies.leave.stays'),
              text: study.validates
                ? t('studies.leave.validator.staysText')
                : [...sayOwnRows(account, language), ...kept].join(' '),
            },
            { kind: 'proved', title: t('studies.leave.server'), text: t(`${words}.serverText`) },
          ]}
        />
        {leftAtMs === null ? (
          <p>
            <Button variant="danger" onPress={() => setAsked(true)}>
              {t('studies.leave.button')}
            </Button>
          </p>
        ) : null}
      </Card>
      <Card title={t('withdrawal.some')}>
        <div className="stack">
          <p>{t(study.validates ? 'studies.leave.validator.someText' : 'withdrawal.someText')}</p>
          <p>
            <Button onPress={() => go({ kind: 'withdraw', dataset: agreement.registered?.dataset ?? null })}>
              {t('withdrawal.open')}
            </Button>
          </p>
        </div>
      </Card>
      {isAsked ? <LeaveDialog study={study} text={now} onClose={() => setAsked(false)} /> : null}
    </div>
  );
}

/** Says whether the server has been told that this hospital left. */
function ServerNotified({ study }: { readonly study: StudyView }): string {
  const { t, format } = useTexts();
  const { leftToldAtMs } = study.progress;
  if (leftToldAtMs !== null) return t('studies.leave.told', { time: format.dateTime(leftToldAtMs) });
  if (study.isRunning) return t('studies.leave.telling');
  return t(study.validates ? 'studies.leave.validator.notTold' : 'studies.leave.notTold', {
    office: study.terms.office,
  });
}

type LeaveDialogProps = { readonly study: StudyView; readonly text: string; readonly onClose: () => void };

function LeaveDialog({ study, text, onClose }: LeaveDialogProps): ReactElement {
  const { t } = useTexts();
  const [isPending, setPending] = useState(false);
  const { id, terms } = study;
  const leave = async (): Promise<void> => {
    setPending(true);
    const isDone = await succeeds(api.studies.leave({ id }));
    onClose();
    if (isDone) toasts.show({ message: t('studies.leave.done', { title: terms.title }) });
  };
  return (
    <ConfirmDialog
      isDanger
      title={t('studies.leave.confirmTitle', { title: terms.title })}
      confirmLabel={t('studies.leave.confirm')}
      isPending={isPending}
      onConfirm={() => void leave()}
      onCancel={onClose}
    >
      {text}
    </ConfirmDialog>
  );
}
