// The English prompts and confirmations for a data steward, which the app and the terminal share.

export const prompts = {
  licence: 'Licence or source, if any',
  noOther: 'I know of no other information here that could identify a person.',
  secondSteward: 'Signature of the second data steward (name)',
  stopped: 'Stopped. The answers that you have entered are saved.',
  passphraseChanged: 'The passphrase has been changed. The old passphrase now opens only older backups.',
  passphraseWrong: 'Incorrect passphrase for the stored data.',
} as const;
