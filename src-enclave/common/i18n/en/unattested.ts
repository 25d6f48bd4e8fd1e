// The English text about a server that is not attested, for a study's terms and model cards (see common/schemas/study/unattested.ts).

export const unattested = {
  notice:
    'The server was not attested. Its operator could see at least the totals of all hospitals and the model, and nobody verified which software it ran.',
  server:
    'not attested: you cannot verify which software it runs, and its operator can read and change everything on it',
  key: 'It identifies itself with the key {{serverKey}}',
  sees: 'the operator sees the totals of all hospitals, the model, and when each hospital connects and how long it computes. Your computer sends data only with secure aggregation, and only for a sum of at least {{minimum}} hospitals',
  can: 'the operator can stop the study, falsify its model and results, and keep copies of them, even after a withdrawal',
  probes:
    'a dishonest operator can also request extra sums with model weights of its choice, so that a total reveals individual texts, or what changed after a withdrawal',
  probesWithDp: 'Differential privacy limits this for training, but not for test results',
  independent:
    'join only if the operator is independent of the study office, and has neither the office’s folder nor the invitations of other parties',
  exception: 'This study departs from the rules for a server that is not attested: {{risk}}',
  risks: {
    updates: 'it has no secure aggregation, so the operator sees each hospital’s adapter',
    embeddings: 'it trains the word embeddings, which show the operator which words the texts contain',
    mostRows:
      'it caps each hospital’s weight, so two totals can show the operator how one hospital’s rows have changed',
    added: 'hospitals can be added, so the totals before and after can show the operator a new hospital’s part',
    minimum: 'a sum can leave out a hospital, so the operator can compare totals with and without it',
    words:
      'it adds up word counts, so the operator can look up a rare word, such as a name, and learn that patient’s label',
  },
  restsOn: 'relies on encryption, isolation and secure aggregation, which your computer enforces without attestation',
} as const;
