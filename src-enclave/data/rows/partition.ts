// Divides training examples among virtual hospitals, either IID or non-IID (skewed by label, as in Hsu et al., arXiv 1909.06335). The
// functions are pure: they take labels and a random generator and return indices. Every example goes to exactly one hospital.

import { expectDefined, expectPositiveInteger } from '../../common/base/expect.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { Random } from '../../common/base/random.ts';
import type { RowTarget } from '../../common/schemas/tasks/spec.ts';

const maximumDraws = 2000;

/**
 * Returns a stratified partition, as ascending indices into `labels` for each hospital. The hospitals' sizes differ by at most one, and so
 * do their counts of each label. `labels[i]` is null for text generation.
 * @throws Failure too-many-hospitals.
 */
export function partitionIid(labels: readonly (number | null)[], hospitals: number, random: Random): number[][] {
  expectEnough(labels.length, hospitals, 1);
  const parts: number[][] = Array.from({ length: hospitals }, () => []);
  const dealt = groupByLabel(labels).flatMap((group) => random.shuffle(group));
  for (const [position, index] of dealt.entries()) expectDefined(parts[position % hospitals], 'hospital').push(index);
  return parts.map(ascending);
}

/**
 * Returns a label-skewed partition, in which each label is divided among the hospitals by a draw from a symmetric Dirichlet(alpha)
 * distribution. The draw is repeated until every hospital has at least `minimum` examples.
 * @throws Failure too-many-hospitals if no such partition is found.
 */
export function partitionDirichlet(
  labels: readonly (number | null)[],
  hospitals: number,
  alpha: number,
  random: Random,
  minimum = 1,
): number[][] {
  expectEnough(labels.length, hospitals, minimum);
  const groups = groupByLabel(labels);
  for (let draw = 0; draw < maximumDraws; draw++) {
    const parts: number[][] = Array.from({ length: hospitals }, () => []);
    for (const group of groups) {
      const shuffled = random.shuffle(group);
      const shares = random.dirichlet(alpha, hospitals);
      let [start, cumulative] = [0, 0];
      for (const [hospital, share] of shares.entries()) {
        cumulative += share;
        const end = hospital === hospitals - 1 ? shuffled.length : Math.round(cumulative * shuffled.length);
        const part = expectDefined(parts[hospital], 'hospital');
        for (const index of shuffled.slice(start, end)) part.push(index);
        start = end;
      }
    }
    if (parts.every((part) => part.length >= minimum)) return parts.map(ascending);
  }
  throw failureFor('too-many-hospitals', 'dirichletFailed', {
    alpha: String(alpha),
    examples: String(labels.length),
    hospitals,
    minimum,
  });
}

/**
 * Returns each hospital's rows. All rows of a person go to one hospital, because a person at two hospitals would count twice towards the
 * minimum number of people behind a word or a count. A person is placed by the rarest label of all their rows.
 * @param alpha Null for a stratified partition.
 * @throws Failure too-many-hospitals.
 */
export function partitionPeople(
  rows: readonly (RowTarget & { readonly person?: string | undefined })[],
  hospitals: number,
  alpha: number | null,
  random: Random,
): number[][] {
  const people = [...Map.groupBy(rows.entries(), ([index, { person }]) => person ?? index).values()];
  if (people.length < Math.min(hospitals, rows.length))
    throw failureFor('too-many-hospitals', 'peopleTooFew', { people: String(people.length), hospitals });
  const labels = rarestLabels(people.map((own) => own.flatMap(([, row]) => labelsOfRow(row))));
  const minPeople = Math.min(8, Math.max(1, Math.floor(people.length / (4 * hospitals))));
  const parts =
    alpha === null
      ? partitionIid(labels, hospitals, random)
      : partitionDirichlet(labels, hospitals, alpha, random, minPeople);
  return parts.map((part) => ascending(part.flatMap((person) => people[person] ?? []).map(([index]) => index)));
}

export const labelsOfRow = ({ label, annotations = [] }: RowTarget): readonly number[] =>
  label === null ? [...new Set(annotations.map((one) => one.label))] : [label];

/** Returns the label by which each person is placed: the rarest one if there are several, or null if there is none. */
function rarestLabels(all: readonly (readonly number[])[]): readonly (number | null)[] {
  const counts: number[] = [];
  for (const labels of all) for (const label of labels) counts[label] = (counts[label] ?? 0) + 1;
  return all.map((labels) => labels.toSorted((a, b) => (counts[a] ?? 0) - (counts[b] ?? 0))[0] ?? null);
}

/** Groups the indices by label, in ascending order of labels. Null counts as a label of its own and comes first. */
export function groupByLabel(labels: readonly (number | null)[]): (readonly number[])[] {
  const groups = Map.groupBy([...labels.keys()], (index) => labels[index] ?? -1);
  return [...groups].sort(([left], [right]) => left - right).map(([, group]) => group);
}

function expectEnough(examples: number, hospitals: number, minimum: number): void {
  expectPositiveInteger(hospitals, 'hospitals');
  expectPositiveInteger(minimum, 'minimum');
  if (hospitals * minimum <= examples) return;
  throw failureFor('too-many-hospitals', 'examplesTooFew', {
    examples: String(examples),
    hospitals,
    limit: Math.floor(examples / minimum),
  });
}

const ascending = (indices: readonly number[]): number[] => [...indices].sort((left, right) => left - right);
