// The English descriptions of the software that a study's server may run.

export const software = {
  own: 'Cloister {{version}} ({{digest}}), the same release as on this computer.',
  other: 'Cloister {{version}} ({{digest}}), a different release from the one on this computer.',
  claimed:
    'That is the study office’s claim: this computer checks the server’s measurement, but not which release it belongs to.',
  servers: {
    confidential: 'The policy requires confidential hardware, which hides the server’s memory from its operator.',
    tpm: 'The policy accepts a TPM, which proves what was started but protects no memory. The operator can read whatever the server sees.',
    debug: 'The policy accepts a server in debug mode. The operator can read whatever the server sees.',
  },
  unnamed: 'The attestation policy does not name a release for this software. Ask the study office what it is.',
  simulated: 'Any software: a simulated server is not attested.',
} as const;
