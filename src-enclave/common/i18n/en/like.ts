// The English messages on how a study differs from the run that it is based on.

export const like = {
  same: 'The study has the same task, labels, model and training settings as the run.',
  differs: 'The study takes its settings from the run, and differs from it in these respects: {{topics}}.',
  topics: {
    task: 'the task',
    labels: 'the labels',
    model: 'the base model',
    reading: 'how texts are read',
    adapter: 'the adapter',
    start: 'the initial weights',
    frozenLayers: 'the frozen layers',
    mode: 'the training mode',
    rounds: 'the number of rounds',
    aggregation: 'the aggregation',
    privacy: 'differential privacy',
    batch: 'the batch size',
    passes: 'the number of epochs',
    learningRates: 'the learning rates',
    headFirst: 'whether the head is fitted first',
    restarts: 'restarts when training collapses',
    wordCounts: 'word features',
    patience: 'early stopping (not used)',
    weights: 'quantisation and shielding (each hospital chooses)',
    redaction: 'the identifiers that were kept (each hospital chooses)',
    other: 'other training settings, such as the seed or the warm-up',
  },
} as const;
