// Writes a model card for a made-up adapter with a given lineage.

import { unknownTraining, type Lineage, type Training } from '../../src-enclave/common/schemas/results/provenance.ts';
import type { AdapterFacts } from '../../src-enclave/workflows/runs/release/adapter-facts.ts';
import { modelCard, type CardContent } from '../../src-enclave/workflows/runs/release/model-card.ts';

export const training = (change: Partial<Training> = {}): Training => ({
  ...unknownTraining,
  kind: 'train',
  datasets: [{ kind: 'file' }],
  unit: 'person',
  ...change,
});

export function cardOf(content: CardContent, lineage: Lineage, change: Partial<AdapterFacts> = {}): string {
  const contents = { isGenerative: false, hasEmbeddings: false, hasWords: false, hasWordPairs: false };
  const provenance = { lineage, revealsText: [] };
  return modelCard(content, { adapter: { ...contents, provenance, sidecar: null, filesWithoutNoise: [], ...change } });
}
