// The English error messages about reading the patients' consent from a file.

export const consentReadingFailures = {
  consentUnconfirmed:
    'According to “{{column}}”, some letters are restricted or lack the patient’s consent. Nothing was changed, so stored letters stay in use until you confirm the proposed reading. Check the reading, and confirm or change it.',
  consentUnconfirmed_terminal:
    'According to “{{column}}”, some letters are restricted or lack the patient’s consent. Nothing was changed, so stored letters stay in use until you confirm the proposed reading. To confirm it, add --accept-consent. If it means something else, name it with --not-consent.',
  consentUnanswered:
    'Cloister does not know what these values say about the patients’ consent: {{values}}. Nothing was changed. Choose a meaning for each.',
  consentUnanswered_terminal:
    'Cloister does not know what these values say about the patients’ consent: {{values}}. Nothing was changed. Add {{flags}}, and replace each MEANING by consented, refused, undecided or none. If a column does not record consent, name it with --not-consent.',
  consentNew:
    'These consent values are not part of the confirmed reading: {{values}}. Nothing was changed. Check their meanings, and confirm them.',
  consentNew_terminal:
    'These consent values are not part of the confirmed reading: {{values}}. Nothing was changed. To confirm the meanings that are filled in, add {{flags}}.',
  consentPairs: 'Each consent value needs one of these meanings: {{meanings}}.',
  consentPairs_terminal: '--consent-values takes pairs such as A=consented,B=refused. The meanings are: {{meanings}}.',
  consentValuesNeedColumn: 'The consent values need the name of their column.',
  consentValuesNeedColumn_terminal: '--consent-values needs --consent-column, or pairs such as status::A=consented.',
  consentDatesNeedColumn: 'A column with the dates of decisions needs a consent column.',
  consentDatesNeedColumn_terminal: '--consent-date-column needs --consent-column.',
  consentDraft:
    'The reading of the patients’ consent has not been confirmed, so nothing was changed. Confirm it first.',
  consentDoubted: '{{doubt}} Nothing was changed. If this is intended, tick $t(controls.confirmDoubts)',
  consentDoubted_terminal: '{{doubt}} Nothing was changed. If this is intended, add --confirm-doubts.',
  consentDoubtedInFile:
    '{{doubt}} No row was used. To use the file as it is, import it as a dataset, and confirm the warning there.',
  consentKindNeeded: '{{doubt}} Nothing was changed.',
  consentListNeedsIds: 'A list of patients needs a column with the patient ID. Choose that column, or remove the list.',
  consentListUnreadable: 'The list {{name}} cannot be read. Check its path and its permissions.',
  consentListPath: 'The app does not read a list from a path. Choose the file in the app.',
  consentColumnMissing: 'The file has no column “{{column}}” from which to read consent. Check its name.',
  consentColumnInUse:
    'The column “{{column}}” holds the text or the patient ID, so it cannot record consent. Choose another column.',
  consentDateAhead:
    'The date of the file’s decisions, {{date}}, is in the future. Give the day on which the file was exported.',
} as const;
