// The English error messages about files, the stored data, the audit log and the app itself.

export const storageFailures = {
  diskTooSmall:
    'This needs {{needed, bytes}}, but the disk has only {{free, bytes}} free. Free at least {{missing, bytes}} and try again.',
  journalDamaged: 'The journal {{name}} in {{folder}} is damaged. Restore the folder from a backup, or start again.',
  workerStopped:
    'A worker thread stopped unexpectedly, possibly for lack of memory. Close other programs, and try again.',
  sealedWithOtherKey:
    '{{path}} is damaged, or was encrypted with the key of other stored data. Use it on the computer where it was written, or restore that computer’s stored data from a backup.',
  sealedAndLocked: '{{path}} is encrypted with the key of the stored data. Unlock the stored data on Home.',
  sealedFileDamaged: 'The encrypted file {{path}} is damaged. Restore it from a backup.',
  fileNotChosen: 'Cloister can read only files that you have chosen in the app. Choose {{name}} again.',
  sandboxBlocksFile:
    'The sandbox blocks a file or folder that this job needs, because its file system does not work with Landlock. Keep the data, the model and the results on a local Linux disk.',
  sandboxRequired:
    'This computer is set to train only inside an operating system sandbox, and the sandbox could not be set up. Run the $t(controls.checkup) under $t(controls.trust) and send the result to your help desk.',
  sandboxRequired_terminal:
    'This computer is set to train only inside an operating system sandbox, and the sandbox could not be set up. Run the check-up (cloister doctor) and send the result to your help desk.',
  auditKeyDiffers:
    'The device key does not match the key that the audit log was created with. Restore the key from a backup, or move the log elsewhere to start a new log.',
  auditPathNotFolder: '{{folder}} is not a folder. Choose a different path.',
  auditInUse:
    'Another Cloister process on this computer is writing to the audit log. Close that process, then try again.',
  auditKeyMissing:
    'The audit log’s device key is missing. Restore the key from a backup, or move the log elsewhere to start a new log.',
  auditKeyDamaged:
    'The audit log’s device key is damaged. Restore the key from a backup, or move the log elsewhere to start a new log.',
  auditHeadNewer: 'This signed audit log head was written by a newer version of Cloister. Use that version.',
  auditHeadInvalid: 'This file is not a signed audit log head, or it was changed. Use the file as Cloister wrote it.',
  auditHeadInvalid_terminal:
    'This file is not a signed audit log head, or it was changed. Use a file written by cloister audit head.',
  auditNewer: 'The audit log was written by a newer version of Cloister. Use that version or a newer one.',
  auditMissing: 'There is no audit log in {{folder}}. Cloister creates the log when it records the first action.',
  auditEntryChanged:
    'Entry {{entry}} of the audit log was changed or removed. Restore the log from a backup, or move it elsewhere to start a new log.',
  auditEntryChanged_terminal:
    'Entry {{entry}} of the audit log was changed or removed. Run cloister audit verify for details, then restore the log from a backup or move it elsewhere to start a new log.',
  auditChangedWhileRead: 'The audit log changed while it was being read. Try again.',
  auditDiskFull:
    'The disk is full, so the audit log cannot be written and actions that must be logged are blocked. Free some space.',
  keyNotPassed: 'The data’s encryption key could not be passed between Cloister’s processes. Try again.',
  backupNameTaken: '{{name}} already exists. Choose a different name.',
  restoreOverStoredData:
    'This computer already has stored data, and restoring a backup never overwrites it. If the stored data is damaged, move the "vault" folder elsewhere first.',
  vaultBusy: 'A run is writing to the stored data. Try again in a moment.',
  vaultNewer:
    'The stored data was written by a newer version of Cloister. Use that version, or restore a backup from before the update.',
  vaultDiskFull: 'The disk that holds the data folder is full. Free some space and try again.',
  vaultNotWritable: 'The data folder is not writable. Change its permissions, or choose another folder.',
  vaultDamaged: 'The stored data is damaged. Restore it from a backup.',
  vaultInUse: 'Another instance of Cloister has the stored data open. Close that instance, then try again.',
  dataFolderInUse:
    'Another instance of Cloister is using this data folder. Close that instance, or start Cloister with a different data folder.',
  vaultAbsent: 'There is no stored data on this computer yet.',
  keystoreWithoutKey:
    'This computer’s keystore did not provide the key for the stored data. Sign in as the user who set up the stored data, or restore a backup.',
  vaultNeedsPassphrase: 'The stored data is locked. Enter its passphrase.',
  keystoreAbsent: 'This computer has no working system keystore. Choose a passphrase instead.',
  passphraseLength: 'The passphrase must have {{min}} to {{max}} characters.',
  vaultKeyNewer: 'The stored data was written by a newer version of Cloister. Use that version.',
  vaultKeyDamaged: 'The key file of the stored data is damaged. Restore it from a backup.',
  destinationGone: 'The destination folder no longer exists. Choose another folder.',
  loginPathInvalid: 'Cloister’s path contains a control character. Move it to another folder.',
  loginNeedsInstalledApp: 'Only the installed app can start at login.',
  loginRefusedByMac:
    'macOS did not enable the start at login. Allow Cloister under System Settings › General › Login Items, and try again. The app must be signed.',
  updateDuringRun: 'Cloister cannot update during a run. Try again when the run has ended.',
  identifierClassUnknown:
    'The import step "identifiers" refers to the unknown class "{{name}}". The classes are: {{classes}}.',
  importSettingInvalid: 'The import setting {{setting}} is invalid: {{reason}}.',
  governanceRecordMissing: 'There is no {{kind}} {{id}} on this computer. Add it first on the dataset’s page.',
  governanceRecordMissing_terminal:
    'There is no {{kind}} {{id}} on this computer. Add it first with cloister record add.',
  detectorUnavailable: 'This import cannot use a language model to detect identifiers. Omit identifiers.model.',
  notACertificate: 'This file is not a withdrawal certificate.',
  joinNotInApp: 'The app cannot join a separate table of labels. Import the files on the command line.',
  joinNotInApp_terminal: 'The app cannot join a separate table of labels. Use cloister import on the command line.',
  schemaByPath: 'The app does not read a schema from a path. Choose the file in the wizard.',
  pdfNeedsDesktop: 'PDF export needs the desktop app. Export the page as HTML and print it from the browser.',
  studyFolderUpload:
    'A study’s folder cannot be uploaded, because it contains the study office’s key, which must not be copied.',
  padUpload:
    'A pad book cannot be uploaded, because it must not be copied. Move it into the “pads” folder in Cloister’s data folder.',
  wordListTooClose:
    'A model whose training data differs in fewer than {{minimum}} patients has already been shared. Comparing the word lists of the two models would reveal those patients’ words. Use data that differs in at least {{minimum}} training patients.',
  wordListTooClose_terminal:
    '{{conflict}} {{remedy}}, or use data that differs in at least {{minimum}} training patients.',
  hubTokenOfDesktop:
    'The model hub’s access token was saved by the desktop app and cannot be read in a browser. Enter the token again in Settings.',
  uploadNameRefused:
    'A file name is not allowed. Rename the file using only letters, digits, dots and hyphens, and choose it again.',
  uploadSingleItem: 'Choose a single file, or a single folder that contains a model’s files.',
  uploadNameTwice: 'Two files in the folder have the same name. Rename one of them and choose the folder again.',
  uploadsTooMany: 'Too many uploads are in progress. Wait for them to finish and try again.',
  uploadUnexpected: 'The upload does not expect this file.',
  uploadInterrupted: 'The upload was interrupted. Choose the file or folder again.',
  uploadIncomplete: 'The upload is incomplete. Choose the file or folder again.',
  uploadCancelled: 'The upload was cancelled or timed out. Choose the file or folder again.',
  uploadChanged: 'A file changed during the upload. Choose the file or folder again.',
} as const;
