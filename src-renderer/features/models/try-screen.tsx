// The "Try it" page, which runs the model of a run or study on typed text or on a whole file. Typed text is held only in this component's
// state and is discarded when the user leaves the page.

import { Fragment, useRef, useState, type ReactElement } from 'react';
import type { FailureRecord, RunSummary, TryItResult } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { EmptyState } from '../../components/empty-state.tsx';
import { Note } from '../../components/note.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { ProgressLine } from '../../components/progress-line.tsx';
import { Delayed } from '../../components/delayed.tsx';
import { Select } from '../../components/select.tsx';
import { SimulatedTag } from '../../components/tag.tsx';
import { api } from '../../app/api.ts';
import { failureOf } from '../../app/failures.ts';
import { formatPlace, go } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { startSample } from '../frame/run-commands.ts';
import { Unread } from '../frame/unread.tsx';
import { CaseFields, useCaseProblem, type TypedCase } from './case-fields.tsx';
import { FailureNote } from './failure-text.tsx';
import { isTraining } from './model-facts.ts';
import { isHostedOnServer, useTriedChoices, type TriedChoice } from './tried-choice.ts';
import { PredictFile } from './predict-file.tsx';
import { TryResult } from './try-result.tsx';
import { useTryFields } from './try-fields.ts';
import { usePrediction } from './use-prediction.ts';
import './models.css';

type TryScreenProps = {
  readonly id: string | null;
  readonly isStudy: boolean;
};

export function TryScreen({ id, isStudy }: TryScreenProps): ReactElement {
  const { t } = useTexts();
  const runs = useApp((state) => state.runs);
  const failure = useApp((state) => state.runsFailure);
  return (
    <div className="page">
      <PageHeader
        title={t('common.tryIt')}
        help={t('models.trying.help')}
        breadcrumb={[{ label: t('common.models'), href: formatPlace({ kind: 'models' }) }]}
      />
      <Note tone="caution" title={t('models.trying.researchTitle')}>
        {t('models.trying.research')}
      </Note>
      {runs === null ? (
        <Unread failure={failure} shapes={['lines']} />
      ) : (
        <TryBody runs={runs} id={id} isStudy={isStudy} />
      )}
    </div>
  );
}

function TryBody({ runs, id, isStudy }: TryScreenProps & { readonly runs: readonly RunSummary[] }): ReactElement {
  const { t } = useTexts();
  const choices = useTriedChoices(runs);
  const isBusy = isTraining(runs);
  const prediction = usePrediction();
  const isAtServer = useApp(
    ({ studies }) => isStudy && (studies ?? []).some((study) => study.id === id && isHostedOnServer(study)),
  );
  const from = isStudy ? 'study' : 'run';
  const choice =
    choices.find(({ tried }) => tried.id === id && tried.from === from) ?? (id === null ? choices[0] : undefined);
  if (isAtServer) return <Note>{t('models.trying.atServer')}</Note>;
  if (choices.length === 0)
    return (
      <EmptyState
        icon="model"
        title={t('models.trying.none')}
        actions={
          isBusy ? (
            <Button onPress={() => go({ kind: 'home' })}>{t('app.places.home')}</Button>
          ) : (
            <Button variant="primary" icon="play" onPress={() => void startSample()}>
              {t('common.startSimulation')}
            </Button>
          )
        }
      >
        {isBusy ? t('models.trying.noneBusy') : t('models.trying.noneText')}
      </EmptyState>
    );
  const blockedReason = isBusy
    ? t('models.adapters.tryBusy')
    : prediction?.state === 'working'
      ? t('results.cases.busy')
      : undefined;
  return (
    <>
      <ModelChoice choices={choices} choice={choice} />
      {choice === undefined ? (
        <Note>{t('models.trying.unknownRun')}</Note>
      ) : (
        <Fragment key={keyOf(choice)}>
          <TryForm choice={choice} blockedReason={blockedReason} />
          <PredictFile choice={choice} prediction={prediction} blockedReason={blockedReason} />
        </Fragment>
      )}
    </>
  );
}

const keyOf = ({ tried }: TriedChoice): string => `${tried.from} ${tried.id}`;

function ModelChoice({
  choices,
  choice,
}: {
  readonly choices: readonly TriedChoice[];
  readonly choice: TriedChoice | undefined;
}): ReactElement {
  const { t } = useTexts();
  return (
    <div className="run-choice">
      <Select
        label={t('models.trying.run')}
        value={choice === undefined ? null : keyOf(choice)}
        onChange={(key) => {
          const tried = choices.find((one) => keyOf(one) === key)?.tried;
          if (tried !== undefined)
            go({ kind: 'try', runId: tried.id, ...(tried.from === 'study' ? { isStudy: true as const } : {}) });
        }}
        options={choices.map((one) => ({ id: keyOf(one), label: one.label }))}
      />
      {choice?.isSimulated === true ? <SimulatedTag /> : null}
    </div>
  );
}

type Asked = { readonly typed: TypedCase; readonly answer: TryItResult };

const nothing: TypedCase = { text: '', pair: '' };

type TryFormProps = { readonly choice: TriedChoice; readonly blockedReason: string | undefined };

function TryForm({ choice, blockedReason }: TryFormProps): ReactElement {
  const { t } = useTexts();
  const fields = useTryFields(choice);
  const [typed, setTyped] = useState(nothing);
  const [asked, setAsked] = useState<Asked | null>(null);
  const [failure, setFailure] = useState<FailureRecord | null>(null);
  const [isAsking, setAsking] = useState(false);
  const problem = useCaseProblem(fields, typed);
  /** A counter that increases with each request and each reset, so that a stale response is discarded. */
  const turn = useRef(0);
  const ask = async (): Promise<void> => {
    const mine = ++turn.current;
    setAsking(true);
    setFailure(null);
    try {
      const { text, pair } = typed;
      const answer = await api.models.tryIt({ ...choice.tried, text, pair: fields.second === null ? null : pair });
      if (mine === turn.current) setAsked({ typed, answer });
    } catch (error) {
      if (mine === turn.current) {
        setAsked(null);
        setFailure(failureOf(error));
      }
    }
    setAsking(false);
  };
  const clear = (): void => {
    turn.current += 1;
    setTyped(nothing);
    setAsked(null);
    setFailure(null);
  };
  return (
    <>
      <Card label={t('common.text')}>
        <div className="stack loose">
          <CaseFields fields={fields} value={typed} onChange={setTyped} />
          <div className="row wrap">
            <Button
              variant="primary"
              isPending={isAsking}
              blockedReason={blockedReason ?? problem}
              onPress={() => void ask()}
            >
              {t('models.trying.button')}
            </Button>
            <Button variant="quiet" onPress={clear}>
              {t('models.trying.clear')}
            </Button>
          </div>
        </div>
      </Card>
      {isAsking ? (
        <Delayed>
          <ProgressLine label={t('models.trying.asking')} />
        </Delayed>
      ) : null}
      {failure === null ? null : <FailureNote failure={failure} />}
      {asked === null ? null : (
        <TryResult
          choice={choice}
          typed={asked.typed}
          answer={asked.answer}
          isOutdated={asked.typed.text !== typed.text || asked.typed.pair !== typed.pair}
        />
      )}
    </>
  );
}
