// Keeps a prediction from quoting a text whose language redaction does not support, because the quotation could contain identifiers.

import { assertNever } from '../../../common/base/expect.ts';
import { coveredLanguages } from '../../../common/schemas/datasets/import-steps.ts';
import { noteSeparator } from '../../../common/schemas/datasets/patient-notes.ts';
import type { Answer, Case, ReadCase } from '../../../ml/tasks/task-kind.ts';
import { otherLanguageTest } from './model-languages.ts';

/** Each of a patient's notes may have its own language. */
const textsOf = ({ text, pair }: Case): string[] => [...text.split(noteSeparator), ...(pair === null ? [] : [pair])];

/** Returns a test for those of these cases that have a text in such a language. */
export async function unredactableTest(cases: readonly Case[]): Promise<(given: Case) => boolean> {
  const isUncovered = await otherLanguageTest(coveredLanguages, cases.flatMap(textsOf));
  return (given) => textsOf(given).some(isUncovered);
}

/** Spans and fields hold only offsets, which find nothing once the text is gone. */
function withoutPassages(said: Answer): Answer {
  switch (said.kind) {
    case 'label': {
      const { kind, label, probabilities, passage } = said;
      return { kind, label, probabilities, passage: { window: passage.window, text: '' } };
    }
    case 'labels':
      return { kind: said.kind, labels: said.labels, probabilities: said.probabilities };
    case 'written':
      return { ...said, checked: said.checked && { ...said.checked, statements: [] } };
    case 'spans':
    case 'fields':
      return said;
    default:
      return assertNever(said);
  }
}

/** Joins an answer and its input to a prediction. Such a text is taken out of both, so no output that is built from them can quote it. */
export function quotablePrediction(said: Answer, read: ReadCase): Answer & { readonly read: ReadCase } {
  if (!read.isUnredactable) return { ...said, read };
  return { ...withoutPassages(said), read: { ...read, text: '', pair: read.pair && '' } };
}
