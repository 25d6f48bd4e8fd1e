// The English sentences from which a report's outcome definition and methods are generated (reports/journal/generated-texts.ts).

export const methods = {
  aims: {
    trains: 'This study developed and internally validated a model for clinical text.',
    both: 'This study developed a model for clinical text and validated it externally.',
    validates: 'This study externally validated an existing model for clinical text.',
  },
  description: 'The outcome was “{{text}}”.',
  question: 'For each document, annotators answered the question “{{text}}”',
  studyOutcome: 'The study “{{title}}” had the following purpose: {{purpose}}',
  task: 'The task was “{{name}}”.',
  labels: 'The labels were {{labels}}.',
  meaning: 'The label “{{label}}” was defined as “{{meaning}}”.',
  trainers: 'The data for development came from {{names}}.',
  plannedTrainers: 'The hospitals invited to provide data for development were {{names}}.',
  validators: 'The data for external validation came from {{names}}.',
  dataset: 'This hospital used the dataset “{{title}}”.',
  years_one: 'Its documents date from {{from}}.',
  years_other: 'Its documents date from {{from}} to {{to}}.',
  redacted: 'The texts were checked automatically for identifiers when they were imported.',
  split: {
    patient: 'The dataset was split by patient, so that all documents of a patient are in the same set.',
    row: 'The dataset has no patient ID, so documents of the same patient may be in different sets.',
    overlap:
      'The dataset was split as a file specified. Some patients have documents in more than one set, so the results may overestimate performance on new patients.',
    unchecked: 'The dataset was split as a file specified, so documents of the same patient may be in different sets.',
  },
  modelLabelled: 'The labels were produced by a model.',
  annotators: 'The documents were labelled by hand (number of annotators: {{count}}).',
  activeLearning:
    'A model chose some of the training documents for labelling (active learning). The test set was a random sample.',
  kappa: 'On {{rows}} documents that two annotators labelled independently, Cohen’s κ was {{kappa}}.',
  baseModel:
    'The text of a document was the only predictor. The base model was the pretrained language model {{name}} (SHA-256 {{hash}}…).',
  patientLevel:
    'Labels applied to patients. All notes of a patient were joined into one document, so the counts of analysed documents and all measures refer to patients.',
  statements: 'Rules divided each text into statements, each of which kept its heading.',
  whole: 'Each text was read in full, in windows of at most {{window}} tokens.',
  truncated: 'Texts were limited to {{tokens}} tokens.',
  sites_one: '{{count}} hospital',
  sites_other: '{{count}} hospitals',
  virtualSites_one: '{{count}} virtual hospital',
  virtualSites_other: '{{count}} virtual hospitals',
  atLeast: 'at least {{sites}}',
  asPlanned: 'The following describes the plan.',
  modes: {
    central: 'The model was trained at a single site.',
    linear:
      'The model was fitted by {{sites}} with L-BFGS, on losses and gradients that were added up with secure aggregation (Bonawitz et al. 2017).',
    steps:
      'The model was trained by {{sites}} with synchronous federated learning (FedSGD; McMahan et al. 2017), in which a server combines the hospitals’ gradients at every step.',
    rounds_one:
      'The model was trained by {{sites}} with federated averaging (FedAvg; McMahan et al. 2017) in {{count}} round.',
    rounds_other:
      'The model was trained by {{sites}} with federated averaging (FedAvg; McMahan et al. 2017) in {{count}} rounds.',
    split:
      'The model was trained by split learning: {{sites}} computed the lower layers, and a server trained the upper layers on the resulting hidden states.',
  },
  aggregation: 'The aggregation settings were “{{rule}}”.',
  secure: 'With secure aggregation (Bonawitz et al. 2017), the server saw only the total of the hospitals’ updates.',
  securePair: 'Each of the two hospitals could derive the other’s update from that total.',
  from: 'Training started from the earlier adapter {{name}}.',
  linear: 'First, a class-balanced logistic regression was fitted on the frozen model’s text embeddings.',
  linearWithWords:
    'First, class-balanced logistic regressions were fitted on the frozen model’s text embeddings, on words and on character n-grams, and cross-validation on the training data chose their blend.',
  described: 'The classification head was initialised from a short description of these labels: {{labels}}.',
  keywords: 'The model also read whether a text affirmed, doubted or denied the phrases of those descriptions.',
  describedHead:
    'The head was fitted both with and without the descriptions, and cross-validation chose between the two.',
  overlap: 'A further regression used the shares of words and n-grams that the two texts of a pair had in common.',
  scopedWords:
    'Rules based on cue words sorted the words into affirmed, denied or hypothetical, and about a relative, and each group was counted separately. A term had a weight for a label only if it occurred for at least {{people}} patients with that label ({{people}} documents, without patient IDs).',
  keyPassages:
    'If the texts were long and the linear stage fitted them well, a training step read only the windows of a text that most influenced the classification head’s loss, and one at random. Texts with a high loss, and all validation and test texts, were read in full.',
  combined: 'For the comparison, the trained model was combined with any word features of the linear stage.',
  averaged:
    'If a sufficiently large validation set showed no clear gain, its weights were averaged with those of the preceding model.',
  intercepts:
    'A hospital whose prevalence clearly differed from the study’s had its own intercept during training and model selection. These intercepts are not part of the model.',
  trainingSize: 'Training used {{rows}} documents in all.',
  partition: 'The training data were divided among the virtual hospitals by the partition “{{partition}}”.',
  epochsOpen: 'chosen automatically after the linear stage',
  epochsAutomatic: 'chosen automatically',
  epochsRun_one: 'After the linear stage, training ran for {{epochs}} epoch{{where}}.',
  epochsRun_other: 'After the linear stage, training ran for {{epochs}} epochs{{where}}.',
  epochsInAll_one: 'Training ran for {{epochs}} epoch{{where}}.',
  epochsInAll_other: 'Training ran for {{epochs}} epochs{{where}}.',
  onAverage: ' on average, and for up to {{epochs}} at a single hospital',
  onOwnDocuments: ' on this hospital’s documents',
  linearOnly: 'No fine-tuning was planned after this stage.',
  thenTuned:
    'The recipe then provided for fine-tuning ({{adapter}}), and for a comparison with the linear stage on held-out data to decide which model was kept.',
  tuned: 'The model was adapted by parameter-efficient fine-tuning ({{adapter}}).',
  settings: 'Training was planned with the AdamW optimiser and these settings: {{length}}; {{settings}}.',
  ownSampling: 'Each step used a random sample of the patients, at a rate that followed from each hospital’s size.',
  fitted: 'The values of these settings apply to large datasets, and were adapted to the actual size: {{names, list}}.',
  server: {
    attested: 'Each hospital verified the server by remote attestation before it sent anything.',
    simulated: 'The server’s attestation was simulated.',
    unattested: 'The server was not attested.',
  },
  pads: 'The connections to the server were encrypted with pre-shared one-time pads.',
  epochs: 'Epochs',
  epochsPerRound: 'Epochs per round',
  noPrivacy: 'Differential privacy was not required.',
  privacy:
    '{{training}} was differentially private (DP-SGD; Abadi et al. 2016) with ε = {{epsilon}} and δ = {{delta}}, per patient where the data had a patient ID and otherwise per document. This guarantee does not cover the reported counts and test results.',
  ownEpsilon: 'This hospital chose the stricter ε = {{epsilon}} for its own patients.',
  training: 'Training',
  ownTraining: 'This hospital’s training',
  outsideEpsilon: 'Nor does it cover what the earlier adapter had learned.',
  given: 'The existing adapter {{name}} was applied without any training.',
  untrained: 'The study ended before a model was trained.',
  heldOut: 'The test data were not used for training or calibration.',
  overlapping: 'The test data were held out, but some share a patient or a text with the training data.',
  overlapRemoved:
    'Each hospital left out the test documents that shared a patient or a text with its own training data.',
  overlapUnknown:
    'The test data were held out. This report cannot rule out that they share patients or texts with the training data.',
  calibration: {
    none: 'Probabilities were not calibrated and no threshold was fitted, because differential privacy would not cover that.',
    notHere: 'This hospital calibrated nothing, because its differential privacy would not cover that.',
    locally: 'The study’s model was not calibrated, and the following applies only to each hospital’s own copy.',
    onValidation: 'Calibration used the validation set, provided that it had at least ten documents.',
    onFolds:
      'Calibration used out-of-fold predictions for the linear stage and the validation set for a fine-tuned model, provided that there were at least ten documents.',
    binary:
      'It used Platt scaling (Platt 1999) if fewer than 40% of these documents were positive, and temperature scaling otherwise.',
    classes: 'It used temperature scaling.',
    labels: 'Each label had its own logistic calibration, and thresholds were chosen by F1 on these documents.',
    bestF1:
      'With Platt scaling and an AUROC above 0.5, the threshold maximised a smoothed F1 on held-out documents; otherwise it was 50%.',
    target:
      'As the study’s terms specified, the threshold was chosen to reach a sensitivity of {{target}}% on these documents.',
  },
  folds:
    'Performance was estimated by {{folds}}-fold cross-validation, in which each document was predicted by a model that had not been trained on it.',
  output: {
    class: 'The model predicts the label with the highest probability.',
    threshold: 'The model predicts a label if its probability reaches a threshold.',
  },
  moved:
    'The threshold was changed by hand after the test results were known, so results at this threshold may be optimistic.',
  decoding: {
    plain: 'For the evaluation, responses were generated by greedy decoding (temperature 0).',
    summary:
      'For the evaluation, responses were generated by greedy decoding (temperature 0), with a logit bias for the input’s tokens and a frequency penalty on repeated words.',
    drafts:
      'For the evaluation, responses were generated by greedy decoding (temperature 0), and repeated statements were removed. Where a response restated a long input in prose, a logit bias for the input’s tokens and a frequency penalty on repeated words were added. If such a response had at most 128 tokens, and looped or had words that the automatic check found unsupported, five more were sampled with fixed seeds (temperature 0.6, top-p 0.9). The one that agreed most with the others, less a penalty for unsupported words, was kept, so the reported counts of unsupported words understate the errors.',
    auto: 'For the evaluation, responses were generated by greedy decoding (temperature 0). Where a response restated a long input in prose, a logit bias for the input’s tokens and a frequency penalty on repeated words were added.',
    byHospital:
      'For the evaluation, responses were generated by greedy decoding (temperature 0). A hospital whose references were summaries added a logit bias for the input’s tokens and a frequency penalty on repeated words.',
  },
  asked:
    'Each text was followed by the question “{{question}}”. The classification head read the start of the response after two thirds of the model’s layers.',
  corrupted:
    'Where a reference summarised its input, a contrastive loss with three times the weight also favoured its tokens over those that would change a number, a denial, a relative, a side, the sex or a unit of time.',
  system: 'The default system prompt was “{{prompt}}”.',
  compute: 'Training and evaluation took {{time}} on one computer ({{machine}}; threads: {{threads}}).',
  wilson: 'Proportions are reported with 95% Wilson score intervals (Wilson 1927).',
  microF1: 'For the interval of micro-F1, the effective sample size was estimated by the delta method.',
  binaryMeasures:
    'Discrimination was measured by the area under the ROC curve (AUROC), and calibration by the Brier score and in ten probability bins of equal width.',
  aurocInterval:
    'The AUROC has a score interval (Newcombe 2006), whose variance was moved towards the observed one (DeLong et al. 1988) where that was recorded.',
  earlierAurocInterval:
    'A pooled AUROC that release 0.3.0 or earlier computed has DeLong’s symmetric interval instead.',
  byPatient:
    'The patient was the sampling unit: intervals allow for several documents of one patient by design effects (Korn and Graubard 1998; Obuchowski 1997).',
  byDocument: 'Where patient IDs were missing or not evaluated, each document counted as independent.',
  within:
    'The AUROC within hospitals (van Klaveren et al. 2014) is the mean of the hospitals’ exact AUROCs, weighted by positives × negatives, each rounded up to a multiple of {{step}}. Any differences in it are paired (Zou and Donner 2008).',
  tunedBaseline:
    'The baseline was a logistic regression on word counts (TF-IDF). Cross-validation chose between plain TF-IDF and a blend of the linear stage’s word models.',
  textMeasures:
    'Perplexity was computed on all test documents. Any measures of generated text were computed on the number of responses that the tables state.',
  keywordBaseline:
    'The keyword search gave a text each label whose description it mentioned, unless rules in the manner of ConText marked the mention as denied, hypothetical or about a relative.',
  baseline: 'The baseline was a logistic regression on word counts (TF-IDF).',
  alone: 'For comparison, local-only models were trained on one hospital’s data each.',
  pooling:
    'The hospitals’ test counts were added up with secure aggregation (Bonawitz et al. 2017). Pooled measures refer to all documents together. Their intervals apply to new patients of these hospitals, and not to a new hospital.',
  grouped:
    'To protect patients, each hospital sorted its scores, replaced them by the means of groups of {{smallest}} to {{largest}} documents, and sent a histogram of these means. Documents in a group count as ties, which tends to move the AUROC towards 0.5. This error was estimated as the larger of {{smallest}} × hospitals / (2 × documents) and half the share of tied pairs, and was added in quadrature to each side of the interval of the pooled AUROC. On the upper side, it was at least the amount by which the AUROC fell below sensitivity × specificity. Grouping also affects the calibration bins, but not the Brier score or the counts of true and false positives.',
  histograms: 'The AUROC was computed from histograms of the hospitals’ scores; the tables state the largest error.',
  unchanged: 'The validating hospitals applied the model to their documents without updating it.',
  software: 'This report was generated with Cloister {{version}}.',
  approval:
    'The use of data from {{hospital}} was approved by {{committee}} (reference {{reference}}). Its legal basis was: {{basis}}.',
  otherApprovals: 'the ethics approvals of the other hospitals',
  approvalsLocked: 'the ethics approvals. Unlock the stored data to fill in any that this computer holds',
  protocol: 'Each hospital approved the same study terms before it took part (SHA-256 {{hash}}).',
  sent: 'The hospitals sent a numerical representation of each training document (hidden states) and its label to the study’s server. The text can be recovered from this representation.',
  stayed: 'The patient records remained at the hospitals, and the study office has no copy.',
} as const;
