// Collects facts about a stored adapter from its files, for its model card and for the checks before it is released. The base model is not
// needed.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { modelFileNames } from '../../../federation/counts/model-files.ts';
import { readSidecar, type AdapterSidecar } from '../../../ml/model/adapters/adapter-files.ts';
import {
  hasEmbeddings,
  provenanceOf,
  weightsFileName,
  type AdapterContents,
} from '../../../ml/model/adapters/revealing-files.ts';
import { decisionFileName, readDecision } from '../../../ml/model/adapters/decision-file.ts';
import { hasTermsFile, hasWordPairs, wordFileName } from '../../../ml/model/adapters/word-file.ts';
import { readSafetensorsFile } from '../../../ml/model/weights/safetensors-file.ts';
import { withoutSteps } from '../../../common/schemas/results/decision.ts';
import { guaranteeOf, type Lineage, type Provenance } from '../../../common/schemas/results/provenance.ts';
import { generatesText } from '../../../common/schemas/tasks/index.ts';
import { migrateAdapterFiles } from '../../../migrations/adapter.ts';
import { languagesFileName } from '../predict/model-languages.ts';
import { profileFileName } from '../predict/text-profile.ts';

export type AdapterFacts = AdapterContents & {
  readonly provenance: Provenance;
  readonly sidecar: AdapterSidecar | null;
  /** True if the word-count head lists pairs of words. */
  readonly hasWordPairs: boolean;
  /** The files that were computed from rows without differential privacy, regardless of how the weights were trained. */
  readonly filesWithoutNoise: readonly string[];
};

/**
 * @param isWeightsOnly True to describe only the trained tensors and ignore the accompanying files.
 * @throws Failure adapter-invalid, model-corrupt.
 */
export function adapterFacts(folder: string, lineage: Lineage, isWeightsOnly = false): AdapterFacts {
  const sidecar = readSidecar(folder);
  // Keywords without terms come from the descriptions, and under differential privacy their weights do too.
  const hasWords = !isWeightsOnly && hasTermsFile(folder);
  const isFitted = hasWords || guaranteeOf(lineage) === null;
  const beside = isWeightsOnly
    ? []
    : [...(isFitted ? [wordFileName] : []), decisionFileName, profileFileName, languagesFileName];
  const filesWithoutNoise = beside.filter((name) => existsSync(join(folder, name)));
  const tensorNames = [...readSafetensorsFile(join(folder, weightsFileName)).tensors.keys()];
  const hasClassifier = tensorNames.some((name) => /\.(classifier|score)\./.test(name));
  const contents = {
    isGenerative: sidecar === null ? !hasClassifier : generatesText(sidecar),
    hasEmbeddings: hasEmbeddings(tensorNames),
    hasWords,
  };
  return {
    ...contents,
    provenance: { ...sidecar?.provenance, ...provenanceOf(lineage, contents) },
    sidecar,
    hasWordPairs: contents.hasWords && hasWordPairs(folder),
    filesWithoutNoise,
  };
}

/** Returns true if the adapter has numbers for single words or tokens that differential privacy does not protect. */
export const listsWords = (facts: AdapterFacts): boolean =>
  facts.hasWords || (facts.hasEmbeddings && guaranteeOf(facts.provenance.lineage) === null);

/** Reads an adapter's files for distribution. They always include its provenance record. */
export function filesToPassOn(
  folder: string,
  { provenance, sidecar, filesWithoutNoise }: AdapterFacts,
): ReadonlyMap<string, Uint8Array> {
  const names = [...new Set([...modelFileNames, ...filesWithoutNoise])].filter((name) =>
    existsSync(join(folder, name)),
  );
  const files = new Map(names.map((name) => [name, readFileSync(join(folder, name))]));
  const decision = readDecision(folder);
  if (decision?.finding?.steps)
    files.set(decisionFileName, Buffer.from(`${JSON.stringify(withoutSteps(decision), null, 2)}\n`));
  return migrateAdapterFiles(files, sidecar, provenance);
}
