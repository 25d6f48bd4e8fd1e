// Finds the identifiers in the texts of an imported row, on any thread (base/parallel).

import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { Job } from '../../common/base/parallel/job.ts';
import type { ImportAnswer } from '../../common/schemas/datasets/import-steps.ts';
import { findIdentifiers } from '../identifiers/find-identifiers.ts';
import { identifierClasses, type Finding, type IdentifierClass } from '../identifiers/identifier-class.ts';
import { compileSitePattern } from '../identifiers/site-patterns.ts';

const isClass = (name: string): name is IdentifierClass => identifierClasses.some((known) => known === name);

/** Opening it throws Failure option-invalid for an unusable pattern. */
export const findingsJob: Job<
  ImportAnswer<'identifiers'>['sitePatterns'],
  readonly (string | null)[],
  readonly (readonly Finding[])[]
> = {
  name: 'findings',
  open: (patterns) => {
    const sitePatterns = patterns.map(({ name, pattern, class: className }) => {
      if (!isClass(className))
        throw failureFor('option-invalid', 'patternClass', { name, classes: identifierClasses.join(', ') });
      return compileSitePattern({ name, pattern, class: className });
    });
    return { each: (texts) => texts.map((text) => (text === null ? [] : findIdentifiers(text, { sitePatterns }))) };
  },
};
