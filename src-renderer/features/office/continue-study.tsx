// Lets the study office continue a study that ended because a hospital left, and explains the study that continues it.

import { useState, type ReactElement } from 'react';
import {
  actionOf,
  hospitalNameIn,
  renderMessage,
  sentence,
  type FailureRecord,
  type OfficeRecord,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { api } from '../../app/api.ts';
import { detailOf, failureOf } from '../../app/failures.ts';
import { go } from '../../app/places.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { officeAccount } from './office-status.ts';

export function ContinueStudy({ record }: { readonly record: OfficeRecord }): ReactElement | null {
  const { t, format, language } = useTexts();
  const [isPending, setPending] = useState(false);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  const action = actionOf(officeAccount(record), 'continue');
  if (action?.kind !== 'continue' || record.state !== 'over') return null;
  const names = format.list(action.hospitals.map((hospital) => hospitalNameIn(record, hospital)));
  const start = async (): Promise<void> => {
    setPending(true);
    setFailure(null);
    await api.office.continue({ id: record.id }).then(
      ({ id }) => go({ kind: 'study', id, tab: null }),
      (error: unknown) => setFailure(failureOf(error)),
    );
    setPending(false);
  };
  return (
    <Card title={t('consortia.departure.title')}>
      <div className="stack">
        <p>
          {t('consortia.departure.text', { names })} {renderMessage(sentence('continuation.noExactSums'), language)}
        </p>
        {failure && (
          <Note tone="danger" title={t('consortia.departure.failed')} isAlert>
            {detailOf(failure)}
          </Note>
        )}
        <div>
          <Button isPending={isPending} onPress={() => void start()}>
            {t('consortia.departure.action')}
          </Button>
        </div>
      </div>
    </Card>
  );
}

export function ContinuationNotes({ record }: { readonly record: OfficeRecord }): ReactElement | null {
  const { t, language } = useTexts();
  if (record.notes === undefined) return null;
  return (
    <Note tone="info" title={t('consortia.departure.notes')}>
      {record.notes.map((note) => renderMessage(note, language)).join(' ')}
    </Note>
  );
}
