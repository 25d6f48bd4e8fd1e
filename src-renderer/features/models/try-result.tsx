// Shows the result of trying a model on one input: label probabilities, spans, or generated text next to the base model's.

import type { ReactElement } from 'react';
import { hasPair, sampleOfFile, type FilledForm, type TryItResult } from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { SimpleTable } from '../../components/simple-table.tsx';
import { useAnnounce } from '../../components/use-announce.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { FilledValues } from '../forms/filled-values.tsx';
import type { TypedCase } from './case-fields.tsx';
import { CheckedText } from './checked-text.tsx';
import { WordAttributions } from './deciding-words.tsx';
import { SpansInText } from './spans-in-text.tsx';
import type { TriedChoice } from './tried-choice.ts';
import { predictionRows, type PredictionRow } from './try-rows.ts';
import { useLabelNames } from './use-answer-words.ts';

type TryResultProps = {
  readonly choice: TriedChoice;
  readonly typed: TypedCase;
  readonly answer: TryItResult;
  /** True if the input has been edited since this result was computed. */
  readonly isOutdated: boolean;
};

export function TryResult(props: TryResultProps): ReactElement {
  const { answers, filled, spans, thresholds } = props.answer;
  if (filled !== undefined) return <FilledResult {...props} filled={filled} />;
  if (thresholds !== undefined) return <PredictedLabels {...props} thresholds={thresholds} />;
  if (spans !== undefined) return <FoundSpans {...props} spans={spans} />;
  return answers === null ? <Probabilities {...props} /> : <GeneratedTexts {...props} answers={answers} />;
}

/** In a multi-label result, the maximum number of labels below their threshold to list after the predicted ones, likeliest first. */
const maxUnpredictedLabels = 10;

function PredictedLabels({
  answer,
  thresholds,
  isOutdated,
}: TryResultProps & { readonly thresholds: readonly number[] }): ReactElement {
  const { t, format } = useTexts();
  const all = answer.labels
    .map((label, at) => ({ label, share: answer.adapter[at] ?? 0, threshold: thresholds[at] ?? 0 }))
    .toSorted((a, b) => b.share - a.share);
  const given = all.filter(({ share, threshold }) => share >= threshold);
  const said =
    given.length === 0
      ? t('models.trying.noneApplies')
      : t('models.trying.apply', { labels: given.map(({ label }) => label).join('; ') });
  useAnnounce(said, { topic: 'try it' });
  return (
    <Card title={t('models.trying.result')} help={t('models.trying.eachHelp')}>
      <div className="stack">
        <TryNotes answer={answer} isOutdated={isOutdated} />
        <p className="med">{said}</p>
        <SimpleTable
          label={t('models.trying.result')}
          rows={[...given, ...all.filter((row) => !given.includes(row)).slice(0, maxUnpredictedLabels)]}
          rowKey={({ label }) => label}
          columns={[
            {
              id: 'label',
              header: t('common.label'),
              isRowHeader: true,
              cell: (row) => <span className={given.includes(row) ? 'med' : 't2'}>{row.label}</span>,
            },
            {
              id: 'share',
              header: t('models.trying.probability'),
              cell: (row) => <Share share={row.share} isBase={!given.includes(row)} />,
            },
            {
              id: 'threshold',
              header: t('models.trying.threshold'),
              align: 'end',
              cell: ({ threshold }) => <span className="num">{format.percent(threshold)}</span>,
            },
          ]}
        />
      </div>
    </Card>
  );
}

function FoundSpans({
  typed,
  answer,
  spans,
  isOutdated,
}: TryResultProps & { readonly spans: NonNullable<TryItResult['spans']> }): ReactElement {
  const { t } = useTexts();
  const found = t('models.trying.spansFound', { count: spans.length });
  useAnnounce(found, { topic: 'try it' });
  return (
    <Card title={t('models.trying.result')} help={found}>
      <div className="stack">
        <TryNotes answer={answer} isOutdated={isOutdated} />
        <SpansInText text={typed.text} spans={spans} />
        {spans.length === 0 ? null : (
          <SimpleTable
            label={t('models.trying.result')}
            rows={spans}
            rowKey={({ start }) => String(start)}
            columns={[
              {
                id: 'text',
                header: t('common.text'),
                isRowHeader: true,
                cell: ({ start, end }) => typed.text.slice(start, end),
              },
              { id: 'label', header: t('common.label'), cell: ({ label }) => label },
              {
                id: 'sure',
                header: t('models.trying.spanSure'),
                cell: ({ probability }) => <Share share={probability} />,
              },
            ]}
          />
        )}
      </div>
    </Card>
  );
}

