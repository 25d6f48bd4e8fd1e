// The page on which a second annotator labels a sample, with the keys of the labelling screen. It shows neither the first label nor the
// row's number.

import { useEffect, useRef, type ReactElement } from 'react';
import { hasLabelSets, type SecondSample } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { PageHeader, type Crumb } from '../../components/page-header.tsx';
import { api } from '../../app/api.ts';
import { succeeds } from '../../app/attempt.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { LabelKeys } from '../labelling/label-keys.tsx';
import { useKeyQueue } from '../labelling/use-key-queue.ts';
import { FailureNote } from '../models/failure-text.tsx';
import type { Review } from './review.ts';
import '../labelling/labelling.css';

type SecondLabellingProps = {
  readonly review: Review;
  readonly breadcrumb: readonly Crumb[];
  readonly onLeave: () => void;
};

export function SecondLabelling({
  review: { card, summary },
  breadcrumb,
  onLeave,
}: SecondLabellingProps): ReactElement {
  const { t, format } = useTexts();
  const { dataset } = card;
  const { view, failure, inTurn, forShownRow, settled } = useKeyQueue<SecondSample>();
  const letter = useRef<HTMLDivElement>(null);
  useEffect(() => inTurn(async () => await api.labels.showSample({ dataset })), [dataset]);
  useEffect(() => {
    letter.current?.scrollTo(0, 0);
    // Focusing the text lets the up and down arrow keys scroll it.
    letter.current?.focus({ preventScroll: true });
  }, [view?.shown?.row]);
  const finish = async (): Promise<void> => {
    await settled();
    if (await succeeds(api.labels.finishSample({ dataset }))) onLeave();
  };
  const isDone = view?.shown === null;
  return (
    <div className="page">
      <PageHeader
        title={summary.question || t('labelling.title')}
        breadcrumb={breadcrumb}
        actions={
          <>
            <Button onPress={() => void settled().then(onLeave)}>{t('labels.sample.later')}</Button>
            <Button variant={isDone ? 'primary' : undefined} onPress={() => void finish()}>
              {t(isDone ? 'labels.sample.finish' : 'labels.sample.finishEarly')}
            </Button>
          </>
        }
      />
      {failure === null ? null : <FailureNote failure={failure} />}
      {view === null ? null : (
        <div className="labelling">
          <Card label={t('labelling.text')} padding="none">
            <div
              ref={letter}
              className="letter"
              role="document"
              aria-label={t('labelling.text')}
              aria-live="polite"
              tabIndex={0}
            >
              {view.shown === null ? <p className="t2">{t('labels.sample.done')}</p> : <p>{view.shown.first}</p>}
              {view.shown?.second ? <p>{view.shown.second}</p> : null}
            </div>
            <LabelKeys
              view={view}
              labels={summary.names}
              isSeveral={hasLabelSets(card.task)}
              by={view.by}
              undo={() => inTurn(async () => await api.labels.undoSample({ dataset }))}
              answer={(of) =>
                forShownRow(async (shown) => {
                  const { state, labels } = of(shown);
                  return await api.labels.answerSample({ dataset, row: shown.row, state, labels });
                })
              }
            />
          </Card>
          <div className="stack">
            <p className="med num">
              {t('labels.sample.progress', {
                name: view.by,
                done: format.count(view.done),
                rows: format.count(view.rows),
              })}
            </p>
            <p className="t2">{t('labels.sample.blind')}</p>
          </div>
        </div>
      )}
    </div>
  );
}
