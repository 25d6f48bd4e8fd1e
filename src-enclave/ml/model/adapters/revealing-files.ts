// Decides which files of an adapter can reveal words or passages of its training texts.

import { guaranteeOf, type Lineage, type Provenance } from '../../../common/schemas/results/provenance.ts';
import { wordFileName } from './word-file.ts';

export const weightsFileName = 'adapter_model.safetensors';

export type AdapterContents = {
  readonly isGenerative: boolean;
  /**
   * True if the adapter trains token embeddings. Only the embeddings of tokens that occur in the training texts change, so the adapter
   * reveals which tokens those are.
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
