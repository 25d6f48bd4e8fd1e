// The English texts of a question's page.

import { defineTexts } from '../texts.ts';

export const question = defineTexts({
  list: 'Questions',
  locked: 'Your questions are listed once the stored data is unlocked.',
  otherRuns: 'Other runs',
  tabs: {
    letters: 'Letters',
    mistakes: 'Likely mistakes',
    agreement: 'Second annotator',
    models: 'Models and studies',
    details: 'Permission and details',
  },
  columns: {
    question: 'Question',
    changed: 'Last version',
    model: 'Model',
    data: 'Data',
    result: 'Local test result',
  },
  model: 'Model {{number}}',
  inUse: 'In use',
  isInUse: 'Model {{number}} is in use.',
  noneInUse: 'No model is in use yet.',
  deletedInUse: 'The model that made these predictions was deleted.',
  use: 'Use model {{number}}',
  predictedBy: 'Prediction of model {{number}}',
  noModels: 'No model has been trained on these letters yet.',
  modelsHelp: 'each tested on its own version; “Compare” uses the same rows for both',
  ofStudy: 'Study: {{title}}',
  trainedOn: '{{rows}} rows of version {{version}}, {{date}}',
  trainAgain: 'Train again',
  repeat: 'Repeat the study',
  repeatHelp:
    'The form starts from the earlier study. This computer becomes the study office, and each hospital agrees again. Settings without a field are listed at the end.',
  created: 'Created',
  earlier: 'Version {{version}} (read-only)',
  withoutValue: 'Rows without a value, which are not used for training or testing: {{rows}}.',
  add: {
    open: 'Add letters…',
    title: 'Add letters',
    added: 'New',
    changed: 'Changed',
    unchanged: 'Unchanged',
    help: 'The dataset’s columns, redaction and permission also apply to the new rows. Nothing has been stored yet.',
    confirm: 'Add',
    nothing: 'The file has nothing new.',
    replaces: 'These IDs name the same letters as before. Replace their texts.',
    replacesHelp:
      'Most known IDs come with another text. If each export numbers its rows from 1, cancel and export lasting IDs.',
  },
  compare: {
    open: 'Compare model {{number}}',
    working: 'Scoring both models',
    better: 'Model {{number}} is better than the model in use.',
    worse: 'Model {{number}} is worse than the model in use.',
    unclear: 'These rows show no clear difference between model {{number}} and the model in use.',
    noRows: 'No test row with a value is new to both models. Add letters and review them first.',
    help: 'The figures count exact predictions on the test rows that neither model has seen. You can go back to an earlier model at any time.',
    keep: 'Keep the model in use',
  },
  sample: {
    checked: 'In a random check of new letters, the model was right on {{right}} of {{checked}}.',
    open_one:
      'Review the letter that is marked “Random check” to see whether the model is still right. The prediction is hidden until you decide.',
    open_other:
      'Review the {{count}} letters that are marked “Random check” to see whether the model is still right. The prediction is hidden until you decide.',
  },
  history: {
    title: 'Earlier values',
    value: 'Until {{time}}: {{value}} ({{by}}).',
    text: 'Until {{time}}, the row had another text.',
    replacedBy: '{{file}} replaced it.',
  },
  edit: {
    prefilled: 'The prediction is filled in. Check it, because saving makes it your value.',
    unanswered: 'Mark what applies, or choose “None applies”.',
    response: 'Response',
    empty: 'Enter a response.',
    words: 'Words to mark',
    mark: 'Mark next occurrence',
    unmark: 'Unmark “{{words}}”',
    notFound: 'Enter words that occur unmarked in the text.',
  },
});
