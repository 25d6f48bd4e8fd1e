// The English error messages of code that a server runs too, such as the readers of models. A server bundles only this section.

export const sharedFailures = {
  formFieldCount:
    'A form must have 1 to {{limit}} fields, but this one has {{fields}}. Choose the fields that you need.',
  formFieldCount_terminal:
    'A form must have 1 to {{limit}} fields, but this one has {{fields}}. Choose its fields with --label.',
  fieldTwice: 'The field "{{name}}" occurs twice. Give each field its own name.',
  fieldUnitUnknown:
    'The field "{{name}}" has the unknown unit "{{unit}}". Use a unit such as kg or mg/dL, or remove the unit.',
  fieldUnitUnknown_terminal:
    'The field "{{name}}" has the unknown unit "{{unit}}". Use a unit such as kg, mg/dL or /min, or remove the unit.',
  fieldInvalid: 'The field "{{name}}" is invalid ({{issue}}). Correct it in the schema.',
  fieldAlwaysEmpty:
    'The field "{{name}}" is empty in every row, so its type is unknown. Leave it out, or define it in a schema.',
  taskWithoutSystemPrompt: 'The task {{task}} does not use a system prompt. Remove it.',
  taskWithoutSystemPrompt_terminal: 'The task {{task}} does not support --system. Remove that option.',
  taskWithoutMistakes:
    'Misclassified rows can be listed only for models that predict one label per row, not for the task {{task}}.',
  taskWithoutFineTuning:
    'The model of the task {{task}} is a linear extractor, or a generative model that needs constrained decoding. Neither supports this. To share the extractor, export its adapter folder.',
  coordinatorStateDamaged:
    'The coordinator’s saved state is damaged. Restore the run folder from a backup, or start a new run.',
  reconnectsWithNewKey: 'This hospital reconnects with a new key for secure aggregation.',
  serverSentNotFinite: 'The server sent non-finite values (NaN or infinity).',
  serverMessageLost: 'An earlier message from the server was lost.',
  planNotApproved:
    'The coordinator’s training plan differs from the plan that {{hospital}} approved. Nothing was trained with the unapproved plan. Review and approve the coordinator’s plan first.',
  hospitalHasLeft: '{{reason}} Ask the study office to free this hospital’s place in the study, then join again.',
  messageRejected: 'The coordinator rejected a message from {{hospital}}. {{reason}} Contact the server’s operator.',
  serverMessageInvalid:
    'The server sent an invalid message: {{what}}. Check that this computer and the server run the same version of Cloister.',
  tooFewRemain:
    'Other hospitals have left: {{remaining}} remain and the study needs {{quorum}}. Round {{round}} is cancelled, and its updates were not aggregated. {{outcome}}',
  noModelTrained: 'No model has been trained. Ask the study office how to proceed.',
  lastAdapterKept: 'This hospital keeps the adapter from the last completed round.',
  updateNotFinite:
    'Training at {{hospital}} produced NaN or infinite values in round {{round}}. Lower the learning rate and start again.',
  coordinatorTensorsDiffer:
    'The coordinator sent an adapter whose tensors do not match the approved plan. Check that this hospital and the coordinator use the same plan.',
  requestRevealing:
    'The server {{what}}. Responding could reveal this hospital’s individual contribution, so nothing more was sent. Tell the study office.',
  stepRepeated:
    'The server repeated a training step, and this hospital computed a different result. The result was not sent, because secure aggregation needs new keys first.',
  sentWeightsDiffer:
    'The server sent trained weights that do not match the hash of the adapter. Tell the server’s operator.',
  sparseDeltasDamaged: 'A file in the folder sparse-deltas is missing or damaged. Delete that folder and try again.',
  sparseDeltasDamaged_terminal:
    'A file in the folder sparse-deltas is missing or damaged. On a server, restore it from a backup. Elsewhere, delete that folder and run the command again.',
  serverCheckpointDamaged:
    'A file in the server’s folder checkpoint is missing or damaged. Restore the server’s state from a backup.',
  studyFileUnreadable: 'Cannot read {{path}}. Create the study again.',
  studyFileUnreadable_terminal: 'Cannot read {{path}}. Create the study again with cloister study.',
  padsNeededToServe: 'This study needs pad books. Create them on the study’s page, then start the server again.',
  padsNeededToServe_terminal:
    'This study needs pad books. Start the server from the operator’s folder that the study office creates with cloister pad issue, or pass the books’ folder with --pads.',
  optimiserMemory:
    'With {{labels}} labels, the linear stage needs at least {{needed, bytes}} of memory, but can use only {{memory, bytes}}. Choose a smaller model or fewer labels, or add memory. In a study, it is the server that needs this memory.',
  engineCannotRun: 'The engine could not run this model: {{reason}}',
  engineStopped: 'The engine stopped unexpectedly. Choose $t(controls.resume) to continue.',
  engineStopped_terminal: 'The engine stopped unexpectedly. Run the same command again with --resume.',
  engineClosed: 'The engine was closed.',
  engineDisposed: 'The engine has been closed.',
  targetsUnknown: 'The model has no linear layer named {{missing}}. The available targets are: {{available}}.',
  targetsMatchNothing: "The adapter matches no layer of this model. Check the adapter's target modules and layers.",
  spfUnsupported:
    'SPF does not support this model family. Choose another model, or train no weights of the base model.',
  spfUnsupported_terminal:
    'SPF does not support this model family. It needs separate query, key and value matrices with module names that Cloister recognises. Omit --spf.',
  wordFeaturesNewer:
    'This model’s word features have a tensor that needs a newer version of Cloister. Update Cloister to use it.',
  wordFeaturesDamaged:
    "This adapter uses word features, but {{file}} in {{folder}} is missing or damaged. Copy the adapter's whole folder, or export it again.",
  questionNeedsGenerative:
    'A question needs a generative model, and {{name}} is an encoder. Choose a generative $t(controls.baseModel), or remove the question.',
  questionNeedsGenerative_terminal:
    '--question needs a generative model, and {{name}} is an encoder. Choose one with --model, or describe the labels with --meanings instead.',
  questionTooLong:
    'The question and the model’s chat template take {{taken}} of {{limit}} tokens, which leaves too few for the text. Shorten $t(controls.question), or set a larger $t(controls.maxTokens).',
  questionTooLong_terminal:
    'The question and the model’s chat template take {{taken}} of {{limit}} tokens, which leaves too few for the text. Shorten --question, or set a larger --max-tokens.',
  builtInDamaged: 'The built-in model {{model}} is damaged. Install Cloister again.',
  noModelAtPath: 'There is no model at {{path}}. Choose a model folder or a .gguf file.',
  notAModel: '{{name}} is not a model. Choose a model folder or a .gguf file.',
  tokenizerWithoutSpecials:
    'The tokenizer in {{name}} adds no special tokens such as [CLS] and [SEP], so it does not belong to a {{type}} model. Use the tokenizer that came with the model.',
  modelInconsistent:
    'The model {{model}} is inconsistent: {{tensor}} has the shape [{{found}}], but the configuration requires [{{required}}]. Download or copy the complete model again.',
  modelLacksTensor: 'The model {{model}} lacks the tensor {{tensor}}. Download or copy the complete model again.',
  modelWithoutConfig:
    '{{folder}} has no config.json, so it is not a model. Choose a folder with config.json, model.safetensors and tokenizer.json.',
  configTooLarge: '{{name}} is too large for a configuration file. Download or copy the model again.',
  configNotJson: '{{name}} is not valid JSON. Download or copy the model again.',
  configInvalid: 'The configuration {{name}} is invalid: {{reason}}. Download or copy the model again.',
  configUnsupported: 'The model described by {{name}} {{reason}}.',
  headOnlyNeedsClasses:
    'Head-only training needs a classification task. For text generation, choose LoRA or P-tuning v2.',
  headOnlyNeedsClasses_terminal:
    'Head-only training needs a classification task. For text generation, choose --adapter lora or prefix.',
  modelUnknown: 'There is no model {{name}}. {{known}}. {{advice}}.',
  noModelsAdded: 'No models have been added yet',
  modelsAvailable: 'The available models are: {{names}}',
  addFromHub: 'If the model is on the model hub, add it first with $t(controls.addModel)',
  addFromHub_terminal: 'If the model is on the model hub, add it first: cloister model add {{name}}',
  chooseAvailableModel: 'Specify an available model, a model folder or a .gguf file',
  modelNameInvalid:
    '{{name}} is not a valid model name. Use letters, digits, dots, hyphens and underscores, beginning with a letter or digit.',
  modelNameTaken: 'A model named {{name}} already exists. Remove it first, or add the new model under another name.',
  modelIsBuiltIn: 'This model is built in, so you can use it without adding it.',
  templateRejects:
    "The model's chat template rejects this conversation: {{reason}}. Change the conversation's turns or system prompt, or choose another model.",
  templateUnsupported:
    "The model's chat template is not supported: it must render a prompt and its response exactly once each.",
  tokenizerConfigDamaged: '{{folder}}/tokenizer_config.json is damaged. Use the file that came with the model.',
  tokenizerFileTooLarge: '{{folder}}/{{name}} is too large. Download or copy the model again.',
  templateUnusable: "The model's chat template cannot be used: {{reason}}.",
  ggufWithoutTokenizer: '{{name}} contains no usable tokenizer. Download or copy the model again.',
  tokenizerUnsupported:
    '{{name}} has a tokenizer of type {{type}}, but only byte-level BPE (gpt2) and SentencePiece (llama) are supported.',
  preTokenizerUnsupported:
    '{{name}} uses the unsupported pre-tokenizer {{type}}. The supported pre-tokenizers are default, gpt-2, llama-bpe, smollm, refact, qwen2, tekken, gpt-4o, dbrx, smaug-bpe and glm4.',
  tokenizerMissing:
    "There is no tokenizer in {{folder}}. Add the model's tokenizer.json, or its vocabulary files (vocab.txt, or vocab.json and merges.txt).",
  tokenizerOfOtherModel:
    'The tokenizer {{name}} does not belong to this model: it has the token ID {{id}}, but the model has only {{size}} embeddings. Use the tokenizer that came with the model.',
  tokenizerUnusable: 'The tokenizer {{name}} cannot be used: {{reason}}. Use the tokenizer that came with the model.',
  pairNotTruncatable:
    'A text pair cannot be truncated to the maximum length, because the text chosen for truncation is too short. Allow more tokens, or shorten the longer text first.',
  weightsNotFile: '{{name}} is not a file. Give the path of a weight file.',
  weightsDamaged: '{{name}} is damaged or in the wrong format: {{reason}}. Copy or download the file again.',
  weightsMissing: 'The file {{path}} does not exist. Check the path.',
  weightsNotFinite:
    'The weights of {{model}} are damaged: {{tensor}} contains NaN or infinite values. Download the model again, or choose another model.',
  matrixTooLarge:
    'This operation needs a matrix of 2 GiB or more in one piece, which the app cannot allocate. Run it on the command line with Node.js.',
  ggufArchitecture:
    '{{name}} contains a model with the architecture {{architecture}}. The supported GGUF architectures are: {{supported}}.',
  ggufExperts: '{{name}} is a mixture of experts, which is not supported.',
  ggufPositions: '{{name}} has a kind of position encoding that is not supported.',
  ggufRopeInvalid: '{{name}} has invalid RoPE scaling factors. Download or copy the model again.',
  ggufTypeUnsupported:
    '{{name}}: tensor {{tensor}} is stored as {{type}}, which Cloister does not support. Use a file in Q4_K_M, Q5_K_M, Q6_K, Q8_0 or F16.',
  pickledObjects:
    '{{name}} contains objects other than tensors ({{what}}). Cloister does not load them, because pickled objects can run code. Use the safetensors version of the model.',
  tensorTwice:
    'The model contains the tensor {{tensor}} twice, under different names. Download or copy the model again.',
  floatTensorMissing: '{{name}} has no float tensor {{tensor}}. Check that this is the correct file.',
  tensorTypeUnsupported: '{{name}}: tensor {{tensor}} is stored as {{type}}, which Cloister does not support.',
  modelWithoutWeights:
    '{{folder}} has no model.safetensors or pytorch_model.bin, either as a single file or sharded. Choose a folder that contains model weights, or a .gguf file.',
  tensorMissing: 'The model has no tensor {{tensor}}. Download or copy the complete model again.',
  extractionWithEncoder:
    'Structured extraction cannot train an encoder such as {{name}}. Use {{linear}} for the linear extractor, or a generative model.',
  encoderCannotGenerate:
    'This task needs a generative model, but the selected model is an encoder. Choose a generative model, such as SmolLM2-135M-Instruct.',
  entitiesNeedEncoder:
    'Entity recognition needs an encoder, but {{name}} is a generative model. Choose an encoder, such as the built-in model.',
  patientNotesTooLong:
    'The notes of the patient in row {{row}} together exceed the limit of {{limit}} tokens. Keep only the relevant notes, or truncate them with $t(controls.maxTokens).',
  patientNotesTooLong_terminal:
    'The notes of the patient in row {{row}} together exceed the limit of {{limit}} tokens. Keep only the relevant notes, or truncate them with --max-tokens.',
  rowTextTooLong:
    'The text in row {{row}} exceeds the limit of {{limit}} tokens. Split or remove the text, or truncate it with $t(controls.maxTokens).',
  rowTextTooLong_terminal:
    'The text in row {{row}} exceeds the limit of {{limit}} tokens. Split or remove the text, or truncate it with --max-tokens.',
  nothingToEvaluate: 'There are no rows to evaluate on. Use a split that includes a test set.',
  promptTooLong:
    'The prompt has {{tokens}} tokens, but this model accepts at most {{limit}}, to leave room for the response. Shorten the prompt, or split it into parts.',
  publishedModelDiffers: 'The model from the server does not match this study. Tell the study office.',
  statisticsRequestDiffers:
    'The server requested statistics that do not match this study. Nothing was sent in response.',
  outputNotFinite:
    "The model's output is NaN or infinite before any training, so its weights are damaged. Download or copy the model again.",
  diverged: 'Training diverged at step {{step}}: the loss is NaN or infinite. Lower the learning rate and start again.',
  nothingToTrain: 'There is nothing to train on. Check the data file and its split.',
  trainingJournalUnreadable: 'This version of Cloister cannot read the training journal. Start again in a new folder.',
  studySecretDamaged: 'The file study-secret is damaged. Restore it from a backup.',
  invitationRefused: '{{problem}} Ask the study office to send the invitation again.',
  invitationIsServerFile:
    'This file is for the server’s operator. Ask the study office for this hospital’s invitation, whose name ends in .cloister-study.',
  studyFileInvalid: 'This file is not a valid study file. Create the study again.',
  studyFileInvalid_terminal: 'This file is not a valid study file. Create the file with cloister study.',
  invitationTooLarge: 'This file is too large to be a study invitation.',
  notAnInvitation: 'This file is not a study invitation, or it is incomplete.',
  invitationMalformed: 'This file is not a valid study invitation for this version of Cloister.',
  invitationUnsigned: 'This invitation was not signed by {{office}}, or was changed after signing.',
  invitationOfOtherKey: 'This invitation was not signed with the study office key that you specified.',
  invitationForOutsider: 'This invitation is for a hospital that is not part of the study.',
  padNameTaken: 'A file or folder with this name already exists. Choose a new folder.',
  padBookAbsent: 'This folder contains no pad book. Choose a pad book’s folder.',
  padDamaged: 'This pad book is damaged or incomplete. Destroy (burn) both halves and create a new pad book.',
  padInUse: 'Another program is using this pad book. Close that program first.',
  padOfOtherHospital:
    'This pad book was issued for the hospital {{hospital}}. Use the one that came with the invitation.',
  padOfOtherStudy: 'This pad book was issued for another study. Use the one that came with the invitation.',
  padTwiceInFolder: '{{folder}} holds two copies of a pad book. Erase the one that was not in use.',
  padNotInFolder:
    '{{folder}} holds no pad book for this hospital and study. Connect the drive from the study office, or ask the office for a book.',
  cryptoSelfTestFailed: 'The cryptographic self-test failed for {{algorithms}}. Reinstall Cloister.',
  coordinatorDisconnected:
    'The connection between the hospital and the coordinator is closed. To continue, choose $t(controls.resume).',
  coordinatorDisconnected_terminal:
    'The connection between the hospital and the coordinator is closed. To continue, run the same command with --resume.',
  sealedRecordsDamaged:
    'The encrypted records were not used, because they are damaged or were encrypted with a different key.',
  sealedNameTaken: 'A file with this name already exists.',
  storedCopyMissing: 'The stored copy of this data is missing. Import the data again, or restore a backup.',
  storedCopyAltered:
    'The stored copy of this data failed its integrity check and was not used. Import the data again, or restore a backup.',
  oneLayerOnly: 'This model has only one layer and cannot be split. Choose a larger model.',
  cutTooDeep:
    '$t(controls.cut) must be at most {{limit}}: this model has {{layers}} layers, and at least one must be trained.',
  cutTooDeep_terminal:
    '--cut must be at most {{limit}}: this model has {{layers}} layers, and at least one must be trained.',
  splitWithProjection: 'A split model cannot train a prefix projection. Choose another method.',
  splitWithProjection_terminal:
    '--projection trains the prefixes of all layers, including the frozen layers below the cut. Remove --projection.',
  splitWithPromptTuning:
    'A split model cannot use prompt tuning, because its first layer is frozen. Choose LoRA or P-tuning v2.',
  splitWithPromptTuning_terminal:
    '--adapter prompt trains the input of the first layer, which is frozen in a split model. Use --adapter lora or prefix.',
  splitWithEmbeddings: 'A split model cannot train the token embeddings, which are frozen. Choose another method.',
  splitWithEmbeddings_terminal:
    '--targets embeddings trains the token embeddings, which are frozen in a split model. Remove embeddings from --targets.',
  deadlineWithoutEffect:
    'The study needs every hospital that is taking part, so a deadline has no effect. Wait for them, or end the study.',
  tooFewToStart:
    'Too few hospitals remain, so training was not started. End the study, or reset a hospital that has left.',
  englishOnly: '{{value}}',
} as const;