function FilledResult({ answer, filled, isOutdated }: TryResultProps & { readonly filled: FilledForm }): ReactElement {
  const { t } = useTexts();
  return (
    <Card title={t('models.trying.result')}>
      <div className="stack">
        <TryNotes answer={answer} isOutdated={isOutdated} />
        <FilledValues filled={filled} />
      </div>
    </Card>
  );
}

function GeneratedTexts({
  answer,
  answers,
  isOutdated,
}: TryResultProps & { readonly answers: NonNullable<TryItResult['answers']> }): ReactElement {
  const { t } = useTexts();
  useAnnounce(answers.adapter, { topic: 'try it' });
  const texts = [
    { id: 'adapter', title: t('common.withTheAdapter'), text: answers.adapter, checked: answers.checked },
    { id: 'base', title: t('common.baseModel'), text: answers.base },
  ];
  return (
    <Card title={t('models.trying.result')} help={t('models.trying.writtenHelp')}>
      <div className="stack">
        <TryNotes answer={answer} isOutdated={isOutdated} />
        {texts.map(({ id, title, text, checked }) => (
          <section key={id} className="stack" aria-label={title}>
            <h3 className="med">{title}</h3>
            <CheckedText text={text === '' ? t('models.trying.nothingWritten') : text} checked={checked} />
            {id === 'adapter' && answers.isRedrafted ? (
              <span className="xs t2">{t('generate.chat.redrafted')}</span>
            ) : null}
          </section>
        ))}
      </div>
    </Card>
  );
}

function TryNotes({ answer, isOutdated }: Pick<TryResultProps, 'answer' | 'isOutdated'>): ReactElement {
  const { t, format } = useTexts();
  return (
    <>
      {isOutdated ? <Note>{t('models.trying.changed')}</Note> : null}
      {answer.unlikeTraining && (
        <Note tone="caution" title={t(`models.trying.unlike.${answer.unlikeTraining}`)}>
          {t('models.trying.unlike.advice')}
        </Note>
      )}
      {answer.isUnredactable && <Note tone="caution">{t('models.trying.unredactable')}</Note>}
      {answer.isTruncated ? (
        <Note tone="caution" title={t('models.trying.truncatedTitle')}>
          {t('models.trying.truncated', { tokens: format.count(answer.tokens) })}
        </Note>
      ) : null}
    </>
  );
}

function Probabilities({ choice, typed, answer, isOutdated }: TryResultProps): ReactElement {
  const { t, format } = useTexts();
  const sample = sampleOfFile(choice.dataset);
  const { finding } = answer;
  const rows = predictionRows(answer);
  const wordOf = useLabelNames(choice);
  const tokens = format.count(answer.tokens);
  useAnnounce(rows.map(({ label, adapter }) => `${wordOf(label)} ${format.percent(adapter)}`).join(', '), {
    topic: 'try it',
  });
  return (
    <Card title={t('models.trying.result')} foot={t('models.trying.tokens', { count: answer.tokens, tokens })}>
      <div className="stack">
        <TryNotes answer={answer} isOutdated={isOutdated} />
        {sample === 'letters' || sample === 'pairs' ? <p className="med">{t(`models.trying.asks.${sample}`)}</p> : null}
        <p>
          <b>{t('models.trying.said', { answer: wordOf(answer.said ?? '') })}</b>{' '}
          {finding === undefined
            ? null
            : t('results.threshold.now', {
                label: wordOf(finding.label),
                threshold: format.percent(finding.threshold),
              })}
        </p>
        <SimpleTable
          label={t('models.trying.result')}
          rows={rows}
          rowKey={({ label }: PredictionRow) => label}
          columns={[
            {
              id: 'label',
              header: t('common.label'),
              isRowHeader: true,
              cell: ({ label }) => <span className="med">{wordOf(label)}</span>,
            },
            {
              id: 'adapter',
              header: t('models.trying.probability'),
              cell: ({ adapter }) => <Share share={adapter} />,
            },
          ]}
        />
        {answer.unlikeTraining ? null : <Note>{t('models.trying.unmeasured')}</Note>}
        {answer.passage === '' ? null : (
          <section className="stack" aria-label={t('results.words.passage')}>
            <h3 className="med">{t('results.words.passage')}</h3>
            <p className="written-answer">{answer.passage}</p>
          </section>
        )}
        <WordAttributions
          tried={choice.tried}
          typed={typed}
          hasPair={choice.task !== null && hasPair(choice.task)}
          wordOf={wordOf}
        />
      </div>
    </Card>
  );
}

export function Share({ share, isBase = false }: { readonly share: number; readonly isBase?: boolean }): ReactElement {
  const { format } = useTexts();
  return (
    <span className={isBase ? 'share-cell base' : 'share-cell'}>
      <span className="share-bar" aria-hidden="true">
        <i style={{ width: `${Math.min(1, Math.max(0, share)) * 100}%` }} />
      </span>
      <span className="num">{format.percent(share)}</span>
    </span>
  );
}
