// Words the summary of adding a file to a dataset or removing one, for the terminal and the app.

import { letterPlaceSentences } from './consent-reading-messages.ts';
import type { AdditionSummary, FileRemoval } from '../schemas/datasets/additions.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { renderMessage, sentence } from './sentence.ts';
import { renderNote } from './note-messages.ts';

const leftOutReasons = [
  'withdrawn',
  'retracted',
  'erased',
  'older',
  'repeated',
  'identifiers',
  'unreadable',
  'withoutText',
  'outsideLimits',
] as const;
const maxListedLabels = 20;

/** Returns the remarks that follow the numbers of new, changed and unchanged rows. */
export function sayAddition(summary: AdditionSummary, language: ResultLanguage): readonly string[] {
  const { matchedBy: column, changedTexts, keptValues, leftOut, newColumns, absentColumns } = summary;
  const { withoutValue = 0, withoutPatient = 0, likeWithdrawn = 0, newLabels = [] } = summary;
  const {
    retracted = 0,
    uncheckedRetractions = 0,
    mergedPatients = 0,
    movedLetters = 0,
    otherPatients,
    runs = [],
    earlierCertificates: certificates = [],
  } = summary;
  const labels = newLabels.length > maxListedLabels ? [...newLabels.slice(0, maxListedLabels), '…'] : newLabels;
  const remarks = [
    column === null ? sentence('additions.byText') : sentence('additions.byId', { column }),
    ...(summary.otherQuestions ?? []).map(({ title, rows }) =>
      rows
        ? sentence('additions.otherQuestion', { title, ...rows })
        : sentence('additions.unusableQuestion', { title }),
    ),
    summary.isPartOfExport === true && sentence('additions.partOfExport'),
    retracted > 0 && sentence('additions.retracted', { rows: retracted }),
    uncheckedRetractions > 0 && sentence('additions.uncheckedRetractions', { rows: uncheckedRetractions }),
    otherPatients?.isOpen === true &&
      sentence('additions.otherPatients', {
        rows: otherPatients.mergeable + otherPatients.misfiled,
        row: String(otherPatients.firstRow),
      }),
    ...(summary.otherDatasets ?? []).map((other) => sentence('additions.otherDataset', other)),
    certificates.length > 0 && sentence('additions.earlierCertificates', { certificates }),
    summary.similarLetters?.isOpen === true &&
      sentence('additions.similarLetters', { rows: summary.similarLetters.letters.length }),
    mergedPatients > 0 && sentence('additions.mergedPatients', { patients: mergedPatients }),
    movedLetters > 0 && sentence('additions.movedLetters', { rows: movedLetters }),
    runs.length > 0 && sentence('additions.runs', { runs }),
    changedTexts > 0 && sentence('additions.changedTexts', { rows: changedTexts }),
    keptValues > 0 && sentence('additions.keptValues', { rows: keptValues }),
    withoutValue > 0 && sentence('additions.withoutValue', { rows: withoutValue }),
    withoutPatient > 0 && sentence('additions.withoutPatient', { rows: withoutPatient }),
    likeWithdrawn > 0 && sentence('additions.likeWithdrawn', { rows: likeWithdrawn }),
    labels.length > 0 && sentence('additions.newLabels', { labels }),
    ...leftOutReasons.map(
      (reason) => (leftOut[reason] ?? 0) > 0 && sentence(`additions.leftOut.${reason}`, { rows: leftOut[reason] ?? 0 }),
    ),
    absentColumns.length > 0 && sentence('additions.absentColumns', { columns: absentColumns }),
    newColumns.length > 0 && sentence('additions.newColumns', { columns: newColumns }),
    summary.lacksManualRedaction && sentence('additions.manualRedaction'),
  ];
  return [
    ...remarks.flatMap((remark) => (remark ? renderMessage(remark, language) : [])),
    ...summary.notes.map((note) => renderNote(note, language) ?? note.message),
  ];
}

type SimilarLetter = NonNullable<AdditionSummary['similarLetters']>['letters'][number];

export const saySimilarLetter = ({ row, storedRow, storedFile }: SimilarLetter, language: ResultLanguage): string =>
  renderMessage(
    storedRow === null
      ? sentence('additions.similarToFile', { row: String(row), storedFile })
      : sentence('additions.similarLetter', { row: String(row), storedRow: String(storedRow), storedFile }),
    language,
  );

/** @param nameOf Returns the name under which the user knows a run. */
export function sayFileRemoval(
  removal: FileRemoval,
  language: ResultLanguage,
  nameOf = (run: string): string => run,
): readonly string[] {
  const { leaving, unrecordedFiles: files, runs, runsStopped, isHistoryUnknown } = removal;
  const { consents, refusals, dropsRefusals } = removal.decisions;
  const remarks = [
    sentence('additions.removal.leaving', { rows: leaving }),
    ...(['leavingValues', 'reverted', 'shared', 'returning', 'keptTexts'] as const).map(
      (key) => removal[key] > 0 && sentence(`additions.removal.${key}`, { rows: removal[key] }),
    ),
    removal.otherQuestions && sentence('additions.removal.otherQuestions', { titles: removal.otherQuestions }),
    files.length > 0 && sentence('additions.removal.unrecordedFiles', { files }),
    removal.lacksManualRedaction && sentence('additions.removal.manualRedaction'),
    consents > 0 && sentence('additions.removal.consents', { patients: consents }),
    refusals > 0 &&
      sentence(`additions.removal.${dropsRefusals ? 'refusalsGo' : 'refusalsStay'}`, { patients: refusals }),
    ...letterPlaceSentences(removal.refusersLetters),
    sentence('additions.removal.mergesStay'),
    runsStopped.length > 0 && sentence('additions.removal.runsStopped', { runs: runsStopped }),
    runs.length > 0 && sentence('additions.removal.runs', { runs: runs.map((run) => nameOf(run)) }),
    isHistoryUnknown
      ? sentence('additions.removal.unknownRuns')
      : runs.length === 0 && sentence('additions.removal.noRuns'),
  ];
  return remarks.flatMap((remark) => (remark ? renderMessage(remark, language) : []));
}
