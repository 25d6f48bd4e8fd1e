// The work that the linear stage does for each row or person, as jobs that any thread can do (base/parallel).

import { expectDefined } from '../../../common/base/expect.ts';
import { listInParallel, type JobControls } from '../../../common/base/parallel/in-parallel.ts';
import type { Job } from '../../../common/base/parallel/job.ts';
import { countTerms, tfIdf, wordLogits } from '../../model/heads/word-head.ts';
import type { SparseRow, TermKind, Vocabulary, WordHead } from '../../model/heads/word-head.ts';
import type { WordSource } from '../../model/heads/word-scopes.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import type { EncodedText, FilledForm } from '../batching/encode.ts';
import { featuresIn, trainingFields } from '../fields/field-sums.ts';
import { outputCount, type Outputs } from './outputs.ts';
import { addRowGradient, type PartWeights, type SiteRow } from './site-gradients.ts';
import { LabelTerms } from './site-terms.ts';

/** A row's text, or the two texts of a pair. */
type Source = readonly WordSource[];

export const sourceOf = ({ source, bags }: EncodedText): Source => expectDefined(source ?? bags, 'source text');

type Counted = {
  readonly kinds: readonly TermKind[];
  /** If true, one vocabulary serves plain and scoped counting, between which the fit chooses later. */
  readonly hasScopes: boolean;
  readonly keepsIdentifiers: boolean;
  readonly form: Form | undefined;
  readonly countsProfile?: boolean | undefined;
};

/** Returns the distinct terms of each kind in one person's rows. */
export const termsJob: Job<Counted, readonly (Source | FilledForm)[], readonly (readonly [TermKind, Int32Array])[]> = {
  name: 'terms',
  open: async ({ kinds, hasScopes, keepsIdentifiers, form, countsProfile }) => {
    // The redaction module is slow to load, so it is imported only when it is needed.
    const redaction = keepsIdentifiers ? null : await import('../../../data/identifiers/default-redaction.ts');
    // A bag of words was redacted by the hospital that sent it.
    const redacted = (text: WordSource) =>
      redaction && typeof text === 'string' ? redaction.withoutIdentifiers(text) : text;
    const ways = hasScopes ? [false, true] : [false];
    const termsIn = (kind: TermKind, rows: readonly Source[]): Int32Array => {
      const terms = new Set<number>();
      for (const texts of rows)
        for (const isScoped of ways) for (const term of countTerms(kind, texts, isScoped).keys()) terms.add(term);
      return Int32Array.from(terms);
    };
    return {
      each: (own) => {
        if (form !== undefined) {
          const features = own
            .filter((row) => 'text' in row)
            .flatMap((row) => featuresIn(form, row, redaction?.findIdentifiers(row.text) ?? [], countsProfile));
          return [['words', Int32Array.from(new Set(features))]];
        }
        const rows = own.filter((row) => 'length' in row).map((texts) => texts.map(redacted));
        return kinds.map((kind) => [kind, termsIn(kind, rows)]);
      },
    };
  },
};

export const featuresJob: Job<Vocabulary & { readonly kind: TermKind; readonly isScoped: boolean }, Source, SparseRow> =
  {
    name: 'features',
    open: ({ kind, isScoped, ...vocabulary }) => ({
      each: (texts) => tfIdf(vocabulary, countTerms(kind, texts, isScoped)),
    }),
  };

type Extracting = Parameters<typeof trainingFields>[3] & { readonly form: Form; readonly terms: Float32Array };

export const candidatesJob: Job<Extracting, FilledForm, ReturnType<typeof trainingFields>> = {
  name: 'candidates',
  open: ({ form, terms, ...counts }) => ({ each: (filled) => trainingFields(form, filled, terms, counts) }),
};

/** Adds up `LabelTerms`. Each input is one person's rows. */
export const ratiosJob: Job<
  { readonly width: number; readonly outputs: Outputs },
  readonly (SiteRow & SparseRow)[],
  void,
  readonly [squares: Float64Array, rows: Int32Array, people: Int32Array]
> = {
  name: 'ratios',
  open: ({ width, outputs }) => {
    const counts = new LabelTerms(width, outputCount(outputs));
    return { each: (own) => counts.addPerson(own), sums: () => [counts.squares, counts.rows, counts.people] };
  },
};

export type Loss = { readonly outputs: Outputs; readonly labelWeights: Float32Array; readonly units: number };

export const gradientJob: Job<
  Loss & { readonly weights: PartWeights },
  SiteRow & { readonly windows: readonly SparseRow[] },
  void,
  readonly [losses: Float64Array, gradient: Float64Array]
> = {
  name: 'gradient',
  open: ({ outputs, weights, labelWeights, units }) => {
    const losses = new Float64Array(weights.columns / outputCount(outputs));
    const sums = { labelWeights, units, losses, gradient: new Float64Array(weights.matrix.length) };
    return {
      each: (row) => addRowGradient(outputs, row, row.windows, weights, sums),
      sums: () => [losses, sums.gradient],
    };
  },
};

export const wordLogitsJob: Job<WordHead, Source, Float64Array> = {
  name: 'word-logits',
  open: (head) => ({ each: (texts) => wordLogits(head, texts) }),
};

/** Returns the logits of each text under a word model. @throws Failure cancelled. */
export function wordLogitsOf(
  head: WordHead,
  texts: readonly EncodedText[],
  controls: JobControls,
): Promise<readonly Float64Array[]> {
  return listInParallel(wordLogitsJob, head, { ...controls, items: texts, inputOf: sourceOf }, (logits) => logits);
}
