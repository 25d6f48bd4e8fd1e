// The English verdicts on a run (see ../finding-messages.ts and ../verdict-messages.ts). They must never claim more than the numbers show, or
// claim anything about patients or care.

const ofPerplexity =
  'Perplexity is the average number of tokens that the model is choosing between, so lower is better. No confidence interval is computed.';

export const finding = {
  alone: {
    each: {
      who: 'with local-only training',
      advice: 'Check each hospital’s results before you use this adapter.',
    },
    own: {
      who: 'with this hospital’s data only',
      advice: 'For this hospital’s cases, a model trained only on its own data performs better.',
    },
  },
  besideNoise: {
    who: ' and without differential privacy',
    advice: 'Differential privacy reduces accuracy, which may explain this result.',
  },
  advice:
    'Check that you chose the right columns, and that a person could work out the expected output from the text. Then train on more rows, for longer, or with a larger model. If the training loss rose, lower the learning rate.',
  heldOut: ' (not used in training)',
  chosen: ' If the model was trained on any of these rows, the result is too optimistic.',
  fewWritten: 'The model was evaluated on {{rows}}, too few for a reliable result. ',
  before: 'Before training, the perplexity was {{untrained}}. ',
  beforeOnSome: 'On a subset of these rows, the perplexity was {{untrained}} before training and {{trained}} after. ',
  few: {
    sentence: 'Too few test rows for a reliable result: {{right}} correct.',
    detail: 'On similar data, accuracy could be {{interval}}. Test on more rows.',
  },
  guessing: {
    sentence:
      'The model did not learn: {{right}} test rows are correct ({{share}}), and always predicting the most common label scores {{commonest}}.',
    detail: '{{advice}}',
  },
  unclear: {
    sentence:
      'It is unclear whether the model learned anything: {{right}} test rows are correct ({{share}}), and always predicting the most common label scores {{commonest}}.',
    detail: 'A larger test set may give a clearer result. {{advice}}',
  },
  ranked: {
    sentence:
      'The model is not clearly better than always predicting the most common label, which scores {{commonest}}: {{right}} test rows are correct ({{share}}).',
    detail:
      'The model has learned something: it ranks a row with a given label above a row without that label in {{ranked}} of pairs (AUROC). Use its probabilities rather than its predicted labels.',
  },
  onOwnLabels: 'For this comparison, the test rows are weighted so that each hospital has its own label frequencies.',
  byAuroc:
    'The difference is {{difference}} (95% CI {{between}}). F1 is not compared, because always predicting the positive label beats the F1 of a local-only model.',
  gain: {
    sentence: 'Federated training did better: {{together}}, compared with {{alone}} {{who}}.',
    detail: 'On the same {{rows}} test rows, the difference is {{difference}} percentage points (95% CI {{between}}).',
  },
  noGain: {
    sentence: 'Federated training made no clear difference: {{together}}, compared with {{alone}} {{who}}.',
    detail: 'On {{rows}} test rows, the difference is {{difference}} percentage points (95% CI {{between}}).',
  },
  worse: {
    sentence: 'Federated training did worse: {{together}}, compared with {{alone}} {{who}}.',
    detail:
      'On the same {{rows}} test rows, the difference is {{difference}} percentage points (95% CI {{between}}). {{advice}}',
  },
  measured: {
    sentence: 'Accuracy is {{share}} on the test rows{{heldOut}}: {{right}} correct.',
    detail: 'On similar data, expect {{interval}} (95% confidence interval).',
  },
  unlearned: {
    sentence:
      'The model did not learn: its perplexity on the test set is {{perplexity}}, and was {{untrained}} before training.',
    detail: '{{advice}}',
  },
  worsePerplexity: {
    sentence: 'Federated training did worse: perplexity {{perplexity}}, compared with {{alone}} {{who}}.',
    detail: 'Lower perplexity is better. {{advice}}',
  },
  perplexity: {
    sentence: 'The model’s perplexity is {{perplexity}} on the test rows{{heldOut}}.',
    detail: ofPerplexity,
  },
  perplexityTogether: {
    sentence: 'Perplexity on the test set is {{perplexity}} with federated training, and {{alone}} {{who}}.',
    detail: ofPerplexity,
  },
} as const;

