// The English messages of a study's account that the app, the terminal and the reports share (../account-messages.ts).

export const account = {
  paused: 'The study office has paused the study.',
  pausedNext: 'This hospital finishes its current work and then waits. Nothing is lost.',
  rows: {
    used: 'The shared model was trained on this hospital’s rows in {{parts, list}}.',
    linear: 'the linear stage',
    steps_one: '{{count}} step',
    steps_other: '{{count}} steps',
    rounds_one: '{{count}} round',
    rounds_other: '{{count}} rounds',
    none: 'No shared model was trained on this hospital’s rows.',
    open: 'Round {{round}} has used this hospital’s rows. They are in the model if that round is completed.',
    openSteps:
      'Round {{round}} has used this hospital’s rows in {{steps}}. They are in the model unless that round is discarded.',
    possible: 'From round {{round}} on, the shared model may contain what this hospital has sent.',
    possibleSteps:
      'From round {{round}} on, the shared model may have been trained on this hospital’s rows, in up to {{steps}}.',
  },
  leaving: {
    training:
      'Leaving ends the study for every hospital, because too few would remain. The others keep the best model so far, if there is one.',
    results:
      'If this hospital leaves now, there will be no pooled test results, because too few hospitals would remain.',
    none: 'The other hospitals continue without this one.',
  },
  ending: {
    round: 'The model of round {{round}} becomes the result, after fewer rounds than the terms specify.',
    partial: 'No round is complete, so the model as it is now becomes the result.',
    cancel: 'There is no model yet, so the study is cancelled without a result.',
  },
} as const;
