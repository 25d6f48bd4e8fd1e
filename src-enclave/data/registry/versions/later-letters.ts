// Compares a new import of a dataset with what the files that were added since its last import have brought. The new version replaces all
// rows, so an old file would drop those letters and undo their corrections.

import type { DatasetCard, DatasetRow } from '../../../common/schemas/datasets/dataset.ts';
import type { SplitFacts } from '../../../common/schemas/datasets/import-facts.ts';
import { expectDefined } from '../../../common/base/expect.ts';
import { supports } from '../../../common/schemas/tasks/index.ts';
import { RowStore } from '../../../security/storage/row-store.ts';
import { filesOf } from '../additions/dataset-files.ts';
import { noRevisions } from '../additions/export-revisions.ts';
import { LetterVersions } from '../additions/letter-versions.ts';
import { MergedPatients } from '../additions/merged-patients.ts';
import { FileReplay } from '../additions/replay-files.ts';
import { ancestorsOf } from '../additions/table-lineage.ts';
import type { Registry } from '../affected-runs.ts';
import type { RowPatient } from '../consent/register-request.ts';
import { enteredLabels } from '../consent/withheld-values.ts';
import type { Draft } from '../import-draft.ts';
import { textMark } from '../row-marks.ts';
import { rowValues } from '../row-values.ts';
import { isRedactionOf, textKey, type Texts } from '../same-letter.ts';
import { patientColumnOf, tableVersions } from './earlier-imports.ts';

type Store = Pick<Registry, 'vault' | 'datasets'>;
type NewRow = Pick<DatasetRow, 'first' | 'second' | 'outcome' | 'person' | 'stored'>;

/** Returns the name of the last added file that had each row, and whether any of them gave its value. */
async function addedRows(store: Store, card: DatasetCard) {
  const added = new Map<number, { fileName: string; hasValue: boolean }>();
  const files = filesOf(store, card).filter(({ number, state }) => number > 1 && state === 'in-use');
  const replay = new FileReplay(store, card, files.length === 0 ? [] : await ancestorsOf(store, card));
  for (const file of files)
    for (const [row, { gives }] of await replay.contributionsOf(file))
      if (gives === 'value' || gives === 'text')
        added.set(row, { fileName: file.fileName, hasValue: gives === 'value' || added.get(row)?.hasValue === true });
  return added;
}

/**
 * Returns null if no file was added. Otherwise, pass every row of the import to `see`, and then call `lost`.
 * @param unstored The patients whom the import leaves out for want of consent. Their letters are not lost by mistake.
 * @throws Failure dataset-damaged, dataset-missing.
 */
export async function laterLetters(store: Store, draft: Draft, unstored: readonly RowPatient[], nowMs: number) {
  const { dataset, task } = expectDefined(draft.answers.task, 'task');
  const { columns } = expectDefined(draft.answers.fields, 'fields');
  const [card] = tableVersions(store, dataset);
  const added = card && (await addedRows(store, card));
  if (card === undefined || !added?.size) return null;
  const revisions = draft.revisions ?? noRevisions();
  const versions = new LetterVersions(store, dataset, '').addRetractions(revisions, nowMs);
  for (const row of (await versions.retractedIn(card)).rows) added.delete(row);
  const patients = new MergedPatients(store, dataset).link(revisions.links);
  const refusers = new Set(unstored.map((patient) => patients.keyOf(patient)));
  const comparesPatients = columns[patientColumnOf(card) ?? ''] === 'person';
  const comparesValues =
    card.task === task && card.columns.every(({ name, use }) => (use === 'answer') === (columns[name] === 'answer'));
  const entered = enteredLabels(store.vault, card);
  const ids = rowValues(store.vault, 'row_id', card);
  const texts = new RowStore<NewRow & { row: number }>(['first', 'second']);
  const letters: (NewRow & { row: number })[] = [];
  for await (const letter of store.datasets.rows(card))
    if (added.has(letter.row) && !refusers.has(patients.keyOf(letter))) letters.push(texts.keep(letter));
  const byText = Map.groupBy(letters, textMark);
  const byId = Map.groupBy(letters, ({ row }) => ids.get(row));
  const byPatient = Map.groupBy(letters, (letter) => patients.keyOf(letter));
  const open = new Map(letters.map(({ row }): [number, 'missing' | 'changed'] => [row, 'missing']));
  return {
    see: (redacted: NewRow, original: Texts & { readonly id?: string | undefined }): void => {
      const withId = (original.id !== undefined && byId.get(original.id)) || [];
      const ofPatient = (redacted.person !== null && byPatient.get(patients.keyOf(redacted))) || [];
      for (const letter of [...(byText.get(textMark(redacted)) ?? []), ...withId, ...ofPatient]) {
        if (!open.has(letter.row)) continue;
        const isEqual = textKey(letter) === textKey(redacted);
        const hasText = isEqual || isRedactionOf(textKey(letter), textKey(original));
        // What a person entered is copied to the new version. A value that quotes the text depends on its redaction.
        const needsValue =
          comparesValues &&
          added.get(letter.row)?.hasValue === true &&
          !entered.has(letter.row) &&
          (isEqual || supports(task, 'labelling'));
        const hasValue = !needsValue || letter.outcome === redacted.outcome;
        if (hasText && hasValue && (!comparesPatients || patients.areSame(letter, redacted))) open.delete(letter.row);
        else if (hasText || withId.includes(letter)) open.set(letter.row, 'changed');
      }
    },
    lost(): SplitFacts['laterLetters'] {
      const changed = [...open.values()].filter((state) => state === 'changed').length;
      const files = new Set([...open.keys()].flatMap((row) => added.get(row)?.fileName ?? []));
      return open.size === 0 ? undefined : { missing: open.size - changed, changed, files: [...files] };
    },
  };
}
