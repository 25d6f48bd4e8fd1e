// The English names that reports and terms use for the recorded options of protocol/options/table.ts.

export const options = {
  from: 'Begins from',
  system: 'System prompt',
  alpha: 'Alpha',
  dropout: 'Dropout',
  targets: 'Layers',
  rslora: 'Rank-stabilised (rsLoRA)',
  biases: 'Biases are trained',
  projection: 'Prefix through a small network',
  spf: 'Trained heads and FFN rows of the base (SPF)',
  spfRanking: 'Ranking of heads',
  batch: 'Batch',
  learningRate: 'Learning rate',
  headLearningRate: 'Learning rate of the head',
  warmup: 'Warm-up',
  weightDecay: 'Weight decay',
  frozenLayers: 'Frozen layers',
  seed: 'Seed',
};

export const adapters = {
  lora: '{{name}} rank {{rank}}',
  prefix_one: 'P-tuning v2 with {{count}} virtual token',
  prefix_other: 'P-tuning v2 with {{count}} virtual tokens',
  prompt_one: 'Prompt of {{count}} virtual token',
  prompt_other: 'Prompt of {{count}} virtual tokens',
  head: 'Classification head',
};

export const values = {
  named: '{{name}} {{value}}',
  clauses: '{{parts, clauses}}',
  sentences: '{{parts, sentences}}',
  plain: '{{value}}',
  setting: '{{value, setting}}',
  share: '{{value, share}}',
  yes: 'yes',
};
