// Names a question's model in use, says how it did on the test set, and offers a newer model.

import type { ReactElement } from 'react';
import type { DatasetEntry } from '../../../src-main/contract/index.ts';
import { Note } from '../../components/note.tsx';
import { PredictionStatus } from '../models/prediction-status.tsx';
import { SwitchModel } from './switch-model.tsx';
import { isSameModel, numberInUse, useUsableModels } from './question-models.ts';
import { usePrediction } from '../models/use-prediction.ts';
import { useTexts } from '../../i18n/use-texts.ts';

export function ModelInUse({ entry }: { readonly entry: DatasetEntry }): ReactElement | null {
  const { t, format } = useTexts();
  const prediction = usePrediction();
  const [newest] = useUsableModels(entry);
  const { card, modelInUse: model, modelOutOfUse, withdrawnFromModel = [] } = entry;
  const usedWithdrawn = withdrawnFromModel.length > 0;
  const unfinished = prediction?.dataset === card.dataset && prediction.state !== 'done' ? prediction : null;
  const offer = newest && !isSameModel(newest, model) ? <SwitchModel entry={entry} model={newest} /> : undefined;
  const number = numberInUse(entry);
  const title =
    model === undefined
      ? t(modelOutOfUse ? 'labels.model.outOfUse' : 'question.noneInUse')
      : number === undefined
        ? t('question.deletedInUse')
        : t('question.isInUse', { number });
  const sentences = model && [
    t('labels.model.tested', { right: format.count(model.right), rows: format.count(model.tested) }),
    t(model.hasReliable ? 'labels.model.reliable' : 'labels.model.unreliable'),
    ...(model.isTestRun ? [t('labels.model.testRun')] : []),
    ...(usedWithdrawn ? [t('decisions.modelUsedWithdrawn', { certificate: withdrawnFromModel.at(-1) ?? '' })] : []),
  ];
  return (
    <>
      {unfinished && <PredictionStatus prediction={unfinished} blockedReason={undefined} />}
      {unfinished?.state !== 'working' && (model ?? modelOutOfUse ?? offer) && (
        <Note tone={usedWithdrawn || model?.hasReliable === false ? 'caution' : 'info'} title={title} action={offer}>
          {modelOutOfUse ? t('labels.model.otherQuestion') : sentences?.join(' ')}
        </Note>
      )}
    </>
  );
}
