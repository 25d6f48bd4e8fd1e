// Saves the rows behind a test result (`--predictions`), so that a statistician can recompute and extend its figures. The file holds no
// text. For a registered dataset it is an export of predictions, which needs that permission and is logged.

import { expectDefined } from '../../../common/base/expect.ts';
import { expectCombination } from '../../../common/options/combinations/refusals.ts';
import type { RunEvent } from '../../../common/schemas/results/run-events.ts';
import type { RowOrigin, RowOrigins } from '../../../data/registry/table/row-origins.ts';
import type { Parts } from '../../../data/rows/split.ts';
import { classOf, labelsOf } from '../../../ml/model/objectives/objective.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import type { Judgement } from '../../../ml/training/evaluation/evaluation.ts';
import { plural } from '../../../reports/format.ts';
import type { Cell } from '../predict/table-formats.ts';
import { programFormatOf, saveWholeTable, writeLines } from '../predict/whole-table.ts';
import type { ChosenData } from '../run-data.ts';

/** The tested texts, with the predictions from which their metrics were computed. */
export type TestedRows = Pick<Judgement, 'said' | 'labelSets' | 'probabilities'> & {
  readonly texts: readonly EncodedText[];
  /** Each text's fold, counted from 1. Present after a cross-validation. */
  readonly folds?: readonly number[];
};

/** `position` orders the rows as the data does. `origin` is undefined if it is not certain. */
type Known = { readonly position: number; readonly origin: RowOrigin | undefined };

type Plan = Pick<ChosenData, 'registered'> &
  Pick<RowOrigins, 'idNote'> & {
    readonly path: string;
    readonly labels: readonly string[];
    readonly known: ReadonlyMap<EncodedText, Known>;
  };

/** Returns the headings of the true and predicted labels, and a function that returns their cells for a row. */
function labelColumns(labels: readonly string[], { texts, said, labelSets }: TestedRows) {
  const textAt = (at: number): EncodedText => expectDefined(texts[at], 'text');
  if (labelSets === undefined) {
    const nameOf = (label: unknown): string => expectDefined(labels[Number(label)], 'label');
    return { heads: ['true label', 'label'], cellsAt: (at: number) => [classOf(textAt(at)), said[at]].map(nameOf) };
  }
  const indicators = (chosen: ReadonlySet<number>): number[] => labels.map((_, label) => Number(chosen.has(label)));
  return {
    heads: ['true', 'predicted'].flatMap((kind) => labels.map((label) => `${kind}(${label})`)),
    cellsAt: (at: number) =>
      [new Set(labelsOf(textAt(at))), expectDefined(labelSets[at], 'labels')].flatMap(indicators),
  };
}

export class HeldOutFile {
  readonly #plan: Plan;

  private constructor(plan: Plan) {
    this.#plan = plan;
  }

  /**
   * Checks that the rows may be exported, and finds their IDs. Returns null without a path.
   * @param texts The encoded examples of the dataset, in the same order.
   * @throws Failure option-invalid, not-permitted.
   */
  static async plan(
    path: string | null,
    { dataset, registered }: ChosenData,
    texts: Parts<readonly EncodedText[]>,
  ): Promise<HeldOutFile | null> {
    if (path === null) return null;
    // The task of a resumed run is not known when its flags are checked.
    expectCombination({ command: 'train', task: dataset.task, predictions: path });
    const stored = await registered?.rowOrigins();
    const known = new Map<EncodedText, Known>();
    for (const part of ['train', 'validation', 'test'] as const)
      for (const [at, { row, id = null }] of dataset.examples[part].entries()) {
        const origin = stored ? stored.byPosition.get(row) : { file: dataset.name, row: row + 1, id };
        known.set(expectDefined(texts[part][at], 'text'), { position: row, origin });
      }
    return new HeldOutFile({ path, registered, labels: dataset.labels, known, idNote: stored?.idNote ?? null });
  }

  #knownOf(text: EncodedText): Known {
    return expectDefined(this.#plan.known.get(text), 'row');
  }

  *#lines(rows: TestedRows): Generator<readonly Cell[]> {
    const { labels } = this.#plan;
    const { heads, cellsAt } = labelColumns(labels, rows);
    yield ['file', 'row', 'id', 'patient', 'fold', ...heads, ...labels.map((label) => `p(${label})`)];
    // Patients are numbered, because a stored patient ID is a keyed hash that must not leave.
    const patients = new Map<string, number>();
    const inOrder = rows.texts
      .map((text, at) => ({ ...this.#knownOf(text), at, person: text.person }))
      .sort((a, b) => a.position - b.position);
    for (const { origin, at, person } of inOrder) {
      if (person && !patients.has(person)) patients.set(person, patients.size + 1);
      const names = [origin?.file, origin?.row, origin?.id, patients.get(person ?? ''), rows.folds?.[at]];
      const probabilities = expectDefined(rows.probabilities[at], 'probabilities');
      yield [...names.map((cell) => cell ?? ''), ...cellsAt(at), ...probabilities];
    }
  }

  /** Writes the file, and yields the messages about it, which are not part of a run's result. @throws Failure not-permitted, run-exists. */
  async *save(rows: TestedRows): AsyncGenerator<RunEvent, void, void> {
    const { path, registered, idNote } = this.#plan;
    const [format, count] = [programFormatOf(path), rows.texts.length];
    await saveWholeTable({ path, overwrites: false }, async (working) => {
      const file = await writeLines(working, format, this.#lines(rows));
      await registered?.logPredictionExport(count, format);
      return { file };
    });
    const unknown = rows.texts.filter((text) => this.#knownOf(text).origin === undefined).length;
    const sentences = [
      `The predictions for ${plural(count, 'row', 'rows')} were saved to ${path}. The file is patient data and is not encrypted.`,
      ...(unknown > 0 ? [`Rows without an ID, because the dataset has identical ones: ${unknown}.`] : []),
    ];
    yield { kind: 'status', message: sentences.join(' ') };
    if (idNote === null) return;
    const { message, ...note } = idNote;
    yield { kind: 'warning', code: 'data-note', message, note };
  }
}
