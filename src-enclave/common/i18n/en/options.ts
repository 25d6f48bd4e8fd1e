// The English names that reports and terms use for the recorded options of common/options/table.ts.

export const options = {
  from: 'Initial adapter',
  question: 'Question about each text',
  system: 'System prompt',
  thinking: 'Reasoning is trained',
  patientLevel: 'Patient-level labels',
  alpha: 'Alpha',
  dropout: 'Dropout',
  targets: 'Target layers',
  rslora: 'Rank-stabilised (rsLoRA)',
  biases: 'Biases are trained',
  projection: 'Prefix projection',
  spf: 'Trained attention heads and FFN rows of the base model (SPF)',
  spfRanking: 'Attention head ranking',
  batch: 'Batch size',
  learningRate: 'Learning rate',
  headLearningRate: 'Head learning rate',
  warmup: 'Warm-up',
  weightDecay: 'Weight decay',
  frozenLayers: 'Frozen layers',
  seed: 'Seed',
};

export const adapters = {
  lora: '{{name}} rank {{rank}}',
  prefix_one: 'P-tuning v2 with {{count}} virtual token',
  prefix_other: 'P-tuning v2 with {{count}} virtual tokens',
  prompt_one: 'Prompt tuning with {{count}} virtual token',
  prompt_other: 'Prompt tuning with {{count}} virtual tokens',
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
