// The labelling page, which shows one redacted text at a time with a key for each label. It highlights the passage that matches
// the description, except in test rows, and never shows the model's prediction.

import { useEffect, useRef, useState, type ReactElement } from 'react';
import {
  hasLabelSets,
  type DatasetCard,
  type LabellingProgress,
  type LabellingView,
  type ToLabel,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { Note } from '../../components/note.tsx';
import { PageHeader } from '../../components/page-header.tsx';
import { TextField } from '../../components/text-field.tsx';
import { api } from '../../app/api.ts';
import { succeeds } from '../../app/attempt.ts';
import { describeFailure } from '../../app/failures.ts';
import { formatPlace, go, type ReviewQueue } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { DatasetScreen } from '../data/dataset-screen.tsx';
import { FormsScreen } from '../forms/forms-screen.tsx';
import { Loading } from '../frame/loading.tsx';
import { ReviewLabelsButton } from '../labels/review-labels-button.tsx';
import { DescriptionSearch } from '../labelling/description-search.tsx';
import { LabelKeys } from '../labelling/label-keys.tsx';
import { OnwardButtons } from '../labelling/next-step-buttons.tsx';
import { StoppingAdvice } from '../labelling/stopping-advice.tsx';
import { useLabelling } from '../labelling/use-labelling.ts';
import '../labelling/labelling.css';

export function ReviewScreen({
  dataset,
}: {
  readonly dataset: string;
  readonly queue: ReviewQueue | undefined;
}): ReactElement {
  const entry = useApp(({ registered }) => registered?.find(({ card }) => card.dataset === dataset));
  if (entry?.state === 'ready' && entry.card.form) return <FormsScreen card={entry.card} />;
  const toLabel = entry?.state === 'ready' ? (entry.card.toLabel ?? entry.card.labelled) : undefined;
  // The dataset's page offers to unlock the vault, or explains what is missing.
  if (entry === undefined || toLabel === undefined) return <DatasetScreen name={dataset} tab="details" />;
  return <LabellingSession card={entry.card} />;
}

function LabellingSession({ card }: { readonly card: DatasetCard }): ReactElement {
  const { t } = useTexts();
  const { dataset } = card;
  const { view, failure, retry, settled, describe, choose, ...keys } = useLabelling(dataset);
  const [name, setName] = useState<string | null>(null);
  const isEnough = view?.progress.isEnough === true;
  const finish = async (): Promise<void> => {
    await settled();
    if (!isEnough || (await succeeds(api.labelling.keep({ dataset })))) go({ kind: 'dataset', name: dataset });
  };
  return (
    <div className="page">
      <PageHeader
        title={
          view?.toLabel.question ||
          (view?.description ? t('labelling.titleFor', { description: view.description }) : t('labelling.title'))
        }
        breadcrumb={[
          { label: t('app.places.home'), href: formatPlace({ kind: 'home' }) },
          { label: card.title, href: formatPlace({ kind: 'dataset', name: dataset }) },
        ]}
        actions={
          <>
            {view?.canUndo ? <ReviewLabelsButton dataset={dataset} /> : null}
            <Button onPress={() => void finish()}>{t('labelling.finish')}</Button>
            {isEnough ? <OnwardButtons dataset={dataset} isPrimary before={settled} /> : null}
          </>
        }
      />
      {failure === null ? null : (
        <Note
          tone="danger"
          isAlert
          title={describeFailure(t, failure).title}
          action={
            <Button size="sm" onPress={retry}>
              {t('common.tryAgain')}
            </Button>
          }
        >
          {describeFailure(t, failure).todo} {view === null ? null : t('labelling.notTaken')}
        </Note>
      )}
      {view === null ? (
        failure === null && <Loading shapes={['lines']} />
      ) : (
        <div className="labelling">
          <Card label={t('labelling.text')} padding="none">
            <Letter shown={view.shown} description={view.description} />
            <LabelKeys
              {...keys}
              view={view}
              labels={view.toLabel.labels}
              isSeveral={hasLabelSets(card.task)}
              by={name?.trim() || view.by}
            />
          </Card>
          <div className="stack loose">
            <DescriptionSearch view={view} describe={describe} choose={choose} />
            <Progress progress={view.progress} toLabel={view.toLabel} />
            <StoppingAdvice progress={view.progress} />
            <TextField label={t('labelling.by')} value={name ?? view.by} maxLength={300} onChange={setName} />
          </div>
        </div>
      )}
    </div>
  );
}

function Letter({ shown, description }: Pick<LabellingView, 'shown' | 'description'>): ReactElement {
  const { t } = useTexts();
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const top = box.current?.querySelector('mark')?.offsetTop ?? 0;
    box.current?.scrollTo(0, top - box.current.clientHeight / 2);
    // Focusing the text lets the up and down arrow keys scroll it.
    box.current?.focus({ preventScroll: true });
  }, [shown?.row, description]);
  const highlight = shown?.highlight;
  const paragraph = (which: 'first' | 'second'): ReactElement | null => {
    const text = shown?.[which];
    if (!text) return null;
    if (highlight?.text !== which) return <p>{text}</p>;
    return (
      <p>
        {text.slice(0, highlight.start)}
        <mark>{text.slice(highlight.start, highlight.end)}</mark>
        {text.slice(highlight.end)}
      </p>
    );
  };
  return (
    <>
      <div
        ref={box}
        className="letter"
        role="document"
        aria-label={t('labelling.text')}
        aria-live="polite"
        tabIndex={0}
      >
        {shown === null ? <p className="t2">{t('labelling.allRead')}</p> : paragraph('first')}
        {paragraph('second')}
      </div>
      {description === null ? null : (
        <p className="highlight-note t2 sm">{highlight === null ? t('labelling.search.noHighlight') : null}</p>
      )}
    </>
  );
}

type ProgressProps = { readonly progress: LabellingProgress; readonly toLabel: ToLabel };

function Progress({ progress, toLabel }: ProgressProps): ReactElement {
  const { t, format } = useTexts();
  const { given, rows, skipped, byLabel } = progress;
  return (
    <div className="stack">
      <p className="med num">{t('labelling.count', { given: format.count(given), rows: format.count(rows) })}</p>
      <KeyValues
        items={[
          ...toLabel.labels.map((term, label) => ({ term, value: format.count(byLabel[label] ?? 0) })),
          skipped > 0 && { term: t('labelling.skipped'), value: format.count(skipped) },
        ]}
      />
    </div>
  );
}
