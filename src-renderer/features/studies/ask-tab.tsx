// The tab for querying the model that a study's server hosts. The question and the response are held only in this component's state;
// leaving the page discards them and cancels a response in progress.

import { useEffect, useRef, useState, type ReactElement } from 'react';
import { decodeTerms, type FailureRecord, type StudyAnswer, type StudyView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { ProgressLine } from '../../components/progress-line.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { useAnnounce } from '../../components/use-announce.ts';
import { api, listen } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { failureOf } from '../../app/failures.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { CaseFields, useCaseProblem, type TypedCase } from '../models/case-fields.tsx';
import { CheckedText } from '../models/checked-text.tsx';
import { FailureNote } from '../models/failure-text.tsx';
import { useTryFields } from '../models/try-fields.ts';
import { Share } from '../models/try-result.tsx';

const nothing: TypedCase = { text: '', pair: '' };

export function AskTab({ study }: { readonly study: StudyView }): ReactElement {
  const { t, format } = useTexts();
  const { id, state, terms } = study;
  const fields = useTryFields({ task: terms.recipe.task, dataset: null });
  const [typed, setTyped] = useState(nothing);
  const { answer, failure, isAsking, ask, clear } = useQuestion(id);
  const problem = useCaseProblem(fields, typed);
  const blockedReason =
    state === 'left' ? t('studies.ask.left') : state !== 'finished' ? t('studies.ask.notYet') : problem;
  return (
    <div className="page">
      <Note tone="caution" title={t('models.trying.researchTitle')}>
        {t('models.trying.research')}
      </Note>
      <Card
        title={t('studies.ask.title')}
        foot={t('studies.ask.leaves', { layers: format.count(decodeTerms(terms).split?.cut ?? 0) })}
      >
        <div className="stack loose">
          <CaseFields fields={fields} value={typed} onChange={setTyped} />
          <div className="row wrap">
            <Button
              variant="primary"
              isPending={isAsking}
              blockedReason={blockedReason}
              onPress={() => void ask(typed.text, fields.second === null ? null : typed.pair)}
            >
              {t('studies.ask.button')}
            </Button>
            <Button
              variant="quiet"
              onPress={() => {
                setTyped(nothing);
                clear();
              }}
            >
              {t('models.trying.clear')}
            </Button>
          </div>
        </div>
      </Card>
      {isAsking ? <Asking study={study} answer={answer} /> : null}
      {failure === null ? null : <FailureNote failure={failure} />}
      {answer?.cutAt === undefined ? null : (
        <Note tone="caution" title={t('models.trying.truncatedTitle')}>
          {t('models.trying.truncated', { tokens: format.count(answer.cutAt) })}
        </Note>
      )}
      {answer === null || (answer.text === '' && answer.classes === null && isAsking) ? null : (
        <Answer answer={answer} isWhole={!isAsking} />
      )}
    </div>
  );
}

type Question = {
  /** The response received so far, or null if there is none. */
  readonly answer: StudyAnswer | null;
  readonly failure: FailureRecord | null;
  readonly isAsking: boolean;
  readonly ask: (question: string, pair: string | null) => Promise<void>;
  readonly clear: () => void;
};

function useQuestion(id: string): Question {
  const [answer, setAnswer] = useState<StudyAnswer | null>(null);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  const [isAsking, setAsking] = useState(false);
  const isUnderWay = useRef(false);
  const stop = async (): Promise<void> => {
    if (isUnderWay.current) await attempt(api.studies.stopAsking({ id }));
  };
  useEffect(() => {
    const end = listen('studies.answering', (told) => {
      if (told.id === id && isUnderWay.current) setAnswer(told.answer);
    });
    return () => {
      end();
      void stop();
    };
    // eslint-disable-next-line react-hooks/exhaustive-deps
  }, [id]);
  return {
    answer,
    failure,
    isAsking,
    ask: async (question, pair) => {
      isUnderWay.current = true;
      setAsking(true);
      setAnswer(null);
      setFailure(null);
      try {
        setAnswer(await api.studies.ask({ id, question, pair }));
      } catch (error) {
        const failed = failureOf(error);
        // Cancelling is not an error, and the text generated until then stays visible.
        if (failed.code !== 'cancelled') setFailure(failed);
      }
      isUnderWay.current = false;
      setAsking(false);
    },
    clear: () => {
      setAnswer(null);
      setFailure(null);
      void stop();
    },
  };
}

/** Shows the progress of a query and how many other hospitals are querying the model too. */
function Asking({ study, answer }: { readonly study: StudyView; readonly answer: StudyAnswer | null }): ReactElement {
  const { t, format } = useTexts();
  const { state } = study.progress.link;
  const others = answer?.others ?? 0;
  const doing =
    state === 'offline'
      ? 'offline'
      : state !== 'open'
        ? 'checking'
        : answer === null || answer.text === ''
          ? 'reading'
          : 'writing';
  return (
    <ProgressLine
      label={t(`studies.ask.doing.${doing}`)}
      count={others === 0 ? undefined : t('studies.ask.others', { count: others, others: format.count(others) })}
      onCancel={() => void attempt(api.studies.stopAsking({ id: study.id }))}
    />
  );
}

function Answer({ answer, isWhole }: { readonly answer: StudyAnswer; readonly isWhole: boolean }): ReactElement {
  const { t, format } = useTexts();
  const rows = (answer.classes ?? []).toSorted((a, b) => b.share - a.share);
  const words = rows.map(({ label, share }) => `${label} ${format.percent(share)}`).join(', ');
  useAnnounce(isWhole ? answer.text + words : '', { topic: 'ask' });
  if (answer.classes === null)
    return (
      <Card title={t('studies.ask.response')} help={t('models.trying.writtenHelp')}>
        <CheckedText
          text={answer.text === '' ? t('models.trying.nothingWritten') : answer.text}
          checked={answer.checked}
        />
      </Card>
    );
  return (
    <Card title={t('models.trying.result')}>
      <SimpleTable
        label={t('models.trying.result')}
        rows={rows}
        rowKey={({ label }) => label}
        columns={[
          {
            id: 'label',
            header: t('common.label'),
            isRowHeader: true,
            cell: ({ label }) => <span className="med">{label}</span>,
          },
          { id: 'share', header: t('studies.ask.share'), cell: ({ share }) => <Share share={share} /> },
        ]}
      />
    </Card>
  );
}
