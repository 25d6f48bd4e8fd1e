// German prompts and messages for importing data and for the passphrase.

export const prompts = {
  licence: 'Lizenz oder Quelle, falls es eine gibt',
  noOther: 'Mir ist keine andere Angabe darin bekannt, die eine Person erkennbar machen könnte.',
  secondSteward: 'Unterschrift der zweiten datenverantwortlichen Person (Name)',
  stopped: 'Abgebrochen. Ihre bisherigen Eingaben sind gespeichert.',
  passphraseChanged: 'Die Passphrase wurde geändert. Die alte Passphrase öffnet nur noch ältere Sicherungen.',
  passphraseWrong: 'Die Passphrase für die gespeicherten Daten ist falsch.',
};
