// Builds the model card of an export in another program's format, including how to load it and where it may predict differently.

import type { ExportFormat, Precision } from '../protocol/results/export-formats.ts';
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

export function formatCard({ trained, format, precision, adapter, loading, cautions }: FormatFacts): CardContent {
  const { checkpoint, sidecar, definition } = trained;
  const isSimulated = sidecar?.simulated === true;
  const parts = [
    `Base model: ${checkpoint.name}, SHA-256 of its weights \`${checkpoint.sha256()}\``,
    ...(adapter ? [`Adapter: ${definition.adapterConfig.kind}, SHA-256 of its tensors \`${adapter.sha256}\``] : []),
    ...(sidecar ? [`Task: ${sidecar.task}`] : []),
  ];
  return {
    title: `${checkpoint.name}${adapter === null ? '' : ', fine-tuned'}${isSimulated ? ' in a SIMULATED federation' : ''}: ${titles[format]}, ${precision}`,
    baseModel: checkpoint.name,
    tags: [format, ...(isSimulated ? ['simulated'] : [])],
    introduction: [],
    sections: [
      { title: 'Result', fromRows: adapter?.result ?? [] },
      { title: 'Usage', lines: loading },
      { title: 'Differences from Cloister’s predictions', lines: bullets(cautions) },
      { title: 'Model details', lines: bullets(parts) },
    ],
  };
}
