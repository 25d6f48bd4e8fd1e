/** Made-up sentences in which sepsis is affirmed, denied or hypothetical, and a relative's. */
export const scopedSentences = [
  [
    'Sepsis.',
    'Sepsis without shock.',
    'No rash, but sepsis.',
    'No rash. Sepsis noted.',
    'Allergies: no\nDiagnosis: sepsis',
    'No change in her sepsis.',
    'A man with no history who presented with sepsis.',
  ],
  [
    'No evidence of sepsis.',
    'There was no fever, rash or\nsepsis.',
    'No fever above 38.5 or sepsis.',
    'Sepsis was ruled out.',
    'Cultures excluded sepsis.',
    'Sepsis was not confirmed.',
    'Antibiotics to prevent sepsis.',
    'Sepsis prophylaxis.',
    'Return if sepsis develops.',
    'Kein Hinweis auf Sepsis.',
    'Sin signos de sepsis.',
  ],
  ['Her mother died of sepsis.', 'Family history: sepsis.', 'Sepsis in his grandfather.'],
];
