// Decides which files of an adapter can reveal words or passages of its training texts.

import { guaranteeOf, type Lineage, type Provenance } from '../../protocol/results/provenance.ts';
import { wordFileName } from './word-file.ts';

export const weightsFileName = 'adapter_model.safetensors';

export type AdapterContents = {
  readonly isGenerative: boolean;
  /**
   * True if the adapter trains token embeddings. Training changes only those of tokens in the training texts, which reveals these tokens.
   */
  readonly hasEmbeddings: boolean;
  readonly hasWords: boolean;
};

export const hasEmbeddings = (tensorNames: Iterable<string>): boolean =>
  [...tensorNames].some((name) => name.endsWith('lora_embedding_A'));

export function provenanceOf(lineage: Lineage, contents: AdapterContents): Provenance {
  const canRepeat = contents.isGenerative && guaranteeOf(lineage) === null;
  return {
    lineage,
    revealsText: [
      ...(canRepeat || contents.hasEmbeddings ? [weightsFileName] : []),
      ...(contents.hasWords ? [wordFileName] : []),
    ],
  };
}
