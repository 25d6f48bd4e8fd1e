// Parsers for single option values, such as bounded numbers, names, lists and data splits. Their error messages have no subject ("must be
// …"), because the caller puts the flag's name in front.

import { z } from 'zod';
import { labelValuesSyntax, parseLabelValues, type LabelValues } from '../schemas/tasks/multi-label/label-values.ts';

/** Reports a validation error for the value being parsed. */
export function refuse(context: z.RefinementCtx, message: string): never {
  context.addIssue({ code: 'custom', message });
  return z.NEVER;
}

/** Returns a function that reports a validation error for a named option. */
export const complainTo =
  (context: z.RefinementCtx) =>
  (path: string, message: string): void =>
    context.addIssue({ code: 'custom', path: [path], message });

const decimal = /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i;

export function number({
  kind,
  min,
  max,
}: {
  readonly kind: 'whole' | 'real';
  readonly min: number;
  readonly max: number;
}) {
  const article = kind === 'whole' ? 'a whole number' : 'a number';
  return z.union([z.number(), z.string()], { error: `must be ${article}` }).transform((value, context) => {
    const parsed = typeof value === 'number' ? value : decimal.test(value.trim()) ? Number(value) : Number.NaN;
    if (parsed >= min && parsed <= max && (kind === 'real' || Number.isInteger(parsed))) return parsed;
    return refuse(context, `must be ${article} from ${min} to ${max}`);
  });
}

export const name = () => z.string().trim().min(1, 'must not be empty');
export const oneOf = <const Values extends readonly string[]>(values: Values) =>
  z.enum(values, { error: `must be one of ${values.join(', ')}` });

/** A data split: either a file of zero-based row numbers, or fractions of all rows that add up to 1. */
export type DataSplit =
  | { readonly kind: 'file'; readonly path: string }
  | { readonly kind: 'ratio'; readonly train: number; readonly validation: number; readonly test: number };

/**
 * How rows are distributed among virtual hospitals: IID, or non-IID with label shares drawn from a Dirichlet distribution. `hospital`
 * assigns each sample letter to the hospital that its row names.
 */
export type PartitionChoice =
  | { readonly kind: 'iid' | 'hospital' }
  | { readonly kind: 'dirichlet'; readonly alpha: number };

/** The run to resume: none, the newest one under ./runs, or the one in a given folder. */
type ResumeChoice =
  | { readonly kind: 'no' }
  | { readonly kind: 'latest' }
  | { readonly kind: 'folder'; readonly path: string }
  /** Starts a new run with the options of the run in this folder, instead of resuming it. */
  | { readonly kind: 'again'; readonly path: string };

const ratioSentence =
  'must be a split file, a training fraction between 0 and 1 (0.8), or train/validation/test percentages (80/10/10)';

export const split = name().transform((text, context): DataSplit => {
  const shares = text.split('/').map(Number);
  if (!/^[\d./eE+-]+$/.test(text) || shares.some(Number.isNaN)) return { kind: 'file', path: text };
  const [train, validation, test] = shares;
  if (shares.length === 1 && train !== undefined && train > 0 && train < 1) {
    const rest = (1 - train) / 2;
    return { kind: 'ratio', train, validation: rest, test: rest };
  }
  if (shares.length === 3 && train !== undefined && validation !== undefined && test !== undefined) {
    const total = train + validation + test;
    if (train > 0 && validation >= 0 && test > 0 && Number.isFinite(total))
      return { kind: 'ratio', train: train / total, validation: validation / total, test: test / total };
  }
  return refuse(context, ratioSentence);
});

export const partition = z.string().transform((text, context): PartitionChoice => {
  if (text === 'iid') return { kind: 'iid' };
  const [kind, alphaText = ''] = text.split(':');
  const alpha = decimal.test(alphaText) ? Number(alphaText) : Number.NaN;
  if (kind === 'dirichlet' && text.split(':').length === 2 && alpha >= 0.01 && alpha <= 1000)
    return { kind: 'dirichlet', alpha };
  return refuse(context, 'must be iid or dirichlet:ALPHA with ALPHA from 0.01 to 1000');
});

export const labels = z.string().transform((text, context): readonly string[] => {
  const values = text.split(',').map((label) => label.trim());
  if (values.every((label) => label !== '') && new Set(values).size === values.length) return values;
  return refuse(context, 'must be a comma-separated list of distinct labels');
});

export const labelValues = z
  .string()
  .transform((text, context): LabelValues => parseLabelValues(text) ?? refuse(context, labelValuesSyntax));

export const targets = z.string().transform((text, context): 'all' | readonly string[] => {
  if (text === 'all') return 'all';
  const values = text.split(',').map((target) => target.trim());
  if (values.every((target) => /^[A-Za-z][\w.]*$/.test(target)) && new Set(values).size === values.length)
    return values;
  return refuse(
    context,
    'must be all, or a comma-separated list of distinct linear layers (q,v, or module names such as q_proj,v_proj)',
  );
});

export const resume = z.union([z.boolean(), name()]).transform((value): ResumeChoice => {
  if (typeof value === 'string') return { kind: 'folder', path: value };
  return value ? { kind: 'latest' } : { kind: 'no' };
});

/** Parses a deadline: a number of seconds up to one year, or `none`. */
export const deadline = z.string().transform((text, context): number | 'none' => {
  if (text === 'none') return text;
  const seconds = Number(text);
  return seconds > 0 && seconds <= 31_536_000
    ? seconds
    : refuse(context, 'must be none, or a number of seconds above 0 and at most 31536000');
});
