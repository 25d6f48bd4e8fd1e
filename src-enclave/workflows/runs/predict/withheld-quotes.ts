// Keeps a prediction from quoting a text whose language redaction does not support, because the quotation could contain identifiers.

import { assertNever } from '../../../common/base/expect.ts';
import { coveredLanguages } from '../../../common/schemas/datasets/import-steps.ts';
import { noteSeparator } from '../../../common/schemas/datasets/patient-notes.ts';
import type { Answer, Case } from '../../../ml/tasks/task-kind.ts';
import { otherLanguageTest } from './model-languages.ts';

/** Each of a patient's notes may have its own language. */
const textsOf = ({ text, pair }: Case): string[] => [...text.split(noteSeparator), ...(pair === null ? [] : [pair])];

/** Returns a test for those of these cases that have a text in such a language. */
export async function unredactableTest(cases: readonly Case[]): Promise<(given: Case) => boolean> {
  const isUncovered = await otherLanguageTest(coveredLanguages, cases.flatMap(textsOf));
  return (given) => textsOf(given).some(isUncovered);
}

/** Spans and fields hold only offsets. `givenSpans` and `filledValues` withhold their quotations. */
export function withoutQuotes(said: Answer): Answer {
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
