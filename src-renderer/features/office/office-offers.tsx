// The study office's card for a study that it submits to its consortium's server. It says who has an offer, and can offer the study again.

import type { ReactElement } from 'react';
import { hospitalNameIn, type OfficeRecord } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { detailOf } from '../../app/failures.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { offerAgain } from './office-commands.ts';
import { officeAccount, offeredHospitals } from './office-status.ts';

export function OfficeOffers({ record }: { readonly record: OfficeRecord }): ReactElement | null {
  const { t, format } = useTexts();
  const { id, study, view, offering } = record;
  const isAwaited = view === null || view.hospitals.some(({ state }) => state === 'invited');
  if (!study?.terms.consortium?.isSubmitted || !isAwaited || officeAccount(record).cause.kind === 'locked') return null;
  const isPending = offering?.failure === null;
  const names = format.list(offeredHospitals(record).map((hospital) => hospitalNameIn(record, hospital)));
  const state = isPending ? 'pending' : view === null ? 'unknown' : names === '' ? 'nobody' : 'held';
  return (
    <Card
      title={t('consortia.office.title')}
      end={
        <Button size="sm" isPending={isPending} onPress={() => void offerAgain(id)}>
          {t('consortia.office.again')}
        </Button>
      }
    >
      <div className="stack">
        {offering?.failure && (
          <Note tone="danger" title={t('consortia.office.failed')} isAlert>
            {detailOf(offering.failure)}
          </Note>
        )}
        <p role="status">{t(`consortia.office.${state}`, { names })}</p>
        {view !== null && <p className="t2 sm">{t('consortia.office.againHelp')}</p>}
      </div>
    </Card>
  );
}
