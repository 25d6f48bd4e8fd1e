export const options = {
  alpha: 'Alpha',
  dropout: 'Dropout',
  targets: 'An',
  rslora: 'Rangstabilisiert (rsLoRA)',
  biases: 'Bias-Werte werden trainiert',
  projection: 'Präfix durch ein kleines Netz',
  spf: 'Trainierte Köpfe und FFN-Zeilen des Basismodells (SPF)',
  spfRanking: 'Rangfolge der Köpfe',
  batch: 'Stapel',
  learningRate: 'Lernrate',
  headLearningRate: 'Lernrate, Kopf',
  warmup: 'Anlauf',
  weightDecay: 'Gewichtsabnahme',
  seed: 'Startwert',
};

export const values = { plain: '{{value}}', setting: '{{value, setting}}', share: '{{value, share}}', yes: 'ja' };
