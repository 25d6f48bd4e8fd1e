// Stores an edit of a dataset's table as its next version, in one transaction. The version shares its table with the one before it, so IDs,
// labels and predictions stay with their rows, and the permissions of the import also cover it.

import { Failure } from '../../../common/base/failure.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { AuditEvent } from '../../../common/schemas/datasets/audit-event.ts';
import { type DatasetCard, importedVersionOf, tableVersionOf } from '../../../common/schemas/datasets/dataset.ts';
import type { SignedCertificate } from '../../../common/schemas/datasets/records.ts';
import { rowsOf, creationAt } from '../card-facts.ts';
import { commitChange } from '../consent/commit-change.ts';
import type { RegisterRequest } from '../consent/register-request.ts';
import { storeItems } from '../consent/register-store.ts';
import { returnOf } from '../consent/removals.ts';
import { RowGate } from '../consent/row-gate.ts';
import { releaseValues, withholdValues } from '../consent/withheld-values.ts';
import { changeMark } from '../versions/earlier-imports.ts';
import type { Change } from '../history/changes.ts';
import type { Stores } from '../stores.ts';
import { cardToReview } from '../label-list.ts';
import { keepLabels, registerVersion } from '../labelled-versions.ts';
import { copyDescription } from '../labelling-descriptions.ts';
import { missedWords, redactorOf } from '../questions/missed-words.ts';
import { redactEntries } from '../redacted-entries.ts';
import { textKey } from '../same-letter.ts';
import { writeEditedContent } from '../table/edited-content.ts';
import { keepEarlierValue } from '../table/row-history.ts';
import { deletePrediction } from '../table/stored-predictions.ts';
import { valuesIn } from '../table/table-values.ts';
import type { TableEdit } from './table-edit.ts';

export type EditPlan = TableEdit & {
  /** The version that holds the dataset's table. */
  readonly card: DatasetCard;
  /** The dataset's `changeMark` when the plan was made. */
  readonly mark: string;
  readonly request: RegisterRequest;
  /** What a restore must not forget, apart from the request. */
  readonly lasting: Change;
  /** The rows that are used from the next version on, although they are removed from the earlier ones. */
  readonly returning: readonly number[];
};

type Occasion = Pick<AuditEvent, 'action' | 'role'> & {
  /** Empty if the edit comes from no file. */
  readonly fileName: string;
  readonly atMs: number;
  /** Runs in the transaction that completes the edit, with the version that then holds the table. */
  readonly onStored: (card: DatasetCard) => void;
  /** Runs as soon as the certificate exists, because storing the version may still fail. */
  readonly onCertified?: ((signed: SignedCertificate) => void) | undefined;
};

export const needsVersion = ({ changed, appended, returning }: TableEdit & Pick<EditPlan, 'returning'>): boolean =>
  changed.length + appended.length + returning.length > 0;

/** @throws Failure not-permitted. */
export function expectUnchanged(data: Stores, { card, mark }: Pick<EditPlan, 'card' | 'mark'>, atMs: number): void {
  cardToReview(data, card.dataset, atMs);
  if (changeMark(data, card.dataset) !== mark)
    throw failureFor('not-permitted', 'datasetChanged', { title: card.title });
}

/** Keeps what the changed rows had, and deletes the predictions for texts that have changed. */
function keepHistory({ vault }: Stores, { card, changed }: EditPlan, { fileName, atMs }: Occasion): void {
  for (const { before, after } of changed) {
    const hasOtherText = textKey(before) !== textKey(after);
    const values = after.outcome === before.outcome ? null : valuesIn(card, before.outcome, before.first);
    if (values !== null || hasOtherText)
      keepEarlierValue(vault, card, before, { values, by: null, untilMs: atMs, fileName: fileName || undefined });
    if (hasOtherText) deletePrediction(vault, card, before.row);
  }
}

