// The English text for result metrics (single-label, multi-label and generated text), and for the summary of `predict`.

export const numbers = {
  of: 'of',
  to: 'to',
  testRows_one: '{{count}} test row',
  testRows_other: '{{count}} test rows',
  rows_one: '{{count}} row',
  rows_other: '{{count}} rows',
  mix_one: '{{count}} of {{of}} labelled “{{truth}}” was predicted as “{{said}}”.',
  mix_other: '{{count}} of {{of}} labelled “{{truth}}” were predicted as “{{said}}”.',
} as const;

export const cases = {
  measures: {
    accuracy: 'Accuracy',
    f1: 'F1 of the positive label',
    macroF1: 'Macro-F1',
    microF1: 'Micro-F1',
    auroc: 'AUROC',
  },
  score: {
    auroc: 'AUROC {{score}}',
    accuracy: '{{score}} accuracy',
    f1: 'F1 {{score}}',
    macroF1: 'macro-F1 {{score}}',
    microF1: 'micro-F1 {{score}}',
  },
  casesFound: 'True positives',
  falseAlarms: 'False positives',
  of: 'of',
  interval: '95% CI',
  short_one: '{{found}} of {{cases}} cases found, {{count}} false positive',
  short_other: '{{found}} of {{cases}} cases found, {{count}} false positives',
  macroNote: 'all labels weighted equally',
  among: 'among {{others}} negative rows',
  title: 'Detection of “{{label}}”',
  columns: { figure: 'Metric', model: 'This model', words: 'Word-count baseline', meaning: 'Meaning' },
  figures: {
    sensitivity: { name: 'Sensitivity', meaning: 'share of positive rows that the model finds' },
    specificity: { name: 'Specificity', meaning: 'share of negative rows that are predicted negative' },
    ppv: { name: 'PPV', meaning: 'share of positive predictions that are correct' },
    npv: { name: 'NPV', meaning: 'share of negative predictions that are correct' },
    f1: { name: 'F1', meaning: 'harmonic mean of sensitivity and PPV' },
    auroc: {
      name: 'AUROC',
      meaning: 'probability that a positive row scores higher than a negative row (chance: 0.5)',
    },
    averagePrecision: {
      name: 'Average precision',
      meaning: 'PPV averaged over all thresholds (chance: the prevalence)',
    },
  },
  roc: { title: 'ROC curve', x: 'false positive rate (%)' },
  precisionRecall: { title: 'Precision-recall curve', x: 'sensitivity (%)' },
  threshold: 'Threshold {{threshold}}',
  chance: 'Chance',
  folded: 'cross-validated',
  onTestRows: 'Measured on the test set, across all thresholds',
} as const;

export const labels = {
  reached: 'Micro-F1 is {{f1}} on {{rows}}, with {{recall}} recall and {{precision}} precision.',
  expect: 'On similar data, expect {{interval}} (95% confidence interval).',
  overlap: 'If partly overlapping spans count as correct, F1 is {{f1}}.',
  few: 'There are too few test rows for a reliable result.',
  guessing: 'The model is not clearly better than always predicting the most common labels ({{commonest}}).',
  nothing: 'There is no clear evidence that the model has learned anything.',
  rare: '{{some}} of {{all}} labels cannot be evaluated reliably, with fewer than {{fewestCases}} cases in these rows ({{names}}).',
  missed: 'The model found no case of these labels: {{names}}.',
  microNote: 'all cases weighted equally',
  title: 'By label',
  help: 'Labels marked * have fewer than {{fewestCases}} cases, too few for a reliable result.',
  heads: {
    label: 'Label',
    cases: 'Cases',
    found: 'True positives',
    falseAlarms: 'False positives',
    f1: 'F1',
    threshold: 'Threshold',
  },
} as const;

export const written = {
  title: 'Generated text',
  help: 'The model’s responses to {{rows}}, compared with the reference responses',
  columns: {
    figure: 'Metric',
    model: 'This model',
    before: 'Before training',
    copy: 'Copied input',
    commonest: 'Commonest response',
    wanted: 'Reference responses',
  },
  overlap: 'The model’s responses have {{share}} word overlap with the references (ROUGE-1)',
  before: '{{value}} before training',
  interval: 'The 95% confidence interval of ROUGE-1 is {{between}}.',
  alone: 'Local-only training reaches {{share}}.',
  trivial: {
    notUsable: {
      copy: 'This model is not usable, because copying the input does at least as well.',
      commonest: 'This model is not usable, because always giving the commonest response does at least as well.',
    },
    copy: 'Copying the input reaches {{copy}}. No reference occurs twice, so there is no commonest response to compare.',
    both: 'Copying the input reaches {{copy}}, and always giving the commonest response {{commonest}}.',
    lead: 'The model’s lead is {{between}} points (95% confidence interval).',
    unclear: 'The model is not clearly better: its lead is {{between}} points (95% confidence interval).',
    advice:
      'More training rows, more hospitals or a larger model would help. Also check that the responses fit the token limit.',
    short: { copy: '{{value}} by copying the input', commonest: '{{value}} for the commonest response' },
  },
  measured:
    'Responses were generated for {{rows}}. Word overlap does not show that a response is correct, so read a sample.',
  unsupported: '{{some}} of {{all}} responses contain details that their input does not support',
  redrafted:
    '{{some}} of {{all}} responses replace a flawed first draft. They were chosen for having few marks, and are often wrong too.',
  supported: 'No response contains a number, dose or name that is not in its input',
  unmarked: 'The check found no detail that its input does not support, which does not prove the responses correct',
  kinds: {
    numbers: 'numbers',
    doses: 'doses',
    names: 'names',
    findings: 'findings',
    sides: 'sides',
    denials: 'denials',
    relatives: 'relatives',
  },
  reasons: {
    number: 'number, date or code differs from the input',
    dose: 'dose, frequency or route differs from the input',
    name: 'name or drug not in the input',
    finding: 'not in the input',
    side: 'side differs from the input',
    denial: 'the input says the opposite',
    relative: 'person differs from the input',
  },
  wanted: '{{count}} of the reference responses',
  json: '{{valid}} of the responses are valid JSON, with an F1 of {{f1}} over all fields.',
  of: 'of',
  figures: {
    exactMatch: 'Exact match',
    answers: 'Responses with unsupported details',
    redrafted: 'Responses that replace a flawed draft',
    numbers: 'Numbers not in the input',
    doses: 'Doses not in the input',
    names: 'Names not in the input',
    findings: 'Findings not in the input',
    sides: 'Sides that differ',
    denials: 'Reversed denials',
    relatives: 'Relatives that differ',
    valid: 'Valid JSON',
    f1: 'F1 of all fields',
  },
  field: 'F1 of “{{name}}”',
} as const;

