// Fills a dataset's table with a model's predictions. The test rows that have a value come first, to measure which of the model's confident
// predictions can go without a review. The rows without a value follow, and are stored chunk by chunk, so that a stopped job resumes.

import { sha256OfJson } from '../../../common/base/digest.ts';
import { throwIfCancelled } from '../../../common/base/failure.ts';
import type { RowValue } from '../../../data/import/build-content.ts';
import type { PredictedValue, TableModel } from '../../../common/schemas/datasets/dataset-table.ts';
import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import { intervalOf } from '../../../common/schemas/results/confidence-intervals.ts';
import { choicesOf, type FieldValue } from '../../../common/schemas/tasks/fields/form.ts';
import { specOf } from '../../../common/schemas/tasks/index.ts';
import { putRowValues } from '../../../data/registry/row-values.ts';
import type { DatasetTable, JoinedRow } from '../../../data/registry/table/dataset-table.ts';
import {
  setTableModel,
  tableModelOf,
  type PredictionDetails,
} from '../../../data/registry/table/stored-predictions.ts';
import { createPace, piecesOf, type Watching } from '../predict/predict-file.ts';
import type { Guess, RowPredictor } from './row-predictor.ts';
import type { IsUnseen } from '../../../data/registry/table/unseen-rows.ts';
import { isExact, isRight } from '../../../data/registry/table/table-values.ts';

/** The accuracy that the lower end of the 95% confidence interval must reach. This takes 35 test rows without an error. */
const minAccuracy = 0.9;

type Guessed = Pick<JoinedRow, 'row' | 'human'> & {
  readonly person: string | null;
  readonly stored: string | null;
  /** Null if the model cannot read the row. */
  readonly guesses: readonly Guess[] | null;
  readonly details: PredictionDetails;
};

const rowValue = ({ row, person, stored }: Guessed, value: unknown): RowValue => [
  row,
  JSON.stringify(value),
  person,
  stored,
];

/** Each label, option and "not stated" is measured by itself, so that a common value cannot vouch for a rare one. */
function groupOf({ form, task }: DatasetCard, at: number, value: FieldValue): string {
  const field = form?.fields[at];
  const isChoice = field === undefined ? specOf(task).target.kind === 'class' : choicesOf(field) !== null;
  return JSON.stringify([at, isChoice ? value : value === null || value === '']);
}

/** Counts the rows that were predicted exactly, and finds the groups of values whose confident predictions are reliable. */
function measure(card: DatasetCard, tested: readonly Guessed[]) {
  const groups = new Map<string, { right: number; examples: number }>();
  let rightRows = 0;
  for (const { human, guesses } of tested) {
    if (guesses === null) continue;

    for (const [at, { value, isConfident }] of guesses.entries()) {
      const group = groupOf(card, at, value);
      const { right = 0, examples = 0 } = groups.get(group) ?? {};
      if (isConfident)
        groups.set(group, {
          right: right + Number(isRight(card, at, human?.[at] ?? null, value)),
          examples: examples + 1,
        });
    }
    rightRows += Number(isExact(card, human, guesses));
  }
  const reliable = [...groups].filter(
    ([, { right, examples }]) => intervalOf({ share: right / examples, examples }).low >= minAccuracy,
  );
  return { right: rightRows, reliable: new Set(reliable.map(([group]) => group).toSorted()) };
}

export const isScored = ({ part, human, source }: JoinedRow, isUnseen: IsUnseen): boolean =>
  part === 'test' && human !== null && isUnseen(source);

async function predictedValues(table: DatasetTable): Promise<ReadonlyMap<number, string>> {
  const values = new Map<number, string>();
  for await (const { row, predicted } of table.rows())
    if (predicted !== null) values.set(row, JSON.stringify(predicted.map(({ value }) => value)));
  return values;
}

export async function* casesOf(table: DatasetTable, isWanted: (row: JoinedRow) => boolean) {
  for await (const one of table.rows())
    if (isWanted(one)) yield { ...one, text: one.source.first, pair: one.source.second };
}

/**
 * Makes this the model in use. `isUnseen` must reject the test rows whose patient or text it was trained on.
 * @returns The numbers of this model's earlier predictions that have changed, and of newly predicted rows in another language.
 * @throws Failure cancelled, not-permitted, dataset-damaged, disk-full.
 */
