// Writes every model card, as a README.md in the format that model hubs use. Its privacy statements come from the provenance record. If
// training used differential privacy, the card omits everything that was computed from rows without that protection.

import { decisionFileName } from '../../../ml/model/adapters/decision-file.ts';
import { generalModel } from '../../../common/options/built-in-models.ts';
import type { Lineage, Training } from '../../../common/schemas/results/provenance.ts';
import type { CloseRelease } from '../../../data/registry/close-releases.ts';
import type { AdapterFacts } from './adapter-facts.ts';
import {
  closeStatements,
  escaped,
  guaranteeStatement,
  textStatements,
  versionsStatement,
  withdrawalStatements,
  type Withdrawals,
  memorisationStatements,
} from './privacy-statements.ts';
import { sayKept } from '../../../common/i18n/kept-messages.ts';
import type { Memorisation } from '../../../ml/model/adapters/memorisation-file.ts';

export type CardSection = {
  readonly title: string;
  /** Lines of Markdown that depend only on the settings and the terms. */
  readonly lines?: readonly string[];
  /**
   * Lines that were computed from rows without differential privacy: results, losses, and counts and hashes of rows. They come after
   * `lines`.
   */
  readonly fromRows?: readonly string[];
};

export type CardContent = {
  readonly title: string;
  readonly baseModel: string;
  readonly tags: readonly string[];
  /** Lines below the title. They must not depend on rows. */
  readonly introduction: readonly string[];
  readonly sections: readonly CardSection[];
};

type CardSubject = {
  /** Null if a base model is released as it was published, without an adapter. */
  readonly adapter: AdapterFacts | null;
  readonly withdrawals?: Withdrawals;
  readonly close?: readonly CloseRelease[] | null;
  readonly memorisation?: Memorisation | null;
};

export const bullets = (lines: readonly string[]): readonly string[] => lines.map((line) => `- ${line}`);

/** Completes the card of an adapter in PEFT's layout: it explains the files, and names the base model on which PEFT must load them. */
export function withPeftFiles(
  content: CardContent,
  { filesWithoutNoise, sidecar }: Pick<AdapterFacts, 'filesWithoutNoise' | 'sidecar'>,
): CardContent {
  const isFolded = sidecar?.folded !== undefined;
  const folded = `Load this adapter on ${generalModel}. Its weights already include the LoRA that turns that model into ${sidecar?.folded?.model}.`;
  const decision = '`decision.json` holds the calibration and the threshold. PEFT does not apply them.';
  const tagger =
    'By itself, PEFT refuses this adapter, because it cannot apply the window head. Every export includes a script that applies it.';
  const lines = [
    'PEFT reads `adapter_config.json` and `adapter_model.safetensors`. `cloister.json` holds the provenance record and the settings that PEFT has no field for.',
    ...(filesWithoutNoise.includes(decisionFileName) ? [decision] : []),
    ...(sidecar?.tagger ? [tagger] : []),
  ];
  return {
    ...content,
    ...(isFolded && { baseModel: generalModel, introduction: [...content.introduction, folded] }),
    sections: [...content.sections, { title: 'Files', lines }],
  };
}

const datasetNames = { file: 'a local file', sample: 'the built-in sample', hospitals: 'the hospitals’ data' };

function describeTraining({ kind, datasets, study, privacy }: Training): string {
  if (kind === 'unknown')
    return 'its training data, its use of differential privacy and any earlier adapters are unknown';
  const data = datasets
    .map((one) => (one.kind === 'registered' ? `the dataset ${escaped(one.name)}` : datasetNames[one.kind]))
    .join(', including ');
  const where = study ? `in the study ${escaped(study.id)}` : kind === 'simulate' ? 'in a simulation' : 'at one site';
  const server = study?.isUnattested ? ', on a server that was not attested' : '';
  return `trained ${where} on ${data}, ${privacy === null ? 'without' : 'with'} differential privacy${server}`;
}

const describeLineage = (lineage: Lineage): readonly string[] =>
  lineage.map((training, place) => {
    const name = place === 0 ? 'This adapter' : `Started from ${escaped(lineage[place - 1]?.from ?? '')}`;
    return `${name}: ${describeTraining(training)}.`;
  });

const omitted =
  'This card gives no test results, losses, or counts or hashes of rows, because differential privacy does not cover them. Evaluate the model on your own data before you use it.';

const isPrivate = ({ provenance }: AdapterFacts): boolean => provenance.lineage[0].privacy !== null;

function privacySections(
  adapter: AdapterFacts,
  { withdrawals, close = [], memorisation = null }: CardSubject,
): readonly CardSection[] {
  const { lineage } = adapter.provenance;
  const hasLabels = (adapter.sidecar?.labels.length ?? 0) > 0;
  const statements = [
    ...(withdrawals ? withdrawalStatements(withdrawals) : []),
    ...closeStatements(close),
    guaranteeStatement(adapter),
    ...memorisationStatements(adapter, memorisation),
    ...(isPrivate(adapter) ? [omitted] : []),
    ...(isPrivate(adapter) && hasLabels ? ['The names of the labels are treated as public.'] : []),
    ...textStatements(adapter),
    versionsStatement(adapter),
    'Anyone who has these files can query the model without limit, and can recover a merged adapter by subtracting the public base model.',
    'A later withdrawal does not reach copies of these files. Keep a record of who receives one.',
  ];
  return [
    { title: 'Privacy', lines: bullets(statements) },
    { title: 'Provenance', lines: bullets(describeLineage(lineage)) },
  ];
}

export function modelCard(content: CardContent, subject: CardSubject): string {
  const { adapter } = subject;
  const sections = [...content.sections, ...(adapter === null ? [] : privacySections(adapter, subject))];
  return [
    '---',
    `base_model: ${JSON.stringify(content.baseModel)}`,
    `tags: [${content.tags.join(', ')}]`,
    '---',
    '',
    `# ${content.title}`,
    '',
    ...content.introduction,
    ...sayKept(adapter?.provenance.lineage[0].fineTuning, 'en', adapter?.provenance.lineage[0].keptRound),
    '**Do not use this model for clinical decisions** until it has been validated for that purpose. The base model’s licence applies.',
    ...sections.flatMap(({ title, lines = [], fromRows = [] }) => {
      const shown = adapter !== null && isPrivate(adapter) ? lines : [...lines, ...fromRows];
      return shown.length === 0 ? [] : ['', `## ${title}`, '', ...shown];
    }),
    '',
  ]
    .join('\n')
    .replaceAll('\n\n\n', '\n\n');
}
