// The English messages on adding a file to a dataset and removing one.

export const additions = {
  byText: 'Rows are recognised by their text.',
  otherQuestion: 'The question “{{title}}” gets this file too: {{added}} new and {{changed}} changed.',
  unusableQuestion:
    'The question “{{title}}” does not get this file, because it is damaged or its permission has ended.',
  partOfExport:
    'Only this file is read. If its export has other files, add the whole folder, so that no refusal or retraction is missed.',
  byId: 'Rows are recognised by “{{column}}”.',
  changedTexts: 'Texts that are replaced, while the values that people entered stay: {{rows}}.',
  keptValues: 'Rows in which a person’s value stays, although the file has another: {{rows}}.',
  withoutValue:
    'Rows whose label cells are empty: {{rows}}. Stored rows keep their values, and new rows are not trained on until they have one.',
  withoutPatient: 'New rows without a patient ID, which no withdrawal can find: {{rows}}.',
  likeWithdrawn:
    'New rows with the same short text as a withdrawn patient: {{rows}}. Check that they belong to other patients.',
  newLabels: 'The file adds these new labels: {{labels}}. Check that they are not other spellings of existing labels.',
  absentColumns: 'New rows have no value, because the file lacks these columns: {{columns}}.',
  newColumns: 'These new columns are not read: {{columns}}.',
  manualRedaction:
    'A steward redacted further identifiers by hand in the first file. They are not redacted in the new texts.',
  retracted:
    'Stored letters that leave every version, because the export retracts, deletes or replaces them: {{rows}}.',
  uncheckedRetractions:
    'Retractions that may concern letters that were stored without their FHIR IDs: {{rows}}. Add the exports that brought those letters again, so that they are recognised.',
  otherPatients:
    'Stored letters that come under another patient ID: {{rows}}, first in row {{row}}. The patients may have been merged, or the letters misfiled.',
  mergedPatients:
    'Patients who are merged: {{patients}}. Their decisions apply to both IDs, and their letters go into one set.',
  otherDataset: 'Letters that also leave the dataset “{{title}}” ({{dataset}}): {{rows}}.',
  earlierCertificates:
    'Letters left when this file was added before. These certificates name the affected models: {{certificates}}.',
  similarLetters: 'Letters without a record ID that nearly equal a stored letter of their patient: {{rows}}.',
  similarToFile: 'Row {{row}} nearly equals a letter of {{storedFile}}.',
  similarLetter: 'Row {{row}} nearly equals row {{storedRow}} of {{storedFile}}.',
  movedLetters: 'Misfiled letters that move to another patient: {{rows}}.',
  runs: 'These models have trained on letters that leave, and keep what they have learned: {{runs}}.',
  removal: {
    leaving: 'Rows that leave the dataset: {{rows}}.',
    leavingValues:
      'Of these, rows with a value that a person entered: {{rows}}. It returns if another file brings the same letter.',
    reverted: 'Rows that get their earlier text or value back: {{rows}}. Values that people entered stay.',
    shared: 'Rows that stay, because another file also brought them: {{rows}}.',
    returning: 'Letters that are used again, because only this file retracted or moved them: {{rows}}.',
    keptTexts: 'Texts from this file that stay, because a person has marked spans in them: {{rows}}.',
    unrecordedFiles:
      'An earlier release did not record which letters these files repeated: {{files}}. Add them again afterwards.',
    manualRedaction:
      'A steward redacted further identifiers by hand. Check that the earlier texts do not contain them.',
    otherQuestions: 'The file is also removed from these questions: {{titles}}.',
    consents: 'Patients whose consent is removed with the file: {{patients}}.',
    refusalsStay: 'Patients who stay excluded only because of this file: {{patients}}.',
    refusalsGo: 'Patients who are no longer excluded, because the file’s refusals are removed too: {{patients}}.',
    mergesStay: 'Patient IDs that the file has merged stay merged.',
    runsStopped: 'These runs are stopped: {{runs}}.',
    runs: 'These models have trained on the file, and keep what they have learned: {{runs}}.',
    noRuns: 'No model has trained on the file.',
    unknownRuns: 'Part of the audit log is missing, so unknown models may have trained on the file.',
  },
  erasure: {
    erased: 'Letters that are erased from every version of “{{title}}”: {{rows}}.',
    kept: 'Letters that stay in “{{title}}” ({{dataset}}), where this does not apply: {{rows}}.',
    nothing: 'There are no stored letters to erase.',
    effect:
      'Their texts and values are deleted for good, and an old file does not bring them back. Your own files, exports and backups still have them, and models keep what they have learned.',
  },
  leftOut: {
    erased: 'Rows left out because a steward has removed or erased these letters: {{rows}}.',
    retracted: 'Rows left out because another export retracted, deleted or replaced them: {{rows}}.',
    older: 'Rows left out because another export had a newer version: {{rows}}.',
    withdrawn: 'Rows left out because they lack their patient’s consent or are restricted: {{rows}}.',
    repeated: 'Rows left out because the file repeats them: {{rows}}.',
    identifiers: 'Rows left out because they contain identifiers: {{rows}}.',
    unreadable: 'Rows left out because they cannot be read: {{rows}}.',
    withoutText: 'Rows left out because they have no text: {{rows}}.',
    outsideLimits: 'Rows left out because they are outside the import’s years, length or languages: {{rows}}.',
  },
} as const;

export const revisionNotes = {
  'letters-retracted': 'Letters left out because another export retracted, deleted or replaced them: {{rows}}.',
  'retracted-elsewhere': 'Letters that leave the dataset “{{title}}”, because this export retracts them: {{rows}}.',
  'letters-corrected':
    'Letters that keep their stored text and value, because this export has an older version: {{rows}}.',
  'letters-outdated':
    'Letters left out because another export had a newer version: {{rows}}. Add that export after this import.',
} as const;
