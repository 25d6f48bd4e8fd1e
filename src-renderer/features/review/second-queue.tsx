// Labels a second annotator's sample. It shows neither the first label, nor a prediction, nor the row's number.

import type { ReactElement } from 'react';
import { hasLabelSets, type DatasetEntry } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { api } from '../../app/api.ts';
import { succeeds } from '../../app/attempt.ts';
import { go, rememberPlace } from '../../app/places.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { useQuestionTitle } from './question-title.ts';
import { ReviewView } from './review-view.tsx';
import { unpredictedLetter, useLabelQueue } from './use-label-queue.ts';

export function SecondQueue({ entry: { card, toLabel } }: { readonly entry: DatasetEntry }): ReactElement {
  const { t, format } = useTexts();
  const { dataset } = card;
  const { showSample: show, answerSample: answer, undoSample: undo, close } = api.labels;
  const { view, queue, settled } = useLabelQueue(
    dataset,
    { show, answer, undo, close },
    ({ shown }) => shown && unpredictedLetter(shown, toLabel?.labels ?? card.labels, hasLabelSets(card.task)),
  );
  const leave = async (finishes: boolean): Promise<void> => {
    const isStillHere = rememberPlace();
    await settled();
    if (finishes && !(await succeeds(api.labels.finishSample({ dataset })))) return;
    if (isStillHere()) go({ kind: 'dataset', name: dataset, tab: 'agreement' });
  };
  const question = useQuestionTitle({ card, toLabel });
  const isDone = view?.shown === null;
  return (
    <ReviewView
      card={card}
      tab="agreement"
      title={question ?? t('labelling.title')}
      progress={
        view
          ? t('labels.sample.progress', { name: view.by, done: format.count(view.done), rows: format.count(view.rows) })
          : undefined
      }
      actions={
        <>
          <Button onPress={() => void leave(false)}>{t('labels.sample.later')}</Button>
          <Button variant={isDone ? 'primary' : undefined} onPress={() => void leave(true)}>
            {t(isDone ? 'labels.sample.finish' : 'labels.sample.finishEarly')}
          </Button>
        </>
      }
      queue={queue}
      end={t('labels.sample.done')}
    >
      <p className="t2">{t('labels.sample.blind')}</p>
    </ReviewView>
  );
}
