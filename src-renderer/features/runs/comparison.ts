// Pure functions that find the settings in which runs differ, with the values formatted for display.

import type { TFunction } from 'i18next';
import { isReadWhole, type RunRecord } from '../../../src-main/contract/index.ts';
import type { Format } from '../../i18n/use-texts.ts';
import type { RunMessages } from '../../app/run-messages.ts';
import { describeEpochs, describePartition, describeRates, rowsOf } from './plan-messages.ts';

const settingNames = [
  'model',
  'modelHash',
  'data',
  'rows',
  'adapter',
  'targets',
  'hospitals',
  'partition',
  'rounds',
  'epochs',
  'batch',
  'learningRate',
  'maxTokens',
  'seed',
] as const;
type SettingName = (typeof settingNames)[number];

type SettingRow = { readonly name: SettingName; readonly values: readonly string[] };

type Settings = Readonly<Record<SettingName, string>>;

function settingsOf({ plan, summary }: RunRecord, words: RunMessages, t: TFunction, format: Format): Settings | null {
  if (plan === null) return null;
  const { model, data, adapter, training, federation, seed } = plan;
  return {
    model: model.name,
    modelHash: format.hash(model.sha256),
    data: format.hash(data.sha256),
    rows: format.count(rowsOf(plan)),
    adapter: words.adapter(summary, plan),
    targets: adapter.targets.length === 0 ? t('common.none') : adapter.targets.join(', '),
    hospitals: format.count(summary.hospitals),
    partition: federation === null ? t('common.none') : describePartition(federation.partition, t, format),
    rounds: format.count(summary.rounds),
    epochs: describeEpochs(plan, summary, t, format),
    batch: format.count(training.batchSize),
    learningRate: describeRates(training.learningRate, format),
    maxTokens: isReadWhole(data) ? t('runs.length.whole') : format.count(data.maxTokens),
    seed: String(seed),
  };
}

/** Returns the settings whose values differ between the runs. Runs that have no plan yet are ignored. */
export function differingSettings(
  records: readonly RunRecord[],
  words: RunMessages,
  t: TFunction,
  format: Format,
): readonly SettingRow[] {
  const all = records.map((record) => settingsOf(record, words, t, format));
  return settingNames.flatMap((name) => {
    const known = all.flatMap((settings) => (settings === null ? [] : [settings[name]]));
    if (new Set(known).size < 2) return [];
    return [{ name, values: all.map((settings) => settings?.[name] ?? '') }];
  });
}

/** Returns a key that identifies a run's test set by the data's hash and the set's size, or null if the run has no plan yet. */
export function testRowsOf({ plan }: RunRecord): string | null {
  return plan === null ? null : `${plan.data.sha256} ${plan.data.test}`;
}
