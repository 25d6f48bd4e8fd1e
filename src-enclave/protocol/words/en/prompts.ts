// The English prompts and confirmations for a data steward, which the app and the terminal share.

export const prompts = {
  licence: 'Licence or source, if any',
  noOther: 'I know of no other information here that could identify a person.',
  secondSteward: 'Second steward, to sign',
  stopped: 'Stopped. What was answered is kept.',
  passphraseChanged: 'The passphrase is changed. The old one opens nothing any more, except older backups.',
  passphraseWrong: 'That is not the passphrase of the stored data.',
} as const;
