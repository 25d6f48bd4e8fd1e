// Stores the labels that users assign to a version's rows in the vault's encrypted database. Each label is on disk before its call returns.

import { z } from 'zod';
import { sha256OfJson } from '../../common/base/digest.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { type DatasetCard, type TableOwner, tableVersionOf } from '../../common/schemas/datasets/dataset.ts';
import { labelStateSchema } from '../../common/schemas/datasets/labelling.ts';
import type { Vault } from '../../security/storage/vault.ts';
import { outcomeOf } from '../../common/schemas/tasks/multi-label/index.ts';
import { type Task, hasLabelSets, supports } from '../../common/schemas/tasks/index.ts';

/** Decodes a stored list of labels, which are indices into the list of labels to choose from. */
export const storedLabelsSchema = z
  .string()
  .transform((list): unknown => JSON.parse(list))
  .pipe(z.array(z.int()));

const givenSchema = z.object({
  row: z.int(),
  state: labelStateSchema,
  labels: storedLabelsSchema,
  by: z.string(),
  isProposed: z.number().transform((answer) => answer === 1),
});
export type GivenLabel = z.infer<typeof givenSchema>;

export function outcomeOfLabels(task: Task, names: readonly string[], places: readonly number[]): string {
  const chosen = names.filter((_, place) => places.includes(place));
  return hasLabelSets(task) ? outcomeOf(chosen) : (chosen[0] ?? '');
}

export class GivenLabels {
  readonly #database: Vault['database'];
  readonly #version: readonly [dataset: string, version: number];
  readonly #where: string;
  readonly #keys: readonly (string | number)[];

  /** @param row Limits what is read to this row. */
  constructor({ database }: Pick<Vault, 'database'>, of: TableOwner, row?: number) {
    this.#database = database;
    this.#version = [of.dataset, tableVersionOf(of)];
    this.#where = `where dataset = ? and version = ?${row === undefined ? '' : ' and row = ?'}`;
    this.#keys = row === undefined ? this.#version : [...this.#version, row];
  }

