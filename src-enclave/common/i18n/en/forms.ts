// The English text of structured extraction: its results, its table of predictions, its study terms, and its notes on the data.

export const forms = {
  extractor: 'linear extractor',
  fields: 'Fields',
  types: { number: 'number', date: 'date', boolean: 'yes/no', text: 'short text' },
  field: '{{name}}: {{type}}',
  inUnit: 'number in {{unit}}',
  reached: 'The model filled {{right}} of {{examples}} forms without an error ({{share}}).',
  few: 'Too few test forms for a reliable result: {{right}} of {{examples}} without an error.',
  briefly: '{{right}} of {{examples}} forms right',
  interval: 'The 95% confidence interval is {{interval}}.',
  baseline: 'A keyword rule, which takes the first value after each field’s name, fills {{share}} without an error.',
  linearBaseline: 'The linear extractor, fitted on the training rows at this site, fills {{share}} without an error.',
  linearHead: 'Linear extractor',
  review: '{{toReview}} of {{values}} values are marked for review ({{share}}).',
  unmarked: 'Wrong values among the others: {{wrong}} ({{share}}).',
  wholeForms: 'Whole forms right',
  valueF1: 'F1 of stated values',
  valueF1Note: 'over all fields',
  title: 'Results by field',
  help: '“Right” includes a correct “not stated”. “Wrong” is a different value, “Missed” is none where the letter states one, and “Invented” is the reverse. A number is right within the tolerance after ±.',
  heads: {
    field: 'Field',
    right: 'Right',
    interval: '95% interval',
    stated: 'Stated',
    wrong: 'Wrong',
    missed: 'Missed',
    invented: 'Invented',
    baseline: 'Keyword rule',
  },
  table: { passage: 'passage', confidence: 'confidence', review: 'review', row: 'row', letters: 'letters' },
  doubts: {
    unsure: 'low confidence',
    range: 'part of a range',
    bound: 'only a bound',
    unit: 'unit not converted',
    ambiguous: 'can be read in two ways',
    rounded: 'rounded',
    limits: 'outside the limits',
    partial: 'read only in part',
    size: 'unusual size',
    context: 'unfamiliar wording',
    unread: 'mentioned, but no value read',
    rival: 'the text gives a second value',
    person: 'may be about another person',
    time: 'may be another time or a goal',
    uncertain: 'stated as uncertain',
    negation: 'unclear whether negated',
  },
  values: { yes: 'yes', no: 'no', notStated: 'not stated' },
  toReview: 'Values marked for review: {{count}}.',
  methods: {
    extractor:
      'A linear model chose the value of each field, or “not stated”, among the numbers, dates and words of a document, from the words around them. The fields were {{fields, clauses}}.',
    generative:
      'The model filled the fields by constrained decoding, so every number, date and text was a quotation. Long documents were read in overlapping windows. The fields were {{fields, clauses}}.',
    tolerance: 'A number counted as right within half of its field’s last decimal place.',
    linearBaseline: 'The baseline was a linear model that chose among the same candidates, fitted at each site alone.',
    federated: 'It was fitted by {{sites}} from sums of their gradients, with secure aggregation.',
    measures:
      'A number counted as right within half of its field’s last decimal place. The baseline was a keyword rule that took the first value after the field’s name.',
  },
  terms: {
    fields:
      '{{fields, clauses}}. Your table needs one column for each field, in which an empty cell means “not stated”',
    trains:
      'a linear extractor, which chooses each value among the numbers, dates and words of a text. It is fitted on the rows of all hospitals, and the language model is not trained',
    abandoned:
      'if a hospital drops out of the fit permanently, the study ends without a model, because repeating the sums could reveal that hospital’s contribution',
    dates:
      'this form has a date field, so the dates in your texts are read before redaction. No date is sent or stored in the model',
    datesLearned:
      'this form has a date field, so the dates in your texts are read before redaction. The model is trained on them and may memorise them',
    linearBaseline: 'a linear extractor fitted on your rows alone',
    wordList:
      'the resulting model lists the words that occur in the same position, such as before a number, in the texts of {{people}} or more people, with weights that show which fields they are associated with. If your data has no patient ID, every row counts as one person',
    waitsForAll: 'none: each sum waits for all participating hospitals',
    counts: 'once: your numbers of rows and people, and how many rows state each field',
    countsByValue:
      'once: your numbers of rows and people, how many rows and people state each field, and how many people have each option',
    wordSums:
      'for each feature of the extractor (one word and its position, or the size of a number), how many people’s texts have it, excluding detected identifiers; then about forty sums of losses and gradients, of up to {{size, bytes}} each',
    wordSumsAndCues:
      'for each feature of the extractor (one word and its position, or the size of a number), how many people’s texts have it, excluding detected identifiers, and for how many it explains a field’s value; also about sixty sums of losses and gradients, of up to {{size, bytes}} each',
    wordSumsAndProfile:
      '{{sums}}. To mark unusual values for review, also for each field: how many people have each such word or unit beside its value, how many have a number of each size (in steps of about 18%), how many have a value that is negated, uncertain, earlier or another person’s, and how many fail each check',
    wordSumsReveal:
      'The server sees the features disguised by a key that only the hospitals and the study office have. It learns which ones occur in the texts of {{people}} or more people. A server that departs from the protocol could use the gradients to learn about individual rows, whose content may show which hospital has them',
    testCounts:
      'after training: how many values and whole forms of your test set are right, wrong, missed, invented or marked for review, for {{models, list}}',
    validationCounts:
      'how many values and whole forms of all your rows are right, wrong, missed, invented or marked for review, for {{models, list}}',
    keywordRule: 'a keyword rule',
  },
} as const;

export const formNotes = {
  'fields-skipped':
    'These fields of the data dictionary have a type that cannot be extracted, and are left out: {{names}}.',
  'values-absent_one':
    '{{count}} of {{stated}} training values of “{{field}}” was not found in its letter, so the model cannot learn from it.',
  'values-absent_other':
    '{{count}} of {{stated}} training values of “{{field}}” were not found in their letters, so the model cannot learn from them.',
  'unit-missing':
    'The field “{{field}}” has no unit, but the letters give its values in {{written}}. Values in other units are not converted unless the form states a unit.',
  'unit-differs':
    'The field “{{field}}” is in {{unit}}, but the letters give its training values in {{written}}. Convert the values in the table, or correct the unit in the form.',
  'forms-empty_one':
    '{{count}} training row has an empty form, and is learned as stating nothing. Remove it if nobody has filled it in.',
  'forms-empty_other':
    '{{count}} training rows have an empty form, and are learned as stating nothing. Remove those that nobody has filled in.',
  'dates-kept':
    'The form has a date field, so dates are not redacted. The linear extractor stores no date, but a generative model may memorise dates.',
  'forms-unfilled_one': '{{count}} row is left out, because nobody has filled in its form.',
  'forms-unfilled_other': '{{count}} rows are left out, because nobody has filled in their forms.',
} as const;
