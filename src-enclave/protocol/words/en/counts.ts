// Counts that hospitals add up: in the terms (protocol/study/term-rows.ts), and what came of them (../count-words.ts).

export const counts = {
  terms: {
    feasibility:
      'before training: how many rows and people you have, and how many rows with each label. The office and the hospitals read the sums, without counts below {{smallest}}; training waits for the office',
    results:
      'after training: how the model did on your test rows, as counts and histograms of its scores. The office and the hospitals that are in the sum get the pooled figures',
    resultsToo:
      'After training: how the model did on your test rows, as counts and histograms of its scores. They get the pooled figures',
    baseline: 'The same for a baseline',
    alone: 'The same for a model that you train on your rows alone',
    validators:
      '{{names, list}} will not train, but get the model and test it on all their rows; their counts are added up apart',
    mayValidate: 'The office can invite hospitals that get the model, only to test it',
    given:
      'nothing: the adapter {{name}} is tested on all your rows. How it did leaves as counts and histograms of its scores; the office and the hospitals get the pooled figures',
    youValidate: 'you train nothing. You get the model and test it on all your rows; only counts of how it did leave',
    masked: 'Counts leave under masks: the server reads only the sum of {{fewest}} hospitals or more',
    byHospital: 'Figures by your name go to the office only if you allow it when you join',
    two: 'a sum of two hides little: each of the two can work out the other’s counts',
    single:
      'there is no sum to hide in: the server reads the counts of {{names, list}}, and the office its figures by name',
    exact: 'the server reads the exact totals of rows and labels, including those below {{smallest}}',
    rounded:
      'if one of your counts before training is below {{smallest}}, it and all your counts by label are rounded at random to multiples of {{smallest}} before they leave',
    listsRows:
      'the histograms have up to 4,096 bins, so their sum is nearly a list of the test rows, each with its score and label. The server reads that sum',
    grouped:
      'the histograms hold only the mean scores of groups of {{smallest}} or more of your test rows, and how many rows of each group have the label. If all rows of a group have the same label, the server could learn that label for a patient whom it knows to be in the group. The pooled counts of cases and errors are exact, even if they are small',
    named:
      'no figures are sent by name unless all hospitals in the sum allow it, or at least {{fewest}} stay unnamed. A hospital stays unnamed if a label occurs in its test rows, but fewer than {{smallest}} times',
    rareLabels: 'labels with fewer than {{smallest}} test cases at your hospital are left out of your figures',
    noNoise:
      'these counts are exact, so ε does not cover them. No model without noise is counted, and a dataset with a privacy budget adds none',
  },
  titles: { feasibility: 'Is it feasible?', results: 'How good is it?', validation: 'Validation' },
  waits: {
    feasibility: 'Counting rows: waiting for {{names, list}}.',
    results: 'Testing the model: waiting for {{names, list}}.',
    validation: 'Validating the model: waiting for {{names, list}}.',
  },
  adding: 'The counts are being added up.',
  later: 'The model is tested when training has ended.',
  held: 'Training waits until the study office lets it begin.',
  calledOff: 'The study office has called the study off. Nothing was trained.',
  tooFew: 'No figures: too few hospitals added counts for a sum that hides each.',
  done: 'The counts are added up.',
  until: 'At {{time}} it goes on without them.',
  rows_one: '{{count}} row',
  rows_other: '{{count}} rows',
  enough: 'Enough to measure: {{rows}} in {{hospitals}} hospitals, {{test}} of them to test with.',
  fewRows: 'Too few test rows to say how good a model is: {{test}} in {{hospitals}} hospitals.',
  fewCases: 'Too few test cases to say how well these are found: {{labels}}.',
  more: '{{count}} more',
  needed: 'That takes {{cases}} test cases of each label, and {{rows}} test rows.',
  margin: 'If the model finds 80% of “{{label}}”, the 95% interval will be {{interval}}.',
  fewToLearn: 'Under {{cases}} cases to learn from: {{labels}}.',
  rounded: 'Counts below {{smallest}} are not shown, and the others are rounded down to {{smallest}}s.',
  approximate:
    'The totals are approximate: hospitals with a count below {{smallest}} have rounded their counts by label at random to multiples of {{smallest}}.',
  rareLabels: 'Figures by name leave out labels with fewer than {{smallest}} test cases at that hospital.',
  inSum: 'In the sum: {{names, list}}.',
  on: '{{figure}}, on {{rows}} of {{names}}.',
  hospitals: '{{count}} hospitals',
  found: '{{found}} of {{cases}} cases of “{{label}}” found, false alarms: {{alarms}}',
  fewToTell: 'Too few test rows or cases for a verdict.',
  exact: 'These figures have no noise: ε does not cover the people in the test rows.',
  intervals: 'In brackets: 95% intervals.',
  columns: {
    label: 'Label',
    training: 'To train on',
    test: 'To test with',
    all: 'All rows',
    what: 'Model',
    rows: 'Rows',
    cases: 'Cases',
    found: 'Found',
    falseAlarms: 'False alarms',
    sensitivity: 'Sensitivity',
    specificity: 'Specificity',
    ppv: 'PPV',
    accuracy: 'Accuracy',
    macroF1: 'Macro F1',
    microF1: 'Micro F1',
    precision: 'Precision',
    recall: 'Recall',
    auroc: 'AUROC',
    rouge1: 'ROUGE-1',
    rougeL: 'ROUGE-L',
    perplexity: 'Perplexity',
    predicted: 'Mean probability',
    observed: 'Share of cases',
  },
  contenders: {
    model: 'The study’s model',
    tuned: 'With each hospital’s threshold',
    baseline: 'Counting words',
    untrained: 'Before training',
    alone: 'Each hospital alone',
    at: 'At {{hospital}}',
  },
} as const;
