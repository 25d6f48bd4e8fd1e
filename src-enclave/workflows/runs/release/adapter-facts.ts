// Collects facts about a stored adapter from its files, for its model card and for the checks before it is released. The base model is not
// needed.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { modelFileNames } from '../../../federation/counts/model-files.ts';
import { readSidecar, type AdapterSidecar } from '../../../ml/model/adapters/adapter-files.ts';
import { needsEntityScript } from '../../../ml/model/heads/window-head.ts';
import {
  hasEmbeddings,
  provenanceOf,
  weightsFileName,
  type AdapterContents,
} from '../../../ml/model/adapters/revealing-files.ts';
import { decisionFileName } from '../../../ml/model/adapters/decision-file.ts';
import { hasWordPairs, wordFileName } from '../../../ml/model/adapters/word-file.ts';
import { readSafetensorsFile } from '../../../ml/model/weights/safetensors-file.ts';
import { guaranteeOf, type Lineage, type Provenance } from '../../../common/schemas/results/provenance.ts';
import { isGenerative } from '../../../common/schemas/tasks/index.ts';
import { profileFileName } from '../predict/text-profile.ts';

export type AdapterFacts = AdapterContents & {
  readonly provenance: Provenance;
  readonly sidecar: AdapterSidecar | null;
  /** True if the word-count head comes from an earlier release and lists pairs of words. */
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
  const beside = isWeightsOnly ? [] : [wordFileName, decisionFileName, profileFileName];
  const filesWithoutNoise = beside.filter((name) => existsSync(join(folder, name)));
  const tensorNames = [...readSafetensorsFile(join(folder, weightsFileName)).tensors.keys()];
  const hasClassifier = tensorNames.some((name) => /\.(classifier|score)\./.test(name));
  const contents = {
    isGenerative: sidecar === null ? !hasClassifier : isGenerative(sidecar.task) || sidecar.extractor !== undefined,
    hasEmbeddings: hasEmbeddings(tensorNames),
    hasWords: filesWithoutNoise.includes(wordFileName),
  };
  return {
    ...contents,
    provenance: provenanceOf(lineage, contents),
    sidecar,
    hasWordPairs: contents.hasWords && hasWordPairs(folder),
    filesWithoutNoise,
  };
}

/** Returns true if the adapter has numbers for single words or tokens that differential privacy does not protect. */
export const listsWords = (facts: AdapterFacts): boolean =>
  facts.hasWords || (facts.hasEmbeddings && guaranteeOf(facts.provenance.lineage) === null);

/** Reads an adapter's files for distribution. For an adapter of an earlier release, the rebuilt provenance record is added. */
export function filesToPassOn(
  folder: string,
  { provenance, sidecar, filesWithoutNoise }: AdapterFacts,
): ReadonlyMap<string, Uint8Array> {
  const names = [...new Set([...modelFileNames, ...filesWithoutNoise])].filter((name) =>
    existsSync(join(folder, name)),
  );
  const files = new Map<string, Buffer>(names.map((name) => [name, readFileSync(join(folder, name))]));
  const update = (name: string, fields: object): void => {
    const stored = files.get(name);
    if (stored === undefined) return;
    const updated: unknown = Object.assign({}, JSON.parse(stored.toString('utf8')), fields);
    files.set(name, Buffer.from(`${JSON.stringify(updated, null, 2)}\n`));
  };
  // Earlier releases wrote neither of these.
  if (sidecar?.provenance === undefined) update('cloister.json', { provenance });
  if (sidecar?.tagger !== undefined) update('adapter_config.json', { task_type: needsEntityScript });
  return files;
}
