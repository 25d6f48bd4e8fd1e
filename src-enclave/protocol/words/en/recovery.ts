// The English text of the vault's recovery sheet.

export const recovery = {
  title: 'Recovery sheet',
  for: 'Opens the stored data of Cloister on this hospital’s computer when its passphrase is forgotten.',
  made: 'Made on',
  code: 'Code',
  use: 'Type it where Cloister asks for the passphrase. Dashes and letter case do not matter.',
  keep: 'Print this page, put it where the hospital keeps its keys, and delete the file. Whoever has the code and the computer can read the data.',
  ends: 'A newer sheet makes this one invalid. A new passphrase does not.',
  none: 'Without passphrase, keystore and this sheet nobody can read the data again, the makers of Cloister included.',
} as const;
