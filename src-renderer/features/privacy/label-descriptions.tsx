// Lets the user describe the labels of a run, whose head then starts from those descriptions. A dataset's earlier descriptions are filled in.

import { useState, type ReactElement } from 'react';
import {
  acceptsDescriptions,
  describableLabels,
  descriptionsOf,
  meaningsFlag,
  soughtDescriptions,
  type Descriptions,
  type NoisyRun,
} from '../../../src-main/contract/index.ts';
import { useApp, useRunRecord } from '../../app/use-app.ts';
import { Disclosure } from '../../components/disclosure.tsx';
import { TextField } from '../../components/text-field.tsx';
import { useTexts } from '../../i18n/use-texts.ts';

export type LabelDescriptions = {
  readonly fields: readonly (readonly [label: string, description: string])[];
  readonly onChange: (label: string, description: string) => void;
  /** The part of the run's choices that holds the descriptions. */
  readonly choice: { readonly meanings?: string };
};

type Run = Pick<NoisyRun, 'task' | 'adapter'> & { readonly epsilon: number | null };

/** Returns the descriptions of a dataset's latest run, or else what the user looked for while labelling it. */
export function useKnownDescriptions(dataset: string | null): Descriptions {
  const entry = useApp(({ registered }) => registered?.find(({ card }) => card.dataset === dataset));
  const latest = useApp(({ runs }) => runs?.find((run) => entry && run.dataset?.startsWith(`${dataset} version `))?.id);
  const plan = useRunRecord(latest ?? null).record?.plan;
  return (plan && descriptionsOf(plan)) ?? (entry ? soughtDescriptions(entry.card, entry.toLabel?.description) : {});
}

/** @param source Identifies the data, because "yes" means something else in another dataset or column. */
export function useLabelDescriptions(
  source: string | null,
  labels: readonly string[],
  run: Run,
  known: Descriptions = {},
): LabelDescriptions {
  const [typed, setTyped] = useState<Readonly<Record<string, string>>>({});
  const keyOf = (label: string): string => JSON.stringify([source, label]);
  // `--meanings` cannot name a label that contains its separators, or one whose spellings a test run will merge.
  const canName = (label: string): boolean =>
    !/[;=]/.test(label) && labels.every((other) => other === label || other.toLowerCase() !== label.toLowerCase());
  const isAccepted = acceptsDescriptions({ ...run, labels: labels.length }, run.epsilon !== null);
  const offered = isAccepted ? describableLabels(run.task, labels) : [];
  const earlier = new Map(Object.entries(known));
  const fields = offered
    .filter(canName)
    .map((label) => [label, typed[keyOf(label)] ?? earlier.get(label) ?? ''] as const);
  const meanings = meaningsFlag(Object.fromEntries(fields));
  return {
    fields,
    onChange: (label, description) => setTyped({ ...typed, [keyOf(label)]: description }),
    choice: meanings === undefined ? {} : { meanings },
  };
}

/** More fields than this are folded away, so that they do not push the other settings off the screen. */
const maxShownFields = 3;

export function LabelDescriptionFields({ fields, onChange }: LabelDescriptions): ReactElement | null {
  const { t } = useTexts();
  const inputs = fields.map(([label, description], index) => (
    <TextField
      key={label}
      label={t('privacy.choice.description', { label })}
      value={description}
      onChange={(value) => onChange(label, value)}
      maxLength={200}
      help={index === 0 ? t('privacy.choice.descriptionHelp') : undefined}
    />
  ));
  if (inputs.length > maxShownFields) return <Disclosure title={t('privacy.choice.descriptions')}>{inputs}</Disclosure>;
  return inputs.length === 0 ? null : <div className="stack">{inputs}</div>;
}
