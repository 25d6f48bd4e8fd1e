// Fits the linear extractor on the rows of one site.

import type { WordHead } from '../../model/heads/word-head.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import { recipeRevision as revision } from '../../../common/wire/linear-sums.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { ProgressOptions } from '../linear/site.ts';
import { LinearSite } from '../linear/text-site.ts';
import { hasChoices } from './cues.ts';
import { rowsForExtractor } from './extractor-rows.ts';
import { fitExtractor } from './fit-extractor.ts';

/** @throws Failure cancelled. */
export async function fitAtSite(
  form: Form,
  texts: readonly EncodedText[],
  progress: ProgressOptions,
): Promise<WordHead> {
  const terms = { revision, countsCues: hasChoices(form), countsProfile: true, readsStatements: true };
  const site = new LinearSite({
    ...terms,
    form,
    classes: form.fields.length,
    isMultiLabel: true,
    train: rowsForExtractor(form, texts),
  });
  return (await site.run(fitExtractor(form, terms), progress)).words;
}
