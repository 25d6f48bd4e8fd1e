// Sets up the training of a generative model: the model, the epochs and the learning rate, with the time and memory that they take.

import { useState, type ReactElement, type ReactNode } from 'react';
import {
  cutBy,
  tuningRanges,
  type FailureRecord,
  type TextLengths,
  type Tuning,
  type TuningRequest,
} from '../../../src-main/contract/index.ts';
import { Button } from '../../components/button.tsx';
import { Card } from '../../components/card.tsx';
import { Note } from '../../components/note.tsx';
import { NumberField } from '../../components/number-field.tsx';
import { Select } from '../../components/select.tsx';
import { api } from '../../app/api.ts';
import { failureOf } from '../../app/failures.ts';
import { go, watchRun } from '../../app/places.ts';
import { roughRange } from '../../app/rough-time.ts';
import { liveRun } from '../../app/run-facts.ts';
import { useApp } from '../../app/use-app.ts';
import { useCallResult } from '../../app/use-call-result.ts';
import { useTexts } from '../../i18n/use-texts.ts';
import { SourceRefused } from '../dataset-import/source-choosing.tsx';
import { Loading } from '../frame/loading.tsx';
import { ModelDownload } from './model-download.tsx';
import './generate.css';

type TuningCardProps = Pick<TuningRequest, 'task' | 'rows'> & {
  readonly measure: (model: string) => Promise<TextLengths>;
  readonly onStart: (tuning: Tuning) => Promise<{ readonly id: string }>;
  readonly blockedReason?: string | undefined;
  readonly startLabel?: string | undefined;
  /** Shown beside the start button. */
  readonly children?: ReactNode;
};

export function TuningCard(props: TuningCardProps): ReactElement {
  const { t } = useTexts();
  const installed = useApp(({ models }) => models?.map(({ name }) => name).join() ?? '');
  const { answer: models, failure } = useCallResult(async () => await api.trials.generativeModels(), installed);
  return (
    <Card title={t(models?.length === 0 ? 'generate.needsModel' : 'trial.how')}>
      <SourceRefused failure={failure} />
      {models === null ? (
        failure === null && <Loading shapes={['lines']} />
      ) : models.length === 0 ? (
        <ModelDownload />
      ) : (
        <TuningForm {...props} models={models} />
      )}
    </Card>
  );
}

function TuningForm(props: TuningCardProps & { readonly models: readonly string[] }): ReactElement {
  const { task, rows, models, measure, onStart } = props;
  const { t, format } = useTexts();
  const [model, setModel] = useState(models[0] ?? '');
  const [typed, setTyped] = useState<{ readonly epochs?: number | null; readonly learningRate?: number | null }>({});
  const [refusal, setRefusal] = useState<FailureRecord | null>(null);
  const [isStarting, setStarting] = useState(false);
  // No estimate is made during a run, because the measurement and the run would slow each other down.
  const isBusy = useApp(({ runs }) => (liveRun(runs ?? [])?.state ?? 'paused') !== 'paused');
  const { answer: estimate, failure } = useCallResult(async () => {
    if (isBusy) return null;
    const { tokens } = await measure(model);
    const found = await api.trials.estimate({ model, task, rows, tokens });
    return { ...found, cut: cutBy({ tokens }, found.maxTokens).texts };
  }, `${model} ${isBusy}`);
  const epochs = typed.epochs ?? estimate?.epochs;
  const learningRate = typed.learningRate ?? estimate?.learningRate;
  const isTooLarge = estimate !== null && estimate.memoryBytes > estimate.availableBytes;
  const seconds = estimate === null ? 0 : estimate.otherSeconds + (epochs ?? 0) * estimate.epochSeconds;
  const needs = estimate && {
    time: format.duration(1000 * roughRange(seconds, seconds).most),
    memory: format.bytes(1e8 * Math.ceil(estimate.memoryBytes / 1e8)),
    available: format.bytes(estimate.availableBytes),
  };
  const start = async (): Promise<void> => {
    setStarting(true);
    try {
      watchRun(await onStart({ model, epochs, learningRate }));
    } catch (error) {
      setRefusal(failureOf(error));
      setStarting(false);
    }
  };
  const blockedReason = isBusy
    ? t('runs.newSimulation.busy')
    : isTooLarge
      ? t('generate.smaller')
      : props.blockedReason;
  return (
    <div className="stack loose">
      <div className="tuning-fields">
        <Select
          label={t('common.baseModel')}
          value={model}
          onChange={setModel}
          options={models.map((id) => ({ id, label: id }))}
        />
        <NumberField
          label={t('generate.epochs')}
          help={t('generate.epochsHelp')}
          value={epochs ?? null}
          onChange={(value) => setTyped({ ...typed, epochs: value })}
          step={1}
          {...tuningRanges.epochs}
        />
        <NumberField
          label={t('generate.rate')}
          help={t('generate.rateHelp')}
          value={learningRate ?? null}
          onChange={(value) => setTyped({ ...typed, learningRate: value })}
          format={{ maximumFractionDigits: 6 }}
          step={tuningRanges.learningRate.min}
          {...tuningRanges.learningRate}
        />
      </div>
      <SourceRefused failure={refusal ?? failure} />
      {needs !== null && isTooLarge ? (
        <Note
          tone="danger"
          title={t('generate.unfit.memory.title')}
          action={
            <Button size="sm" onPress={() => go({ kind: 'add-model' })}>
              {t('generate.otherModel')}
            </Button>
          }
          isAlert
        >
          {t('generate.tooLarge', needs)}
        </Note>
      ) : (
        <p role="status">
          {needs === null ? !isBusy && failure === null && t('generate.estimating') : t('generate.needs', needs)}
        </p>
      )}
      {estimate === null || estimate.cut === 0 || isTooLarge ? null : (
        <Note tone="caution">
          {t('generate.cut', { share: format.percent(estimate.cut, 0), tokens: format.count(estimate.maxTokens) })}
        </Note>
      )}
      <div className="trial-start">
        <div>{props.children}</div>
        <Button
          variant="primary"
          icon="play"
          isPending={isStarting}
          blockedReason={blockedReason}
          onPress={() => void start()}
        >
          {props.startLabel ?? t('trial.start')}
        </Button>
      </div>
    </div>
  );
}
