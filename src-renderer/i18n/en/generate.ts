// The English texts for fine-tuning a generative model and chatting with it.

import { defineTexts } from '../texts.ts';

export const generate = defineTexts({
  needsModel: 'You need a generative model',
  suggested: 'A small English model: {{size}} from {{host}}. None of your data is sent.',
  download: 'Download model',
  otherModel: 'Add another model…',
  epochs: 'Epochs',
  epochsHelp: 'Passes over the training examples',
  rate: 'Learning rate',
  rateHelp: 'How much each step changes the model',
  estimating: 'Estimating time and memory…',
  needs: 'Estimate: {{time}}, and {{memory}} of this computer’s {{available}} of memory.',
  tooLarge: 'Training needs at least {{memory}}, but only {{available}} can be used.',
  smaller: 'Choose a smaller model.',
  cut: 'About {{share}} of the examples exceed the limit of {{tokens}} tokens and would be truncated. Shorten them.',
  noResponses:
    'Each example needs an input and a response. Choose these two columns, or use a chat file (messages, ShareGPT or Alpaca).',
  tooFew: 'A test run needs at least {{least}} examples, but this file has {{rows}}. Add more examples.',
  mostRows: 'A test run uses at most {{rows}} examples. Import the file to use more.',
  toExport: 'For a model that you can export, start with “Full import…”.',
  testRun: 'Start test run…',
  onDataset: 'You can keep and export the model once the dataset has a permission.',
  loss: {
    training: 'Training',
    validation: 'Validation',
    step: 'step',
    caption: 'Lower is better. A rising validation loss means overfitting.',
  },
  chat: {
    title: 'Chat',
    help: 'The conversation is not saved. Responses may be wrong.',
    message: 'Message',
    send: 'Send',
    stop: 'Stop response',
    clear: 'New chat',
    trained: 'Trained model',
    base: 'Base model, before training',
    read: 'After redaction:',
    waiting: 'Waiting…',
    writing: 'Writing…',
    cut: 'Cut off: too long or repetitive',
    stopped: 'Stopped early',
    tooLong: 'The conversation is too long for this model. Shorten the message or start a new chat.',
  },
  unfit: {
    encoder: {
      title: 'This model cannot generate text.',
      todo: 'Choose a generative model, such as SmolLM2.',
    },
    memory: {
      title: 'This computer has too little memory for the model.',
      todo: 'Choose a smaller model, or use shorter texts.',
    },
    choose: 'Choose another model',
    text: 'This run cannot continue with its model.',
  },
});
