// The English error messages about stored datasets, their records and their permissions.

export const registryFailures = {
  consentUnsignedData:
    'The permission cannot be saved, because no data steward has signed version {{version}} of {{dataset}}. Sign the dataset on its page in the app, and use its newest version.',
  consentWithoutPatientIds:
    'The permission cannot rest on individual consent, because {{title}} has letters without a patient ID that may have been stored without a decision. Import the file again with this legal basis.',
  changePending:
    'The disk is full. The change is recorded in the audit log, but is not yet in effect. Free some space and start Cloister again, which completes it.',
  withdrawalMissing:
    'the audit log records a withdrawal or erasure that the stored data lacks ({{record}}). Enter it again, and then mark it as settled on the app’s withdrawal page.',
  nothingToSettle: 'No withdrawal or erasure with the ID {{id}} is missing from the stored data. Check the ID.',
  mergesUnapplied:
    '{{title}} has a patient under two IDs that have been merged, who could be in both the training set and the test set. To correct that, add a file to the dataset. A file that it already has is enough.',
  resumeWithdrawn:
    'This run cannot be resumed, because patients were withdrawn from {{dataset}} after it began, or have consented again. Start a new run, which will use the permitted rows.',
  withdrawn: 'patients were withdrawn from {{dataset}} ({{certificate}})',
  runWithdrawn: 'This run was stopped, because {{why}}. Start a new run, which will exclude their rows.',
  studyWithdrawn:
    'This hospital stopped training, as the study requires, because {{why}}. To resume without their rows, choose $t(controls.withoutWithdrawn).',
  studyWithdrawn_terminal:
    'This hospital stopped training, as the study requires, because {{why}}. To resume without their rows, run the same command with --without-withdrawn.',
  consentOtherTerms:
    'The permission for {{dataset}} in the study {{study}} does not cover the terms of this invitation. Ask a data steward to sign a permission for these terms with $t(controls.signAndJoin).',
  consentOtherTerms_terminal:
    'The permission for {{dataset}} in the study {{study}} does not cover the terms of this invitation. A data steward can sign a permission for these terms by joining with --sign "YOUR NAME".',
  versionExists: 'Version {{version}} of {{dataset}} already exists. Start the import again.',
  datasetMissing:
    'There is no dataset {{dataset}}{{version}} on this computer. Open $t(controls.home) to see the available datasets.',
  datasetMissing_terminal:
    'There is no dataset {{dataset}}{{version}} on this computer. Run cloister dataset list to see the available datasets.',
  inVersion: ' version {{version}}',
  tooManyIds: 'The list has more than 2,000,000 lines. Limit it to this hospital’s patients, or divide it.',
  consentEnded: 'the consent of patients in {{dataset}} has ended',
  otherIdKind:
    '{{dataset}} has patient IDs of the kind {{idKind}}. Keep that kind, or import this file under another name.',
  severalIdKinds:
    'The same ID occurs under several kinds of patient ID, and may mean different patients: {{idKinds}}. Nothing was changed. Choose the kind or the dataset to which the decision applies.',
  severalIdKinds_terminal:
    'The same ID occurs under several kinds of patient ID, and may mean different patients: {{idKinds}}. Nothing was changed. Say which is meant with --id-kind or --dataset. If the datasets have the same patients, first give them one kind with cloister consent id-kind.',
  idKindNeeded:
    'An ID matches no stored patient, so its kind is unknown. Nothing was changed. Check the ID, or choose the kind or the dataset to which the decision applies.',
  idKindNeeded_terminal:
    'An ID matches no stored patient, so its kind is unknown. Nothing was changed. Check the ID, or pass --dataset, or --id-kind with one of these kinds: {{idKinds}}.',
  narrowNeedsScope: 'Choose the kind of patient ID or the dataset in which the refusal stays in force.',
  narrowNeedsScope_terminal: 'Pass --id-kind or --dataset to say where the refusal stays in force.',
  unknownIdKind: 'No dataset has patient IDs of the kind {{idKind}}. The kinds are: {{idKinds}}.',
  keepNeedsDataset: 'A list of the patients who may stay belongs to one dataset. Choose that dataset.',
  keepNeedsDataset_terminal:
    'A list of the patients who may stay belongs to one dataset. Choose that dataset. Pass it with --dataset.',
  decisionDate: 'The date of a decision must be written as in 2026-12-31, and must not be in the future.',
  listNotText:
    'This list is not a text file or an .xlsx or .ods workbook. Save it as CSV, or as text with one patient ID on each line.',
  listLineTooLong: 'Line {{line}} of the list is longer than 64 kB. Save the list with one patient ID on each line.',
  listPartlyShown:
    'This workbook has several sheets or hidden rows, so it is unclear which IDs are meant. Copy them into a file of their own.',
  idListTooLarge: 'This list is larger than {{megabytes}} MB. Save only its column of patient IDs.',
  idListGone: 'The list is no longer loaded. Choose its file again.',
  changeUnconfirmed:
    'Nothing was changed, because this change raises a doubt that you have not confirmed. Preview its effect again.',
  listColumn: 'The list is not a table with the column {{column}}.',
  noIds: 'No patient IDs were given. Enter one ID per line.',
  labelsUnsaved:
    '{{dataset}} has labels that have not been saved to a dataset version yet. Finish labelling first, or choose another name for this import.',
  withdrawnUnknown:
    'Version {{version}} of {{title}} cannot be exported, because it lacks the patient ID column by which patients were withdrawn. Restore its values to the newest version, and export that.',
  importMissing: 'This import no longer exists on this computer. Import the file again.',
  alreadySigned: '{{title}} is already signed.',
  cannotSign: '{{title}} cannot be signed, because its status is "{{state}}".',
  'state-ready': 'ready',
  'state-awaiting-signature': 'awaiting signature',
  'state-damaged': 'damaged',
  'state-removed': 'removed',
  signAgain: '{{title}} has a new version. Sign it again.',
  notReadYet: 'The data has not been read yet. Complete the earlier steps.',
  stepIncomplete: 'The import step {{step}} is incomplete ({{code}}). Complete it, then sign.',
  cannotReview: '{{title}} cannot be reviewed, because its status is "{{state}}".',
  checkOtherTask: 'Labels can be checked for classification tasks, not for the task {{task}}.',
  rowWithoutLabel: 'This row has no label, or its patient has been withdrawn. Reopen the page.',
  labelsInvalid: 'The selected labels are not valid for {{title}}. Reopen the page.',
  labelsImported:
    'A second annotator can be compared only with labels that were given in Cloister. Those of {{title}} were imported.',
  addUnknownRedaction:
    '{{title}} was imported by an earlier release with site patterns or a language model, which were not stored. Import a new version once. You can add to that one.',
  addColumnMissing:
    'The file has no column “{{column}}”, which {{title}} uses. Add or rename that column. Nothing was changed.',
  addPatientZeros:
    'The patient ID in row {{row}} differs from a known one only in its leading zeros or its format, as after editing in a spreadsheet. Export the file again with the IDs as text. Nothing was changed.',
  addWithdrawnLetter:
    'Row {{row}} has the text of a withdrawn patient’s letter, with another patient ID or none. If the patient has a new ID, withdraw that ID too. Otherwise remove the row. Nothing was changed.',
  addRenumbered:
    '{{rows}} rows have the texts of stored letters under other patient IDs. They would be stored twice, and withdrawals would not apply to them. Export the file with the earlier IDs. Nothing was changed.',
  addIdZeros:
    'The “{{column}}” in row {{row}} differs from the stored IDs in its leading zeros or its format, as after editing in a spreadsheet. Export the file again with the IDs as text. Nothing was changed.',
  addRepeatedRecord:
    'Rows {{first}} and {{second}} have the same record ID or text, but differ otherwise. Remove or correct one of them. Nothing was changed.',
  addOtherPatient:
    'The record ID in row {{row}} belongs to another patient in the dataset. Each export may number its rows again. Use IDs that stay the same. Nothing was changed.',
  addPatientEmpty:
    'Row {{row}} has an empty patient ID, although its stored letter has one. Fill in the patient ID. Nothing was changed.',
  addMergeOrMove:
    'Stored letters come under another patient ID, first in row {{row}}. Confirm whether the patients were merged or the letters misfiled. Nothing was changed.',
  addMergeOrMove_terminal:
    'Stored letters come under another patient ID, first in row {{row}}. Confirm whether the patients were merged or the letters misfiled. Nothing was changed. Pass --merge-patients if both IDs are one person, or --move-letters if they are two.',
  addCopiedLetters:
    'Stored letters come under another patient ID, first in row {{row}}. Confirm whether the patients were merged, the letters misfiled, or whether these are separate letters. Nothing was changed.',
  addCopiedLetters_terminal:
    'Stored letters come under another patient ID, first in row {{row}}. Nothing was changed. Pass --merge-patients if both IDs are one person, --move-letters if the letters were misfiled, or --keep-both if they are separate letters with the same text.',
  addSimilarLetters:
    'These rows nearly equal stored letters of their patients: {{rows}}. Confirm whether they replace those letters. Nothing was changed.',
  addSimilarLetters_terminal:
    'These rows nearly equal stored letters of their patients: {{rows}}. Nothing was changed. Pass --replace-letters if they are corrections, or --keep-both if they are separate letters. If only some are corrections, also list the others with --separate-rows.',
  addMisfiled:
    'Stored letters come under another patient ID, first in row {{row}}. A merge does not explain this, because their patient’s other letters do not go with them. Nothing was changed. If they were misfiled, choose $t(controls.moveLetters)',
  addMisfiled_terminal:
    'Stored letters come under another patient ID, first in row {{row}}. A merge does not explain this, because their patient’s other letters do not go with them. Nothing was changed. If they were misfiled, pass --move-letters.',
  fileUnknown: '{{title}} has no such file. Choose one from its list of files.',
  fileAmbiguous: 'Several files of {{title}} have this name. Give the number of one of them: {{numbers}}.',
  fileAlreadyRemoved: 'This file has already been removed from {{title}}.',
  letterUnknown: 'The dataset has no such letter in use. Check its record ID, or its row and file.',
  letterAmbiguous: 'Several letters fit this description ({{rows}}). Give both the row and the file.',
  eraseNotWithdrawn: 'Nothing was erased, because these patients have not withdrawn. Record their withdrawal first.',
  erasureIncomplete:
    'The letters are out of use, but a damaged file keeps them from being erased in: {{datasets}}. Restore a backup, or erase the dataset.',
  fileIsLast: 'This is the only file of {{title}}. Add the right file first, or erase the dataset.',
  addOtherTexts:
    'Most of the known record IDs in this file come with another text ({{rows}}). Each export may number its rows again. Nothing was changed. If these are corrected texts, tick $t(controls.replaceTexts)',
  addOtherTexts_terminal:
    'Most of the known record IDs in this file come with another text ({{rows}}). Each export may number its rows again. Nothing was changed. If these are corrected texts, pass --replace-texts.',
  addSpansMoved:
    'Row {{row}} changes a text whose spans would then be lost. Remove the row, or give it a new record ID. Nothing was changed.',
  addLabelUnknown:
    'Row {{row}} has a label that {{title}} does not use ({{labels}}). Correct it or leave it empty. Nothing was changed.',
  addLabelValues:
    'The label columns have values whose meaning the first import did not settle. Use the same values, or import a new version. Nothing was changed.',
  addTooManyLabels: 'The dataset would have more than {{limit}} labels. Remove the new labels from the file.',
  addIdentifyingIds:
    'The column “{{column}}” now holds identifiers, which no steward has approved. Correct the column, or import a new version. Nothing was changed.',
  addLanguage:
    'Many texts are in a language in which identifiers cannot be detected. Remove them from the file. Nothing was changed.',
  addTooLarge: 'The file has more than 250 million characters of text. Divide it, and add the parts in turn.',

  correctAgain: '{{title}} has just changed. Correct the label again.',
  importedWithLabels: '{{title}} was imported with labels. To label it yourself, import it without a label column.',
  cannotLabel: '{{title}} cannot be labelled, because its status is "{{state}}".',
  twoLabelsNeeded: '{{title}} needs at least two different labels. Label more rows.',
  notUsable: '{{dataset}} cannot be used: {{why}}',
  sealedModelNeedsDataset:
    'In this study, hospitals store the model encrypted with the key of their stored data. Import the data first, and join with that dataset.',
  studyNeedsDataset:
    'This study accepts only registered datasets. Import the file with its approval and permission, then join with that dataset. No data was read or sent.',
  studyNeedsDataset_terminal:
    'This study accepts only registered datasets. Pass a file to import with --data, or a dataset with --dataset. No data was read or sent.',
  onDay: ' on {{day}}',
  laterDate: 'a later date',
  datasetUnknown: 'there is no such dataset on this computer. Import it first.',
  datasetRemoved: 'its rows were removed. Import a new version.',
  copyDamaged: 'the stored copy does not match its checksum. Import it again, or restore a backup.',
  datasetUnsigned:
    'a data steward’s signature is missing for this version. Sign the dataset on its page in the app, and use its newest version.',
  signOffOverdue:
    'the time for using it without a data steward’s signature ended{{on}}. Its rows and labels are kept. Sign or erase the dataset on its page in the app.',
  datasetUnlabelled: 'its rows have no labels yet. Label them on the dataset’s page in the app.',
  projectUnknown: 'the project {{record}} is not registered. Add it with $t(controls.newProject).',
  projectNotStarted: 'the project {{record}} does not start until {{firstDay}}.',
  projectEnded: 'the project {{record}} ended{{on}}.',
  consentMissing: 'this version has no permission for the project {{record}}. A data steward can add one.',
  consentUnsigned: 'permission {{record}} needs the signature of a second data steward.',
  consentWithdrawn: 'permission {{record}} was withdrawn and no longer permits any use.',
  consentExpired:
    'permission {{record}} has not started yet or has expired (its validity ends{{on}}). A data steward can add a new permission.',
  approvalMissing: 'approval {{record}} is not registered. Add it with $t(controls.newApproval).',
  approvalNotYet: 'approval {{record}} only becomes valid on {{firstDay}}.',
  approvalExpired: 'approval {{record}} expired{{on}}. Add the new approval and a permission that refers to it.',
  agreementExpired:
    'the data-use agreement {{record}} {{problem}}. Add a valid agreement and a permission that refers to it.',
  notRegistered: 'is not registered',
  expired: 'expired{{on}}',
  useConflict: "the project's purpose conflicts with the dataset's permitted uses ({{record}}).",
  budgetExceeded:
    'This training would exceed the privacy budget of {{dataset}}: ε {{spent}} of {{budget}} is spent, and the total would rise to {{total}}. The training was not allowed to proceed. Choose a smaller ε (more noise), or stop training on this dataset.',
  budgetExceeded_terminal:
    'This training would exceed the privacy budget of {{dataset}}: ε {{spent}} of {{budget}} is spent, and the total would rise to {{total}}. The training was not allowed to proceed. Use a smaller --epsilon (more noise), or stop training on this dataset.',
  sharesPatients: '{{dataset}} (which has patients in common with {{others}})',
  privacyRequired:
    '{{dataset}} has a privacy budget (ε {{epsilon}}), so training on it requires differential privacy. Train with $t(controls.privacy), or in a study that uses differential privacy.',
  recordExists: 'a record with the ID {{id}} already exists; choose another ID',
  studyOrder: 'the study ends before it starts',
  diseaseNeeded: 'uses.disease is required for a disease-specific study',
  approvalOrder: 'the approval ends before it starts',
  agreementOrder: 'the agreement ends before it was signed',
  consentOrder: 'the permission ends before it starts',
  approvalOtherStudy: 'the approval {{approval}} does not cover the study {{study}}',
  consentOutlives:
    'a permission cannot last longer than its approval: {{approval}} ends on {{until}}; choose that date or an earlier one',
  agreementOtherStudy: 'the agreement {{agreement}} does not cover the study {{study}}',
  approvalNeeded: 'only public data can be used without an ethics approval',
  sameSigner: 'the two signatures must be from different people',
  signedTwice: 'the permission already has two signatures',
  recordInvalid: 'The record cannot be saved: {{problem}}.',
  onlyRegistered:
    'Your IT department allows training and evaluation only on registered datasets on this computer. Import the file first, on $t(controls.home).',
  onlyRegistered_terminal:
    'Your IT department allows training and evaluation only on registered datasets on this computer. Import the file first, with cloister import or in the app.',
  notForForms: '{{title}} was not imported for structured extraction.',
  reviewAgain: '{{title}} has a new version. Start the review again.',
  letterGone: 'This letter is no longer in the dataset. Skip it.',
  formIncomplete:
    'This letter has no form yet, and the review lacks the field "{{field}}", which would be stored as "not stated". Fill the whole form.',
  formJustSaved: 'A form of {{title}} has just been saved. Try again.',
  datasetDamaged:
    'The stored dataset does not match its checksum, so it was not used. Import it again, or restore a backup.',
  noFilledForms: 'No training row of {{title}} has a form that is filled in. Review its forms in the app first.',
  noRowsLeft: '{{title}} has no training rows left. Import a version with more rows.',
  datasetChanged: '{{title}} has a new version, or patients were just withdrawn from it. Try again.',
  rowGone: 'This row is no longer in the dataset. Reopen the page.',
  nothingToRetrain:
    'The certificate {{id}} lists no matching run that this computer can retrain. A federated study must be retrained by its study office.',
  certificateMissing: 'There is no certificate {{id}} on this computer.',
} as const;
