// The parts of the study office's page that deal with counts summed across hospitals: their status, the decision after the feasibility
// count, and inviting hospitals to validate the model.

import { useState, type ReactElement } from 'react';
import {
  isCalledOff,
  pendingCount,
  sayCountStatus,
  type CountView,
  type OfficeRecord,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { ConfirmDialog } from '../../components/confirm-dialog.tsx';
import { Disclosure } from '../../components/disclosure.tsx';
import { StatusLine } from '../../components/status-line.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { InviteForm } from '../office/office-hospitals.tsx';

/** Returns the count that determines the study's status line, or undefined if the training rounds or the connection determine it. */
export function leadingCount({ state, view, study }: OfficeRecord): CountView | undefined {
  if (view === null || view.trouble !== null || (state !== 'connected' && state !== 'over')) return undefined;
  const isUntrained = isCalledOff(view.counts) || study?.terms.counts?.given !== undefined;
  return pendingCount(view.counts) ?? (isUntrained ? view.counts?.[0] : undefined);
}

export function CountStatus({ id, count }: { readonly id: string; readonly count: CountView }): ReactElement {
  const { t, language } = useTexts();
  const [isAsking, setAsking] = useState(false);
  const { state, training } = count;
  const isYours = training === 'held' && state !== 'open';
  const order = (wish: Parameters<typeof api.office.order>[0]['wish']): void =>
    void attempt(api.office.order({ id, wish }));
  const actions = isYours ? (
    <div className="row wrap">
      <Button variant="quiet" onPress={() => setAsking(true)}>
        {t('counts.callOff')}
      </Button>
      <Button variant="primary" onPress={() => order({ kind: 'resume' })}>
        {t('counts.begin')}
      </Button>
    </div>
  ) : undefined;
  return (
    <>
      <StatusLine
        tone={state === 'open' ? 'onTime' : training === undefined ? 'finished' : 'idle'}
        firstLine={isYours ? t('counts.yours') : sayCountStatus(count, language)}
        action={actions}
      />
      {isAsking ? (
        <ConfirmDialog
          isDanger
          title={t('counts.callOffTitle')}
          confirmLabel={t('counts.callOffConfirm')}
          onCancel={() => setAsking(false)}
          onConfirm={() => {
            setAsking(false);
            order({ kind: 'end' });
          }}
        >
          {t('counts.callOffText')}
        </ConfirmDialog>
      ) : null}
    </>
  );
}

export function InviteValidator({
  record: { id, study, view },
}: {
  readonly record: OfficeRecord;
}): ReactElement | null {
  const { t } = useTexts();
  const hasEnded = view?.state === 'finished' && !isCalledOff(view.counts);
  if (!hasEnded || !study?.mayAddHospitals || study.terms.counts?.results === undefined) return null;
  return (
    <Disclosure title={t('counts.invite.title')}>
      <InviteForm id={id} validates />
    </Disclosure>
  );
}
