// The English descriptions of the software that a study's server may run.

export const software = {
  own: 'Cloister {{version}} ({{digest}}): the release on this computer.',
  other: 'Cloister {{version}} ({{digest}}): not the release on this computer.',
  unnamed: 'Software for which the policy names no release. Ask the study office what it is.',
  simulated: 'Any: a simulated server proves nothing.',
} as const;
