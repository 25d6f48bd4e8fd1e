// The English messages about the counts that hospitals add up, in the terms (common/schemas/study/term-rows.ts) and in the results
// (../count-messages.ts).

export const counts = {
  terms: {
    validators:
      '{{names, list}} will not train, but will receive the model and test it on all their rows; their counts are added up separately',
    mayValidate: 'the study office can invite hospitals that receive the model only to test it',
    given: 'none: the adapter {{name}} is tested on all your rows',
    youValidate: 'none: you receive the model and test it on all your rows',
    two: 'secure aggregation gives little protection with two hospitals: each can work out the other’s counts',
    single:
      'secure aggregation is not possible for a single hospital: the server reads the counts of {{names, list}}, and the study office sees the results under that hospital’s name',
    exact: 'the server reads the exact totals of rows and labels, including those below {{smallest}}',
    rounded:
      'if one of your counts before training is below {{smallest}}, that count and all your counts by label are rounded at random to multiples of {{smallest}} before they are sent',
    listsRows:
      'the histograms have up to 4,096 bins, so their sum is nearly a list of the test rows, each with its score and label. The server reads that sum',
    grouped:
      'the histograms hold only the mean scores of groups of {{smallest}} or more of your test rows, and how many rows of each group have the label. If all rows of a group have the same label, the server could learn that label for a patient whom it knows to be in the group. The pooled counts of cases and errors are exact, even if they are small',
    named:
      'no results are sent under a hospital’s name unless all hospitals in the sum allow it, or at least {{fewest}} stay unnamed. A hospital stays unnamed if a label occurs in its test rows, but fewer than {{smallest}} times',
    weights: 'with few hospitals, the server could work out their rounded numbers of test cases from the totals',
    rareLabels:
      'labels with fewer than {{smallest}} test cases at your hospital are left out of your hospital’s results',
    noNoise:
      'differential privacy (ε) does not cover these counts. Models trained without differential privacy are not tested, and a dataset with a privacy budget contributes no counts',
  },
  titles: {
    feasibility: 'Feasibility',
    results: 'Test results',
    pooled: 'Pooled test results',
    validation: 'External validation',
  },
  waits: {
    feasibility: 'Counting rows: waiting for {{names, list}}.',
    results: 'Testing the model: waiting for {{names, list}}.',
    validation: 'Validating the model: waiting for {{names, list}}.',
  },
  adding: 'The server is adding up the hospitals’ counts.',
  later: 'The model will be tested after training.',
  held: 'Waiting for the study office to start training.',
  calledOff: 'The study office has cancelled the study. Nothing was trained.',
  departed: 'No results: after {{names, list}} left the study, too few hospitals remained for secure aggregation.',
  tooFew: 'No results: too few hospitals contributed counts for secure aggregation.',
  done: 'The server has added up the hospitals’ counts.',
  until: 'The study continues without the missing hospitals on {{time}}.',
  untilAll: 'The total needs every hospital. If one is still missing on {{time}}, there will be no total.',
  rows_one: '{{count}} row',
  rows_other: '{{count}} rows',
  total: 'There are {{rows}} rows in {{hospitals}} hospitals, with {{test}} in the test set.',
  precision_one:
    'With {{cases}} test case of “{{label}}”, a sensitivity of {{sensitivity}} would have a 95% confidence interval of {{range}}.',
  precision_other:
    'With {{cases}} test cases of “{{label}}”, a sensitivity of {{sensitivity}} would have a 95% confidence interval of {{range}}.',
  aurocPrecision: 'An AUROC of {{auroc}} would be estimated to within ±{{margin}}.',
  formula: 'This is the Wilson score interval (Wilson 1927).',
  formulas: 'These intervals follow Wilson (1927) and Hanley and McNeil (1982).',

  withheld: 'A hospital with fewer than {{rows}} test rows sends no test results, so there may be no pooled result.',
  fewRows: 'Too few test rows to evaluate a model: {{test}} in {{hospitals}} hospitals.',
  fewCases: 'Too few test cases to measure sensitivity for these labels: {{labels}}.',
  more: '{{count}} more',
  needed: 'A reliable evaluation needs {{cases}} test cases of each label and {{rows}} test rows.',
  fewToLearn: 'These labels have fewer than {{cases}} training cases: {{labels}}.',
  rounded: 'Counts below {{smallest}} are not shown, and the others (≈) are rounded down to multiples of {{smallest}}.',
  approximate:
    'The totals are approximate (≈): hospitals with a count below {{smallest}} have rounded it and their counts by label at random to multiples of {{smallest}}.',
  roundedToo: 'The numbers of patients and positives in these notes are rounded too.',
  rareLabels: 'A hospital’s own results leave out labels with fewer than {{smallest}} test cases at that hospital.',
  inSum: 'Hospitals included: {{names, list}}.',
  on: '{{figure}}, on {{rows}} from {{names}}.',
  hospitals: '{{count}} hospitals',
  found: 'Found {{found}} of {{cases}} cases of “{{label}}” (false positives: {{alarms}})',
  fewToTell: 'There are too few test rows or cases for a reliable result.',
  exact: 'These results are exact: differential privacy (ε) does not cover the patients in the test set.',
  intervals: 'Brackets show 95% confidence intervals, rounded outwards.',
  aurocWidened: 'The AUROC is computed from binned scores, and its interval is widened to allow for that.',
  aurocTooLow:
    'Sensitivity and specificity are exact, and show that the model’s AUROC is understated by at least {{shortfall}}.',
  aurocError: 'The AUROC is computed from binned scores, with an estimated error of up to {{error}}.',
  columns: {
    label: 'Label',
    training: 'Training and validation',
    test: 'Test set',
    all: 'All rows',
    what: 'Model',
    rows: 'Rows',
    sensitivity: 'Sensitivity',
    specificity: 'Specificity',
    ppv: 'PPV',
    accuracy: 'Accuracy',
    macroF1: 'Macro-F1',
    forms: 'Whole forms right',
    microF1: 'Micro-F1',
    precision: 'Precision',
    recall: 'Recall',
    auroc: 'AUROC',
    within: 'AUROC within hospitals',
    rouge1: 'ROUGE-1',
    rougeL: 'ROUGE-L',
    perplexity: 'Perplexity',
  },
  besideTrivial: 'ROUGE-1 is compared with the best response that needs no model. {{lead}}',
  contenders: {
    model: 'Study model',
    tuned: 'With each hospital’s threshold',
    linear: 'Linear stage',
    baseline: 'Word-count baseline',
    untrained: 'Before training',
    alone: 'Local-only models',
    copy: 'Copying the input',
    commonest: 'Each hospital’s commonest response',
    at: 'At {{hospital}}',
  },
} as const;
