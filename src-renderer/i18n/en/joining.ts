// The English texts of the card that compares a study's federated model with local-only training.

import { defineTexts } from '../texts.ts';

export const joining = defineTexts({
  title: 'What this hospital gained by joining',
  help: 'together and alone, on the same test rows',
  what: 'Find out what this hospital would have without the study: the same model is trained on its {{rows}} rows alone, on this computer, and both are tried on the same {{test}} test rows.',
  stays: 'Nothing leaves, and the model that is trained for it is thrown away. It may take as long as the study did.',
  few: '{{test}} test rows are too few to tell small differences.',
  kept: 'This cannot be found out: the server keeps the model, so it cannot be tried here beside one that this hospital trains alone.',
  noNoise: 'The model for this hospital only is trained without differential privacy, because it is not shared.',
  button: 'Compare with training alone',
  again: 'Compare again',
  preparing: 'Reading the rows and the model',
  training: 'Training on this hospital’s rows alone',
  testing: 'Trying both models on the test rows',
  step: 'step {{step}} of {{steps}}',
  together: 'Together',
  alone: 'Alone',
  difference: 'Difference',
  points: '{{difference}} points (95% interval {{between}})',
  measured: '{{share}}: {{right}} rows right (95% interval {{interval}})',
});
