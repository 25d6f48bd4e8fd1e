// The work that the linear stage does for each row or person, as jobs that any thread can do (base/parallel).

import { expectDefined } from '../../../common/base/expect.ts';
import { listInParallel, type JobControls } from '../../../common/base/parallel/in-parallel.ts';
import type { Job } from '../../../common/base/parallel/job.ts';
import { countTerms, overlapOf, tfIdf, wordLogits } from '../../model/heads/word-head.ts';
import type { SparseRow, TermKind, TermRules, Vocabulary, WordHead } from '../../model/heads/word-head.ts';
import { wordSourcesOf, type WordSource } from '../../model/heads/word-scopes.ts';
import type { Form } from '../../../common/schemas/tasks/fields/form.ts';
import type { EncodedText, FilledForm } from '../batching/encode.ts';
import { outputCount, type Outputs } from './outputs.ts';
import { addRowGradient, type PartWeights, type SiteRow } from './site-gradients.ts';
import { LabelTerms } from './site-terms.ts';

/** A row's text, or the two texts of a pair. */
type Source = readonly WordSource[];

export const sourceOf = (text: EncodedText): Source => expectDefined(wordSourcesOf(text), 'source text');

type Counted = {
  readonly kinds: readonly TermKind[];
  readonly isSalted?: boolean;
  readonly keepsIdentifiers: boolean;
  readonly form: Form | undefined;
};

type Terms = readonly (readonly [TermKind, Int32Array])[];
/** Returns the distinct terms of each kind in one person's rows. */
export type TermsJob = Job<Counted, readonly (Source | FilledForm)[], Terms>;

/** One vocabulary serves plain and scoped counting, between which the fit chooses later. */
export function termsIn({ kinds, isSalted }: Counted, rows: readonly Source[]): Terms {
  return kinds.map((kind) => {
    const terms = new Set<number>();
    for (const texts of rows)
      for (const isScoped of [false, true])
        for (const term of countTerms(kind, texts, { isScoped, isSalted }).keys()) terms.add(term);
    return [kind, Int32Array.from(terms)];
  });
}

/** Accepts only bags of words, which the sending hospital has redacted. Texts need `termsJob` (text-jobs.ts), which redacts them first. */
export const bagTermsJob: TermsJob = {
  name: 'bag-terms',
  open: (counted) => ({
    each: (own) => {
      const bags = own.filter((row) => 'length' in row).filter((row) => row.every((one) => typeof one !== 'string'));
      if (bags.length < own.length) throw new TypeError('this site cannot read text');
      return termsIn(counted, bags);
    },
  }),
};

export const featuresJob: Job<Vocabulary & TermRules & { readonly kind: TermKind }, Source, SparseRow> = {
  name: 'features',
  open: ({ kind, isScoped, isSalted, ...vocabulary }) => ({
    each: (texts) => tfIdf(vocabulary, countTerms(kind, texts, { isScoped, isSalted })),
  }),
};

export const overlapJob: Job<null, Source, SparseRow> = { name: 'overlap', open: () => ({ each: overlapOf }) };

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
