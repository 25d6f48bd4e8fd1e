// German text on how a study differs from the run that it is based on.

export const like = {
  same: 'Die Studie hat dieselbe Aufgabe, dieselben Labels, dasselbe Modell und dieselben Trainingseinstellungen wie der Lauf.',
  differs: 'Die Studie übernimmt die Einstellungen des Laufs und weicht in diesen Punkten ab: {{topics}}.',
  topics: {
    task: 'Aufgabe',
    labels: 'Labels',
    model: 'Basismodell',
    reading: 'Lesen der Texte',
    adapter: 'Adapter',
    start: 'Anfangsgewichte',
    frozenLayers: 'eingefrorene Schichten',
    mode: 'Trainingsart',
    rounds: 'Zahl der Runden',
    aggregation: 'Aggregation',
    privacy: 'Differential Privacy',
    batch: 'Batchgröße',
    passes: 'Zahl der Epochen',
    learningRates: 'Lernraten',
    headFirst: 'Vorab-Training des Kopfes',
    restarts: 'Neustarts nach einem Kollaps',
    wordCounts: 'Wortmerkmale',
    patience: 'Early Stopping (nicht verwendet)',
    weights: 'Quantisierung und Abschirmung (wählt jedes Krankenhaus selbst)',
    redaction: 'beibehaltene Identifikatoren (wählt jedes Krankenhaus selbst)',
    other: 'weitere Trainingseinstellungen wie Startwert oder Warm-up',
  },
};
