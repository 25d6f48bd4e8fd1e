// The English texts about training methods (federated and split), for the new-simulation form and the pages that show a method.

import { defineTexts } from '../texts.ts';

export const method = defineTexts({
  title: 'How hospitals train together',
  federated: 'Federated',
  federatedHelp:
    'Each hospital learns from its own rows, step by step with the others. Only a small adapter and what changes it travel.',
  masks: 'Mask what each hospital sends',
  masksHelp:
    'With three hospitals or more: the server sees only their sum. Noise, if you choose it, is shared and costs less accuracy.',
  split: 'Split',
  splitHelp:
    'Each hospital computes the first layers of the model, once. The server trains the others on what comes out of them. For hospitals with weak computers.',
  splitLeaves:
    'What leaves a hospital in a split study can be turned back into text. It is sealed, and only a server whose hardware has proved itself may open it.',
  // Shown in a run's record, in place of the aggregation rule.
  combinedSplit: 'none: trained behind layer {{layers}} on what the first layers made of all rows, inside one process',
  // The progress of computing and sending hidden states.
  states: {
    compute: 'Computed',
    send: 'Sent',
    both: 'Computed and sent by the hospitals',
    bytes: '{{done}} of {{total}} · {{share}}',
  },
  cut: 'Layers that stay at the hospitals',
  cutHelp: 'Empty: half of them. The server trains at least one.',
  cutHelpOf: 'Empty: half of them. {{model}} has {{layers}}; the server trains at least one.',
  tooDeep: 'At most {{most}} layers of this model can stay at the hospitals: the server trains at least one.',
  oneLayer: 'This model has one layer and cannot be split.',
  spf: 'Share of the model’s own weights that is trained',
  spfHelp: 'The heads and rows with the largest weights (SPF), beside the adapter. Empty: the adapter alone.',
});
