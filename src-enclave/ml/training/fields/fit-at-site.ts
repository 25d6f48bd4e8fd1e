// Fits the linear extractor on the rows of one site.

import type { WordHead } from '../../model/heads/word-head.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import type { EncodedText } from '../batching/encode.ts';
import type { ProgressOptions } from '../linear/site.ts';
import { LinearSite } from '../linear/text-site.ts';
import { rowsForExtractor } from './extractor-rows.ts';
import { fitExtractor } from './fit-extractor.ts';

/** @throws Failure cancelled. */
export async function fitAtSite(
  form: Form,
  texts: readonly EncodedText[],
  progress: ProgressOptions,
): Promise<WordHead> {
  const site = new LinearSite({
    form,
    classes: form.fields.length,
    isMultiLabel: true,
    train: rowsForExtractor(form, texts),
  });
  return (await site.run(fitExtractor(form), progress)).words;
}
