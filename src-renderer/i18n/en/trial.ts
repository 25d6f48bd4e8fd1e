// The English texts for test runs, which train on the user's own file before any study or approval exists.

import { defineTexts } from '../texts.ts';

export const trial = defineTexts({
  own: {
    title: 'Try it on your own letters',
    text: 'A first result in a minute or two, on this computer. No study and no approval needed.',
    file: 'Use my own file…',
    folder: 'Use a folder…',
  },
  title: 'Try it on {{file}}',
  help: 'Look at three rows, then start. Names and other identifiers are masked, here and in what is learned.',
  rows: 'First rows, identifiers masked',
  columns: { text: 'Text to learn from', pair: 'Second text', answer: 'Answer to predict' },
  mayUse: 'I may use this file here, for a trial on this computer.',
  untold: 'Confirm that you may use it',
  start: 'Start trial',
  rowsHidden: 'A trial treats each row as one person: someone with several rows is less well hidden.',
  kept: 'A trial is never part of a study. The result and what was learned are deleted after {{days}} days, or once the file is imported. The letters are not kept.',
  keptCopy:
    'A trial is never part of a study. The result, what was learned and this copy of the file are deleted after {{days}} days, or once the file is imported.',
  how: 'How it is trained',
  problems: {
    'no-text': 'Choose the column with the text.',
    'no-answer': 'Choose the column with the answer, or label them here.',
    words: 'Choose a column with a few different answers. Answers in words need a model that writes.',
    'same-column': 'Text and answer need different columns.',
    'one-answer': 'Every row has the same answer. Choose another column.',
    'too-many': 'Nearly every row has an answer of its own. Choose a column with a few different ones.',
  },
  tag: 'Trial',
  note: {
    title: 'Trial on your own file.',
    text: 'It stays on this computer, is part of no study, and is deleted on {{until}}, or once the file is imported.',
    import: 'Import it in full…',
  },
  import: {
    title: 'Import the file of the trial',
    help: 'What you confirmed for the trial is filled in.',
  },
});
