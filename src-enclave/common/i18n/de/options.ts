// German names of training options and adapters, and templates for their values.

export const options = {
  from: 'Ausgangsadapter',
  question: 'Frage zu jedem Text',
  system: 'Systemanweisung',
  thinking: 'Reasoning wird trainiert',
  patientLevel: 'Labels auf Patientenebene',
  alpha: 'Alpha',
  dropout: 'Dropout',
  targets: 'Zielschichten',
  rslora: 'Rangstabilisiert (rsLoRA)',
  biases: 'Bias-Werte werden trainiert',
  projection: 'Präfix-Projektion',
  spf: 'Trainierte Attention-Heads und FFN-Zeilen des Basismodells (SPF)',
  spfRanking: 'Rangfolge der Attention-Heads',
  batch: 'Batchgröße',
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
  prompt_one: 'Prompt-Tuning mit {{count}} virtuellen Token',
  prompt_other: 'Prompt-Tuning mit {{count}} virtuellen Token',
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
