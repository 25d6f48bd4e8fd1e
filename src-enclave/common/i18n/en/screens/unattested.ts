// The English texts for a study whose server is not attested. They are part of the texts in studies.ts.

export const unattested = {
  unattested: {
    tag: 'Not attested',
    title: 'The server is not attested.',
    text: 'You cannot verify which software it runs, and its operator can read and change everything on it.',
    sees: 'The operator sees the totals of all hospitals, the model, and when each hospital connects and how long it computes. This computer sends data only with secure aggregation.',
    can: 'The operator can stop the study, falsify its model and results, and keep copies of them, even after a withdrawal.',
    probes:
      'A dishonest operator can request extra totals with a manipulated model, so that they reveal individual texts.',
    probesWithDp: 'Differential privacy limits this for training, but not for test results.',
    independent: 'Take part only if the operator is independent of the study office.',
    policy: 'none, because the server is not attested',
    view: 'View server',
  },
  forbidden: {
    title: 'You cannot join this study.',
    text: 'Your IT department allows only studies with an attested server on this computer. Ask the study office for an attested server, or contact your IT department.',
  },
} as const;
