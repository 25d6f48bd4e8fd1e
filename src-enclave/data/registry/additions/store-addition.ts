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
import type { AdditionPlan } from './plan-addition.ts';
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

function storeIds({ vault }: HospitalData, { card, unnamed }: AdditionPlan): void {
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

/**
 * Returns the dataset's newest card, and the certificate if stored rows have left. A plan without new or changed rows makes no version.
 * @param replacesTexts The user's answer if the summary needs confirmation.
 * @throws Failure data-invalid without a confirmation; not-permitted if the dataset has changed since the plan; disk-full.
 */
export async function commitAddition(data: HospitalData, plan: AdditionPlan, atMs: number, replacesTexts = false) {
  const { summary, fileId: id } = plan;
  const { fileName, added, changed, retracted = 0 } = summary;
  expectUnchanged(data, plan, atMs);
  expectConfirmedReading(summary.consent);
  expectConfirmed(summary, replacesTexts);
  const onStored = (card: DatasetCard): void => {
    const file = { id, fileName, atMs, version: card.version, added, changed, retracted };
    storeIds(data, plan);
    keepNotConsent(data.vault, plan.card, plan.notConsent);
    noteUnstored(data.vault, card, plan.unstored);
    if (summary.hasEffect) recordFile(data.vault, card.dataset, file, plan.contributions);
  };
  const signed = await storeEdit(data, plan, {
    action: 'dataset.imported',
    role: 'researcher',
    fileName,
    atMs,
    onStored,
  });
  return { card: data.datasets.version(plan.card.dataset, null).card, signed };
}

/** Does the same, and returns only the card. */
export const storeAddition = async (...given: Parameters<typeof commitAddition>): Promise<DatasetCard> =>
  (await commitAddition(...given)).card;
