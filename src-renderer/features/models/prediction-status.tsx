// Shows the progress and outcome of a batch prediction. It shows counts only, never the file's texts.

import type { ReactElement } from 'react';
import { renderNote, sayPredicted, type PredictionState } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Note } from '../../components/note.tsx';
import { ProgressLine } from '../../components/progress-line.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { downloadSaved } from '../../app/download.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { FileQuestions, useFileAnswers } from '../test-run/file-questions.tsx';
import { FailureNote } from './failure-text.tsx';

type PredictionStatusProps = { readonly prediction: PredictionState; readonly blockedReason: string | undefined };

export function PredictionStatus({ prediction, blockedReason }: PredictionStatusProps): ReactElement {
  const { t, format } = useTexts();
  const { state, fileName, progress, failure, question, result } = prediction;
  const file = fileName ?? prediction.dataset ?? '';
  const asking = useFileAnswers(file);
  if (result !== null) return <Predicted {...result} />;
  const count =
    progress === null
      ? undefined
      : t('results.cases.rowsOf', { done: format.count(progress.done), rows: format.count(progress.of) });
  const left = progress?.secondsLeft ?? null;
  if (state === 'working')
    return (
      <ProgressLine
        label={t(progress === null ? 'results.cases.reading' : 'results.cases.answering', { file })}
        value={progress === null ? undefined : progress.done / progress.of}
        count={count}
        timeLeft={left === null ? undefined : t('models.jobs.timeLeft', { time: format.duration(1000 * left) })}
        onCancel={() => void attempt(api.models.stopTrying())}
      />
    );
  return (
    <>
      {failure === null ? null : <FailureNote failure={failure} />}
      <p role="status">
        <b className="med">{t(question ? 'results.cases.asks' : 'results.cases.stopped', { file })}</b>{' '}
        {count === undefined || fileName === null ? null : t('results.cases.kept', { rows: count })}
      </p>
      {question ? <FileQuestions {...asking} open={question} /> : null}
      <div className="row wrap">
        <Button
          variant="primary"
          icon="play"
          blockedReason={blockedReason}
          onPress={() => void attempt(api.models.predictOn(asking.answers))}
        >
          {question ? t('results.cases.start', { file }) : t('results.cases.proceed')}
        </Button>
      </div>
    </>
  );
}

function Predicted({ summary, saved }: NonNullable<PredictionState['result']>): ReactElement {
  const { t, format, language } = useTexts();
  const { done, cautions, remarks } = sayPredicted(summary, language);
  const notes = summary.notes.map((note) => renderNote(note, language) ?? note.message);
  const { labels } = summary;
  type Counts = (typeof labels)[number];
  const found = {
    id: 'found',
    header: t('results.cases.found'),
    align: 'end',
    cell: ({ right, truly }: Counts) =>
      t('results.cases.foundOf', { right: format.count(right), truly: format.count(truly) }),
  } as const;
  return (
    <>
      <p role="status">
        <b className="med">{done}</b> {t('results.cases.saved', { file: saved.fileName, folder: saved.folderName })}
      </p>
      {saved.download === undefined ? null : (
        <div>
          <Button icon="download" onPress={() => downloadSaved(saved)}>
            {t('results.cases.download')}
          </Button>
        </div>
      )}
      {cautions.length === 0 ? null : <Note tone="caution">{cautions.join(' ')}</Note>}
      {labels.length === 0 ? null : (
        <SimpleTable
          label={t('models.trying.result')}
          rows={labels}
          rowKey={({ label }) => label}
          columns={[
            {
              id: 'label',
              header: t('common.label'),
              isRowHeader: true,
              cell: ({ label }) => <span className="med">{label}</span>,
            },
            {
              id: 'predicted',
              header: t('results.cases.predicted'),
              align: 'end',
              cell: ({ predicted }) => <b className="num">{format.count(predicted)}</b>,
            },
            ...(labels.some(({ truly }) => truly > 0) ? [found] : []),
          ]}
        />
      )}
      {remarks.length + notes.length === 0 ? null : <p className="t2 sm">{[...remarks, ...notes].join(' ')}</p>}
    </>
  );
}
