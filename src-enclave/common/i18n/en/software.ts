// The English descriptions of the software that a study's server may run.

export const software = {
  own: 'Cloister {{version}} ({{digest}}), the same release as on this computer.',
  other: 'Cloister {{version}} ({{digest}}), a different release from the one on this computer.',
  unnamed: 'The attestation policy does not name a release for this software. Ask the study office what it is.',
  simulated: 'Any software: a simulated server is not attested.',
} as const;
