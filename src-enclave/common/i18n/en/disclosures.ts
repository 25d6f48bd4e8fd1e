// The English descriptions of what a hospital sends in a study and who can read it (see common/schemas/study/disclosures.ts). Each description of
// content is a clause that follows a heading.

export const disclosures = {
  presence: 'throughout: your hospital’s name, whether it is connected, and protocol messages without patient data',
  rowCount: 'at the start: how many rows you train on',
  rowCountAndProgress: 'each round: how many rows you train on, and your training progress',
  rowTotal: 'before the first step: how many rows you train on',
  labelCounts: 'before the first step: how many of your rows have each label',
  labelCountsEachRound: 'each round: how many of your rows have each label',
  loss: 'each round: the mean loss of your training',
  adapter: 'each round: the adapter that you trained ({{size, bytes}})',
  adapterWithRows: 'each round: the adapter that you trained ({{size, bytes}}), and your number of rows',
  adapterWithLoss: 'each round: the adapter that you trained ({{size, bytes}}), your number of rows and the mean loss',
  adapterReveals: 'An adapter may reveal information about the patients that it was trained on',
  rowsAreExact: 'The number of rows is exact, and differential privacy does not cover it',
  gradient: 'each step: a gradient ({{size, bytes}}) of {{rows}} or more of your rows, and their mean loss',
  summedGradient: 'each step: a gradient ({{size, bytes}}) of your share of the step’s rows, and their mean loss',
  noisyGradient: 'each step: a gradient ({{size, bytes}}) with your share of the differential privacy noise',
  gradientReveals:
    'Text and labels can be reconstructed from gradients of few rows. The other hospitals can compute each step’s mean gradient',
  headGradient: 'in the first {{steps}} steps: a gradient of the classification head over up to {{rows}} of your rows',
  ifAbandoned: 'the following is sent only if the linear stage is abandoned: {{content}}',
  headGradientReveals:
    'A gradient of the head shows how many of its rows have each label. If only one row has a label, a reader who has that text can recognise it',
  validationMetrics: 'each round: the size of your validation set, and the shared model’s loss and accuracy on it',
  states:
    'once: the model’s hidden states at layer {{layer}} for each of your training and validation texts, with its length and its label or response',
  statesByPerson:
    'once: the model’s hidden states at layer {{layer}} for each of your training texts, with its length, its label or response, and which texts belong to one person',
  statesWithFolds:
    'once: the model’s hidden states at layer {{layer}} for each of your training and validation texts, with its length and its label, and which training texts belong to one person or cross-validation fold',
  textWords:
    'with each of these texts: its words in alphabetical order, excluding detected identifiers, and which of them are denied or about a relative',
  textWordsKept: 'The server can read the words of each text',
  textWordsReveal:
    'The server can read the words of each text. The hospitals and the study office receive the model and the TF-IDF baseline, which weigh only words and character n-grams that occur in the texts of {{people}} or more people',
  questionWords: 'with each query: its words, in the same form',
  statesReveal: 'Text can be recovered from hidden states, so they are as sensitive as your records',
  questionStates: 'when you query the model: the hidden states of your query',
  linearSums:
    'in the linear stage and after each round of fine-tuning: several dozen sums of up to {{size, bytes}} each, with your numbers of rows, people and labels, the mean of the model’s vectors, losses and gradients',
  linearSumsReveal:
    'A server that departs from the protocol could use these sums to learn about individual rows, whose content may show which hospital has them',
  validationLoss:
    'after each round: the numbers of rows and tokens in your validation set, and the model’s total loss on it',
  validationMatches:
    'after each round: the numbers of rows, people and tokens in your validation set, the model’s total loss on it, and the totals from which its F1 and the F1’s standard error are computed',
  scoreHistograms: 'histograms of held-out scores by label',
  scoreHistogramsReveal:
    'A row that is alone in a bin of a histogram shows its score and label, but not its text or its hospital',
  wordSums: 'for each word and character n-gram, how many people’s texts contain it, excluding detected identifiers',
  wordSumsReveal:
    'The server sees the words and n-grams disguised by a key that only the hospitals and the study office have. It learns which ones occur in the texts of {{people}} or more people, and in how many rows with each label those occur',
  wordSumsRevealPeople:
    'The server sees the words and n-grams disguised by a key that only the hospitals and the study office have. It learns which ones occur in the texts of {{people}} or more people, and for how many people and rows with each label, however few. Words that are denied or about a relative are counted separately. The hospitals and the study office receive the TF-IDF baseline, which weighs all of these words for each label that {{people}} or more people have',
  feasibility: 'before training: how many rows and people you have, and how many rows have each label',
  feasibilityReveals:
    'Counts below {{smallest}} are not shown to the study office or the hospitals. Training begins only when the study office starts it',
  testCounts: 'after training: counts and score histograms on your test set, for {{models, list}}',
  validationCounts: 'counts and score histograms on all your rows, for {{models, list}}',
  withUnits: '{{content}}, with the number of patients and how much their rows resemble each other',
  withOwnAuroc:
    'your own AUROC and its precision, weighted by your numbers of positives and negatives, each rounded up to a multiple of {{smallest}}',
  withLeakedRows:
    'the number of test rows that are left out because they overlap with your training rows, or only that there are fewer than {{smallest}}',
  withSubgroups:
    'the study model’s correct and wrong predictions in the subgroups {{subgroups}}, except where a label has fewer than {{smallest}} rows',
  withTrivialResponses:
    '{{content}}, and the scores of copying the input and of the commonest response, with their variances',
  withFieldCounts:
    '{{content}}, including the number of valid JSON responses and the numbers of expected, generated and correct values in these fields only: {{fields}}',
  ownTestCounts: 'only if you allow it when you join: the same counts for your hospital alone',
  names: {
    'row-count': 'the number of rows',
    'label-counts': 'label counts',
    'training-loss': 'the training loss',
    adapter: 'adapters',
    gradient: 'gradients',
    'head-gradient': 'gradients of the head',
    'validation-metrics': 'validation metrics',
    'hidden-states': 'hidden states of texts',
    'text-words': 'words of texts',
    'question-words': 'words of queries',
    'question-states': 'hidden states of queries',
    'linear-sums': 'sums for the linear models',
    'validation-sums': 'sums over the validation set',
    'score-histograms': 'score histograms',
    'word-sums': 'word counts',
    'feasibility-counts': 'feasibility counts',
    'test-counts': 'test results',
    'own-test-counts': 'test results under your hospital’s name (if you allow it or are the only validator)',
    presence: 'the connection status',
  },
  serverView: {
    own: 'From your hospital alone: {{names, list}}',
    totals: 'Only as the total of several hospitals: {{names, list}}',
    covered: 'Differential privacy covers the {{names, list}}',
  },
  models: {
    study: 'the study’s model',
    linear: 'its linear stage',
    baseline: 'a baseline',
    localOnly: 'a model that you train on your rows only',
  },
  readers: { server: 'the server', office: 'the study office', hospitals: 'the other hospitals' },
  protections: {
    clear: 'All of this can be read by {{readers, list}}',
    'secure-sum':
      'All of this is sent with secure aggregation: the server sees only the total of {{minimum}} or more hospitals, and shares results with the study’s members',
    sealed:
      'This is encrypted for {{readers, list}}, so the server cannot read it, but it can estimate it from computing times and totals',
  },
  covered: 'Differential privacy (ε) covers this data',
  notCovered: 'Differential privacy (ε) does not cover this data',
} as const;
