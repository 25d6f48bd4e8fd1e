// The English verdicts on a run (see ../finding-words.ts and ../verdict-words.ts). They must never claim more than the numbers show, or
// claim anything about patients or care.

const ofPerplexity =
  'Lower is better: how many tokens it hesitates between, on average. No interval is computed for it.';

export const finding = {
  alone: {
    each: {
      who: 'for a hospital that trains alone',
      advice: 'Look at the hospitals before using this adapter.',
    },
    own: { who: 'for this hospital alone', advice: 'For its own cases, a model that it trains alone serves better.' },
  },
  besideNoise: {
    who: ' and without differential privacy',
    advice: 'Differential privacy costs accuracy, which may be the reason.',
  },
  advice:
    'Check that the right columns were chosen, and that a person could tell the answer from the text. Then train on more rows, for longer, or with a larger model.',
  heldOut: ', which it was not trained on',
  chosen: ' Rows that it was trained on make it look better than it is.',
  fewWritten: 'Measured on {{rows}}, too few to say how good it is. ',
  before: 'Before training its perplexity was {{untrained}}. ',
  beforeOnSome: 'On some of these rows its perplexity was {{untrained}} before training, and is {{trained}} after it. ',
  few: {
    sentence: 'Too few test rows to say how good it is: {{right}} right.',
    detail: 'On other rows it may be right on {{interval}} of them. Test on 200 rows or more.',
  },
  guessing: {
    sentence:
      'It does not learn: {{right}} test rows right ({{share}}), where always giving the commonest answer is right on {{commonest}}.',
    detail: '{{advice}}',
  },
  unclear: {
    sentence:
      'It is not clear that it learned anything: {{right}} test rows right ({{share}}), where always giving the commonest answer is right on {{commonest}}.',
    detail: 'More test rows may tell. {{advice}}',
  },
  ranked: {
    sentence:
      'Its answers are not clearly better than the commonest one: {{right}} test rows right ({{share}}), where always giving the commonest answer is right on {{commonest}}.',
    detail:
      'It has learned something: of two rows, one with an answer and one without it, it tells which is which in {{ranked}} of pairs. Go by its probabilities.',
  },
  gain: {
    sentence: 'Joining helped: {{together}} together, {{alone}} {{who}}.',
    detail: 'On the same {{rows}} test rows. The difference is {{difference}} points (95% interval {{between}}).',
  },
  noGain: {
    sentence: 'Joining made no clear difference: {{together}} together, {{alone}} {{who}}.',
    detail: 'On {{rows}} test rows. The difference is {{difference}} points, and may be anything from {{between}}.',
  },
  worse: {
    sentence: 'Joining made it worse: {{together}} together, {{alone}} {{who}}.',
    detail:
      'On the same {{rows}} test rows. The difference is {{difference}} points (95% interval {{between}}). {{advice}}',
  },
  measured: {
    sentence: 'Right on {{share}} of the test rows{{heldOut}}: {{right}}.',
    detail: 'On other rows like them, expect {{interval}} (95% interval).',
  },
  unlearned: {
    sentence:
      'It does not learn: its perplexity on test rows is {{perplexity}}, and was {{untrained}} before training.',
    detail: '{{advice}}',
  },
  worsePerplexity: {
    sentence: 'Joining made it worse: a perplexity of {{perplexity}} together, {{alone}} {{who}}.',
    detail: 'Lower is better. {{advice}}',
  },
  perplexity: { sentence: 'It reaches a perplexity of {{perplexity}} on test rows{{heldOut}}.', detail: ofPerplexity },
  perplexityTogether: {
    sentence: 'On test rows its perplexity is {{perplexity}} together, {{alone}} {{who}}.',
    detail: ofPerplexity,
  },
} as const;

export const verdict = {
  found_one: 'It found {{found}} case of “{{label}}”, with {{alarms}} among {{others}} other rows.',
  found_other: 'It found {{found}} cases of “{{label}}”, with {{alarms}} among {{others}} other rows.',
  noAlarm: 'no false alarm',
  alarms_one: '{{count}} false alarm',
  alarms_other: '{{count}} false alarms',
  noCase: 'No test row has “{{label}}”, so it is not known whether it finds it: {{alarms}} in {{rows}}.',
  expect: 'On other rows like them, expect it to find {{found}} of the cases (95% intervals).',
  expectBoth:
    'On other rows like them, expect it to find {{found}} of the cases, and {{right}} of its alarms to be right (95% intervals).',
  fewCases: 'Too few cases to say how good it is.',
  chance: 'That is not clearly better than chance.',
  only: 'It says “{{label}}” to all {{rows}}',
  baseline: {
    better: 'It beats counting words',
    worse: 'Counting words does better',
    ahead: 'It does not clearly beat counting words',
    level: 'It does not beat counting words',
    few: 'Too few rows to say whether it beats counting words',
  },
  against: 'this model has {{own}}, a word-count model {{words}} ({{points}} points, 95% interval {{between}}).',
  folds: 'By {{folds}}-fold cross-validation: each row was judged by a model that was not trained on it.',
  moved: 'Its threshold was moved to find {{find}} of 100 cases; comparisons are at the one that training chose.',
  unread: '{{share}} of the text was cut off and not read.',
  suspect:
    'Suspect this first: {{share}} of the text was cut off and not read. Train again with a higher limit on the length of texts, or none.',
} as const;

/** The warnings of a run, by code. */
export const remarks = {
  'steps-few': 'Over all rounds, hospitals take too few steps to learn much. More rounds help.',
  'rounds-shortened': 'There were fewer rounds than planned, so that it would not take longer.',
  'begun-again': 'Training began again, more gently, because nothing was learned at first.',
  'learns-nothing-yet': 'The first measurement gave no clear sign that it learns.',
  'worse-than-alone-yet': 'After the first round the shared model was worse than the hospitals’ own.',
  'test-rows-repeated': 'Some test rows duplicate training rows. On new ones the result may be worse.',
  'test-people-known':
    'Some people have rows in both the training and the test set. For new people the result may be worse.',
  'not-calibrated':
    'With noise it gives its likeliest answer, and has no threshold: one chosen on held-out rows would leak information about them.',
  'comparisons-skipped':
    'The local-only and centralised comparisons were skipped. They train without differential privacy, and this dataset has a privacy budget.',
  'permission-ends': 'The permission to use this dataset ends soon. Runs stop then.',
} as const;
