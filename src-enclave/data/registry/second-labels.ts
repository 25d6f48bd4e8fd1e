// Stores a second annotator's labels in the vault's database, and measures how well they agree with the first labels. Each row keeps the
// first label as it was when the sample was drawn, so resolving a disagreement never changes κ.

import { z } from 'zod';
import { type DatasetCard, type TableOwner, tableVersionOf } from '../../common/schemas/datasets/dataset.ts';
import { labelStateSchema } from '../../common/schemas/datasets/labelling.ts';
import { cohensKappa, type Agreement } from '../../common/schemas/results/kappa.ts';
import type { Vault } from '../../security/storage/vault.ts';
import { lineageOf } from './additions/table-lineage.ts';
import { storedLabelsSchema } from './given-labels.ts';
import { type Store, tableVersions } from './versions/earlier-imports.ts';

const secondSchema = z.object({
  row: z.int(),
  firstLabels: storedLabelsSchema,
  firstBy: z.string(),
  /** `open` until the second annotator has labelled or skipped the row. */
  state: labelStateSchema,
  labels: storedLabelsSchema,
  by: z.string(),
  /** True once the row's sample is finished. Its second label can then no longer change. */
  isFinal: z.number().transform((answer) => answer === 1),
  resolvedBy: z.string().nullable(),
});
type SecondLabel = z.infer<typeof secondSchema>;

type Drawn = Pick<SecondLabel, 'row' | 'firstLabels' | 'firstBy'> & { readonly person: string | null };

const ofVersion = 'where dataset = ? and version = ?';

/** The methods that write throw Failure disk-full. */
export class SecondLabels {
  readonly #database: Vault['database'];
  readonly #version: readonly [dataset: string, version: number];

  /** @param of The version that was imported for labelling. */
  constructor({ database }: Pick<Vault, 'database'>, of: TableOwner) {
    this.#database = database;
    this.#version = [of.dataset, tableVersionOf(of)];
  }

  /** Returns the rows of all samples, in the order in which they were drawn. */
  all(): SecondLabel[] {
    const sql = `select row, first_labels as firstLabels, first_labeller as firstBy, state, labels, labeller as "by",
      is_final as isFinal, resolved_by as resolvedBy from second_label ${ofVersion} order by place`;
    return this.#database.all(sql, this.#version, secondSchema);
  }

  /** Returns the rows of finished samples that have a label from both annotators. */
  compared(): SecondLabel[] {
    return this.all().filter(({ isFinal, state }) => isFinal && state === 'given');
  }

  addSample(rows: readonly Drawn[], by: string, atMs: number): void {
    const sql = `insert into second_label (dataset, version, row, first_labels, first_labeller, state, labels, labeller, is_final,
      person, at_ms) values (?, ?, ?, ?, ?, 'open', '[]', ?, 0, ?, ?)`;
    this.#database.transaction(() => {
      for (const { row, firstLabels, firstBy, person } of rows)
        this.#database.run(sql, [...this.#version, row, JSON.stringify(firstLabels), firstBy, by, person, atMs]);
    });
  }

  /** Stores the answer for a row of the unfinished sample. Returns false if the sample has no such row. */
  answer({ row, state, labels }: Pick<SecondLabel, 'row' | 'state' | 'labels'>, atMs: number): boolean {
    const sql = `update second_label set state = ?, labels = ?, at_ms = ? ${ofVersion} and row = ? and not is_final`;
    return this.#database.run(sql, [state, JSON.stringify(labels), atMs, ...this.#version, row]) > 0;
  }

  /** Drops the unanswered rows. The rows are in random order, so the answered ones are still a random sample. */
  finishSample(): void {
    this.#database.transaction(() => {
      this.#database.run(`delete from second_label ${ofVersion} and state = 'open'`, this.#version);
      this.#database.run(`update second_label set is_final = 1 ${ofVersion}`, this.#version);
    });
  }

  resolve(row: number, by: string): void {
    const sql = `update second_label set resolved_by = ? ${ofVersion} and row = ? and is_final`;
    this.#database.run(sql, [by, ...this.#version, row]);
  }
}

/**
 * Returns the agreement between the first and second annotators before any disagreement was resolved, or null if no sample is finished. In
 * a multi-label task, each set of labels is one category.
 * @param card The version that was imported for labelling, or any labelled version of it.
 */
export function datasetAgreement(store: Store, card: DatasetCard): Agreement | null {
  // A sign-off that redacts further identifiers moves the labels to a copy of the version.
  const holder = tableVersions(store, card.dataset).find((table) =>
    lineageOf(store, table).some(({ version }) => version === tableVersionOf(card)),
  );
  const compared = new SecondLabels(store.vault, holder ?? card).compared();
  return cohensKappa(compared.map(({ firstLabels, labels }) => [firstLabels.join(), labels.join()]));
}
