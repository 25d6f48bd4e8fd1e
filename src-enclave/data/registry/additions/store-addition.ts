// Stores a planned addition: what it asks of the register, the dataset's next version, and the record of the file.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { type AdditionSummary, awaitsPatientAnswer } from '../../../common/schemas/datasets/additions.ts';
import type { DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import type { RowValue } from '../../import/build-content.ts';
import { noteUnstored } from '../consent/unstored-patients.ts';
import type { HospitalData } from '../hospital-data.ts';
import { putRowValues } from '../row-values.ts';
import { recordFile } from './dataset-files.ts';
import { expectConfirmedReading } from '../consent-sources/addition-consent.ts';
import { keepNotConsent } from './import-choices.ts';
import { changeMark } from '../earlier/earlier-imports.ts';
import type { AdditionPlan, QuestionPlan } from './plan-addition.ts';
import { expectUnchanged, storeEdit } from './store-edit.ts';

function expectConfirmed(summary: AdditionSummary, replacesTexts: boolean): void {
  const { needsConfirmation, changedTexts, otherPatients, mergedPatients } = summary;
  if (needsConfirmation && !replacesTexts) throw failureFor('data-invalid', 'addOtherTexts', { rows: changedTexts });
  if (otherPatients === undefined || !awaitsPatientAnswer(summary)) return;
  const isMisfiled = otherPatients.misfiled > 0 && (otherPatients.mergeable === 0 || mergedPatients !== 0);
  throw failureFor('data-invalid', isMisfiled ? 'addMisfiled' : 'addMergeOrMove', {
    row: String(otherPatients.firstRow),
  });
}

function storeIds({ vault }: HospitalData, { card, unnamed }: QuestionPlan): void {
  for (const key of ['id', 'place'] as const) {
    const values = [...unnamed].flatMap(
      ([
        row,
        {
          [key]: value,
          row: { person, stored = null },
        },
      ]): RowValue[] => (value === undefined ? [] : [[row, value, person, stored]]),
    );
    putRowValues(vault, `row_${key}`, card, values);
  }
}

async function storeForQuestion(data: HospitalData, plan: QuestionPlan, atMs: number) {
  const { summary, fileId: id } = plan;
  const { fileName, added, changed, retracted = 0 } = summary;
  const onStored = (card: DatasetCard): void => {
    const file = { id, fileName, atMs, version: card.version, added, changed, retracted };
    storeIds(data, plan);
    keepNotConsent(data.vault, plan.card, plan.notConsent);
    noteUnstored(data.vault, card, plan.unstored);
    if (summary.hasEffect) recordFile(data.vault, card.dataset, file, plan.contributions);
  };
  return await storeEdit(data, plan, {
    action: 'dataset.imported',
    role: 'researcher',
    fileName,
    atMs,
    onStored,
  });
}

/**
 * Returns the dataset's newest card, and the certificate if stored rows have left. A plan without new or changed rows makes no version.
 * After an interruption, adding the file again serves the remaining questions.
 * @param replacesTexts The user's answer if the summary needs confirmation.
 * @throws Failure data-invalid without a confirmation; not-permitted if a dataset has changed since the plan; disk-full.
 */
export async function commitAddition(data: HospitalData, plan: AdditionPlan, atMs: number, replacesTexts = false) {
  for (const one of [plan, ...plan.others]) {
    expectUnchanged(data, one, atMs);
    expectConfirmedReading(one.summary.consent);
    expectConfirmed(one.summary, replacesTexts);
  }
  const signed = await storeForQuestion(data, plan, atMs);
  // The file's decisions are in the register by now, which the other plans have already taken into account.
  for (const other of plan.others)
    await storeForQuestion(data, { ...other, mark: changeMark(data, other.card.dataset) }, atMs);
  return { card: data.datasets.version(plan.card.dataset, null).card, signed };
}

/** Does the same, and returns only the card. */
export const storeAddition = async (...given: Parameters<typeof commitAddition>): Promise<DatasetCard> =>
  (await commitAddition(...given)).card;