export async function predictTable(
  table: DatasetTable,
  predictor: RowPredictor,
  { id, from, isTestRun, number }: Pick<TableModel, 'id' | 'from' | 'isTestRun' | 'number'>,
  { signal, onProgress, isUnseen }: Watching & { readonly isUnseen: IsUnseen },
): Promise<{ readonly changed: number; readonly otherLanguage: number }> {
  const [{ card }, { vault }] = [table, table.data];
  const isTested = (row: JoinedRow): boolean => isScored(row, isUnseen);
  const isOpen = ({ human, predicted }: JoinedRow): boolean => human === null && predicted === null;
  const count = async (isWanted: (row: JoinedRow) => boolean): Promise<number> => {
    let rows = 0;
    for await (const row of table.rows()) rows += Number(isWanted(row));
    return rows;
  };
  const of = await count((row) => row.human === null || isTested(row));
  async function* guessed(isWanted: (row: JoinedRow) => boolean, before: number): AsyncGenerator<readonly Guessed[]> {
    const secondsLeft = createPace({ rows: of, characters: 0 });
    let done = before;
    onProgress({ done, of, secondsLeft: null });
    for await (const piece of piecesOf(casesOf(table, isWanted), predictor.chunkRows)) {
      throwIfCancelled(signal);
      const details: PredictionDetails[] = [];
      const all = await predictor.predict(piece, signal, (one) => details.push(one));
      table.expectCurrent();
      yield piece.map(({ row, human, source: { person, stored = null } }, at) => ({
        row,
        human,
        person,
        stored,
        guesses: all[at] ?? null,
        details: details[at] ?? { notes: [] },
      }));
      done += piece.length;
      onProgress({ done, of, secondsLeft: secondsLeft(done) });
    }
  }
  const tested: Guessed[] = [];
  for await (const piece of guessed(isTested, 0)) tested.push(...piece);
  const { right, reliable } = measure(card, tested);
  const toValue = ({ value, confidence, probability, isConfident }: Guess, at: number): PredictedValue => ({
    value,
    confidence: confidence ?? null,
    probability,
    isReliable: isConfident && reliable.has(groupOf(card, at, value)),
  });
  const store = (piece: readonly Guessed[]): void =>
    vault.database.transaction(() => {
      const predictions = piece.flatMap((one) => (one.guesses ? [rowValue(one, one.guesses.map(toValue))] : []));
      const details = piece.map((one) => rowValue(one, one.details));
      putRowValues(vault, 'row_prediction', card, predictions);
      putRowValues(vault, 'row_detail', card, details);
    });
  table.expectCurrent();
  const { identity, labels, threshold } = predictor;
  const answered = tested.filter(({ guesses }) => guesses !== null);
  const measured = { tested: answered.length, right, hasReliable: reliable.size > 0 };
  // The labels give the order of the probabilities, so predictions that were stored without them are made again.
  const fingerprint = sha256OfJson([id, identity, [...reliable], labels ?? []]);
  const setModel = (renewal: TableModel['renewal']): void => {
    const model = { id, from, isTestRun, number, ...measured, threshold, renewal };
    setTableModel(vault, card.dataset, model, fingerprint, labels);
  };
  const stored = tableModelOf(vault, card.dataset);
  const own = stored?.model.id === id && stored.model.from === from ? stored : null;
  const replaced = own !== null && own.fingerprint !== fingerprint ? await predictedValues(table) : null;
  table.expectCurrent();
  const atMs = table.nowMs();
  setModel(replaced === null ? own?.model.renewal : { atMs });
  store(tested);
  let otherLanguage = 0;
  for await (const piece of guessed(isOpen, Math.max(0, of - (await count(isOpen))))) {
    store(piece);
    otherLanguage += piece.filter(({ details }) => details.notes.includes('language')).length;
  }
  if (replaced === null) return { changed: 0, otherLanguage };
  const current = await predictedValues(table);
  const changed = [...replaced].filter(([row, values]) => (current.get(row) ?? values) !== values).length;
  setModel(changed === 0 ? own?.model.renewal : { atMs, changed });
  return { changed, otherLanguage };
}