export const verdict = {
  found_one: 'The model found {{found}} case of “{{label}}”, with {{alarms}} among {{others}} negative rows.',
  found_other: 'The model found {{found}} cases of “{{label}}”, with {{alarms}} among {{others}} negative rows.',
  noAlarm: 'no false positives',
  alarms_one: '{{count}} false positive',
  alarms_other: '{{count}} false positives',
  noCase:
    'No test row is labelled “{{label}}”, so sensitivity cannot be measured. The model had {{alarms}} in {{rows}}.',
  expect: 'On similar data, expect a sensitivity of {{found}} (95% confidence interval).',
  expectBoth:
    'On similar data, expect a sensitivity of {{found}} and a positive predictive value of {{right}} (95% confidence intervals).',
  fewCases: 'There are too few positive cases for a reliable result.',
  chance: 'This result is not clearly better than chance.',
  uncalibrated:
    'With differential privacy, the model predicts the most likely label, and its probabilities are not calibrated.',
  unusable:
    'This model is not usable. Its test shows that it predicts the same for every text, or does no better than a method that needs no training.',
  only: 'The model predicts “{{label}}” for all {{rows}}',
  baseline: {
    better: 'The model beats the word-count baseline (TF-IDF)',
    chance: 'The model scores above the word-count baseline (TF-IDF), but not clearly above chance',
    worse: 'The word-count baseline (TF-IDF) beats the model',
    ahead: 'The model does not clearly beat the word-count baseline (TF-IDF)',
    level: 'The model does not beat the word-count baseline (TF-IDF)',
    few: 'There are too few rows for a reliable comparison with the word-count baseline (TF-IDF)',
  },
  keywordSearch: {
    better: 'The model beats the keyword search',
    worse: 'The keyword search beats the model',
    level: 'The model and the keyword search do not differ clearly',
  },
  against: 'the model has {{own}}, the baseline {{words}} ({{points}} percentage points, 95% CI {{between}}).',
  againstAuroc:
    'The word-count baseline (TF-IDF) has a lower F1 than always predicting the positive label, so F1 is not compared. The model has {{own}}, the baseline {{words}} ({{points}}, 95% CI {{between}}).',
  trivial:
    'The word-count baseline (TF-IDF) has {{words}}, which is less than a constant prediction scores, so it is not a useful comparison.',
  folds:
    'Results are from {{folds}}-fold cross-validation: each row was predicted by a model that was not trained on it.',
  moved:
    'The threshold was adjusted for a target sensitivity of {{find}}%. Comparisons use the threshold from training.',
  movedTo: 'The threshold was moved to {{threshold}}. Comparisons use the threshold from training.',
  unread: '{{share}} of the text was truncated, so the model did not read it.',
  suspect:
    'Likely cause: {{share}} of the text was truncated, so the model did not read it. Raise or remove the text length limit, and train again.',
} as const;

