// The English texts for labelling texts in the app.

import { defineTexts } from '../texts.ts';

export const labelling = defineTexts({
  source: {
    title: 'Label source',
    column: 'A column in the file',
    here: 'Label in Cloister',
    byModel: 'A model generated these labels',
    question: 'Question (optional)',
    labels: 'Labels, separated by commas',
    usual: 'yes, no',
    proposes:
      'Let a model pick the next text. This saves labelling, but differential privacy does not cover the selection.',
  },
  signed: 'Dataset {{title}} is registered. It has no labels yet.',
  start: 'Start labelling',
  more: 'Label more',
  title: 'Choose a label',
  titleFor: 'Looking for: {{description}}',
  text: 'Redacted text',
  labels: 'Labels',
  none: 'None applies',
  next: 'Next',
  skip: 'Skip',
  undo: 'Undo',
  finish: 'Finish',
  study: 'Create study…',
  by: 'Labelled by',
  count: '{{given}} of {{rows}} labelled',
  skipped: 'Skipped',
  allRead: 'You have seen all texts.',
  search: {
    label: 'What are you looking for?',
    submit: 'Rank',
    example: 'Type a few words, such as “pleural effusion”, to see the texts that mention it first.',
    mentions:
      'This finds mentions, including denials such as “no effusion”. Your labels gradually take over the ranking.',
    matches: 'Best matches',
    ranking: 'Still ranking: {{read}} of {{candidates}} candidates read.',
    none: 'No further close matches were found.',
    noHighlight: 'Nothing is highlighted, so read the whole text. Test set texts never have a highlight.',
    off: 'The texts appear in random order, because proposals were switched off at the import.',
  },
  gain: {
    unknown: 'Too early to estimate how many labels are needed.',
    'too-few':
      'The test set has too few positives or negatives to tell whether more labels help: {{cases}} in {{aside}} texts, and {{needed}} are needed.',
    unclear: 'It is not yet clear whether more labels help.',
    helping: 'More labels still improve the model.',
    level: 'More labels add little: the last doubling added less than {{gain}} AUROC.',
    'not-learning': 'The model is not learning. Can the label be inferred from the text?',
    failed: 'The model could not process the texts, so they appear in random order.',
    next: 'Next check at {{labels}} labels.',
  },
  curve: {
    open: 'Learning curve…',
    title: 'Learning curve',
    chart: 'AUROC on {{aside}} test texts',
    labels: 'training labels',
    auroc: 'AUROC',
    high: 'Upper 95% limit',
    low: 'Lower 95% limit',
    chance: 'Chance',
    doubling: 'The last doubling of the labels changed the AUROC by {{difference}} (95% CI {{low}} to {{high}}).',
    model:
      'The curve shows a quick linear model, fitted on your labels without the description and measured at {{labels}} labels. A test run trains a different model, so its result can differ.',
  },
  card: {
    title: 'Labelling',
    unlabelled: 'No labels yet',
    unkept: 'New labels are not yet in a dataset version.',
    model: 'Model-labelled',
    by: '{{name}} ({{rows}})',
    value: 'Labelled by {{by}}. A model picked {{proposed}} of the texts; {{without}} are unlabelled.',
  },
  trial: {
    title: 'Test run on your labels.',
    text: 'The run stays on this computer and is deleted on {{until}}.',
  },
});
