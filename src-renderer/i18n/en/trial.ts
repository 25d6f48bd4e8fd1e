// The English texts for test runs, which train on the user's own file before any study or approval exists.

import { defineTexts } from '../texts.ts';

export const trial = defineTexts({
  own: {
    title: 'Try Cloister on your own letters',
    text: 'Get a first result on this computer in a minute or two. A test run needs no study or approval.',
    file: 'Use my own file…',
    folder: 'Use a folder…',
  },
  title: 'Test run on {{file}}',
  help: 'Check three rows, then start. Detected names and other identifiers are redacted, both in this preview and for training.',
  rows: 'First rows, redacted',
  columns: { text: 'Input text', pair: 'Second text', answer: 'Label or response' },
  mayUse: 'I am authorised to use this file for a test run on this computer.',
  untold: 'Confirm that you may use this file',
  start: 'Start test run',
  rowsHidden:
    'A test run treats each row as one patient, so differential privacy gives less protection to patients with several rows.',
  kept: 'A test run is never part of a study. The result and model are deleted after {{days}} days, or when you import the file. The letters are not stored.',
  keptCopy:
    'A test run is never part of a study. The result, the model and this copy of the file are deleted after {{days}} days, or when you import the file.',
  how: 'Training settings',
  problems: {
    'no-text': 'Choose the text column.',
    'no-answer': 'Choose the label column, or label the texts in Cloister.',
    words: 'Choose a column with a few distinct labels. Free-text responses need a generative model.',
    'same-column': 'Choose different columns for the text and the label.',
    'one-answer': 'Every row has the same label. Choose another column.',
    'too-many': 'Nearly every row has a different label. Choose a column with a few distinct labels.',
  },
  tag: 'Test run',
  note: {
    title: 'Test run on your own file.',
    text: 'The run stays on this computer and is not part of a study. It is deleted on {{until}}, or when you import the file.',
    import: 'Import as dataset…',
  },
  import: {
    title: 'Import the test run’s file',
    help: 'Your choices from the test run are already filled in.',
  },
});