/** The warnings of a run, by code. */
export const remarks = {
  'steps-few': 'The hospitals take too few training steps in total to learn much. Use more rounds.',
  'rounds-shortened': 'The number of rounds was reduced to limit the training time.',
  'begun-again': 'Training restarted with a lower learning rate, because the model had collapsed or diverged.',
  'learns-nothing-yet': 'The first evaluation showed no clear sign that the model is learning.',
  'worse-than-alone-yet': 'After the first round, the federated model was worse than the local-only models.',
  'test-rows-repeated': 'Some test rows duplicate training rows exactly or nearly. Results on new data may be worse.',
  'test-people-known':
    'Some patients have rows in both the training and the test set. Results for new patients may be worse.',
  'labels-swapped':
    'This hospital’s labels may be swapped: a shared model ranks its texts the other way round. Check how the labels are coded and mapped. If they are wrong, stop and tell the study office, because they spoil the model. The check sends nothing.',
  'english-encoder': 'The base model has learned only English, but training texts are in another language.',
  'delta-large':
    'The privacy parameter δ, the probability that the guarantee fails, is large for this many patients. Ask the study office for terms with a smaller δ.',
  'not-calibrated':
    'With differential privacy, the model predicts the most likely label and its probabilities are not calibrated. A threshold fitted on the validation set would not be covered by differential privacy.',
  'earlier-adapter':
    'Epsilon covers this training only. The new adapter may also reveal what the earlier adapter learned about individual patients.',
  'text-truncated_one': '{{count}} of {{all}} texts is longer than {{maxTokens}} tokens and was truncated.',
  'text-truncated_other': '{{count}} of {{all}} texts are longer than {{maxTokens}} tokens and were truncated.',
  'engine-fallback': 'The GPU or the preferred compute engine failed, so a slower engine took over on the CPU.',
  'long-run': 'The estimated training time was more than half an hour.',
  'comparisons-skipped':
    'The local-only and centralised comparisons were skipped. They train without differential privacy, and this dataset has a privacy budget.',
  'permission-ends': 'The permission to use this dataset expires soon. Runs will stop when it expires.',
  'people-few':
    'The data has too few patients for this ε, so the model may learn little or nothing. Use more data or a larger ε.',
  'positives-few': 'A label has few positives for this ε, so the model may learn little about it.',
  'cases-few': 'The test set has too few cases of the rare label to measure sensitivity reliably.',
  'shielding-slower': 'Shielded training is slower here than training without an accelerator.',
  'budget-ignored':
    'The time budget is ignored, because the noise for differential privacy is calibrated to the full number of steps.',
  'masked-anew':
    'De-identification has been updated since this run started, and now redacts some words differently. The run resumes with the same rows and redaction style, but its results may differ slightly.',
  'recipe-retired':
    'This run began before Cloister 0.5.0. It continues from its checkpoint with today’s training code, so its numbers may differ from those of an uninterrupted run.',
  'recipe-retired-private':
    '$t(remarks.recipe-retired) Its remaining steps spend further privacy budget, up to the planned ε.',
  'linear-sample': 'The linear extractor uses a sample of the texts, because more would not fit into memory.',
  'linear-stage-abandoned':
    'The linear stage was abandoned, because a hospital dropped out, declined, changed its data or sent invalid numbers. Training continues without word features, and the model may be less accurate.',
  'local-only-restarted':
    'Training on this hospital’s data only restarted with a lower learning rate, because the model learned nothing at first.',
  'contribution-stands-out': 'A hospital’s update was an outlier. Check that hospital’s data and labels.',
  late: 'An update arrived too late, so its round continued without it.',
  duplicate:
    'An update was not used, because another one from the same hospital had already been counted for its round.',
  'message-refused': 'The server rejected a hospital’s message, and did not use it.',
  'counts-withheld':
    'This hospital withheld its counts or its own results from the study, because sending them could reveal too much.',
  'sum-not-exact':
    'This hospital added no exact values to a sum, because the sum of another study over the same patients could be subtracted from it.',
  'consent-refused':
    'According to the data, some patients in it have refused consent. Check this with your data steward.',
  'rows-restricted': 'The data marks some of its rows as restricted. Check this with your data steward.',
  'flower-refused':
    'This hospital refused a message from the Flower SuperLink, because it did not fit the study. If this happens again, tell the study office.',
  'pad-book-small':
    'This hospital’s pad book may not last for the whole study. Ask the study office for another one in time.',
  'pad-restored':
    'This pad book was copied or restored from a backup. The pads that the server had already used were skipped, and will not be reused.',
  'pad-skipped': 'Part of the pad book was skipped after a crash, so that no byte is used twice.',
} as const;
