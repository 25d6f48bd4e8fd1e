// Shows a run's privacy protections and everything that determined its results, so that it can be reproduced.

import type { ReactElement } from 'react';
import {
  renderWarning,
  attackAccuracyPercent,
  type RunPlan,
  type RunRecord,
  aggregationClauses,
  renderMessage,
  isSecure,
  adapterSentence,
  clauses,
  optionClauses,
  shownRecipe,
  resultOfRun,
  sayStages,
  stageMessages,
  isGenerative,
} from '../../../src-main/contract/index.ts';
import { Card } from '../../components/card.tsx';
import { KeyValues, type KeyValueList } from '../../components/key-values.tsx';
import { useTexts } from '../../i18n/use-texts.ts';
import { HashValue } from '../models/hash-value.tsx';
import { describeEpochs, describePartition, describeRates, rowsOf } from './plan-messages.ts';

export function RunRecordCard({ record, plan }: { readonly record: RunRecord; readonly plan: RunPlan }): ReactElement {
  const { t, format, language } = useTexts();
  const { summary } = record;
  const remarks = useRemarks(record.warnings);
  const { federation, split } = plan.recipe;
  const together = federation?.mode === 'steps' ? 'steps' : 'rounds';
  const items: KeyValueList = [
    { term: t('common.run'), value: summary.id, isMono: true },
    summary.kind === 'simulate' && {
      term: t('common.attestation'),
      meaning: t('runs.meaning.attestation'),
      value: t('runs.record.simulatedValue'),
    },
    { term: t('runs.record.network'), value: t('runs.record.networkValue') },
    federation !== null && {
      term: t('runs.record.aggregation'),
      value:
        split === undefined
          ? together === 'steps' && !isSecure(federation.aggregation)
            ? t('runs.record.aggregationSteps')
            : t('runs.record.aggregationValue', {
                how: renderMessage(aggregationClauses(federation.aggregation, together), language),
              })
          : t('method.combinedSplit', { layers: format.count(split.cut) }),
    },
    {
      term: t('common.privacyBudget'),
      meaning: t('runs.meaning.epsilon'),
      value:
        summary.hiding === null
          ? t('runs.record.privacyValue')
          : t(`privacy.run.${summary.hiding.isByPerson ? 'person' : 'row'}`, {
              right: format.count(attackAccuracyPercent(summary.hiding)),
              epsilon: format.epsilon(summary.hiding.epsilon),
            }),
    },
    summary.isResumed && { term: t('runs.record.resumed'), value: t('runs.record.resumedValue') },
    remarks.length > 0 && {
      term: t('runs.record.warnings'),
      value: (
        <span className="stack tight">
          {remarks.map(({ text, isEnglish }) => (
            <span key={text} {...(isEnglish ? { lang: 'en' } : {})}>
              {text}
            </span>
          ))}
        </span>
      ),
    },
  ];
  return (
    <Card title={t('runs.record.title')} help={t('runs.record.help')}>
      <div className="split even">
        <div>
          <KeyValues items={[...items, ...usePlanItems(plan)]} />
        </div>
        <div>
          <KeyValues items={[...useTrainingItems(plan, record), ...useMachineItems(record)]} />
        </div>
      </div>
    </Card>
  );
}

/** The warning codes left out of the remarks, because they are shown elsewhere. */
const shownElsewhere = new Set(['text-truncated', 'long-run', 'shielding-slower', 'english-encoder']);

/** Returns a run's warnings in the user's language, falling back to the stored English message if a code has no translation. */
export function useRemarks(
  warnings: RunRecord['warnings'],
): readonly { readonly text: string; readonly isEnglish: boolean }[] {
  const { language } = useTexts();
  return warnings
    .filter(({ code }) => !shownElsewhere.has(code))
    .map(({ code, message, note }) => {
      const text = renderWarning({ code, note }, language);
      return text === null ? { text: message, isEnglish: true } : { text, isEnglish: false };
    });
}

function usePlanItems(plan: RunPlan): KeyValueList {
  const { t, format } = useTexts();
  const { model, data } = plan;
  return [
    { term: t('common.baseModel'), value: model.name },
    { term: t('runs.record.modelHash'), value: <HashValue value={model.sha256} name={model.name} /> },
    { term: t('common.data'), value: data.name, isMono: true },
    { term: t('runs.record.dataHash'), value: <HashValue value={data.sha256} name={data.name} /> },
    {
      term: t('common.rows'),
      value: t('runs.record.splitValue', {
        train: format.count(data.train),
        validation: format.count(data.validation),
        test: format.count(data.test),
      }),
    },
  ];
}

function useTrainingItems(plan: RunPlan, { summary }: RunRecord): KeyValueList {
  const { t, format, language } = useTexts();
  const recipe = shownRecipe(plan);
  const saidApart = {
    batch: null,
    learningRate: null,
    seed: null,
    ...(isGenerative(plan.recipe.task) && { headLearningRate: null }),
  };
  const withOptions = (group: 'adapter' | 'training', said: string): string =>
    renderMessage(clauses(said, optionClauses(group, { ...recipe, ...saidApart })), language);
  const { adapter, data, federation } = plan;
  // The linear extractor has no adapter and takes no training steps.
  const isTuned = recipe.form === undefined || recipe.adapter !== 'head';
  const stages = sayStages(resultOfRun(plan, summary), language);
  return [
    stages.length > 0 && { term: stageMessages[language].title, value: stages.join(' ') },
    isTuned && {
      term: t('common.adapter'),
      meaning: t('runs.meaning.adapter'),
      value: withOptions(
        'adapter',
        t('runs.record.adapterValue', {
          adapter: renderMessage(adapterSentence(recipe), language),
          parameters: format.count(adapter.trainableParameters),
        }),
      ),
    },
    federation !== null && {
      term: t('runs.record.partition'),
      value: describePartition(federation.partition, t, format),
    },
    isTuned && {
      term: t('runs.record.training'),
      value: withOptions(
        'training',
        // DP-SGD samples patients at random instead of using the batch size.
        t(plan.privacy ? 'runs.record.sampledValue' : 'runs.record.trainingValue', {
          epochs: describeEpochs(plan, summary, t, format),
          batch: format.count(recipe.batch),
          rate: describeRates(recipe.learningRate, format),
        }),
      ),
    },
    { term: t('runs.record.seed'), meaning: t('runs.meaning.seed'), value: String(recipe.seed), isMono: true },
    data.truncated > 0 && {
      term: t('runs.record.truncated'),
      value: t('runs.record.truncatedValue', {
        count: data.truncated,
        tokens: format.count(recipe.maxTokens),
        rows: format.count(rowsOf(plan)),
      }),
    },
  ];
}

function useMachineItems({ environment, peakMemoryBytes }: RunRecord): KeyValueList {
  const { t, format } = useTexts();
  if (environment === null) return [];
  const { cloister = '', node = '', engine = '', machine = '', cores = '', platform = '' } = environment;
  return [
    { term: t('common.versions'), value: t('runs.record.versionsValue', { cloister, node, engine }) },
    { term: t('runs.record.machine'), value: t('runs.record.machineValue', { machine, cores, platform }) },
    peakMemoryBytes !== null && { term: t('runs.record.memory'), value: format.bytes(peakMemoryBytes) },
  ];
}
