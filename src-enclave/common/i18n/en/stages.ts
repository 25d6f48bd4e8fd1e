// The English messages that say which stages ran, and who contributed to each (../stage-messages.ts).

export const stages = {
  title: 'Training stages',
  names: {
    linear: 'Linear stage',
    training: 'Training',
    tuning: 'Fine-tuning',
    head: 'Training of the head',
    selection: 'Model selection',
  },
  stage: '{{name}}: {{details}}.',
  completed: 'completed',
  length: {
    steps_one: '{{count}} step',
    steps_other: '{{count}} steps',
    rounds_one: '{{count}} round',
    rounds_other: '{{count}} rounds',
  },
  hospitals_one: '{{count}} hospital',
  hospitals_other: '{{count}} hospitals',
  named: '{{who}} ({{names}})',
  partly: '{{hospital}} in {{own}} of {{count}}',
  abandoned: 'The linear stage was abandoned, and its sums were discarded.',
  abandonedBy_one: 'The linear stage was abandoned, because {{names, list}} dropped out, declined or changed its data.',
  abandonedBy_other:
    'The linear stage was abandoned, because {{names, list}} dropped out, declined or changed their data.',
  sampled: 'The linear stage used a sample of the training rows, because not all fitted into memory.',
  limited: 'Any hospital with more than {{rows}} training rows used a sample of that size in the linear stage.',
  own: 'This hospital’s data was in {{parts, list}}.',
  parts: {
    linear: '{{own}} of {{count}} sums of the linear stage',
    steps: '{{own}} of {{count}} training steps',
    rounds: '{{own}} of {{count}} training rounds',
    selection: '{{own}} of {{count}} sums for model selection',
  },
  unknown:
    'It is unknown which of the planned stages ran and who contributed to each, because the server sent no record.',
  keptUnknown: 'It was not recorded whether the linear stage or the fine-tuned model was kept.',
} as const;
