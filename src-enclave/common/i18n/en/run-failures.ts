// The English error messages about runs, models, studies and the operating system.

export const runFailures = {
  auditChanged: 'The audit log was not exported because entry {{entry}} was changed or removed.',
  vaultLocked: 'The stored data is locked. Unlock it on Home, then try again.',
  checkTooManyLabels: 'Likely mistakes can be found for at most {{limit}} different labels.',
  sampleOpen: 'Another sample is still being labelled. Finish that sample first.',
  sameAnnotator:
    'Every labelled row was labelled under this name or is already in a sample. The second annotator must be a different person.',
  noSample: 'No sample is being labelled. Reopen the page.',
  rowNotInSample: 'This row is no longer in the sample, so its label was not saved.',
  randomOrder:
    '{{title}} was imported to be labelled in random order. To rank it by a description, import it again with proposals.',
  notATestRun: 'This run is not a test run on a file. Import its file on Home.',
  generativeTestRun:
    'A generative test run has no virtual hospitals, differential privacy or cross-validation. For the first two, import the file and train on the dataset.',
  generativeTooFew:
    'A generative test run needs at least {{minimum}} examples, but the file has {{rows}}. Add more examples.',
  notAChatModel: 'This model was not trained to respond. Choose a chat model.',
  messageInvalid: 'Type a message. It must not contain a role line such as ⟦user⟧.',
  nothingToReport: 'This run has not started yet, so there is nothing to report.',
  termsNotAgreed: 'This hospital has not agreed to the study’s terms.',
  fillsNoForms: 'This model does not fill forms.',
  modelInUse: 'The current run is using the model {{name}}. Wait until the run ends, or stop it.',
  modelMissing: 'The model {{name}} is not on this computer. Add it first.',
  predicting: 'The model is making predictions for a file. Wait until it finishes, or stop it.',
  otherTexts: 'This model was not trained on the current texts of this dataset. Train it again, or predict for a file.',
  cannotKeep: 'Only a finished test run on a labelled dataset can be kept.',
  notGenerative: '{{name}} is not a generative model, so it cannot fill a form without training.',
  runActive: 'A run is in progress. Wait until it ends, or pause or stop it, then try again.',
  pickled:
    '{{name}} is not a safetensors or GGUF model. Cloister does not open pickle files, because they can run code. To add a pytorch_model.bin, choose the folder that contains it and its config.json.',
  textEmpty: 'The text is empty. Type a text to get a prediction.',
  textTooLong: 'The text exceeds the model’s limit of {{limit}} tokens. Shorten it.',
  padListUnreadable:
    'The list of pad books (pads.json in the data folder) cannot be read. Move that file elsewhere and add the pad books again.',
  padGone: 'This pad book is no longer in the list. Check the list again.',
  padCopy:
    'This pad book is a copy of {{name}}, which is already in the list. A copy could reuse one-time pads, so keep one folder and destroy (burn) the other.',
  padListFull: 'The list is limited to {{limit}} pad books. Remove a used-up pad book from the list first.',
  padListed:
    'This pad book is listed automatically because it is in the data folder’s pads folder. To remove it from the list, move its folder elsewhere.',
  notAPadBook: 'This folder contains no pad book. Choose the folder that contains book.json and pad.bin.',
  padEmpty: 'This pad book is used up. Ask the study office for a new pad book.',
  padMissing: 'The folder of this pad book was not found. Connect its drive and check again.',
  padCloned:
    'This pad book exists in two folders, so its one-time pads could be used twice. Destroy (burn) one copy and check again.',
  studyNotEnded: 'This study has not ended yet. Write the report when it has ended.',
  generativeModelNeeded: 'This task needs a generative model. Add one, such as SmolLM2-135M-Instruct.',
  thisRunActive: 'This run is in progress. Pause it or wait until it ends.',
  runGone: 'This run is no longer on this computer. Choose another run from the list.',
  otherRunActive: 'Another run is in progress. Wait until it ends, or pause or stop it.',
  measureLater: 'A run is in progress, and measuring now would slow down both. Measure after the run ends.',
  noSimulatedServer:
    'This run has no simulated server at the moment. Start the demo, and try again while its hospitals are connected.',
  noEvidence: 'The study’s server has not sent any attestation evidence yet.',
  tooFewRows: 'The selected data has too few usable rows. Choose different data, or check its columns.',
  modelOnServer: 'Under this study’s terms the model stays on the server',
  noRoundYet: 'This study has not completed a round yet',
  studyWithoutAdapter: '{{why}}, so this computer has no adapter.',
  invitationUnreadable: 'The invitation file cannot be read. Choose it again.',
  attestedHospitalsOnly:
    'This study admits only hospitals that pass attestation by running Cloister’s measured system image.',
  termsChanged: 'The study’s terms differ from those that you reviewed. Review them again.',
  studyLeft: 'This hospital has left the study. Ask the study office for a new invitation.',
  invitationExpired: 'The invitation expired at {{time}}. Ask the study office for a new invitation.',
  padNeeded: 'This study encrypts its traffic with one-time pads from a pad book. Choose this hospital’s pad book.',
  stillInStudy: 'This hospital is still taking part in the study. Leave the study first.',
  cannotTime:
    'Training cannot be timed, because this computer has no generative model. Add one, such as SmolLM2-135M-Instruct, and measure again.',
  membershipTooFew:
    'The membership inference test needs at least {{training}} training rows and {{heldOut}} validation or test rows. Use a run with more data.',
  noThreshold:
    'This model has no decision threshold. A threshold is fitted only for models with two labels that are trained without differential privacy, with at least two held-out rows per label.',
  thresholdUnknown: 'This model has no results for that threshold. Choose another one.',
  noAdapterBeforeRound: 'This run has no adapter yet. Wait until at least one round is complete.',
  noAdapterBeforeEnd: 'This run has no adapter yet. Wait until the run has finished.',
  otherBaseModel:
    'The model {{name}} differs from the base model that this run was trained on. Restore the original model.',
  limitTooHigh:
    'This model and adapter can read at most {{limit}} tokens, so the maximum text length must be lowered. Set it with $t(controls.maxTokens).',
  rowsTooLong:
    'Most rows are longer than {{limit}} tokens, the limit for a prompt and its response with this model on this computer. Training on truncated rows teaches a model to make up responses. Shorten the texts, or set a limit with $t(controls.maxTokens).',
  formNotPrivate:
    'Differential privacy does not cover the model’s form, so a form that is inferred from the rows could reveal their values. {{advice}}.',
  defineForm: 'Define the form with $t(controls.schema)',
  importWithSchema: 'Import the table again with a schema',
  labelsNotPrivate:
    'Fewer than {{minimum}} patients have {{rare}} of the labels. Differential privacy does not cover the model’s list of labels, so the list would reveal that such patients are in the data. List all possible labels, or remove those rows.',
  labelsNotPrivate_terminal:
    'Fewer than {{minimum}} patients have {{rare}} of the labels. Differential privacy does not cover the model’s list of labels, so the list would reveal that such patients are in the data. List all possible labels with --labels, or remove those rows.',
  smallerModel: 'a smaller model',
  evaluationMemory:
    'Evaluating {{rows}} rows with {{labels}} labels needs at least {{needed, bytes}} of memory, but only {{memory, bytes}} can be used here. Choose smaller validation and test sets, or fewer labels.',
  evaluationMemory_terminal:
    'Evaluating {{rows}} rows with {{labels}} labels needs at least {{needed, bytes}} of memory, but only {{memory, bytes}} can be used here. Choose smaller validation and test sets (--split), or fewer labels.',
  patientInTwoHospitals:
    'The split file assigns one patient’s rows to several hospitals, so the guarantee of differential privacy would not hold for that patient. Assign each patient to one hospital, or remove the hospitals from the file.',
  patientInTwoHospitals_terminal:
    'The split file assigns one patient’s rows to several hospitals, so the --epsilon guarantee would not hold for that patient. Assign each patient to one hospital, or remove the hospitals from the file.',
  trainingMemory:
    'Training {{name}} needs at least {{needed}} of memory, {{weights}} of it for the weights, {{rows}} for the rows and {{text}} for the longest text. Only {{memory}} can be used here. It would fit with {{ways}}.',
  rowMemory:
    'The data has {{rows}} rows, but the {{memory}} of memory that one process can use for rows holds at most {{limit}}. Use fewer rows.',
  rowMemory_terminal:
    'The data has {{rows}} rows, but the {{memory}} of memory that one process can use for rows holds at most {{limit}}. Use fewer rows, for example with --most-rows.',
  textColumnEmpty: 'The column "{{column}}" is empty in every row of {{name}}. Choose another text column.',
  otherLabels:
    'The column "{{column}}" does not contain this adapter’s labels ({{labels}}). Choose another column for the true labels, or none.',
  adapterWithoutLabels: 'the adapter has no labels',
  excelRows: 'An Excel workbook can hold at most {{limit}} rows. Save the predictions as CSV instead.',
  formWithoutTruth: 'A form has no single column of true labels. Choose none.',
  formWithoutTruth_terminal:
    'A form has no single column of true labels. Choose none, or measure the model with cloister evaluate.',
  rowWithoutId:
    'Row {{row}} of {{name}} has no ID, so it cannot be assigned to a patient. Add the ID, or remove the row.',
  patientColumnNeeded:
    'This model predicts from all notes of a patient together. Choose the column with the patient ID as the ID column.',
  patientColumnNeeded_terminal:
    'This model predicts from all notes of a patient together. Choose the column with the patient ID as the ID column (--id).',
  patientModelInTable:
    'This model predicts one label for each patient, but a dataset’s table holds one for each note. Predict a file with the notes and their patient IDs instead.',
  predictAgain: '{{name}} changed while it was being read. Start the prediction again.',
  comparedRowsChanged:
    'The rows have changed since this comparison began, and scores on different rows cannot be compared. Resume the comparison to run all methods on the current rows.',
  localOnlyBudget: 'Hospitals train alone without differential privacy, which this dataset’s privacy budget forbids.',
  comparisonExists: 'The folder {{folder}} is not empty. Choose another, or resume the comparison that it holds.',
  comparisonExists_terminal:
    'The folder {{folder}} is not empty. Choose another with --out, or add --resume if it holds a comparison.',
  comparisonMissing: 'No comparison was found to resume. Choose the folder that contains its comparison.json.',
  comparisonMissing_terminal:
    'No comparison was found to resume. Give --resume the folder that contains its comparison.json.',
  comparisonDiffers: '{{flag}} differs from the settings of this comparison. Leave it out, or start a new comparison.',
  unknownMethod: 'There is no method “{{name}}”. Choose from {{known}}.',
  foldsRefused:
    'Cross-validation needs labelled data, a new classification head, and the default learning rate. Turn off $t(controls.folds), or change those settings.',
  foldsRefused_terminal:
    'Cross-validation needs labelled data, a new classification head, and the default learning rate. Remove --folds, or change those settings.',
  noTestForms:
    'No form in the test set has been filled in, so the model cannot be evaluated. Fill in or review more forms.',
  noTestRows:
    'The split leaves no test rows, so the model cannot be evaluated. Use a split that has a test set, or add more data.',
  unknownAdapterSetting:
    'cloister.json in {{name}} has the unknown setting “{{setting}}”, which could change the predictions. Update Cloister, or remove the setting if you added it yourself.',
  foldsNotRandom:
    'The training rows of {{title}} were selected by active learning, so cross-validation would not test on a random sample. Turn off cross-validation, or label all rows.',
  keepReimported:
    'This model cannot be kept, because {{title}} was imported or redacted again after the test run. Train a new model on its current version.',
  keepChanged:
    'This model cannot be kept, because some rows of {{title}} were redacted or removed after the test run. Train a new model on its current version.',
  keepWithdrawn:
    'This model cannot be kept, because patients were withdrawn from {{title}} after the test run. Train a new model, which will exclude their rows.',
  keepNotPrivate:
    'This model cannot be kept, because {{title}} has a privacy budget and the test run did not use differential privacy. Train a new model with differential privacy.',
  modelForOffice:
    'The study’s terms let only the study office take this model. You can predict and evaluate with it here, but you cannot export it or train from it. Ask the study office for a copy.',
  otherSplit:
    'The adapter was trained on this file, and these options would test it on its own training rows. Use the run’s columns and split.',
  otherSplit_terminal:
    'The adapter was trained on this file, and these options would test it on its own training rows. Use the run’s columns and any split file that it had, and omit --seed, --person, --max-rows and a --split ratio. To score all rows anyway, add --part all.',
  modelUnusable: '$t(verdict.unusable) Check the columns and labels, and train again with more rows.',
  modelUnusable_terminal:
    '$t(verdict.unusable) Check the columns and labels, and train again with more rows. --allow-unusable overrides this, which the audit log records.',
  testRunStays:
    '{{origin}} a test run, and must stay on this computer. To share a model, train it on a registered dataset with the permission of a study.',
  comesFrom: 'This adapter comes from',
  buildsOn: 'This adapter builds on the adapter of',
  otherTask: 'The dataset {{title}} is for the task {{task}}, not {{chosen}}.',
  unexpectedLabels:
    '{{name}} contains labels other than the expected ones ({{labels}}). Map them, or import the data with the expected labels.',
  unexpectedLabels_terminal:
    '{{name}} contains labels other than the expected ones ({{labels}}). Map them with --map, or import the data with the expected labels.',
  notADetector:
    'This adapter cannot detect identifiers. Choose an adapter that was trained for entity recognition, on labels such as NAME, PLACE or DATE.',
  notADetector_terminal:
    'This adapter cannot detect identifiers. Choose an adapter that was trained with --task spans, on labels such as NAME, PLACE or DATE.',
  studyGone: 'This study is no longer on this computer. Open its invitation again.',
  notAgreedNothingSent: 'This hospital has not agreed to the study’s terms. No data was read or sent.',
  softwareChanged:
    'The study’s list of accepted server software has changed since it was shown. Review the list again.',
  softwareNotApproved:
    'The study office now accepts server software that this hospital has not approved. Nothing was sent to that software. Review the change.',
  softwareNotApproved_terminal:
    'The study office now accepts server software that this hospital has not approved. Nothing was sent to that software. Run the same command again to review the change.',
  tooLargeForExcel: '{{what}} for an Excel workbook. Export the table as CSV instead.',
  tooManyLines: 'There are too many rows',
  cellTooLong: 'Row {{row}} has a text that is too long',
  textsNeedSignature: 'Texts can be exported once a data steward has signed the dataset.',
  textsNeedPermission: 'The texts of {{dataset}} cannot be exported: {{why}}',
  noConsentYet: 'the dataset has no permission. Add one, or export the table without texts.',
  redcapWithoutTexts: 'A REDCap file has no column for the texts. Export them as CSV or Excel.',
  nothingToExport: 'No row has a value that can be exported yet. Review some rows first.',
  notForRedcap: '{{why}} Export it as CSV or Excel instead.',
  redcapNeedsIds: 'REDCap needs record IDs, but {{title}} was imported without them.',
  redcapOtherId:
    'REDCap identifies records by "{{wanted}}", but this dataset keeps "{{kept}}", so values would go to the wrong patients. Import the file with "{{wanted}}" as the record ID, or export the table as CSV and join it to your file.',
  redcapNeedsPlaces:
    'REDCap needs the event and instance of each value, but this dataset has no raw values of {{columns}}. Import a raw REDCap export again, or export the table as CSV and join it to your file.',
  redcapTwoValues:
    'REDCap stores "{{column}}" once for several letters of a record, but row {{row}} disagrees with an earlier row of its record. Correct one of them, or export the table as CSV.',
  redcapVariable: 'The table’s column "{{column}}" gives no unique REDCap variable name.',
  redcapRowWithoutId: 'Row {{row}} of the table has no record ID, which REDCap needs.',
  redcapSameId:
    'REDCap takes one row for each record, but rows {{first}} and {{second}} of the table have the same record ID.',
  cannotCombine: 'These settings cannot be combined.',
  diskFull: 'The disk is full. Free some space and try again.',
  accessDenied: 'Permission was denied. Choose a folder that you have access to, or change the folder’s permissions.',
  fileLocked: 'A file was locked by another program. Close that program and try again.',
  libraryMissing:
    'A library that Cloister needs cannot be loaded. Reinstall Cloister, and check whether security software is blocking its files.',
  libraryMissingOnWindows:
    'A library that Cloister needs cannot be loaded. Install Microsoft’s Visual C++ runtime (vc_redist.x64.exe, 14.44 or newer). If it is already installed, reinstall Cloister, and check whether security software is blocking its files.',
  stopped: 'Stopped on request.',
  enclaveBug:
    'An internal error occurred in Cloister’s data process (the enclave). This is a bug in Cloister. No data was sent anywhere.',
  both: '{{first}} {{second}}',

  terminalOnly: '{{value}}',
} as const;
