// The English messages for problems with an import or with one of its rows.

export const importProblems = {
  /** The reasons why a row could not be read. */
  rows: {
    ragged: 'the number of fields differs from the header. Look for a separator or a line break in an unquoted text.',
    quote: 'a quotation mark is not closed, or encloses the following rows.',
    letter: 'the document cannot be opened.',
    nul: 'the row contains a NUL character.',
    'not-json': 'the row is not valid JSON.',
    'not-an-object': 'the row is not an object with named fields.',
    'too-deep': 'the row is nested too deeply.',
    'too-many-columns': 'the row has too many columns.',
    messages: 'the messages are not a text-only conversation. Tool calls and images are not supported.',
    'repeated-id': 'the row has the same ID as an earlier row.',
    attachment: 'the attachment cannot be read.',
    reference: 'the row refers to an item that is missing.',
    'too-long': 'the row is too long.',
    encoding: 'the row is not in the selected encoding.',
  },
  earlier: {
    left: 'Labels or forms that only version {{version}} has: {{rows}}.',
    unmatched: 'The new file has no row with the same redacted text, record ID and patient.',
    ambiguous: 'Several rows have the same redacted text, and no record ID tells them apart.',
    redefined:
      'The task, question, labels or fields have changed. Values of unchanged fields are prefilled in their forms.',
    conflict: 'The new file has other values for these rows, and those are used.',
    identifier: 'These forms contain an identifier that the new import does not have.',
    damaged: 'The stored rows cannot be read. Restore a backup to recover them.',
    moved:
      'Rows among them that are now in another set: {{rows}}. Do not test an earlier model on this version. Test results may be biased if a model chose or prefilled these rows.',
  },
  rules: {
    unanswered: 'This step is not complete yet.',
    'join-open': 'It is uncertain which column names the documents. Choose one of these: {{columns}}.',
    'no-text': 'Choose the column that contains the text.',
    'two-texts': 'Choose only one text column.',
    'no-pair': 'This task needs a second text column.',
    'no-answer': 'Choose the column with the label or response to predict.',
    'cannot-label':
      'Cloister can label only whole texts. To mark spans or write responses, use Label Studio, doccano, Prodigy or BRAT, and import the export.',
    'answer-and-labels': 'Either choose a label column or label the rows in Cloister, but not both.',
    'labels-wrong': 'Enter {{fewest}} to {{most}} different labels, such as: yes, no',
    'no-fields': 'Define the fields of the form, or choose the columns that hold their values.',
    'dates-needed':
      'The form has a date field, so dates must be read without redaction. Keep the dates, or leave that field out. Dates of birth are kept too, unless you redact them individually.',
    'two-uses': 'Only one column can be used as “{{use}}”.',
    'unknown-column': 'The file has no column “{{column}}”.',
    'pair-not-used': 'This task does not use a second text. Deselect that column.',
    'years-order': 'The end year is before the start year.',
    'no-date-column': 'Filtering by year needs a date column.',
    'no-whole-row':
      'No row has both a text and a label or response: {{withoutText}} have no text, and {{withoutAnswer}} have only a text. Choose other columns, or export both in the same row.',
    'nothing-left': 'No rows remain. Widen the range of years, or choose other columns.',
    'answer-empty':
      'The label or response column is empty in {{percent}}% of rows. Those rows cannot be used; choose another column.',
    'answer-sparse': 'The label or response column is empty in many rows.',
    'one-answer': 'Every row has the same label, so the model has nothing to learn.',
    'consent-refused':
      'According to “{{column}}”, some patients have not consented. Rows affected: {{rows}}. Confirm the proposed reading to leave them out.',
    'rows-restricted':
      'Some documents have the security label “restricted” or “very restricted”. Confirm the proposed reading to leave them out, unless your permission covers them.',
    'consent-unconfirmed': 'The reading of the patients’ consent has not been confirmed yet.',
    'consent-unanswered': 'Cloister does not know what these values say about the patients’ consent: {{values}}.',
    'consent-doubted': 'There is a warning about the patients’ consent. Nothing changes until you confirm it.',
    'id-kind-needed': 'Refusals concern IDs that another dataset has too. Say whether they mean the same patients.',
    'label-values': 'Say what these values in the label columns mean: {{values}}.',
    'label-names': 'Enter {{positions}} different names, one for each position of the vectors, or none.',
    'answer-lists': 'This column contains lists of labels. Choose the task “Multi-label classification”.',
    'too-many-answers':
      'This column has more than 2,000 different labels. Check that it is the right column. For free text, choose the task “Text generation”.',
    'answers-alike':
      '{{others}} of {{answers}} labels differ from another label only in capitalisation or a full stop.',
    'too-few-people': 'This dataset has {{people}} patients; at least {{fewest}} are needed.',
    'reading-unconfirmed': 'Check the reading of the file, and confirm or correct it.',
    'sample-unread':
      'You have reviewed {{read}} of {{wanted}} randomly sampled redacted texts. Only a review can show whether identifiers were missed.',
    'sample-left':
      'Identifiers were missed in {{texts}} of {{read}} reviewed texts, and those are now redacted everywhere. Up to {{percent}}% of all texts may have had missed identifiers.',
    'language-not-covered':
      'De-identification supports English, French, German, Spanish and Chinese, but {{percent}}% of the texts seem to be in another language ({{language}}).',
    'language-unknown':
      'The language of most texts could not be detected. De-identification supports English, French, German, Spanish and Chinese.',
    undecided: 'Decide how to handle these identifiers: {{classes}}',
    'record-ids-identify':
      'The record ID “{{column}}” contains identifiers ({{classes}}), which would be exported unredacted. Choose another record ID or none. Keeping it requires a reason and two data stewards.',
    'override-needed': 'Keeping identifiers requires a reason and two data stewards.',
    'override-same-person': 'The second data steward must be a different person.',
    'outlives-approval': 'The approval ends on {{approval}}. Choose that day or an earlier one.',
    'permission-over': '{{until}} is in the past. Choose a later day.',
    'approval-ends-before-study':
      'The approval ends on {{approval}}, before the project ends on {{study}}. Runs will stop on {{approval}}.',
    'permission-later':
      'You can label rows and start test runs, but studies and regular training need a recorded permission.',
    'no-test-rows': 'The test set is empty. Increase its share of the rows.',
    'duplicates-across':
      'Some rows are duplicated across the training and test sets (exact pairs: {{exact}}, near-duplicate pairs: {{near}}). Move each pair into one set.',
    'split-without-people':
      'No column identifies the patient, so one patient’s rows may be in both the training and the test set.',
    'patient-column-unused':
      'The column “{{column}}” seems to identify the patient, and its values repeat. Choose it as the patient column, or one patient’s rows may be in both the training and the test set.',
    'near-duplicates-across':
      'Some test rows ({{rows}} of {{all}}) have nearly the same text as a training row. Results will also give the score without them.',
    'people-across':
      'The split file puts some patients in more than one set, so results may overestimate performance on new patients. Correct the file, or split by ratio.',
    'letters-erased': 'Rows left out because a steward has removed or erased these letters: {{rows}}.',
    'later-letters':
      'This version would undo what these added files brought: {{files}}. Letters that it lacks: {{missing}}. Letters that it has with another text, value or patient: {{changed}}. Import a file that has them, or add those files again afterwards.',
    'sets-kept':
      'Rows that keep their set from the earlier version: {{rows}}. Only the other rows are assigned by the shares.',
    'small-group_one': '{{labels}} label has fewer than 10 rows, so its count is not shown.',
    'small-group_other': '{{labels}} labels have fewer than 10 rows, so their counts are not shown.',
    'statements-unticked': 'Confirm both statements.',
    'second-signature': 'Identifiers are kept, so a second data steward must sign.',
    'second-signature-same': 'The second signature must be from a different person.',
  },
} as const;
