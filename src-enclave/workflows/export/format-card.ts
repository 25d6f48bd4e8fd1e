// Builds the model card of an export in another program's format, including how to load it and where it may predict differently.

import type { ExportFormat, Precision } from '../../common/schemas/results/export-formats.ts';
import { hasOffsets } from '../../common/schemas/tasks/index.ts';
import { bullets, type CardContent } from '../runs/release/model-card.ts';
import type { Exported, Trained } from './export-parts.ts';

const titles = { gguf: 'merged GGUF', 'gguf-lora': 'GGUF LoRA', safetensors: 'merged safetensors', onnx: 'ONNX' };

type FormatFacts = Omit<Exported, 'files'> & {
  readonly trained: Trained;
  readonly format: ExportFormat;
  readonly precision: Precision;
  /** Null if a base model is exported as it was published, without an adapter. */
  readonly adapter: { readonly sha256: string; readonly result: readonly string[] } | null;
};

/** Describes the steps of Cloister's readers that the export cannot perform itself. */
function preprocessingOf({ sidecar }: Trained, format: ExportFormat): readonly string[] {
  if (sidecar === null || hasOffsets(sidecar.task)) return [];
  return [
    'Cloister converts HTML and RTF in its inputs to plain text. Do the same before you pass a text to the model.',
    ...(format === 'onnx'
      ? []
      : [
          'Cloister normalises its inputs to Unicode NFC. Do the same, because llama.cpp, Ollama and some tokenizer classes do not.',
        ]),
  ];
}

export function formatCard({ trained, format, precision, adapter, loading, cautions }: FormatFacts): CardContent {
  const { checkpoint, sidecar, definition } = trained;
  const isSimulated = sidecar?.simulated === true;
  // A classifier without a record may be a linear stage. A generative model has no such stage.
  const isFineTuned = sidecar?.provenance?.lineage[0].fineTuning === 'kept' || definition.head.kind === 'languageModel';
  const kind = isFineTuned ? ', fine-tuned' : ', with a classifier trained on it';
  const parts = [
    `Base model: ${checkpoint.name}, SHA-256 of its weights \`${checkpoint.sha256()}\``,
    ...(adapter ? [`Adapter: ${definition.adapterConfig.kind}, SHA-256 of its tensors \`${adapter.sha256}\``] : []),
    ...(sidecar ? [`Task: ${sidecar.task}`] : []),
  ];
  return {
    title: `${checkpoint.name}${adapter === null ? '' : kind}${isSimulated ? ' in a SIMULATED federation' : ''}: ${titles[format]}, ${precision}`,
    baseModel: checkpoint.name,
    tags: [format, ...(isSimulated ? ['simulated'] : [])],
    introduction: [],
    sections: [
      { title: 'Result', fromRows: adapter?.result ?? [] },
      { title: 'Usage', lines: loading },
      {
        title: 'Differences from Cloister’s predictions',
        lines: bullets([...cautions, ...preprocessingOf(trained, format)]),
      },
      { title: 'Model details', lines: bullets(parts) },
    ],
  };
}
