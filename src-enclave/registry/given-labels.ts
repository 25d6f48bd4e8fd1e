// Stores the labels that users assign to a version's rows in the vault's encrypted database. Each label is on disk before its call returns.

import { z } from 'zod';
import { sha256OfJson } from '../base/digest.ts';
import { Failure } from '../base/failure.ts';
import type { DatasetCard } from '../protocol/datasets/dataset.ts';
import { labelStateSchema } from '../protocol/datasets/labelling.ts';
import type { Vault } from '../storage/vault.ts';

const givenSchema = z.object({
  row: z.int(),
  state: labelStateSchema,
  /** The labels, as indices into the list of labels to choose from. */
  labels: z.string().transform((list) => z.array(z.int()).parse(JSON.parse(list))),
  by: z.string(),
  isProposed: z.number().transform((answer) => answer === 1),
});
export type GivenLabel = z.infer<typeof givenSchema>;

export class GivenLabels {
  readonly #database: Vault['database'];
  readonly #version: readonly [dataset: string, version: number];

  constructor({ database }: Pick<Vault, 'database'>, of: { readonly dataset: string; readonly version: number }) {
    this.#database = database;
    this.#version = [of.dataset, of.version];
  }

  /** Returns the labels by row, in the order in which they were assigned. */
  all(): Map<number, GivenLabel> {
    const sql = `select row, state, labels, labeller as "by", is_proposed as isProposed from given_label
      where dataset = ? and version = ? order by place`;
    return new Map(this.#database.all(sql, this.#version, givenSchema).map((one) => [one.row, one]));
  }

  /**
   * Stores a row's label, replacing any earlier one.
   * @param person The person's keyed hash, by which a withdrawal finds the label.
   * @throws Failure disk-full.
   */
  put({ row, state, labels, by, isProposed }: GivenLabel, person: string | null, atMs: number): void {
    this.#database.run(
      `insert or replace into given_label (dataset, version, row, state, labels, labeller, is_proposed, person, at_ms)
       values (?, ?, ?, ?, ?, ?, ?, ?, ?)`,
      [...this.#version, row, state, JSON.stringify(labels), by, isProposed ? 1 : 0, person, atMs],
    );
  }
}

/** Deletes the labels of everyone on an exclusion list that applies to their dataset. */
export function eraseWithdrawnLabels({ database }: Pick<Vault, 'database'>): void {
  database.run(`delete from given_label where exists
    (select 1 from opt_out where opt_out.person = given_label.person and opt_out.dataset in ('', given_label.dataset))`);
}

/** Returns a hash of the assigned labels that covers each one's row and labeller. */
export function labelsSha256(given: ReadonlyMap<number, GivenLabel>): string {
  const all = [...given.values()].filter(({ state }) => state === 'given').toSorted((a, b) => a.row - b.row);
  return sha256OfJson(all.map(({ row, labels, by }) => [row, labels, by]));
}

/** Returns true if labels have been assigned, changed or removed since the newest version was created. */
export function hasNewLabels(vault: Pick<Vault, 'database'>, newest: DatasetCard): boolean {
  const { dataset, version, labelled, toLabel } = newest;
  if (labelled === undefined && toLabel === undefined) return false;
  const given = new GivenLabels(vault, { dataset, version: labelled?.of ?? version }).all();
  return labelsSha256(given) !== (labelled?.sha256 ?? labelsSha256(new Map()));
}

/**
 * Checks that no labels would be lost if another import reused this name, because labels belong to the rows that they were assigned to.
 * @throws Failure option-invalid.
 */
export function expectLabelsKept(vault: Pick<Vault, 'database'>, newest: DatasetCard | undefined): void {
  if (newest === undefined || !hasNewLabels(vault, newest)) return;
  throw new Failure(
    'option-invalid',
    `${newest.dataset} has labels that have not been saved to a dataset version yet. Finish labelling first, or choose another name for this import.`,
  );
}
