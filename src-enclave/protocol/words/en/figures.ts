// The English text for result metrics (single-label, multi-label and generated text), and for the summary of `predict`.

export const numbers = {
  of: 'of',
  to: 'to',
  testRows_one: '{{count}} test row',
  testRows_other: '{{count}} test rows',
  rows_one: '{{count}} row',
  rows_other: '{{count}} rows',
  mix_one: '{{count}} of {{of}} whose answer is “{{truth}}” was taken for “{{said}}”.',
  mix_other: '{{count}} of {{of}} whose answer is “{{truth}}” were taken for “{{said}}”.',
} as const;

export const cases = {
  measures: { accuracy: 'Accuracy', f1: 'F1 of the finding', macroF1: 'Macro F1', microF1: 'Micro F1' },
  score: {
    accuracy: '{{score}} right',
    f1: 'F1 {{score}}',
    macroF1: 'macro F1 {{score}}',
    microF1: 'micro F1 {{score}}',
  },
  casesFound: 'Cases found',
  falseAlarms: 'False alarms',
  of: 'of',
  interval: '95% interval',
  short_one: '{{found}} of {{cases}} found, {{count}} false alarm',
  short_other: '{{found}} of {{cases}} found, {{count}} false alarms',
  macroNote: 'every label counts the same',
  among: 'among {{others}} other rows',
  title: 'Finding “{{label}}”',
  columns: { figure: 'Figure', model: 'This model', words: 'Counting words', meaning: 'What it says' },
  figures: {
    sensitivity: { name: 'Sensitivity', meaning: 'cases that are found' },
    specificity: { name: 'Specificity', meaning: 'other rows that raise no alarm' },
    ppv: { name: 'PPV', meaning: 'alarms that are cases' },
    npv: { name: 'NPV', meaning: 'rows without an alarm that are not cases' },
    f1: { name: 'F1', meaning: 'sensitivity and PPV in one' },
    auroc: { name: 'AUROC', meaning: 'a case ranks above another row; chance: 0.5' },
    averagePrecision: { name: 'Average precision', meaning: 'PPV over all thresholds; chance: the share of cases' },
  },
  roc: { title: 'ROC curve', x: 'false alarms in 100 other rows' },
  precisionRecall: { title: 'Precision-recall curve', x: 'cases found of 100' },
  atThreshold: 'At the threshold',
  chance: 'Chance',
  folded: 'cross-validated',
  onTestRows: 'On test rows, at every threshold',
} as const;

export const labels = {
  reached:
    'Micro F1 {{f1}} on {{rows}}: it finds {{recall}} of what was labelled, and {{precision}} of what it gives is right.',
  expect: 'On other rows like them, expect {{interval}} (95% interval).',
  overlap: 'Where a span that overlaps the right one counts too, F1 is {{f1}}.',
  few: 'Too few test rows to say how good it is.',
  guessing: 'That is not clearly better than always giving the commonest labels ({{commonest}}).',
  nothing: 'It has not clearly learned anything.',
  rare: 'Too rare to judge, with fewer than {{fewestCases}} cases in these rows: {{some}} of {{all}} labels ({{names}}).',
  missed: 'Never found: {{names}}.',
  microNote: 'every case counts the same',
  title: 'By label',
  help: 'Labels marked * have fewer than {{fewestCases}} cases, too few to judge them.',
  heads: {
    label: 'Label',
    cases: 'Cases',
    found: 'Found',
    falseAlarms: 'False alarms',
    f1: 'F1',
    threshold: 'Threshold',
  },
} as const;

export const written = {
  title: 'What it writes',
  help: 'Its answers to {{rows}}, beside the expected ones',
  columns: { figure: 'Figure', model: 'This model', before: 'Before training', wanted: 'Expected answers' },
  overlap: 'Its answers share {{share}} of their words with the expected ones (ROUGE-1)',
  before: '{{value}} before training',
  alone: 'Trained alone: {{share}}.',
  measured: 'Written for {{rows}}. Shared words do not make an answer true: read some.',
  unsupported: '{{some}} of {{all}} answers have something that their input does not',
  supported: 'No answer has a number, dose or name that its input does not',
  counts: 'numbers {{numbers}}, doses {{doses}}, names {{names}}',
  wanted: '{{count}} of the expected answers',
  json: '{{valid}} of its answers are valid JSON, with an F1 of {{f1}} over all fields.',
  of: 'of',
  figures: {
    exactMatch: 'Exactly as expected',
    answers: 'Answers with additions',
    numbers: 'Numbers not in the input',
    doses: 'Doses not in the input',
    names: 'Names not in the input',
    valid: 'Valid JSON',
    f1: 'F1 of all fields',
  },
  field: 'F1 of “{{name}}”',
} as const;

export const calibration = {
  few: 'It was rarely at least {{from}} sure, too rarely to say how reliable it is then.',
  honest: 'When it is at least {{from}} sure, that holds: {{right}} such answers were right ({{share}}).',
  'too-sure':
    'It is overconfident: of answers that it was at least {{from}} sure of, {{mean}} on average, {{right}} were right ({{share}}).',
  'too-shy':
    'It is right more often than it says: of answers that it was at least {{from}} sure of, {{mean}} on average, {{right}} were right ({{share}}).',
} as const;

export const predicted = {
  done: '{{answered}} of {{rows}} rows answered.',
  right: 'Right: {{right}} of the {{known}} with a true answer.',
  found: 'Found: {{right}} of the {{known}} true labels; {{given}} were given in all.',
  unknownLabels: 'Rows with a true answer that the model does not know: {{unknownLabels}}.',
  unsure: 'Less than {{sure}} sure, and worth a look: {{unsure}}.',
  masked: 'Identifiers were masked, as in training.',
  withoutText: 'Rows without a text: {{withoutText}}. Their lines say so.',
  tooLong:
    'Texts refused as longer than the {{mostTokens}} tokens that the model can read: {{tooLong}}. Their lines say so.',
  truncated: 'Texts of which only the beginning was read: {{truncated}}. This model reads {{mostTokens}} tokens.',
  otherWords:
    'These texts use different words from those the model was trained on (similarity {{similarity}}; texts of one kind have 0.9 to 1). Check a sample of the answers before you rely on them.',
  otherLength:
    'These texts have about {{tokens}} tokens; those that the model was trained on had about {{trainedTokens}}.',
  alike: 'In words and length, the texts are like those that it was trained on.',
} as const;

/** The column headings and notes of the table that `predict` writes. */
export const table = {
  row: 'row',
  id: 'id',
  label: 'label',
  answer: 'answer',
  passage: 'passage',
  truth: 'true label',
  note: 'note',
  span: { start: 'start', end: 'end', label: 'label', text: 'text', probability: 'probability' },
  noSpan: 'nothing found',
  empty: 'not answered: no text',
  'too-long': 'not answered: longer than the model can read',
  truncated: 'only the beginning was read',
} as const;
