// Shows three redacted rows at the data steward's request, and closes after two minutes. The text is not stored.

import { useEffect, type ReactElement } from 'react';
import type { ImportAnswer } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { Note } from '../../components/note.tsx';
import { Skeleton } from '../../components/skeleton.tsx';
import { api } from '../../app/api.ts';
import { detailOf } from '../../app/failures.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';

type PreviewDialogProps = {
  readonly id: string;
  /** The column roles to preview, or null to use the saved ones. */
  readonly columns: ImportAnswer<'fields'>['columns'] | null;
  readonly onClose: () => void;
};

const openMs = 120_000;

export function PreviewDialog({ id, columns, onClose }: PreviewDialogProps): ReactElement {
  const { t, format } = useTexts();
  const { answer, failure } = useCallResult(async () => await api.imports.preview({ id, columns }));
  useEffect(() => {
    const timer = window.setTimeout(onClose, openMs);
    return () => window.clearTimeout(timer);
    // The timer starts once, when the dialog opens.
    // oxlint-disable-next-line react-hooks/exhaustive-deps
  }, []);
  return (
    <Dialog
      size="lg"
      title={t('importing.preview.title')}
      onClose={onClose}
      actions={<Button onPress={onClose}>{t('common.close')}</Button>}
    >
      <div className="stack loose">
        <p className="t2 sm">{t('importing.preview.help')}</p>
        {failure === null ? null : <Note tone="danger">{detailOf(failure)}</Note>}
        {answer === null && failure === null ? <Skeleton lines={3} /> : null}
        {answer?.rows.length === 0 ? <Note>{t('importing.preview.empty')}</Note> : null}
        {(answer?.rows ?? []).map(({ first, second, outcome }, index) => (
          <section key={`${String(index)} ${first.slice(0, 20)}`} className="preview-row">
            <h3>{t('importing.preview.row', { number: format.count(index + 1) })}</h3>
            <KeyValues
              items={[
                { term: t('common.text'), value: first },
                second !== null && { term: t('common.secondText'), value: second },
                { term: t('importing.fields.uses.answer'), value: outcome },
              ]}
            />
          </section>
        ))}
      </div>
    </Dialog>
  );
}
