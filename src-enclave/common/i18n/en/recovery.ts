// The English text of the vault's recovery sheet.

export const recovery = {
  title: 'Recovery sheet',
  for: 'This code unlocks Cloister’s stored data on this hospital’s computer if you forget the passphrase.',
  made: 'Created on',
  code: 'Recovery code',
  use: 'Enter the code when Cloister asks for the passphrase. Dashes and capitalisation do not matter.',
  keep: 'Print this page, store it where the hospital keeps its keys, and delete the file. Anyone who has the code and the computer can read the data.',
  ends: 'A new recovery sheet or a new passphrase invalidates this code.',
  none: 'If the passphrase, the system keystore and this sheet are all lost, nobody can recover the data, not even Cloister’s developers.',
} as const;
