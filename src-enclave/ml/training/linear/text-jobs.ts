// The jobs of the linear stage that read texts or letters. A server never has any, so these are kept apart from site-jobs.ts.

import type { Job } from '../../../common/base/parallel/job.ts';
import { redactedSource, type WordSource } from '../../model/heads/word-scopes.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import type { FilledForm } from '../batching/encode.ts';
import { featuresIn, trainingFields } from '../fields/field-sums.ts';
import { termsIn, type TermsJob } from './site-jobs.ts';

export const termsJob: TermsJob = {
  name: 'terms',
  open: async (counted) => {
    const { keepsIdentifiers, form } = counted;
    // The redaction module is slow to load, so it is imported only when it is needed.
    const redaction = keepsIdentifiers ? null : await import('../../../data/identifiers/default-redaction.ts');
    const redacted = (text: WordSource) => (redaction ? redactedSource(text, redaction.withoutIdentifiers) : text);
    return {
      each: (own) => {
        if (form !== undefined) {
          const features = own
            .filter((row) => 'text' in row)
            .flatMap((row) => featuresIn(form, row, redaction?.findIdentifiers(row.text) ?? []));
          return [['words', Int32Array.from(new Set(features))]];
        }
        const rows = own.filter((row) => 'length' in row).map((texts) => texts.map(redacted));
        return termsIn(counted, rows);
      },
    };
  },
};

type Extracting = Parameters<typeof trainingFields>[3] & { readonly form: Form; readonly terms: Float32Array };

export const candidatesJob: Job<Extracting, FilledForm, ReturnType<typeof trainingFields>> = {
  name: 'candidates',
  open: ({ form, terms, ...counts }) => ({ each: (filled) => trainingFields(form, filled, terms, counts) }),
};
