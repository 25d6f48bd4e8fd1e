// Word models that are fitted on made-up texts, for tests of what reads or exports them.

import type { WordHead } from '../../src-enclave/ml/model/heads/word-head.ts';
import { classTarget } from '../../src-enclave/ml/model/objectives/objective.ts';
import type { EncodedText } from '../../src-enclave/ml/training/batching/encode.ts';
import { asWordHead } from '../../src-enclave/ml/training/linear/saved-form.ts';
import { fitParts } from '../../src-enclave/ml/training/linear/fit-parts.ts';
import { LinearSite } from '../../src-enclave/ml/training/linear/text-site.ts';

/** The row's number stands in for its tokens, which decide its fold. */
export const labelledText = (text: string, label: number, row: number): EncodedText => ({
  ids: [row],
  typeIds: [],
  source: [text],
  target: classTarget(label),
});

/** Fits NB-weighted words and character n-grams for two classes. */
export async function fittedWordHead(train: readonly EncodedText[], isSparse = false): Promise<WordHead> {
  const space = { classes: 2, isMultiLabel: isSparse, revision: isSparse ? 5 : 4 } as const;
  const fit = fitParts({ ...space, parts: ['words', 'chars'], width: 0, hasFolds: false });
  const { outputs, parts } = await new LinearSite({ ...space, train }).run(fit);
  return asWordHead(outputs, parts);
}
