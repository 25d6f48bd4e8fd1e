// The first stage of preparing a run. It reads and checks the rows, and chooses the head that suits their labels.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { isActivelySampled } from '../../../common/schemas/datasets/dataset.ts';
import type { OpenDatasets } from '../../../data/registry/dataset-access.ts';
import { summariseLabels, suppressed } from '../../../data/rows/label-summary.ts';
import { expectPlausible } from '../../../data/rows/plausibility.ts';
import { withMaskedSpansNoted } from '../../../data/rows/redacted-spans.ts';
import { poolingNote } from '../choose-pooling.ts';
import { unprotectedLabelsNote } from '../plan/dp-labels.ts';
import { startingClassifier } from '../plan/starting-classifier.ts';
import { openChosenData } from '../run-data.ts';
import { foldsOf, type RunRequest } from './run-request.ts';

/** If the texts have more characters than this in total, they are read again from their file to be tokenised. */
const maxCharactersInMemory = 16_000_000;

export type RunData = Awaited<ReturnType<typeof readData>>;

/** @throws Failure if the rows cannot be read, are implausible, or do not suit the options. */
export async function readData({ options, checkpoint, controls }: RunRequest, datasets: OpenDatasets | null) {
  const limits = options.hashesTexts ? controls : { ...controls, maxCharacters: maxCharactersInMemory };
  const { dataset: read, registered } = await openChosenData(options, options.command, datasets, {}, limits);
  if (options.resume.kind === 'no') {
    const summary = summariseLabels(read.labels, Object.values(read.examples).flat());
    controls.onReading?.('understood', registered === null ? summary : suppressed(summary));
    if (registered === null) expectPlausible(read, options.confirmReading);
  }
  if (read.examples.test.length === 0)
    throw failureFor('data-empty', read.form && read.rowsDropped.withoutLabel > 0 ? 'noTestForms' : 'noTestRows');
  if (registered !== null && isActivelySampled(registered.card) && foldsOf(options) !== null)
    throw failureFor('option-invalid', 'foldsNotRandom', { title: registered.card.title });
  const ofLabels = await unprotectedLabelsNote(options, read);
  const hasNewHead = options.command === 'simulate' || options.newHead || options.question !== null;
  const { dataset, published, note } = startingClassifier(checkpoint, await withMaskedSpansNoted(read), hasNewHead);
  return {
    dataset,
    registered,
    /** The head that the model was published with, if training continues from it. */
    published: published ?? undefined,
    notes: [...dataset.notes, note, poolingNote(checkpoint), ofLabels],
  };
}
