// German prompts and messages for importing data and for the passphrase.

export const prompts = {
  licence: 'Lizenz oder Quelle, falls es eine gibt',
  noOther: 'Mir ist keine andere Angabe darin bekannt, die eine Person erkennbar machen könnte.',
  secondSteward: 'Zweite verantwortliche Person, als Unterschrift',
  stopped: 'Angehalten. Was beantwortet wurde, bleibt.',
  passphraseChanged: 'Die Passphrase ist geändert. Die alte öffnet nichts mehr, außer älteren Sicherungen.',
  passphraseWrong: 'Das ist nicht die Passphrase der gespeicherten Daten.',
};
