// Reviews the forms that nobody has filled yet. It needs no model, but a trained or an added generative one can make the suggestions.

import { useEffect, useState, type ReactElement } from 'react';
import type { DatasetCard, FormFiller, FormToReview } from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Delayed } from '../../components/delayed.tsx';
import { ProgressLine } from '../../components/progress-line.tsx';
import { Select } from '../../components/select.tsx';
import { api } from '../../app/api.ts';
import { succeeds } from '../../app/attempt.ts';
import { go, rememberPlace } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { TestRunButton } from '../forms/form-actions.tsx';
import type { Letter } from './letter.ts';
import { useReviewStore } from './review-store.ts';
import { ReviewView } from './review-view.tsx';
import { ReviewerField } from './reviewer-field.tsx';
import { useRowQueue } from './use-row-queue.ts';

export function FormQueue({ card }: { readonly card: DatasetCard }): ReactElement {
  const { t } = useTexts();
  const [trained] = useState(useReviewStore.getState().filler);
  useEffect(() => useReviewStore.setState({ filler: null }), []);
  const added = (useApp((state) => state.models) ?? []).filter(({ isEmbedded }) => !isEmbedded);
  const choices = [
    ...(trained ? [{ filler: trained, label: t('forms.review.trained') }] : []),
    { filler: null, label: t('forms.linearExtractor') },
    ...added.map(({ name }) => ({ filler: { model: name }, label: name })),
  ];
  const [chosen, setChosen] = useState('0');
  return (
    <Forms key={chosen} card={card} filler={choices[Number(chosen)]?.filler ?? null}>
      {choices.length > 1 && (
        <Select
          label={t('forms.review.model')}
          value={chosen}
          onChange={setChosen}
          options={choices.map(({ label }, at) => ({ id: String(at), label }))}
        />
      )}
    </Forms>
  );
}

type FormsProps = { readonly card: DatasetCard; readonly filler: FormFiller; readonly children: ReactElement | false };

function Forms({ card, filler, children }: FormsProps): ReactElement {
  const { t, format } = useTexts();
  const { dataset } = card;
  const [isKeeping, setKeeping] = useState(false);
  const [isLearning, setLearning] = useState(false);
  const letterOf = ({ text, isTestRow, values }: FormToReview, row: number): Letter => {
    const hasSuggestions = values.some(({ score }) => score);
    return {
      row,
      first: text,
      second: null,
      isPredicted: values.every(({ score, saved }) => score && saved === undefined),
      remark: hasSuggestions ? undefined : t(isTestRow ? 'review.blind' : 'forms.review.blank'),
      answer: {
        kind: 'form',
        values: values.map(({ score, confidence: probability, value, quote, review, ...own }) => ({
          ...own,
          suggestion: score ? { score, probability, value, quote, review } : undefined,
        })),
      },
    };
  };
  const { queue, position, usualReviewer, settled } = useRowQueue({
    dataset,
    batchFrom: async (start) => {
      const batch = await api.models.formQueue({ filler, dataset, start });
      setLearning(true);
      void succeeds(api.models.formsLearned()).then(() => setLearning(false));
      return batch;
    },
    read: async (row, version) => await api.models.showForm({ filler, dataset, version, row }),
    letterOf,
  });
  useEffect(() => (filler === null ? undefined : () => void api.models.stopTrying().catch(() => undefined)), []);
  const leave = (): void => go({ kind: 'dataset', name: dataset });
  const keepForms = async (): Promise<void> => {
    await settled();
    // The app's own list of datasets does not include the forms of this review yet.
    const entry = (await api.datasets.list()).find((one) => one.card.dataset === dataset);
    if (entry?.hasNewLabels) await api.labelling.keep({ dataset });
  };
  const finish = async (): Promise<void> => {
    const isStillHere = rememberPlace();
    setKeeping(true);
    if (!(await succeeds(keepForms()))) setKeeping(false);
    else if (isStillHere()) leave();
  };
  return (
    <ReviewView
      card={card}
      tab="letters"
      title={t('forms.fill')}
      progress={
        position === null
          ? t('forms.review.filling')
          : queue.letter
            ? t('review.position', { at: format.count(position.at), rows: format.count(position.rows) })
            : undefined
      }
      actions={
        <>
          <ReviewerField usual={usualReviewer} />
          <Button isPending={isKeeping} onPress={() => void finish()}>
            {t('labelling.finish')}
          </Button>
          <TestRunButton dataset={dataset} step={position?.at ?? 0} before={settled} onFailed={leave} />
        </>
      }
      queue={queue}
      end={t('forms.review.end')}
    >
      {children}
      {isLearning && (
        <Delayed>
          <ProgressLine label={t('forms.review.learning')} />
        </Delayed>
      )}
    </ReviewView>
  );
}
