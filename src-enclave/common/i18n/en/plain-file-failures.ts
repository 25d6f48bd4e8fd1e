// The English error messages about the patients of a plain file, which is used without an import.

export const plainFileFailures = {
  severalPatientColumns:
    'Several columns of {{name}} may identify the patient, and they group the rows differently: {{columns}}. Import the file as a dataset, and choose the column there.',
  severalPatientColumns_terminal:
    'Several columns of {{name}} may identify the patient, and they group the rows differently: {{columns}}. Name the right one with --person. If none is, pass --without-person.',
  consentValuesOpen:
    '{{name}} seems to record consent in {{columns}}, but not every value there is understood, so no row was used. Import the file or add it to a dataset, where you can say what each value means.',
  consentValuesOpen_terminal:
    '{{name}} seems to record consent in {{columns}}, but not every value there is understood, so no row was used. Add --consent-values "{{pairs}}", and replace each MEANING with consented, refused, undecided or none. If this is not about consent to this use, add --not-consent "{{columns}}".',
  refusalUnreadable:
    'Rows of {{name}} that cannot be read, and may hold a patient’s refusal: {{lines}}. Export the file again, or import it as a dataset, where you can check those rows and confirm.',
  refusalUnattributed:
    'Consent resources in {{name}} whose patient is missing or uncertain: {{resources}}. Export them together with the Patient resources, or import the file as a dataset, where you can confirm this.',
  idsMatchRefusals:
    'Patient IDs in {{name}} under which somebody has refused on this computer: {{patients}}. No letter shows whether they are the same patients. Import the file as a dataset, and choose its kind of patient ID there.',
  idsMatchRefusals_terminal:
    'Patient IDs in {{name}} under which somebody has refused on this computer: {{patients}}. No letter shows whether they are the same patients. If they are, leave them out with --id-kind and the kind of the file’s IDs: {{idKinds}}. If the file numbers its patients independently, pass --id-kind own.',
  rowsHavePeriod:
    'Rows in {{name}} whose patients have consented only for letters from a certain period: {{rows}}. Import these letters as FHIR together with their Consent resources, so that their dates are checked.',
  rowsHavePeriod_terminal:
    'Rows in {{name}} whose patients have consented only for letters from a certain period: {{rows}}. Import these letters as FHIR together with their Consent resources, so that their dates are checked. If you have checked the dates, pass --not-consent dataPeriod. If the file numbers its patients independently, pass --id-kind own.',
  refusalsLocked:
    '{{name}} must be checked against the refusals on this computer, but the stored data is locked. Unlock it, and try again.',
  refusalsLocked_terminal:
    '{{name}} must be checked against the refusals on this computer, but the stored data is locked. Save its passphrase in a file, and pass --passphrase-file FILE or set CLOISTER_PASSPHRASE_FILE.',
  allRefused: 'No usable row of {{name}} is left without the patients who have refused or have not consented.',
  refusalsChanged:
    'The run in {{path}} cannot resume, because other rows must now be left out for lack of consent than when it began. Start a new run.',
  refusedInFile: 'patients in {{name}} have withdrawn since it began',
  refusalsUnchecked:
    'Training was stopped, because a refusal may have been recorded on this computer, and {{name}} could not be checked against it. Resume the training, which checks the file again.',
  fileStudyWithdrawn:
    'This hospital stopped training, because patients in its file have withdrawn. Resume the study, which will leave out their rows.',
  mayMarkIdentifiers:
    'The entities in {{name}} may be identifiers, which a model cannot learn from redacted texts. Import the file as a dataset, and choose there which identifiers are kept.',
  mayMarkIdentifiers_terminal:
    'The entities in {{name}} may be identifiers, which a model cannot learn from redacted texts. If the model is to find identifiers, pass --keep-identifiers. Otherwise pass --mask-identifiers.',
  languageNotRedacted:
    'De-identification supports English, French, German, Spanish and Chinese, but {{percent}}% of the texts in {{name}} seem to be in another language. Their identifiers cannot be redacted. Choose a file in one of these languages.',
  languageNotRedacted_terminal:
    'De-identification supports English, French, German, Spanish and Chinese, but {{percent}}% of the texts in {{name}} seem to be in another language ({{language}}). To use the texts unredacted, pass --keep-identifiers and omit --mask-identifiers.',
} as const;
