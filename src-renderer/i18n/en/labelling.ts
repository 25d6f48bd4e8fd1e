// The English texts for labelling texts in the app.

import { defineTexts } from '../texts.ts';

export const labelling = defineTexts({
  source: {
    title: 'Where the answers come from',
    column: 'A column has the answer',
    here: 'We label them here',
    byModel: 'A model gave these answers',
    question: 'Question (optional)',
    labels: 'Labels, separated by commas',
    usual: 'yes, no',
    proposes: 'Let a model propose what to read next. Fewer labels are needed; an ε does not cover its choice.',
  },
  offer: { text: 'These letters have no answers yet.', button: 'Label them here…' },
  signed: 'Dataset {{title}} is registered. It has no labels yet.',
  start: 'Start labelling',
  more: 'Label more',
  title: 'Which label fits?',
  text: 'Text, identifiers masked',
  labels: 'Labels',
  none: 'None applies',
  next: 'Next',
  skip: 'Skip',
  undo: 'Undo',
  finish: 'Finish',
  study: 'Make a study…',
  by: 'Who is labelling',
  count: '{{given}} of {{rows}} labelled',
  skipped: 'Skipped',
  allRead: 'Every text has been read.',
  notTaken: 'All labels counted here are saved.',
  gain: {
    unknown: 'Too early to say how many are needed.',
    helping: 'More labels still help.',
    level: 'More labels have stopped helping.',
    'not-learning': 'More labels are not helping. Is the answer in the text?',
    failed: 'The model could not read the texts. They come in random order.',
  },
  measured: 'AUROC {{auroc}} on {{aside}} texts put aside; {{before}} with half the labels.',
  card: {
    unlabelled: 'No labels yet',
    unkept: 'Newer labels are not in a version yet.',
    model: 'Model-labelled',
    by: '{{name}} ({{rows}})',
    value: 'By {{by}}. A model picked {{proposed}} of the texts; {{without}} have no label.',
  },
  trial: {
    title: 'Trial on your labels.',
    text: 'It stays on this computer and is deleted on {{until}}.',
  },
});
