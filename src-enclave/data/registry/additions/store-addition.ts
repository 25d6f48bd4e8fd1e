// Stores a planned addition: what it asks of the register, the dataset's next version, and the record of the file.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { AdditionSummary } from '../../../common/schemas/datasets/additions.ts';
import { isSignedOff, type DatasetCard } from '../../../common/schemas/datasets/dataset.ts';
import type { SignedCertificate } from '../../../common/schemas/datasets/records.ts';
import type { LetterStates } from './letter-states.ts';
import type { RowValue } from '../../import/build-content.ts';
import { noteUnstored } from '../consent/unstored-patients.ts';
import type { HospitalData } from '../hospital-data.ts';
import { putRowValues } from '../row-values.ts';
import { applyMerges } from './apply-merges.ts';
import { recordFile } from './dataset-files.ts';
import { expectConfirmedReading } from '../consent-sources/addition-consent.ts';
import { keepNotConsent } from './import-choices.ts';
import { changeMark } from '../versions/earlier-imports.ts';
import type { AdditionPlan, QuestionPlan } from './plan-addition.ts';
import { expectUnchanged, storeEdit } from './store-edit.ts';

type OnCertified = (signed: SignedCertificate) => void;

const maxListedRows = 20;

function expectConfirmed(summary: AdditionSummary, replacesTexts: boolean): void {
  const { needsConfirmation, changedTexts, otherPatients, mergedPatients, similarLetters } = summary;
  if (similarLetters?.isOpen) {
    const { letters } = similarLetters;
    const rows = letters.slice(0, maxListedRows).map(({ row }) => String(row));
    throw failureFor('data-invalid', 'addSimilarLetters', {
      rows: letters.length > maxListedRows ? [...rows, '…'] : rows,
    });
  }
  if (needsConfirmation && !replacesTexts) throw failureFor('data-invalid', 'addOtherTexts', { rows: changedTexts });
  if (!otherPatients?.isOpen) return;
  const row = String(otherPatients.firstRow);
  if (otherPatients.hasCopies) throw failureFor('data-invalid', 'addCopiedLetters', { row });
  const isMisfiled = otherPatients.misfiled > 0 && (otherPatients.mergeable === 0 || mergedPatients !== 0);
  throw failureFor('data-invalid', isMisfiled ? 'addMisfiled' : 'addMergeOrMove', { row });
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

async function storeForQuestion(data: HospitalData, plan: QuestionPlan, atMs: number, onCertified?: OnCertified) {
  const { summary, fileId: id } = plan;
  const { fileName, added, changed, retracted = 0 } = summary;
  const onStored = (card: DatasetCard): void => {
    const file = { id, fileName, atMs, version: card.version, added, changed, retracted };
    storeIds(data, plan);
    keepNotConsent(data.vault, plan.card, plan.notConsent);
    noteUnstored(data.vault, card, plan.unstored);
    if (summary.hasEffect) recordFile(data.vault, card.dataset, file, plan.contributions);
  };
  // This is logged together with the certificate, so that a repetition can name it after an interruption.
  const certified: LetterStates = {
    dataset: plan.card.dataset,
    file: id,
    kind: 'certificate',
    resources: [[atMs, atMs]],
  };
  const lasting = plan.isWithdrawal
    ? { ...plan.lasting, letters: [...(plan.lasting.letters ?? []), certified] }
    : plan.lasting;
  return await storeEdit(
    data,
    { ...plan, lasting },
    {
      action: 'dataset.imported',
      role: isSignedOff(plan.card) ? 'steward' : 'researcher',
      fileName,
      atMs,
      onStored,
      onCertified,
    },
  );
}

/**
 * Returns the dataset's newest card, and the first certificate if stored rows have left. A plan without new or changed rows makes no version.
 * After an interruption, adding the file again serves the remaining questions.
 * @param replacesTexts The user's answer if the summary needs confirmation.
 * @throws Failure data-invalid without a confirmation; not-permitted if a dataset has changed since the plan; disk-full.
 */
export async function commitAddition(
  data: HospitalData,
  plan: AdditionPlan,
  atMs: number,
  replacesTexts = false,
  onCertified?: OnCertified,
) {
  for (const one of [plan, ...plan.others]) {
    expectUnchanged(data, one, atMs);
    expectConfirmedReading(one.summary.consent);
    expectConfirmed(one.summary, replacesTexts);
  }
  const signed = await storeForQuestion(data, plan, atMs, onCertified);
  // The file's decisions are in the register by now, which the other plans have already taken into account.
  for (const other of plan.others)
    await storeForQuestion(data, { ...other, mark: changeMark(data, other.card.dataset) }, atMs, onCertified);
  await applyMerges(data, atMs);
  return { card: data.datasets.version(plan.card.dataset, null).card, signed };
}
