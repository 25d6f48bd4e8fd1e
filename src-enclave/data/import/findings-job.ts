// Finds the identifiers in the texts of an imported row, on any thread (base/parallel).

import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { Job } from '../../common/base/parallel/job.ts';
import type { ImportAnswer } from '../../common/schemas/datasets/import-steps.ts';
import { findIdentifiers } from '../identifiers/find-identifiers.ts';
import { identifierClasses, type Finding, type IdentifierClass } from '../identifiers/identifier-class.ts';
import { compileSitePattern } from '../identifiers/site-patterns.ts';
import type { OwnIdentifier } from '../readers/own-identifiers.ts';

const isClass = (name: string): name is IdentifierClass => identifierClasses.some((known) => known === name);

/** Returns the findings in each text, followed by those in the record ID if there is one. Opening it throws Failure option-invalid for an unusable pattern. */
export const findingsJob: Job<
  ImportAnswer<'identifiers'>['sitePatterns'],
  {
    readonly texts: readonly (string | null)[];
    readonly id?: string | undefined;
    readonly own?: readonly OwnIdentifier[];
  },
  readonly (readonly Finding[])[]
> = {
  name: 'findings',
  open: (patterns) => {
    const sitePatterns = patterns.map(({ name, pattern, class: className }) => {
      if (!isClass(className))
        throw failureFor('option-invalid', 'patternClass', { name, classes: identifierClasses.join(', ') });
      return compileSitePattern({ name, pattern, class: className });
    });
    return {
      each: ({ texts, id, own = [] }) => [
        ...texts.map((text) => (text === null ? [] : findIdentifiers(text, { sitePatterns, own }))),
        ...(id === undefined ? [] : [findIdentifiers(id, { sitePatterns })]),
      ],
    };
  },
};
