// What the app and the terminal both ask a steward, and answer.

export const prompts = {
  licence: 'Licence or source, if any',
  noOther: 'I know of no other information here that could identify a person.',
  secondSteward: 'Second steward, to sign',
  stopped: 'Stopped. What was answered is kept.',
  passphraseChanged: 'The passphrase is changed. The old one opens nothing any more, except older backups.',
  passphraseWrong: 'That is not the passphrase of the stored data.',
} as const;
