// The English sentences about a study's estimated cost (see common/schemas/study/study-cost.ts).

export const cost = {
  title: 'Estimate for this computer',
  measuring: 'Measuring this computer’s speed',
  topics: { size: 'Based on', time: 'Time', traffic: 'Traffic', memory: 'Memory' },
  sources: { own: 'your data', office: 'stated by the study office', assumed: 'assumed' },
  size: '{{rows}} training rows ({{ofRows}}) of {{tokens}} tokens ({{ofTokens}})',
  testedSize: '{{rows}} rows ({{ofRows}}) of {{tokens}} tokens ({{ofTokens}})',
  time: 'about {{computeSeconds, seconds}} of computation at the current load and {{networkSeconds, seconds}} of transfer at {{megabitsPerSecond}} Mbit/s, plus waiting for the others',
  openLength: 'An easy task can take less than half as long, and a hard one several times as long',
  traffic: 'about {{bytesUp, bytes}} sent and {{bytesDown, bytes}} received',
  memory: 'about {{memoryBytes, bytes}} of {{availableBytes, bytes}}',
  atLimit: 'A text at the limit of {{tokens}} tokens needs {{bytes, bytes}}',
  fitsQuantised: 'This computer has too little memory. Choose {{weights}} weights, which need {{memoryBytes, bytes}}.',
  tooLarge: 'This computer has too little memory. The study needs a larger computer, a smaller model or shorter texts.',
  limitTooHigh:
    'The study allows {{tokens}} tokens per text, but only {{fittingTokens}} fit into this computer’s memory. Longer texts need more memory or a study with a lower limit.',
  truncated: 'Texts of this length exceed the study’s limit and are truncated to {{cutAt}} tokens.',
  weights: {
    label: 'Weights of the base model',
    help: 'Quantised weights need less memory and can cost some accuracy.',
    stored: 'Unchanged',
    int8: 'Quantised (int8)',
    int4: 'Quantised (int4)',
  },
} as const;
