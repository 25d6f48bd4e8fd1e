// The English remarks on adding a file to a dataset.

export const additions = {
  byText: 'Rows are recognised by their text.',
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
  leftOut: {
    withdrawn: 'Rows left out because their patients have withdrawn: {{rows}}.',
    repeated: 'Rows left out because the file repeats them: {{rows}}.',
    identifiers: 'Rows left out because they contain identifiers: {{rows}}.',
    unreadable: 'Rows left out because they cannot be read: {{rows}}.',
    withoutText: 'Rows left out because they have no text: {{rows}}.',
    outsideLimits: 'Rows left out because they exceed the import’s years or length: {{rows}}.',
  },
};

export const revisionNotes = {
  'letters-retracted': 'Letters left out because another export retracted, deleted or replaced them: {{rows}}.',
  'letters-corrected':
    'Letters that keep their stored text and value, because this export has an older version: {{rows}}.',
  'letters-outdated':
    'Letters left out because another export had a newer version: {{rows}}. Add that export after this import.',
};
