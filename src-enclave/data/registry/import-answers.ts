// Validates an import's answers against the identifier classes, which the protocol layer does not know, and builds the import's view for a
// screen or terminal.

import { failureFor } from '../../common/i18n/failure-messages.ts';
import { identifierClasses } from '../identifiers/identifier-class.ts';
import { suggestAnswers } from '../import/suggest.ts';
import { PlausibilityCheck } from '../rows/plausibility.ts';
import type { AuditRole } from '../../common/schemas/datasets/audit-event.ts';
import {
  currentStep,
  importProblems,
  unsignedImporter,
  type ImportAnswer,
} from '../../common/schemas/datasets/import-steps.ts';
import type { ImportView } from '../../common/schemas/datasets/import-view.ts';
import { labellingSplit } from '../../common/schemas/datasets/labelling.ts';
import type { Draft } from './import-draft.ts';

/** @throws Failure option-invalid for an unknown identifier class, because a decision on a misspelt class would have no effect. */
export function expectKnownClasses(answer: ImportAnswer<'identifiers'> | undefined): void {
  const named = [...Object.keys(answer?.decisions ?? {}), ...(answer?.sitePatterns ?? []).map((one) => one.class)];
  const unknown = named.find((name) => !identifierClasses.some((known) => known === name));
  if (unknown !== undefined)
    throw failureFor('option-invalid', 'identifierClassUnknown', {
      name: unknown.slice(0, 60),
      classes: identifierClasses.join(', '),
    });
}

/** Returns the role for the audit log. No data steward takes part in an import whose sign-off is postponed. */
export const roleOf = (draft: Draft): AuditRole => (unsignedImporter(draft) === null ? 'steward' : 'researcher');

/** Creates the check for an import's rows. The import reads only the chosen columns, so the check learns of the others from the sample. */
export function plausibilityCheckOf({ answers: { task, fields }, facts }: Draft): PlausibilityCheck {
  const uses = Object.entries(fields?.columns ?? {});
  const used = uses.filter(([, use]) => use === 'text' || use === 'pair' || use === 'answer').map(([name]) => name);
  const check = new PlausibilityCheck(task?.task ?? 'classification', { used });
  // People read every row that they label, so they do not depend on a warning about other columns.
  if (fields?.toLabel !== undefined) return check;
  // A column with one short value, such as `false` or `[]`, says nothing about any row.
  for (const { name, distinct, averageCharacters } of facts.source?.columns ?? [])
    if (distinct > 1 || averageCharacters > 'false'.length) check.addColumn(name);
  return check;
}

export function viewOf(draft: Draft): ImportView {
  const step = currentStep(draft);
  const { id, fileName, createdAtMs, answers, facts } = draft;
  const split = answers.fields?.toLabel && ({ split: labellingSplit, duplicates: 'refuse' } as const);
  return {
    id,
    revision: 0,
    fileName,
    createdAtMs,
    state: step === null ? 'ready-to-sign' : 'waiting',
    step,
    answers,
    suggestions: facts.source === null ? {} : { ...suggestAnswers(facts.source, fileName), ...(split && { split }) },
    facts,
    problems: [...importProblems(draft)],
    progress: null,
    failure: null,
    trial: draft.trial ?? null,
    dataset: null,
  };
}
