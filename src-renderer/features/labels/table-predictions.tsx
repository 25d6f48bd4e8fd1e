// Says how a table's predictions did on the test set, and offers the models that were trained on the dataset.

import type { ReactElement } from 'react';
import type { PredictionState, TableModel } from '../../../src-main/contract/index.ts';
import { MenuButton } from '../../components/menu-button.tsx';
import { Note } from '../../components/note.tsx';
import { api } from '../../app/api.ts';
import { attempt } from '../../app/attempt.ts';
import { useApp } from '../../app/use-app.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { PredictionStatus } from '../models/prediction-status.tsx';
import { useTriedChoices } from '../models/tried-choice.ts';

type TablePredictionsProps = {
  readonly dataset: string;
  readonly model: TableModel | null;
  readonly prediction: PredictionState | null;
};

export function TablePredictions({ dataset, model, prediction }: TablePredictionsProps): ReactElement {
  const { t, format } = useTexts();
  const all = useTriedChoices(useApp(({ runs }) => runs) ?? []).filter(({ office }) => office === undefined);
  // A model that cannot be asked, for example because it is still training, is not offered.
  const { answer: rests } = useCallResult(
    async () => await Promise.all(all.map(async ({ tried }) => await api.models.rest(tried).catch(() => null))),
    all.map(({ tried }) => tried.id).join(),
  );
  const choices = all.filter((_, at) => rests?.[at]?.dataset === dataset);
  const unfinished = prediction?.dataset === dataset && prediction.state !== 'done' ? prediction : null;
  const start = (at: string): void => {
    const tried = choices[Number(at)]?.tried;
    if (tried) void attempt(api.models.predictRest({ ...tried, dataset }));
  };
  const menu =
    choices.length === 0 ? undefined : (
      <MenuButton
        label={t('labels.model.predict')}
        size="sm"
        items={choices.map(({ label }, at) => ({ id: String(at), label }))}
        onAction={start}
      />
    );
  const sentences =
    model === null
      ? [t('labels.model.none')]
      : [
          t('labels.model.tested', { right: format.count(model.right), rows: format.count(model.tested) }),
          t(model.hasReliable ? 'labels.model.reliable' : 'labels.model.unreliable'),
          ...(model.isTestRun ? [t('labels.model.testRun')] : []),
        ];
  return (
    <>
      {unfinished && <PredictionStatus prediction={unfinished} blockedReason={undefined} />}
      {unfinished?.state === 'working' || !(model ?? menu) ? null : (
        <Note tone={model?.hasReliable === false ? 'caution' : 'info'} action={menu}>
          {sentences.join(' ')}
        </Note>
      )}
    </>
  );
}
