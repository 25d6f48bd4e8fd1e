// German names of training options and adapters, and templates for their values.

export const options = {
  from: 'Beginnt mit',
  system: 'Systemanweisung',
  alpha: 'Alpha',
  dropout: 'Dropout',
  targets: 'Schichten',
  rslora: 'Rangstabilisiert (rsLoRA)',
  biases: 'Bias-Werte werden trainiert',
  projection: 'Präfix durch ein kleines Netz',
  spf: 'Trainierte Köpfe und FFN-Zeilen des Basismodells (SPF)',
  spfRanking: 'Rangfolge der Köpfe',
  batch: 'Batch',
  learningRate: 'Lernrate',
  headLearningRate: 'Lernrate des Kopfes',
  warmup: 'Warm-up',
  weightDecay: 'Weight Decay',
  frozenLayers: 'Eingefrorene Schichten',
  seed: 'Startwert',
};

export const adapters = {
  lora: '{{name}} Rang {{rank}}',
  prefix_one: 'P-Tuning v2 mit {{count}} virtuellen Token',
  prefix_other: 'P-Tuning v2 mit {{count}} virtuellen Token',
  prompt_one: 'Prompt aus {{count}} virtuellen Token',
  prompt_other: 'Prompt aus {{count}} virtuellen Token',
  head: 'Klassifikationskopf',
};

export const values = {
  named: '{{name}} {{value}}',
  clauses: '{{parts, clauses}}',
  sentences: '{{parts, sentences}}',
  plain: '{{value}}',
  setting: '{{value, setting}}',
  share: '{{value, share}}',
  yes: 'ja',
};