  /** Returns the labels by row, in the order in which they were assigned. */
  all(): Map<number, GivenLabel> {
    const sql = `select row, state, labels, labeller as "by", is_proposed as isProposed from given_label
      ${this.#where} order by place`;
    return new Map(this.#database.all(sql, this.#keys, givenSchema).map((one) => [one.row, one]));
  }

  /**
   * Stores a row's label, replacing any earlier one.
   * @param person The person's keyed hash, by which a withdrawal finds the label.
   * @param outcome The values of a reviewed form, which has no other labels.
   * @throws Failure disk-full.
   */
  put(
    { row, state, labels, by, isProposed }: GivenLabel,
    person: string | null,
    atMs: number,
    outcome: string | null = null,
  ): void {
    this.#database.run(
      `insert or replace into given_label (dataset, version, row, state, labels, labeller, is_proposed, person, at_ms, outcome)
       values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)`,
      [...this.#version, row, state, JSON.stringify(labels), by, isProposed ? 1 : 0, person, atMs, outcome],
    );
  }

  /** Returns what people have entered in a version that came with values, in the form in which its rows store them. */
  outcomesIn({ task, labels: names, toLabel }: DatasetCard): Map<number, string> {
    if (!supports(task, 'labelling') || toLabel) return this.outcomes();
    return new Map([...this.all()].map(([row, { labels }]) => [row, outcomeOfLabels(task, names, labels)]));
  }

  /** Returns the entered forms, responses or spans, by row. */
  outcomes(): Map<number, string> {
    const sql = `select row, outcome from given_label ${this.#where} and outcome is not null`;
    const found = this.#database.all(sql, this.#keys, z.object({ row: z.int(), outcome: z.string() }));
    return new Map(found.map(({ row, outcome }) => [row, outcome]));
  }

  /** Changes a row's labels and attributes them to `by`. The row keeps its place in the labelling order. @throws Failure disk-full. */
  correct({ row, labels, by }: Pick<GivenLabel, 'row' | 'labels' | 'by'>, atMs: number): void {
    this.#database.run(
      `update given_label set corrected_from = coalesce(corrected_from, labeller), state = 'given', labels = ?, labeller = ?, at_ms = ?
       where dataset = ? and version = ? and row = ?`,
      [JSON.stringify(labels), by, atMs, ...this.#version, row],
    );
  }

  /** Returns the original annotator of each corrected row. */
  correctedFrom(): Map<number, string> {
    const sql = `select row, corrected_from as name from given_label ${this.#where} and corrected_from is not null`;
    const found = this.#database.all(sql, this.#keys, z.object({ row: z.int(), name: z.string() }));
    return new Map(found.map(({ row, name }) => [row, name]));
  }

  /** Returns a number that grows with every `put`. */
  revision(): number {
    const sql = 'select coalesce(max(place), 0) as place from given_label';
    return this.#database.one(sql, [], z.object({ place: z.int() }))?.place ?? 0;
  }

  /** Records that a reviewer has chosen or confirmed these labels. The version's labels may also come from its file. */
  putReviewed(
    { row, labels, by }: Pick<GivenLabel, 'row' | 'labels' | 'by'>,
    person: string | null,
    atMs: number,
  ): void {
    const values = [...this.#version, row, JSON.stringify(labels), by, person, atMs];
    this.#database.run('insert or replace into reviewed_label values (?, ?, ?, ?, ?, ?, ?)', values);
  }

  /** Returns who reviewed each row. */
  reviewers(): Map<number, string> {
    const sql = `select row, reviewer as "by" from reviewed_label ${this.#where}`;
    const found = this.#database.all(sql, this.#keys, givenSchema.pick({ row: true, by: true }));
    return new Map(found.map(({ row, by }) => [row, by]));
  }

  /** Returns the labels that a reviewer chose or confirmed, by row. */
  reviewed(): Map<number, readonly number[]> {
    const sql = `select row, labels from reviewed_label ${this.#where}`;
    const found = this.#database.all(sql, this.#keys, givenSchema.pick({ row: true, labels: true }));
    return new Map(found.map(({ row, labels }) => [row, labels]));
  }
}

/** Returns a hash of the assigned labels that covers each one's row and labeller. */
export function labelsSha256(given: ReadonlyMap<number, GivenLabel>, outcomes?: ReadonlyMap<number, string>): string {
  const all = [...given.values()].filter(({ state }) => state === 'given').toSorted((a, b) => a.row - b.row);
  return sha256OfJson(all.map(({ row, labels, by }) => [row, outcomes?.get(row) ?? labels, by]));
}

/** Returns true if labels have been assigned, changed or removed since the newest version was created. */
export function hasNewLabels(vault: Pick<Vault, 'database'>, newest: DatasetCard): boolean {
  const store = new GivenLabels(vault, newest);
  return (
    labelsSha256(store.all(), store.outcomes()) !==
    ((newest.labelled ?? newest.reviewed)?.sha256 ?? labelsSha256(new Map()))
  );
}

/**
 * Refuses another import under this name while labelling is under way. Labels that were only copied from an earlier import do not count:
 * they are older than the newest version.
 * @throws Failure option-invalid.
 */
export function expectLabelsKept(vault: Pick<Vault, 'database'>, newest: DatasetCard | undefined): void {
  if (!newest || !(newest.labelled ?? newest.toLabel ?? newest.form) || !hasNewLabels(vault, newest)) return;
  const sql = 'select row from given_label where dataset = ? and at_ms >= ? limit 1';
  if (vault.database.one(sql, [newest.dataset, newest.createdAtMs], givenSchema.pick({ row: true })) === null) return;
  throw failureFor('option-invalid', 'labelsUnsaved', { dataset: newest.dataset });
}
