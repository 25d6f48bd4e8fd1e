// Assigns rows to the training, validation and test sets, either from a split file of row numbers or by a seeded ratio. Rows are counted
// from zero, excluding the header. No row is ever in two sets.

import { createHash } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';

import { z } from 'zod';

import { asFailure, type Failure, hasCode, type Phrase } from '../../common/base/failure.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import type { Random } from '../../common/base/random.ts';
import { groupByLabel } from './partition.ts';
import { typedText } from '../readers/typed-text.ts';

type Ratio = { readonly kind: 'ratio'; readonly train: number; readonly validation: number };
export type FixedSplit = {
  readonly kind: 'fixed';
  readonly train: readonly number[];
  readonly validation: readonly number[];
  readonly test: readonly number[];
  readonly labels: readonly string[] | null;
  /** The fixed partitions by name. Each lists the training rows of every hospital. */
  readonly hospitals: ReadonlyMap<string, readonly (readonly number[])[]>;
};

const maximumSplitFileBytes = 256 * 1024 ** 2;

const rowsSchema = z.array(z.int().nonnegative());
const splitFileSchema = z.object({
  train: rowsSchema.min(1),
  val: rowsSchema.default([]),
  test: rowsSchema.default([]),
  labels: z.array(z.string()).nullable().default(null),
  hospitals: z.record(z.string(), z.array(rowsSchema).min(1)).default({}),
});

/**
 * Parses a split: `80/10/10` (training, validation, test), `80/20` or `0.8` (training, test), or the path of a split file of the form
 * `{"train":[…],"val":[…],"test":[…]}`.
 * @throws Failure option-invalid, data-missing, data-invalid.
 */
export async function readSplit(split: string): Promise<Ratio | FixedSplit> {
  return /^[\d./]+$/.test(split) && /\d/.test(split) ? parseRatio(split) : readSplitFile(split);
}

function parseRatio(text: string): Ratio {
  const parts = text.split('/').map((part) => (part === '' ? Number.NaN : Number(part)));
  const shares = parts.length === 1 ? parts.flatMap((part) => [part, 1 - part]) : parts;
  const [train = Number.NaN, second = Number.NaN, third = null] = shares;
  const total = shares.reduce((sum, share) => sum + share, 0);
  if (shares.length > 3 || shares.some((share) => !(share >= 0)) || !(train > 0) || !Number.isFinite(total))
    throw failureFor('option-invalid', 'notARatio', { text });
  return { kind: 'ratio', train: train / total, validation: third === null ? 0 : second / total };
}

async function readSplitFile(path: string): Promise<FixedSplit> {
  const invalid = (wrong: Phrase): Failure => failureFor('data-invalid', 'splitFile', { name: path, problem: wrong });
  const content = await readBounded(path).catch((error: unknown) => {
    if (hasCode(error, 'ENOENT', 'ENOTDIR'))
      throw failureFor('data-missing', 'splitFileMissing', { name: path }, { cause: error });
    throw asFailure(error, `reading ${path}`);
  });
  if (content === null) throw invalid(sentence('failures.splitNotAFile'));
  let value: unknown;
  try {
    value = JSON.parse(content);
  } catch {
    throw invalid(sentence('failures.splitNotJson'));
  }
  const parsed = splitFileSchema.safeParse(value);
  if (!parsed.success) {
    const where = parsed.error.issues[0]?.path.join('.') ?? '';
    throw invalid(sentence('failures.splitInvalid', { where }));
  }
  const { train, val, test, labels, hospitals } = parsed.data;
  const rows = [train, val, test].flat();
  if (new Set(rows).size !== rows.length) throw invalid(sentence('failures.splitRowTwice'));
  checkHospitals(train, hospitals, invalid);
  return {
    kind: 'fixed',
    train,
    validation: val,
    test,
    labels,
    hospitals: new Map(Object.entries(hospitals)),
  };
}

async function readBounded(path: string): Promise<string | null> {
  const found = await stat(path);
  return found.isFile() && found.size <= maximumSplitFileBytes ? await typedText(await readFile(path)) : null;
}

