// The English prompts and confirmations for a data steward, which the app and the terminal share.

export const prompts = {
  licence: 'Licence or source, if any',
  noOther: 'I know of no other information here that could identify a person.',
  secondSteward: 'Signature of the second data steward (name)',
  stopped: 'Stopped. The answers that you have entered are saved.',
  passphraseChanged: 'The passphrase has been changed, and the stored data has a new key.',
  afterNewKey:
    'Make a new backup, and save a new recovery sheet in the app. An earlier sheet no longer works. An earlier backup still opens what it holds, but nothing that you store from now on.',
  passphraseWrong: 'Incorrect passphrase for the stored data.',
  backup: {
    includes:
      'A backup includes the datasets with their labels, the records, withdrawals and privacy budgets, and each dataset’s model in use.',
    lacks:
      'A backup does not include other trained models, base models that you added, unfinished imports, the keys and progress of studies, study offices, pad books, settings or the audit log.',
    models: 'The model in use is included for: {{names}}.',
    recovered: {
      certificates: 'The stored data lacked these withdrawals, which were applied from the audit log: {{names}}.',
      erased: 'The audit log shows that these datasets had been erased, so they were erased again: {{names}}.',
      runs: 'These runs were added to the usage history from the audit log: {{names}}.',
    },
    missingModels:
      'The model in use is missing for: {{names}}. Copy its folder separately, or put another model in use.',
    damaged: 'These rows were already damaged when the backup was made: {{names}}. Keep your earlier backups.',
    sheetKept:
      'The recovery sheet that was valid when the backup was made unlocks the data. If you have replaced it since, save a new one under Settings › Stored data.',
    sheetNeeded:
      'No recovery sheet unlocks the restored data. Save a new one in the app, under Settings › Stored data.',
  },
} as const;
