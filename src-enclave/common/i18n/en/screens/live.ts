// The English texts of the live view of simulations and studies.

export const live = {
  title: 'Hospitals and server',
  connections: 'Connections',
  rows: '{{rows}} rows',
  activity: { training: 'step {{step}}/{{steps}}', sending: 'sending', checking: 'evaluating', sent: 'done' },
  // A hospital's permission for the study's terms.
  consent: {
    pending: 'Permission pending',
    approved: 'Permission given',
    virtual: 'Simulated permission',
    ended: 'Permission has ended',
  },
  attestation: {
    pending: 'Attestation pending',
    hardware: 'Server attested',
    partial: 'Attested without an enclave',
    expired: 'Attestation expired',
    unattested: 'No attestation',
    simulated: 'Simulated attestation',
    refused: 'Evidence refused',
  },
  pad: 'Pad left',
  sent: '{{bytes}} sent',
  received: '{{bytes}} received',
  notYet: 'The hospitals connect once their texts are processed.',
  gate: 'Disclosures checked: {{disclosures}}.',
  direct: 'This run skips the study protocol, with its attestation and encryption.',
  exchanged: '{{bytes}} exchanged in memory.',
  whyDirect: {
    testRun: 'To see them, import the file and simulate a study on the dataset.',
    comparison: 'A comparison measures only the methods’ own time and traffic.',
  },
  channel: {
    pad: 'Traffic is encrypted with pre-shared one-time pads.',
    keystream: 'Traffic is encrypted with AES-256, without a pad book.',
    flower: 'Traffic goes to a Flower server.',
  },
  partners: 'The study also includes {{names}}.',
  ownOnly: 'Other computers do not share their figures.',
  withoutPads: 'The simulation uses no pad books, because the extractor’s many sums would use them up.',
  tamper: 'Tamper with the evidence…',
  tamperings: {
    'wrong-software': 'Report unapproved software',
    'altered-evidence': 'Alter the signature',
    'other-connection': 'Use evidence for another connection',
  },
  rechecking: 'The hospitals are checking the server’s simulated evidence again.',
  refused: '{{refused}} of {{hospitals}} hospitals refused the server’s simulated evidence.',
  refusals: {
    'measurement-not-allowed': 'It names software that they have not approved.',
    'signature-invalid': 'Its signature is invalid.',
    'binding-mismatch': 'It belongs to another connection.',
  },
  waits: 'They send no data until you restore it.',
  restore: 'Restore the evidence',
  noNetwork: 'Simulation, no network',
} as const;