/** Training reads the version with only the labelled rows, so that one must be the newest again. Its stored rows are reused. */
function labelledAfter(newest: DatasetCard, card: DatasetCard, { appended, changed }: EditPlan): DatasetCard | null {
  const { labelled } = newest;
  if (labelled === undefined) return null;
  const { version, createdAtMs, table, source } = card;
  // With another hash of the labels, they are saved again, with the changed rows.
  const sha256 = changed.length === 0 ? labelled.sha256 : card.contentSha256;
  return {
    ...newest,
    version: version + 1,
    ...creationAt(createdAtMs),
    table,
    source,
    addition: card.addition,
    labelled: { ...labelled, sha256, of: version, without: labelled.without + appended.length },
  };
}

async function storeVersion(data: Stores, plan: EditPlan, occasion: Occasion): Promise<void> {
  const { vault, datasets } = data;
  const { card: source, appended, changed } = plan;
  const { action, role, fileName, atMs } = occasion;
  const { dataset } = source;
  const version = datasets.nextVersion(dataset);
  const rows = { ...source.rows };
  for (const { part } of [...appended, ...changed.map(({ after }) => after)]) rows[part]++;
  for (const { before } of changed) rows[before.part]--;
  const edits = new Map(changed.map(({ before, after }) => [before.row, after]));
  const counts = { added: appended.length, changed: changed.length };
  const card: DatasetCard = {
    ...source,
    ...plan.described,
    ...(await writeEditedContent(vault.content, source, edits, appended)),
    version,
    ...creationAt(atMs),
    rows,
    source: { ...source.source, rows: source.source.rows + appended.length },
    table: tableVersionOf(source),
    addition: { of: importedVersionOf(source), version, fileName: fileName.slice(0, 300), ...counts },
  };
  await copyDescription(vault, source, card);
  const labelled = labelledAfter(datasets.version(dataset, null).card, card, plan);
  const marks = [...(await datasets.marks.of(card))];
  // An earlier removal can also match a text that a row gets back, or a new row in a position that a restore has freed.
  const edited = changed.flatMap(({ before, after }) => (textKey(before) === textKey(after) ? [] : before.row));
  const returned = returnOf(data, card, marks, [
    ...plan.returning,
    ...edited,
    ...appended.map((_, at) => rowsOf(source) + at),
  ]);
  const excluded = new RowGate(datasets.consent.register.with(returned), dataset, atMs).excludedRows(card, marks);
  const expectCurrent = (): void => expectUnchanged(data, plan, atMs);
  await registerVersion(data, card, { action, role, counts }, expectCurrent, () => {
    storeItems(vault, returned);
    // Withheld values may quote a redacted identifier too. Those of the excluded rows are withheld again below.
    releaseValues(vault, card, plan.redacted.length > 0 ? new Set() : excluded);
    keepHistory(data, plan, occasion);
    redactEntries(vault, card, plan.redacted, redactorOf(card, missedWords(vault, dataset)));
    occasion.onStored(card);
    if (labelled !== null) datasets.register(labelled, 'ready');
  });
  await withholdValues(data);
  if (labelled === null || changed.length + plan.returning.length === 0) return;
  await keepLabels(data, dataset, atMs).catch((error: unknown) => {
    // With too few labels left, there is nothing to train on until people have labelled more.
    if (!(error instanceof Failure && error.code === 'data-empty')) throw error;
  });
}

/**
 * Changes the register first, so that no letter stays in use after an interruption. Returns the certificate, if rows have left.
 * @throws Failure not-permitted if the dataset has changed since the plan; disk-full.
 */
export async function storeEdit(data: Stores, plan: EditPlan, occasion: Occasion) {
  const { card, request, lasting } = plan;
  const { atMs } = occasion;
  const check = (): void => expectUnchanged(data, plan, atMs);
  const version = data.datasets.nextVersion(card.dataset);
  const { signed } = await commitChange(data, request, { nowMs: () => atMs, more: lasting, check });
  if (signed !== null) occasion.onCertified?.(signed);
  if (data.datasets.nextVersion(card.dataset) !== version) check();
  if (needsVersion(plan)) await storeVersion(data, { ...plan, mark: changeMark(data, card.dataset) }, occasion);
  else data.vault.database.transaction(() => occasion.onStored(card));
  return signed;
}
