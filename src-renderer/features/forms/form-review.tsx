// Leads a reviewer through the forms that a model filled from a dataset's letters, least certain first.

import { useEffect, useState, type ReactElement } from 'react';
import type { FormFiller, FormQueue } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Note } from '../../components/note.tsx';
import { ProgressLine } from '../../components/progress-line.tsx';
import { TextField } from '../../components/text-field.tsx';
import { api } from '../../app/api.ts';
import { succeeds } from '../../app/attempt.ts';
import { go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { Loading } from '../frame/loading.tsx';
import { FailureNote } from '../models/failure-text.tsx';
import { FormEditor } from './form-editor.tsx';

/** `tried` is a trained model, or the name of a generative model that reads only the fields' descriptions. */
type FormReviewProps = {
  readonly tried: FormFiller;
  readonly dataset: string;
  readonly onLeave: () => void;
};

export function FormReview({ tried, dataset, onLeave }: FormReviewProps): ReactElement {
  const { t, format } = useTexts();
  const [start, setStart] = useState(0);
  const [at, setAt] = useState(0);
  const [name, setName] = useState<string | null>(null);
  const [isKeeping, setKeeping] = useState(false);
  const hasNewLabels = useApp(
    ({ registered }) => registered?.find(({ card }) => card.dataset === dataset)?.hasNewLabels,
  );
  const { answer: queue, failure } = useCallResult(
    async () => await api.models.formQueue({ filler: tried, dataset, start }),
    String(start),
  );
  useEffect(() => () => void api.models.stopTrying().catch(() => undefined), []);
  const finish = async (): Promise<void> => {
    setKeeping(true);
    if (!(await succeeds(api.labelling.keep({ dataset })))) return setKeeping(false);
    onLeave();
    go({ kind: 'dataset', name: dataset });
  };
  const startAt = (row: number): void => {
    setStart(row);
    setAt(0);
  };
  const [row, next] = [queue?.rows[at], queue?.next ?? null];
  return (
    <>
      <div className="form-review-bar">
        <p className="med grow" role="status">
          {queue && row !== undefined
            ? t('forms.review.position', { at: format.count(at + 1), rows: format.count(queue.rows.length) })
            : t('forms.review.title')}
        </p>
        <TextField label={t('labels.reviewer')} value={name ?? queue?.by ?? ''} maxLength={300} onChange={setName} />
        <Button onPress={onLeave}>{t('common.close')}</Button>
        {hasNewLabels === true && (
          <Button isPending={isKeeping} onPress={() => void finish()}>
            {t('forms.review.keep')}
          </Button>
        )}
      </div>
      {failure !== null ? (
        <FailureNote failure={failure} />
      ) : queue === null ? (
        <ProgressLine label={t('forms.review.filling')} />
      ) : row === undefined ? (
        <>
          <Note tone="info">{t(next === null ? 'forms.review.end' : 'forms.review.batchEnd')}</Note>
          <div className="row wrap">
            {next !== null && (
              <Button variant="primary" autoFocus onPress={() => startAt(next)}>
                {t('forms.review.more')}
              </Button>
            )}
            {at > 0 && <Button onPress={() => setAt(at - 1)}>{t('forms.review.previous')}</Button>}
          </div>
        </>
      ) : (
        <Letter
          key={row}
          tried={tried}
          place={{ dataset, version: queue.version, row }}
          by={name?.trim() || queue.by}
          onNext={() => setAt(at + 1)}
          onPrevious={at > 0 ? () => setAt(at - 1) : undefined}
        />
      )}
    </>
  );
}

type LetterProps = Pick<FormQueue, 'by'> & {
  readonly tried: FormReviewProps['tried'];
  readonly place: { readonly dataset: string; readonly version: number; readonly row: number };
  readonly onNext: () => void;
  readonly onPrevious: (() => void) | undefined;
};

function Letter({ tried, place, by, onNext, onPrevious }: LetterProps): ReactElement {
  const { t } = useTexts();
  const { answer: form, failure } = useCallResult(async () => await api.models.showForm({ filler: tried, ...place }));
  const moves = (
    <>
      <Button onPress={onNext}>{t('forms.review.skip')}</Button>
      {onPrevious && <Button onPress={onPrevious}>{t('forms.review.previous')}</Button>}
    </>
  );
  if (failure !== null)
    return (
      <>
        <FailureNote failure={failure} />
        <div className="row wrap">{moves}</div>
      </>
    );
  if (form === null) return <Loading shapes={['lines']} />;
  return (
    <FormEditor
      form={form}
      onSave={async (entries) => {
        if (await succeeds(api.models.saveForm({ ...place, by, entries }))) onNext();
      }}
    >
      {moves}
    </FormEditor>
  );
}
