// The choice of a base model, for the forms of a new run and a new study. It never shows a model as chosen that cannot do the task.

import type { ReactElement } from 'react';
import { isBuiltInModel, whyRefused, type Choices, type StudyForm } from '../../../src-main/contract/index.ts';
import { Link } from '../../components/link.tsx';
import { Select } from '../../components/select.tsx';
import { formatPlace } from '../../app/places.ts';
import { useApp } from '../../app/use-app.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { misfitOf } from './model-fit.ts';

type Chosen = Pick<StudyForm, 'task' | 'model'>;

/** Returns why the model cannot be trained for the task, or undefined if it can. */
export function useModelProblem({ task, model }: Chosen): string | undefined {
  const { t } = useTexts();
  const models = useApp((state) => state.models);
  const record = models?.find(({ name }) => name === model);
  if (models !== null && record === undefined && !isBuiltInModel(model)) return t('method.notAdded', { model });
  const misfit = record && misfitOf(task, record);
  return misfit && t(`method.${misfit}`);
}

type ModelSelectProps = {
  readonly choices: Choices & Chosen;
  readonly onChange: (model: string) => void;
  readonly help?: string | undefined;
  readonly error?: string | undefined;
};

export function ModelSelect({ choices, onChange, help, error }: ModelSelectProps): ReactElement {
  const { t, language } = useTexts();
  const models = useApp((state) => state.models) ?? [];
  const problem = useModelProblem(choices);
  return (
    <div className="stack tight">
      <Select
        label={t('common.baseModel')}
        value={problem === undefined ? choices.model : null}
        onChange={onChange}
        help={help}
        error={problem ?? error}
        options={models.map((record) => {
          const [model, misfit] = [record.name, misfitOf(choices.task, record)];
          return {
            id: model,
            label: record.isEmbedded ? t('runs.newSimulation.modelBuiltIn', { model }) : model,
            blockedReason: misfit
              ? t(`method.${misfit}`)
              : whyRefused({ ...choices, model }, language, 'linearExtractor', 'unattested'),
          };
        })}
      />
      {problem !== undefined && <Link href={formatPlace({ kind: 'add-model' })}>{t('app.places.add-model')}</Link>}
    </div>
  );
}
