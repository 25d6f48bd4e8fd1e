// German descriptions of the server software that an attestation policy accepts.

export const software = {
  own: 'Cloister {{version}} ({{digest}}), dieselbe Version wie auf diesem Computer.',
  other: 'Cloister {{version}} ({{digest}}), eine andere Version als auf diesem Computer.',
  claimed:
    'Das ist eine Angabe der Studienleitung: Dieser Computer prüft den Messwert des Servers, aber nicht, zu welcher Version er gehört.',
  servers: {
    confidential: 'Die Richtlinie verlangt Hardware, die den Arbeitsspeicher des Servers vor dem Betreiber verbirgt.',
    tpm: 'Die Richtlinie akzeptiert ein TPM. Es belegt, was gestartet wurde, schützt aber keinen Arbeitsspeicher. Der Betreiber kann alles lesen, was der Server sieht.',
    debug:
      'Die Richtlinie akzeptiert einen Server im Debug-Modus. Der Betreiber kann alles lesen, was der Server sieht.',
  },
  unnamed: 'Die Attestierungsrichtlinie nennt für diese Software keine Version. Fragen Sie die Studienleitung danach.',
  simulated: 'Beliebige Software: Ein simulierter Server ist nicht attestiert.',
};