export const calibration = {
  few: 'Too few predictions had at least {{from}} confidence to measure their accuracy.',
  honest: 'On the test set, {{right}} predictions with at least {{from}} confidence were correct ({{share}}).',
  'too-sure':
    'The model was overconfident on the test set: among predictions with at least {{from}} confidence (mean {{mean}}), {{right}} were correct ({{share}}).',
  'too-shy':
    'The model was underconfident on the test set: among predictions with at least {{from}} confidence (mean {{mean}}), {{right}} were correct ({{share}}).',
} as const;

export const predicted = {
  done: 'Made predictions for {{answered}} of {{rows}} rows.',
  right: 'Correct: {{right}} of the {{known}} rows with a true label.',
  found: 'Found {{right}} of the {{known}} true labels, and predicted {{given}} labels in total.',
  unknownLabels: 'Rows with a true label that the model does not know: {{unknownLabels}}.',
  unsure: 'Predictions with a confidence below {{sure}}: {{unsure}}. The others can be wrong too.',
  masked: 'Identifiers were redacted, as in training.',
  withoutText: 'Rows without text: {{withoutText}}. They are marked in the output.',
  tooLong:
    'Texts skipped because they exceed the model’s limit of {{mostTokens}} tokens: {{tooLong}}. They are marked in the output.',
  truncated: 'Texts truncated to the model’s limit of {{mostTokens}} tokens: {{truncated}}.',
  cutOff: 'Responses cut off at the token limit: {{cutOff}}. They are marked in the output.',
  unsupported:
    'Responses with details that their input does not support: {{unsupported}}. They are marked in the output. Unmarked responses can be wrong too.',
  redrafted:
    'Responses that replace a flawed first draft, and are often wrong too: {{redrafted}}. They are marked in the output.',
  looping: 'Responses stopped because they kept repeating themselves: {{looping}}. They are marked in the output.',
  unlikeTraining:
    'Texts that are unlike the training texts, so that their predictions may be unreliable: {{unlikeTraining}}.',
  otherLanguage:
    'Texts in another language than the training texts ({{languages, languages}}): {{otherLanguage}}. They are marked in the output. Do not rely on their predictions.',
  unredactable:
    'Texts in a language that redaction does not support: {{unredactable}}. The output does not quote them, but a generated response or an extracted value can contain their identifiers.',
  otherWords:
    'These texts use different words from the training data (similarity {{similarity}}; texts of the same kind score 0.9 to 1). Check a sample of the predictions before you rely on them.',
  otherLength: 'These texts have about {{tokens}} tokens each, but the training texts had about {{trainedTokens}}.',
  alike: 'The texts are similar to the training data in vocabulary and length.',
} as const;

/** The column headings and notes of the table that `predict` writes. */
export const table = {
  row: 'row',
  id: 'id',
  label: 'label',
  answer: 'answer',
  passage: 'passage',
  passageRows: 'passage rows',
  truth: 'true label',
  note: 'note',
  span: { start: 'start', end: 'end', label: 'label', text: 'text', probability: 'probability' },
  noSpan: 'nothing found',
  empty: 'not answered: no text',
  'too-long': 'not answered: longer than the model can read',
  truncated: 'only the beginning was read',
  unsupported: 'not supported by the input',
  unredactable: 'not quoted, because redaction does not support this language',
  sources: 'sources',
  noSource: 'no source found',
  unfinished: {
    limit: 'the response was cut off at the token limit',
    redrafted: 'replaces a flawed first draft, so check it closely',
    loop: 'the response was stopped because it kept repeating itself',
  },
  unlike: {
    shorter: 'much shorter than the training texts',
    longer: 'much longer than the training texts',
    wording: 'worded unlike the training texts',
    language: 'in another language than the training texts',
  },
  use: 'permitted use',
  testRun: 'Test run: only for checking the model in this hospital. Not for patient care, sharing or publication.',
} as const;
