// Decides how a study's model redacts new texts. Each hospital redacts its training texts as its own steward decided, but the terms decide
// for the model, so that the study office's copy and every hospital's copy give the same answers.

import { areIdentifierLabels } from '../datasets/identifier-labels.ts';
import type { Masking } from '../datasets/masking.ts';
import { maskingFor } from '../tasks/fields/form.ts';
import { hasOffsets } from '../tasks/index.ts';
import type { StudyRecipe, StudyTerms } from './stored-terms.ts';

/** A model redacts its inputs, unless its task is to find identifiers. */
export const redactsByDefault = ({ task, labels }: Pick<StudyRecipe, 'task' | 'labels'>): boolean =>
  !(hasOffsets(task) && areIdentifierLabels(labels));

/** Returns the redaction that the model applies, or undefined for none. A real study always trained on redacted texts, whatever its release. */
export function maskingOfStudy({ redactsInputs, isSimulated, recipe }: StudyTerms): Masking | undefined {
  const isRedacted = redactsInputs ?? (!isSimulated && redactsByDefault(recipe));
  return isRedacted ? maskingFor(recipe.form, { style: 'words' }) : undefined;
}
