// The English error messages about adapters, their export and predictions with them.

export const adapterFailures = {
  adapterFileTooLarge: '{{file}} in {{folder}} is too large. Export the adapter again.',
  adapterFileNotJson: '{{file}} in {{folder}} is not valid JSON. Export the adapter again.',
  adapterNewer: 'The adapter in {{folder}} needs a newer version of Cloister. Update Cloister to use it.',
  adapterSettingsInvalid: 'cloister.json in {{folder}} does not have the expected fields. Export the adapter again.',
  adapterTensorsDiffer:
    'The adapter does not match this base model: {{missing}} tensors are missing, {{unknown}} are unknown and {{misshapen}} have a different shape ({{example}}). Use the base model that the adapter was trained on.',
  adapterUnfit: 'The adapter does not match this base model. {{problem}}',
  adapterWithoutWeights:
    'There is no adapter_model.safetensors in {{folder}}. Choose the folder of an exported adapter.',
  adapterWithoutExtractor:
    '{{folder}} holds no fitted extractor. If it comes from a study, that study ended without a model.',
  adapterWithoutConfig: 'There is no adapter_config.json in {{folder}}. Choose the folder of an exported adapter.',
  decisionDamaged: '{{file}} in {{folder}} is damaged, or belongs to another adapter. Export the adapter again.',
  adapterConfigInvalid:
    'adapter_config.json cannot be used: {{setting}}: {{reason}}. LoRA, IA3, prefix tuning and prompt tuning adapters saved by PEFT are supported.',
  adapterOptionUnsupported: 'The adapter uses {{option}}, which Cloister does not support. {{remedy}}',
  convertWithPeft:
    "The adapter's initialisation changed the base weights before training. Convert the adapter with PEFT first (save_pretrained with path_initial_model_for_weight_conversion).",
  saveWithoutOption: 'Save the adapter without this option.',
  sparseRowsUnlisted: '{{file}} in {{folder}} does not list the weight rows that it changes. Export the adapter again.',
  sparseRowsUnknown:
    '{{file}} changes weight rows that this base model does not have. Use the base model that the adapter was trained on.',
  headMissing: 'The adapter is for classification but has no classification head. Export it again with its head.',
  headLabelsMissing:
    "The adapter classifies tokens, but its label names are missing. Copy cloister.json from its run into the adapter's folder.",
  headOutputsDiffer:
    "The adapter's classifier has {{outputs}} outputs, but cloister.json lists {{labels}} labels. Export the adapter again.",
  headPoolingUnsupported:
    'The adapter\'s classifier uses "{{pooling}}" pooling, which this base model does not support. Use the base model that the adapter was trained on.',
  headLayerMissing:
    "The adapter's classifier needs {{layer}}, which neither the adapter nor its base model contains. Train the adapter again with that layer in modules_to_save.",
  adapterNotFound: 'No adapter was found at {{path}}. Specify a run folder or an adapter folder.',
  adapterFileDamaged: '{{file}} in {{folder}} is damaged. Export the adapter again.',
  baseModelUnnamed: 'The adapter does not name its base model. Export the adapter again from its run.',
  baseModelUnnamed_terminal: 'The adapter does not name its base model. Specify the base model with --model.',
  schemaWithAdapter:
    'A form definition can be used only for structured extraction with a generative model that has no adapter.',
  schemaWithAdapter_terminal: '--schema needs the task fields and a generative --model without --adapter.',
  extractionNeedsForm:
    'Without an adapter, structured extraction needs a generative model and a form. Choose both, or train a model first.',
  extractionNeedsForm_terminal:
    'Without an adapter, structured extraction needs a generative model and a form. Pass both --model and --schema, or pass --adapter.',
  modelWithoutHead: 'The model {{name}} has no classification head. Train an adapter on this model first.',
  modelWithoutHead_terminal:
    'The model {{name}} has no classification head. Use --adapter to specify an adapter that was trained on this model.',
  studyFolderWithoutAdapter:
    '{{path}} is a study folder without an adapter: either no round is complete yet, or the server keeps the model. A model on the server cannot process files. Query it one text at a time on the study’s page.',
  studyFolderWithoutAdapter_terminal:
    '{{path}} is a study folder without an adapter: either no round is complete yet, or the server keeps the model. A model on the server cannot process files. Query it one text at a time with cloister ask.',
  otherBaseWeights:
    'The adapter was trained on different weights from those of {{name}}. Add its original base model with $t(controls.addModel).',
  otherBaseWeights_terminal:
    'The adapter was trained on different weights from those of {{name}}. Specify its original base model with --model.',
  ia3NotTrainable: 'Cloister can run IA3 adapters but cannot train them. Train a new adapter instead.',
  ia3NotTrainable_terminal: 'Cloister can run IA3 adapters but cannot train them. Remove --from.',
  fromOtherWeights:
    'Training cannot start from {{from}}: the adapter was trained on different weights from those of {{model}}. Choose its original model under $t(controls.baseModel).',
  fromOtherWeights_terminal:
    'Training cannot start from {{from}}: the adapter was trained on different weights from those of {{model}}. Remove --model.',
  fromChangedWeights:
    'Training cannot start from {{from}}: the adapter modifies the weights of its base model. Export it as a merged model, and train on that model.',
  fromOtherType:
    'Training cannot start from {{from}}: the adapter has a different type or scaling. $t(failures.keepAdapterSettings)',
  fromOtherTensor:
    'Training cannot start from {{from}}: the tensor {{tensor}} does not match the new adapter. $t(failures.keepAdapterSettings)',
  keepAdapterSettings: 'Choose the same settings under $t(controls.adapter) as for the earlier model.',
  keepAdapterSettings_terminal:
    'Remove --adapter, --rank, --alpha, --targets, --frozen-layers and --cut, so that they are read from the adapter.',
  precisionUnsupported:
    'The format {{format}} does not support the precision {{precision}}. Choose one of {{supported}}.',
  exportIsFolder: 'The format {{format}} is exported as a folder. Choose a name that does not end in {{extension}}.',
  exportIsFolder_terminal:
    'The format {{format}} is exported as a folder. Pass --out a name that does not end in {{extension}}.',
  exportNeedsAdapter: 'The format gguf-lora needs an adapter. Specify a run folder or an adapter folder.',
  formatCannotHold: 'The format {{format}} does not support {{what}}. {{remedy}}',
  noExportFormat:
    'No export format supports this. Load the adapter folder directly with PEFT (docs/output-formats.md).',
  exportInstead: 'Export the model as {{format}} instead.',
  exportNotFinite: 'With this adapter, the tensor {{name}} contains NaN or infinite values. Train the adapter again.',
  exportOverflows:
    'The tensor {{name}} has values that are too large for {{precision}}. Export the model in another format.',
  exportOverflows_terminal:
    'The tensor {{name}} has values that are too large for {{precision}}. Export the model in f32.',
  exportTemplateDiffers:
    'The model cannot be exported, because its chat template does not reproduce the prompt that it was trained with.',
  nameTaken: '{{name}} already exists. Choose another name.',
  destinationNotFolder: '{{name}} is not a folder. Choose another destination.',
  exportFileTooLarge:
    'A file of the export is too large for this file system, so nothing was saved. Choose another disk.',
  modelWithdrawn:
    'This model, or an earlier adapter that it builds on, learned from data that has since been withdrawn ({{certificates}}). Use a model that was trained without that data.',
  modelWithdrawn_terminal:
    'This model, or an earlier adapter that it builds on, learned from data that has since been withdrawn ({{certificates}}). Retrain it with cloister consent retrain {{latest}}, or have its study repeated. To pass it on anyway, use --allow-withdrawn, which the audit log records.',
  withdrawalsNeedVault:
    'This model must first be checked against the withdrawals on this computer. Unlock the stored data on $t(controls.home), then try again.',
  withdrawalsNeedVault_terminal:
    'This model must first be checked against the withdrawals on this computer. Unlock the stored data, for example with --passphrase-file. To skip the check, use cloister export --unchecked, which the audit log records.',
  releaseNeedsVault:
    'This model lists words, and must first be compared with the models that were shared before. Unlock the stored data on $t(controls.home), then try again.',
  releaseNeedsVault_terminal:
    'This model lists words, and must first be compared with the models that were shared before. Unlock the stored data, for example with --passphrase-file. To skip the comparison, use cloister export --unchecked, which the audit log records.',
  sourcesUnsupported:
    'Sources can be shown only for a generative model whose responses restate their input, as summaries do. Turn them off.',
  sourcesUnsupported_terminal:
    '--sources needs a generative model whose responses restate their input, as summaries do. Remove that option.',
  predictionsDiffer:
    'The saved rows were predicted with a different arithmetic, computer or release, and this run gives other results for them. Start again with another file name.',
  predictionsDiffer_terminal:
    'The saved rows were predicted with a different arithmetic, computer or release, and this run gives other results for them. Resume with the --arithmetic of the first run, or start again with --overwrite and without --resume.',
  responseLimitUnused: 'A limit on the length of responses needs a model that generates free text. Remove the limit.',
  responseLimitUnused_terminal: '--max-new-tokens needs a model that generates free text. Remove that option.',
  decodingUnused:
    'Summary decoding needs a model that responds in free text, and that the server does not keep. Remove that option.',
  secondTextUnused: 'This adapter was trained on single texts. Remove the second text.',
  secondTextUnused_terminal: 'This adapter was trained on single texts. Remove {{second}}.',
  secondTextNeeded: 'This adapter was trained on text pairs. Specify the second text as well.',
  secondTextNeeded_terminal: 'This adapter was trained on text pairs. Specify {{second}} as well.',
  inRow: 'Row {{row}}: {{problem}}',
  profileDamaged: '{{file}} in {{folder}} is damaged. Export the adapter again, or delete that file.',
  predictionsPathInvalid: '{{path}} is not a valid file path. Specify a file name for the predictions.',
  programFormatNeeded: 'The name {{path}} must end in .csv or .jsonl.',
  finishedRunSavesNothing: 'The run has already finished, so it saves no predictions. Start a new run.',
  finishedRunSavesNothing_terminal:
    'The run has already finished, so it saves no predictions. For those of its test set, pass --predictions to cloister evaluate with the run’s data.',
  adapterNotRedacted: '{{path}} holds no adapter that was trained on redacted texts. Choose another adapter.',
  adapterNotRedacted_terminal:
    '{{path}} holds no adapter that was trained on redacted texts. Check the path, or omit --adapter for the default redaction.',
  predictionsExist: '{{path}} already exists. Choose another file name.',
  predictionsExist_terminal: '{{path}} already exists. Choose another file name, or replace the file with --overwrite.',
  predictionsInterrupted: 'An earlier prediction for {{path}} was interrupted. Choose another file name.',
  predictionsInterrupted_terminal:
    'An earlier prediction for {{path}} was interrupted. Continue it with --resume, or start again with --overwrite.',
  predictionsDamaged: '{{folder}} is damaged. Choose another file name.',
  predictionsDamaged_terminal:
    '{{folder}} is damaged. Choose another file name, or start again with --overwrite and without --resume.',
  predictionsOfOtherJob:
    'The prediction for {{path}} was started with different rows, columns or a different adapter. Choose another file name.',
  predictionsOfOtherJob_terminal:
    'The prediction for {{path}} was started with different rows, columns or a different adapter. Choose another file name, or start again with --overwrite and without --resume.',
  predictionsInUse: 'Another process is writing {{path}}. Wait for it to finish, or choose another file name.',
  formTooLong:
    'The form’s fields and descriptions leave no room for the text within {{limit}} tokens. Use fewer fields, shorter descriptions, or train with a higher $t(controls.maxTokens).',
  promptFillsModel:
    'A prompt of {{tokens}} tokens leaves this model no room for the response. Split the text into parts, or choose a model for longer texts.',
  notTokenClassifier: '{{name}} is not a token classification model. Choose a model such as dslim/bert-base-NER.',
  fieldUnfitForRedcap:
    'The field "{{name}}" has a type, a unit or an option that does not fit its field in the data dictionary. Import the data with that dictionary, and train again.',
  fieldUnfitForRedcap_terminal:
    'The field "{{name}}" has a type, a unit or an option that does not fit its field in the data dictionary. Train with that dictionary as --schema.',
} as const;
