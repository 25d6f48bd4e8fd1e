// The English messages for backups that cannot be made or restored.

export const backupFailures = {
  notABackup:
    '{{name}} is not a backup of Cloister’s stored data. Choose the backup’s folder, which contains vault.json. Unpack a zip file first.',
  backupIncomplete:
    'This backup cannot be used, because {{file}} is missing or damaged. It may have been interrupted or copied only in part. Copy it again, or use another backup.',
  backupUnverified:
    'No backup was made, because the copy failed verification. Try another disk. If that fails too, the stored data is damaged, so keep your earlier backups.',
  backupLacksRows:
    'The backup was written, but it lacks the rows of {{names}}, which are damaged on this computer. Keep your earlier backups, and restore one or import the data again.',
  backupModelChanged: 'The model in use for {{dataset}} changed during the backup. Try again.',
  restoreUnderWay: 'Another instance of Cloister is restoring a backup on this computer. Wait until it has finished.',
  restoreUnsettled:
    'the stored data of {{day}} was restored without its audit log, and may lack later withdrawals. Enter them on the withdrawal page, and confirm there that none is missing.',
  restoreUnsettled_terminal:
    'the stored data of {{day}} was restored without its audit log, and may lack later withdrawals. Enter them with cloister consent withdraw. When none is missing, run cloister consent settle after-restore.',
  releaseAfterRestore: 'This model cannot leave the computer yet: {{why}}',
  lockWhileBusy:
    'Cloister is still training, predicting or adding a model. Pause that work or wait for its end, and then lock the stored data.',
  keyChangeUnfinished:
    'The new passphrase is set, but not all stored data has its new key yet. Make sure that the disk has free space and can be written to. Then unlock the data with the new passphrase, which finishes the change.',
  storedDataBusy: 'A run or study is using the stored data. Stop it, then try again.',
  studyModelOnly:
    'A backup restored this study’s model, but not the keys and progress that are needed to take part. Replace the study’s folder with the original one, or ask the study office to free this hospital’s place and join with a new folder.',
} as const;
