// German descriptions of the server software that an attestation policy accepts.

export const software = {
  own: 'Cloister {{version}} ({{digest}}): die Version auf diesem Computer.',
  other: 'Cloister {{version}} ({{digest}}): nicht die Version auf diesem Computer.',
  unnamed: 'Software, zu der die Richtlinie keine Version nennt. Fragen Sie die Studienleitung danach.',
  simulated: 'Beliebige: Ein simulierter Server weist nichts nach.',
};
