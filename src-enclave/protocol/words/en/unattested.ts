// The English text about a server that is not attested, for a study's terms and model cards (see protocol/study/unattested.ts).

export const unattested = {
  notice:
    'The server was not attested. Its operator could see the totals of all hospitals and the model, and nobody verified which software it ran.',
  server:
    'not attested: you cannot verify which software it runs, and its operator can read and change everything on it. It identifies itself with the key {{serverKey}}',
  sees: 'the operator sees the totals of all hospitals, the model, and when each hospital connects and how long it computes. Your computer sends data only with secure aggregation, and only for a sum of at least {{minimum}} hospitals',
  can: 'the operator can stop the study, falsify its model and results, and keep copies of them, even after a withdrawal',
  probes:
    'a dishonest operator can also request extra sums with model weights of its choice, so that a total reveals individual texts, or what changed after a withdrawal. Differential privacy limits this for training, but not for test results',
  independent:
    'join only if the operator is independent of the study office, and has neither the office’s folder nor the invitations of other parties',
  waitsForAll: 'every sum needs all hospitals. The study waits for a missing one, and cannot continue if one leaves',
  restsOn: 'relies on encryption, isolation and secure aggregation, which your computer enforces without attestation',
};
