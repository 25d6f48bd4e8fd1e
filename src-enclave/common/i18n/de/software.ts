// German descriptions of the server software that an attestation policy accepts.

export const software = {
  own: 'Cloister {{version}} ({{digest}}), dieselbe Version wie auf diesem Computer.',
  other: 'Cloister {{version}} ({{digest}}), eine andere Version als auf diesem Computer.',
  unnamed: 'Die Attestierungsrichtlinie nennt für diese Software keine Version. Fragen Sie die Studienleitung danach.',
  simulated: 'Beliebige Software: Ein simulierter Server ist nicht attestiert.',
};
