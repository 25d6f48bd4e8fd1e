// Fits the linear extractor on the rows of one site, and limits the rows of any site to those whose candidates fit into memory.

import { sumBy } from '../../base/sums.ts';
import type { WordHead } from '../../model/heads/word-head.ts';
import { columnsOf, type Form } from '../../protocol/tasks/fields/form.ts';
import { recipeRevision as revision } from '../../protocol/wire/linear-sums.ts';
import type { EncodedText } from '../batching/encode.ts';
import { evenlySpread } from '../evaluation/evaluation.ts';
import { LinearSite, type ProgressOptions } from '../linear/site.ts';
import { hasChoices } from './cues.ts';
import { fitExtractor } from './fit-extractor.ts';

const maxCandidateBytes = 1e9;

/** Returns all rows, or an evenly spaced subset if their candidates would take too much memory. */
export function rowsForExtractor({ fields }: Form, texts: readonly EncodedText[]): readonly EncodedText[] {
  const bytesPerCharacter = sumBy(fields, (field) => (field.type === 'text' ? 70 : 4 + columnsOf(field)));
  const bytes = bytesPerCharacter * sumBy(texts, ({ filled }) => filled?.text.length ?? 0);
  return evenlySpread(texts, Math.max(1, Math.floor((texts.length * maxCandidateBytes) / bytes)));
}

/** @throws Failure cancelled. */
export async function fitAtSite(
  form: Form,
  texts: readonly EncodedText[],
  progress: ProgressOptions,
): Promise<WordHead> {
  const site = new LinearSite({
    form,
    revision,
    classes: form.fields.length,
    isMultiLabel: true,
    train: rowsForExtractor(form, texts),
  });
  return (await site.run(fitExtractor(form, { revision, countsCues: hasChoices(form) }), progress)).words;
}
