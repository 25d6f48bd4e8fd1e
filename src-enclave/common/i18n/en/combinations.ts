// English reasons why settings cannot be combined (combinations/table.ts). The app shows them too, so they name no flags.

export const combinations = {
  linearIsFitted: 'The linear extractor is fitted in one stage. Only a generative model is fine-tuned.',
  linearIsExact:
    'The linear extractor is fitted on exact sums. Only a generative model can extract with differential privacy.',
  linearReadsWords:
    'The linear extractor uses the word features of the whole text, and computes no layers of a language model.',
  linearNeedsSums:
    'The linear extractor is fitted from many sums over all hospitals, which need synchronous training and would use up a pad book.',
  formFromSchema: 'A study cannot copy the form of a run. Give it the form’s schema instead.',
  noHead: 'A generative model has no classification head to train.',
  foldsNeedHead: 'Cross-validation is implemented only for tasks that classify whole texts.',
  predictionsNeedLabels: 'Only a task that classifies whole texts has a probability for each row and label.',
  patientTask: 'Patient-level labels are implemented only for classification and multi-label classification.',
  questionNeedsLabels: 'A question can be asked only in a task that labels whole texts.',
  adjustedNeedsLabel: 'Losses can be adjusted to the label distribution only if each row has one label.',
  unattestedIsReal: 'An unattested study is a real study on Cloister’s own server.',
  unattestedStates: 'In split training, an unattested server could recover texts from their hidden states.',
  unattestedEmbeddings:
    'If hospitals train the embeddings, the changes show an unattested server which words the texts contain.',
  unattestedWords:
    'The linear extractor needs word counts, in which an unattested server could look up a name. Choose a generative model.',
  unattestedUpdate: 'An unattested server must not see a single hospital’s update.',
  unattestedResults: 'An unattested server must not see results by hospital.',
  unattestedHospitals:
    'An unattested server needs at least three training hospitals. With two, each could work out the other’s update.',
  unattestedValidators:
    'An unattested server needs at least three validation-only hospitals or none, so that their results are hidden in a total.',
  unattestedRows: 'With capped weights, an unattested server could detect that one hospital has changed its rows.',
  evidenceNeedsServer: 'Only an attested server can reliably check the hospitals’ attestation.',
  splitSendsText:
    'In continued pre-training the text itself is the target, so split training would send it to the server.',
  splitTask: 'Split training is not implemented for structured extraction. Use federated training instead.',
  splitHasNoUpdates: 'In split training only the server trains, so hospitals have no updates to aggregate.',
  splitFreezes: 'A split model already freezes the layers at the hospitals.',
  belowFrozen: 'This adapter trains values that lie below the last frozen layer’s output.',
  splitHours: 'A split study cannot have training hours, because a withdrawal must reach its server at any time.',
  splitShielded: 'Shielding is not implemented for split training, in which hospitals compute their layers only once.',
  splitEngine: 'The server’s layers run only on the default engine with the stored weights.',
  splitEvidence: 'The attestation of hospitals is not implemented for split training.',
  resultsNeedModel: 'Hospitals can test a model only if they receive it.',
  shieldedEngine: 'Shielding is implemented only for the default engine.',
  sameWeights:
    'This study trains rows of the base model’s weights, which must be identical at every hospital. Shielding and quantisation round them.',
  faultsNeedProcesses: 'Fault injection is not implemented for split training.',
  secureHidesUpdates:
    'This rule needs each hospital’s update or label counts, but with secure aggregation the server sees only the total.',
  secureNeedsHospitals:
    'Secure aggregation needs three hospitals in every sum. Two are enough only in a study of two hospitals on an attested server.',
  stepsAverage: 'Synchronous training always averages the hospitals’ gradients. Train in rounds instead.',
  ruleNeedsLora: 'These rules work on the two factors of LoRA without DoRA.',
  dpGradients:
    'Differential privacy needs per-patient gradients, which are not implemented for DoRA, SPF, prefix projection and embeddings.',
  dpSharesNoise:
    'In synchronous training, differential privacy needs secure aggregation, because each hospital adds only a share of the noise.',
  dpSamples: 'Each step samples a fixed fraction of all patients, and their number is not disclosed.',
  dpRows: 'Hospitals do not disclose their number of rows, so it cannot be capped.',
  dpLabelCounts: 'Hospitals would reveal their label counts.',
  dpFolds: 'Each fold would spend the privacy budget of the same patients again.',
  dpStopping: 'The stopping point could reveal information about individual patients.',
  dpLocalOnly:
    'A hospital’s own model is trained without differential privacy, so its results could reveal training data.',
  dpThreshold: 'A study with differential privacy fits no threshold. Remove the target sensitivity.',
  ownServerOnly: 'This is implemented only on Cloister’s own server.',
  flowerAggregates:
    'The Flower server app aggregates rounds by its own strategy. Secure aggregation on Flower needs synchronous training.',
  flowerNeedsSums: 'On Flower, synchronous training is implemented only with secure aggregation.',
  flowerTensors: 'The Flower app saves the trained tensors unconverted, and PEFT could not load them.',
  validationOnly: 'A validation study does not train a model.',
} as const;