function checkHospitals(
  train: readonly number[],
  hospitals: Readonly<Record<string, readonly (readonly number[])[]>>,
  invalid: (wrong: Phrase) => Failure,
): void {
  const known = new Set(train);
  for (const [name, parts] of Object.entries(hospitals)) {
    const rows = parts.flat();
    if (new Set(rows).size !== rows.length) throw invalid(sentence('failures.splitTwoHospitals', { name }));
    if (rows.some((row) => !known.has(row))) throw invalid(sentence('failures.splitNotTraining', { name }));
    if (parts.some((part) => part.length === 0)) throw invalid(sentence('failures.splitEmptyHospital', { name }));
  }
}

export type Parts<T> = { readonly train: T; readonly validation: T; readonly test: T };

/** Returns a fingerprint of which row numbers are in which set. */
export function splitSha256({ train, validation, test }: Parts<readonly { readonly row: number }[]>): string {
  const hash = createHash('sha256').update(`${train.length} ${validation.length} `);
  for (const part of [train, validation, test]) hash.update(Uint32Array.from(part, ({ row }) => row).sort());
  return hash.digest('hex');
}

/**
 * Returns a seeded, stratified split as ascending indices into `labels`. The sizes are exact up to rounding, and each label is spread over
 * the sets as evenly as its count allows. A label that occurs once goes to the training set if that set gets at least half of the rows.
 */
export function splitByRatio(labels: readonly (number | null)[], ratio: Ratio, random: Random): Parts<number[]> {
  const placed = groupByLabel(labels).flatMap((group) =>
    random.shuffle(group).map((index, rank) => ({ index, place: (rank + 0.5) / group.length })),
  );
  const order = placed.sort((left, right) => left.place - right.place).map(({ index }) => index);
  const trainEnd = Math.max(1, Math.round(ratio.train * order.length));
  const validationEnd = Math.round((ratio.train + ratio.validation) * order.length);
  const part = (start: number, end: number): number[] => order.slice(start, end).sort((left, right) => left - right);
  return {
    train: part(0, trainEnd),
    validation: part(trainEnd, Math.max(trainEnd, validationEnd)),
    test: part(Math.max(trainEnd, validationEnd), order.length),
  };
}

/**
 * Like `splitByRatio`, but keeps all rows of a person in one set, so that the model is not tested on people it was trained on. An entry of
 * `people` is null if the row's person is unknown.
 */
export function splitByPerson(
  people: readonly (string | null)[],
  labels: readonly (number | null)[],
  ratio: Ratio,
  random: Random,
): Parts<number[]> {
  if (people.every((person) => person === null)) return splitByRatio(labels, ratio, random);
  const groups = [...Map.groupBy([...people.keys()], (row) => people[row] ?? row).values()];
  const firstLabels = groups.map(([row = 0]) => labels[row] ?? null);
  const drawn = splitByRatio(firstLabels, ratio, random);
  // With few people the test set can end up empty, so one person is moved into it.
  const wantsTest = ratio.train + ratio.validation < 0.999;
  if (groups.length < people.length && wantsTest && drawn.test.length === 0)
    drawn.test.push(
      ...(drawn.validation.length > 0 ? drawn.validation : drawn.train.length > 1 ? drawn.train : []).splice(-1),
    );
  const rowsOf = (part: readonly number[]): number[] => part.flatMap((group) => groups[group] ?? []);
  const known = new Set(rowsOf(drawn.train).map((row) => labels[row]));
  // People with a label that the training set lacks are moved there, or that label could never be learned.
  const isNew = (group: number): boolean => (groups[group] ?? []).some((row) => !known.has(labels[row]));
  const mayMove = ratio.train >= 0.5;
  const rest = (part: readonly number[]): number[] => part.filter((group) => !mayMove || !isNew(group));
  const moved = [...drawn.validation, ...drawn.test].filter((group) => mayMove && isNew(group));
  const inOrder = (part: readonly number[]): number[] => rowsOf(part).toSorted((left, right) => left - right);
  return {
    train: inOrder([...drawn.train, ...moved]),
    validation: inOrder(rest(drawn.validation)),
    test: inOrder(rest(drawn.test)),
  };
}
