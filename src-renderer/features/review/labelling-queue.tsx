// Labels the letters that a model or chance picks next. It highlights the passage that matches the description, except in test rows, and
// never shows the model's prediction.

import { useEffect, type ReactElement } from 'react';
import { hasLabelSets, type DatasetCard, type LabellingView } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { KeyValues } from '../../components/key-values.tsx';
import { api, listen } from '../../app/api.ts';
import { succeeds } from '../../app/attempt.ts';
import { go, rememberPlace } from '../../app/places.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { DescriptionSearch } from '../labelling/description-search.tsx';
import { OnwardButtons } from '../labelling/next-step-buttons.tsx';
import { StoppingAdvice } from '../labelling/stopping-advice.tsx';
import type { Letter } from './letter.ts';
import { useReviewer } from './review-store.ts';
import { ReviewView } from './review-view.tsx';
import { ReviewerField } from './reviewer-field.tsx';
import { unpredictedLetter, useLabelQueue } from './use-label-queue.ts';

export function LabellingQueue({ card }: { readonly card: DatasetCard }): ReactElement {
  const { t, format } = useTexts();
  const { dataset } = card;
  const letterOf = ({ shown, toLabel, description }: LabellingView): Letter | null =>
    shown && {
      ...unpredictedLetter(shown, toLabel.labels, hasLabelSets(card.task)),
      marks: shown.highlight ? [{ ...shown.highlight, field: shown.highlight.text, kind: 'passage' }] : [],
      remark: description !== null && shown.highlight === null ? t('labelling.search.noHighlight') : undefined,
    };
  const { view, queue, inTurn, inBackground, settled } = useLabelQueue<LabellingView>(
    dataset,
    { ...api.labelling, answer: async (asked): Promise<LabellingView> => await api.labelling.answer({ ...asked, by }) },
    letterOf,
  );
  const by = useReviewer(view?.by ?? '');
  useEffect(() => {
    let isQueued = false;
    let isMounted = true;
    // A notification carries no text, so the new matches are fetched. That neither raises nor clears the error of a key press.
    const stop = listen('labelling.progress', ({ dataset: of }) => {
      if (of !== dataset || isQueued) return;
      isQueued = true;
      inBackground(async () => {
        isQueued = false;
        return isMounted ? await api.labelling.show({ dataset }) : null;
      });
    });
    return () => {
      isMounted = false;
      stop();
    };
  }, []);
  const isEnough = view?.progress.isEnough === true;
  const finish = async (): Promise<void> => {
    const isStillHere = rememberPlace();
    await settled();
    const isKept = !isEnough || (await succeeds(api.labelling.keep({ dataset })));
    if (isKept && isStillHere()) go({ kind: 'dataset', name: dataset });
  };
  const describe = async (description: string): Promise<void> => {
    inTurn(async () => await api.labelling.describe({ dataset, description }));
    await settled();
  };
  return (
    <ReviewView
      card={card}
      tab="letters"
      title={
        view?.toLabel.question ||
        (view?.description ? t('labelling.titleFor', { description: view.description }) : t('labelling.title'))
      }
      progress={
        view
          ? t('labelling.count', { given: format.count(view.progress.given), rows: format.count(view.progress.rows) })
          : undefined
      }
      actions={
        <>
          {view && view.progress.given + view.progress.skipped > 0 && (
            <Button onPress={() => go({ kind: 'dataset', name: dataset, tab: 'letters' })}>{t('labels.open')}</Button>
          )}
          <Button onPress={() => void finish()}>{t('labelling.finish')}</Button>
          {isEnough && <OnwardButtons dataset={dataset} isPrimary before={settled} />}
        </>
      }
      queue={queue}
      end={t('labelling.allRead')}
    >
      {view && (
        <>
          <ReviewerField usual={view.by} />
          <DescriptionSearch
            dataset={dataset}
            view={view}
            describe={describe}
            choose={(row) => inTurn(async () => await api.labelling.choose({ dataset, row }))}
          />
          <KeyValues
            items={[
              ...view.toLabel.labels.map((term, label) => ({
                term,
                value: format.count(view.progress.byLabel[label] ?? 0),
              })),
              view.progress.skipped > 0 && { term: t('labelling.skipped'), value: format.count(view.progress.skipped) },
            ]}
          />
          <StoppingAdvice progress={view.progress} />
        </>
      )}
    </ReviewView>
  );
}
