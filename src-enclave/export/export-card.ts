// The card beside an export, a README.md as model hubs read it: what it is, how to load it, and what it may give away. Counts and
// metrics only.

import { whatWordsReveal } from '../model/adapters/word-file.ts';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { WantedPrivacy } from '../protocol/dp/dp-plan.ts';
import type { ExportFormat, Precision } from '../protocol/results/export-formats.ts';
import { findingOf, showsLearning } from '../protocol/results/run-finding.ts';
import { sayFinding } from '../protocol/words/finding-words.ts';
import { formatIn } from '../protocol/words/number-format.ts';
import { readEvents } from '../report/read-events.ts';
import type { Exported, Trained } from './export-parts.ts';

/** What the files of an adapter do not say of its training. */
export type Origin = {
  /** Null: there was no noise. Left out where that is not known. */
  readonly privacy?: (WantedPrivacy & { readonly isByPerson?: boolean }) | null;
  readonly result?: string;
};

/** As far as the folder is that of a run. @throws Failure run-invalid. */
export async function originOfRun(folder: string): Promise<Origin> {
  const file = join(folder, 'metrics.jsonl');
  const events = existsSync(file) ? await readEvents(file, (line) => /"kind":"(started|result)"/.test(line)) : [];
  const started = events.findLast((event) => event.kind === 'started');
  if (started === undefined) return {};
  const privacy = started.plan.privacy ?? null;
  const result = events.findLast((event) => event.kind === 'result');
  if (result === undefined) return { privacy, result: 'The run was not finished, and this model was not tested.' };
  const found = findingOf(result);
  const said = sayFinding(found, 'en');
  if (said === null) return { privacy };
  return {
    privacy,
    result: `${showsLearning(found) ? '' : '**Not fit for use.** '}${said.sentence} ${said.detail} Measured by its run, before the export.`,
  };
}

/** The first is for the terminal too. */
export function givesAway({ definition }: Trained, { privacy }: Origin): readonly string[] {
  const { epsilon } = formatIn('en');
  const learned =
    definition.head.kind === 'languageModel'
      ? 'can repeat passages of the texts that it learned from, and tell whether a text was among them'
      : 'can tell whether a text was among those that it learned from';
  const { adapterConfig: adapter } = definition;
  return [
    privacy
      ? `It was trained with noise (ε ${epsilon(privacy.epsilon)}, δ ${epsilon(privacy.delta)}), which bounds what it tells of any one ${privacy.isByPerson === true ? 'person' : 'row, or person where the data says whose a row is'}.`
      : `${privacy === null ? 'Trained without noise, it' : 'Unless it was trained with noise, it'} ${learned}. Pass it on as you would those texts.`,
    'Whoever has these files can ask without limit, and get the adapter back by subtracting the public base model.',
    ...(definition.words === null ? [] : [whatWordsReveal(definition.words)]),
    ...(adapter.kind === 'lora' && definition.parameters.some(({ name }) => name.endsWith('lora_embedding_A'))
      ? ['Its table of embeddings was trained: it tells which tokens occur in the training rows.']
      : []),
    'A later withdrawal does not reach copies of these files. Note who gets one.',
  ];
}

const titles = { gguf: 'merged GGUF', 'gguf-lora': 'GGUF LoRA', safetensors: 'merged safetensors', onnx: 'ONNX' };

type Card = Omit<Exported, 'files'> & {
  readonly trained: Trained;
  readonly format: ExportFormat;
  readonly precision: Precision;
  /** Null: the base model alone. */
  readonly adapter: (Origin & { readonly sha256: string }) | null;
};

export function exportCard({ trained, format, precision, adapter, loading, cautions }: Card): string {
  const { checkpoint, sidecar, definition } = trained;
  const isSimulated = sidecar?.simulated === true;
  const section = (title: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : ['', `## ${title}`, '', ...lines];
  const list = (lines: readonly string[]) => lines.map((line) => `- ${line}`);
  return [
    '---',
    `base_model: ${JSON.stringify(checkpoint.name)}`,
    `tags: [${format}${isSimulated ? ', simulated' : ''}]`,
    '---',
    '',
    `# ${checkpoint.name}${adapter === null ? '' : ', fine-tuned'}${isSimulated ? ' in a SIMULATED federation' : ''}: ${titles[format]}, ${precision}`,
    '',
    '**Not for care decisions** before it was tested for them. The licence of the base model holds for it.',
    ...section('Result', adapter?.result === undefined ? [] : [adapter.result]),
    ...section('How to load it', loading),
    ...section('Where its answers can differ from Cloister’s', list(cautions)),
    ...section('What it may give away', adapter === null ? [] : list(givesAway(trained, adapter))),
    ...section(
      'What it is made of',
      list([
        `Base model: ${checkpoint.name}, SHA-256 of its weights \`${checkpoint.sha256()}\``,
        ...(adapter === null
          ? []
          : [`Adapter: ${definition.adapterConfig.kind}, SHA-256 of its tensors \`${adapter.sha256}\``]),
        ...(sidecar === null ? [] : [`Task: ${sidecar.task}`]),
      ]),
    ),
    '',
  ]
    .join('\n')
    .replaceAll('\n\n\n', '\n\n');
}
