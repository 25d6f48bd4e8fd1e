// Leads a person through the forms of a dataset's letters.

import { useEffect, useRef, useState, type ReactElement, type ReactNode } from 'react';
import type { FormFiller, FormQueue } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Note } from '../../components/note.tsx';
import { ProgressLine } from '../../components/progress-line.tsx';
import { TextField } from '../../components/text-field.tsx';
import { api } from '../../app/api.ts';
import { succeeds } from '../../app/attempt.ts';
import { go } from '../../app/places.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { Loading } from '../frame/loading.tsx';
import { FailureNote } from '../models/failure-text.tsx';
import { TestRunButton } from './form-actions.tsx';
import { FormEditor } from './form-editor.tsx';

type FormReviewProps = {
  readonly tried: FormFiller;
  readonly dataset: string;
  readonly onLeave: () => void;
  /** Further controls for the bar above the form. */
  readonly children?: ReactNode;
};

export function FormReview({ tried, dataset, onLeave, children }: FormReviewProps): ReactElement {
  const { t, format } = useTexts();
  /** `before` holds the rows of the earlier batches. */
  const [{ start, before }, setBatch] = useState({ start: 0, before: new Array<number>() });
  const [at, setAt] = useState(0);
  const [name, setName] = useState<string | null>(null);
  const [isKeeping, setKeeping] = useState(false);
  const lastSave = useRef(Promise.resolve(true));
  const { answer: queue, failure } = useCallResult(
    async () => await api.models.formQueue({ filler: tried, dataset, start }),
    String(start),
  );
  useEffect(() => (tried === null ? undefined : () => void api.models.stopTrying().catch(() => undefined)), []);
  const keepAndLeave = async (): Promise<void> => {
    await lastSave.current;
    // The app's own list of datasets may not yet include a form that was saved a moment ago.
    const entry = (await api.datasets.list()).find(({ card }) => card.dataset === dataset);
    if (entry?.hasNewLabels !== true) return onLeave();
    await api.labelling.keep({ dataset });
    onLeave();
    go({ kind: 'dataset', name: dataset });
  };
  const finish = async (): Promise<void> => {
    setKeeping(true);
    if (!(await succeeds(keepAndLeave()))) setKeeping(false);
  };
  const rows = [...before, ...(queue?.rows ?? [])];
  const row = rows[at];
  const next = (): void => {
    if (queue && queue.later > 0 && at + 1 === rows.length) setBatch({ start: queue.next, before: rows });
    setAt(at + 1);
  };
  const previous = at > 0 && <Button onPress={() => setAt(at - 1)}>{t('forms.review.previous')}</Button>;
  return (
    <>
      <div className="form-review-bar">
        <p className="med grow" role="status">
          {queue &&
            row !== undefined &&
            t('forms.review.position', { at: format.count(at + 1), rows: format.count(rows.length + queue.later) })}
        </p>
        {children}
        <TextField label={t('labels.reviewer')} value={name ?? queue?.by ?? ''} maxLength={300} onChange={setName} />
        <Button isPending={isKeeping} onPress={() => void finish()}>
          {t('labelling.finish')}
        </Button>
        <TestRunButton dataset={dataset} step={at} before={async () => await lastSave.current} onFailed={onLeave} />
      </div>
      {failure !== null ? (
        <FailureNote failure={failure} />
      ) : queue === null ? (
        <ProgressLine label={t('forms.review.filling')} />
      ) : row === undefined ? (
        <Note tone="info" action={previous}>
          {t('forms.review.end')}
        </Note>
      ) : (
        <Letter
          key={row}
          tried={tried}
          place={{ dataset, version: queue.version, row }}
          by={name?.trim() || queue.by}
          onNext={next}
          onSaving={(saving) => {
            lastSave.current = saving;
          }}
          previous={previous}
        />
      )}
    </>
  );
}

type LetterProps = Pick<FormQueue, 'by'> & {
  readonly tried: FormReviewProps['tried'];
  readonly place: { readonly dataset: string; readonly version: number; readonly row: number };
  readonly onNext: () => void;
  readonly onSaving: (saving: Promise<boolean>) => void;
  readonly previous: ReactNode;
};

function Letter({ tried, place, by, onNext, onSaving, previous }: LetterProps): ReactElement {
  const { t } = useTexts();
  const { answer: form, failure } = useCallResult(async () => await api.models.showForm({ filler: tried, ...place }));
  const moves = (
    <>
      <Button onPress={onNext}>{t('forms.review.skip')}</Button>
      {previous}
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
      onDraft={async (entries) => await succeeds(api.models.draftForm({ ...place, entries }))}
      onSave={async (entries) => {
        const saving = succeeds(api.models.saveForm({ ...place, by, entries }));
        onSaving(saving);
        if (await saving) onNext();
      }}
    >
      {moves}
    </FormEditor>
  );
}
