// Lets the user describe the labels of a run with differential privacy, whose head then starts from those descriptions.

import { useState, type ReactElement } from 'react';
import {
  acceptsDescriptions,
  describableLabels,
  meaningsFlag,
  type NoisyRun,
} from '../../../src-main/contract/index.ts';
import { TextField } from '../../components/text-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

export type LabelDescriptions = {
  readonly fields: readonly (readonly [label: string, description: string])[];
  readonly onChange: (label: string, description: string) => void;
  /** The part of the run's choices that holds the descriptions. */
  readonly choice: { readonly meanings?: string };
};

type Run = Pick<NoisyRun, 'task' | 'adapter'> & { readonly epsilon: number | null };

/** @param source Identifies the data, because "yes" means something else in another dataset or column. */
export function useLabelDescriptions(source: string | null, labels: readonly string[], run: Run): LabelDescriptions {
  const [typed, setTyped] = useState<Readonly<Record<string, string>>>({});
  const keyOf = (label: string): string => JSON.stringify([source, label]);
  // `--meanings` cannot name a label that contains its separators, or one whose spellings a test run will merge.
  const canName = (label: string): boolean =>
    !/[;=]/.test(label) && labels.every((other) => other === label || other.toLowerCase() !== label.toLowerCase());
  const offered = run.epsilon !== null && acceptsDescriptions(run) ? describableLabels(run.task, labels) : [];
  const fields = offered.filter(canName).map((label) => [label, typed[keyOf(label)] ?? ''] as const);
  const meanings = meaningsFlag(Object.fromEntries(fields));
  return {
    fields,
    onChange: (label, description) => setTyped({ ...typed, [keyOf(label)]: description }),
    choice: meanings === undefined ? {} : { meanings },
  };
}

export function LabelDescriptionFields({ fields, onChange }: LabelDescriptions): ReactElement[] {
  const { t } = useTexts();
  return fields.map(([label, description], index) => (
    <TextField
      key={label}
      label={t('privacy.choice.description', { label })}
      value={description}
      onChange={(value) => onChange(label, value)}
      maxLength={200}
      help={index === 0 ? t('privacy.choice.descriptionHelp') : undefined}
    />
  ));
}
