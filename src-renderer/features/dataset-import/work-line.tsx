// Shows the progress of the enclave's current work on an import, with the time left and a stop button. After a stop or a failure, it offers
// to continue.

import type { ReactElement } from 'react';
import type { ImportView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { ProgressLine } from '../../components/progress-line.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { describeFailure } from '../../app/failures.ts';
import { useTexts } from '../../i18n/use-texts.ts';

type WorkLineProps = {
  readonly view: ImportView;
  /** The label shown until the enclave reports progress. */
  readonly label: string;
};

/** The minimum progress before the time left is shown. Earlier estimates would be unreliable. */
const minProgressForEstimate = 0.03;

export function WorkLine({ view, label }: WorkLineProps): ReactElement {
  const { t, format } = useTexts();
  const { id, progress, fileName, failure } = view;
  const proceed = (): void => void attempt(api.imports.answer({ id, answers: {} }));
  if (failure !== null) {
    const { title, todo, detail } = describeFailure(t, failure);
    return (
      <Note
        tone="danger"
        title={title}
        isAlert
        action={
          <Button size="sm" onPress={proceed}>
            {t('common.tryAgain')}
          </Button>
        }
      >
        {detail === '' ? todo : detail}
      </Note>
    );
  }
  if (view.state !== 'working')
    return (
      <Note
        action={
          <Button size="sm" onPress={proceed}>
            {t('importing.working.proceed')}
          </Button>
        }
      >
        {t('importing.working.stopped')}
      </Note>
    );
  const share = progress === null || progress.total === 0 ? undefined : progress.done / progress.total;
  const elapsedMs = progress === null ? 0 : Date.now() - progress.startedAtMs;
  return (
    <Card label={label}>
      <ProgressLine
        label={progress === null ? label : t(`importing.working.${progress.what}`, { file: fileName })}
        value={share}
        count={progress === null ? undefined : t('importing.working.rows', { rows: format.count(progress.rows) })}
        timeLeft={
          share === undefined || share < minProgressForEstimate || share >= 1
            ? undefined
            : t('importing.working.left', { time: format.duration((elapsedMs * (1 - share)) / share) })
        }
        onCancel={() => void attempt(api.imports.stop({ id }))}
      />
    </Card>
  );
}
