// The English texts of the Settings page, including its validation messages.

import { catalogues } from '../../../src-main/contract/index.ts';
import { defineTexts } from '../texts.ts';

export const settings = defineTexts({
  help: 'Settings apply to this user on this computer. Changes are saved immediately.',
  saved: 'Saved',
  savedSpoken: '{{card}}: saved.',
  appearance: {
    title: 'Appearance',
    theme: 'Theme',
    themes: { system: 'Same as system', light: 'Light', dark: 'Dark' },
    language: 'Language',
    languages: { system: 'Same as system', en: 'English', de: 'Deutsch', pseudo: 'Layout test' },
    zoomHelp: 'Changes the size of text and controls.',
  },
  charts: {
    title: 'Charts',
    first: 'Default view',
    chart: 'Chart',
    chartHelp: 'Shows lines and bars. You can switch to the table at any time.',
    table: 'Table',
    tableHelp: 'Shows the same numbers in rows, which is easier with a screen reader.',
  },
  notifications: {
    title: 'Notifications',
    show: 'Notify me when a run finishes or needs attention',
    showHelp: 'Notifications appear while you use other programs. They contain no names or numbers.',
    browser: 'Cloister does not show notifications in a browser. Keep this page open to follow a run.',
  },
  closing: {
    title: 'Closing during a run',
    question: 'When I close the window during a run',
    ask: 'Ask every time',
    askHelp: 'You choose each time whether to keep training or pause.',
    background: 'Keep training in the background',
    backgroundHelp: 'The window closes and the run continues. Cloister still asks when you quit.',
    pause: 'Pause the run',
    pauseHelp: 'Cloister quits. The run resumes automatically from its last saved step when you next start Cloister.',
    browser:
      'Closing this page does not stop a run. Runs continue while Cloister is running in the terminal, and their progress is saved when you quit it.',
  },
  hub: {
    title: 'Model hub',
    help: 'Cloister contacts the hub only when you add a model from it',
    mirror: 'Address',
    mirrorHelp: 'Enter the address of the public hub or of your hospital’s mirror.',
    mirrorSave: 'Save address',
    mirrorDefault: 'Reset to {{host}}',
    problems: {
      empty: 'Enter an address, or reset to the public hub. Nothing was saved.',
      notAnAddress: 'Enter a complete address, such as https://hub.example.org. Nothing was saved.',
      notHttps: 'The address must start with https://. Nothing was saved.',
      hasCredentials:
        'Remove the user name and password from the address, and use the token field instead. Nothing was saved.',
      hasQuery: 'The address must not contain ? or #. Nothing was saved.',
      tooLong: 'The address must not be longer than 500 characters. Nothing was saved.',
      // The fallback for a URL that the schema rejects for any other reason.
      other: 'This address cannot be used. Nothing was saved.',
    },
    token: 'Access token',
    tokenNew: 'New access token',
    tokenHelp:
      'You need a token only for gated models, whose terms you accept on the hub’s website. A saved token is not shown again.',
    tokenEmpty: 'Enter the token first. Nothing was saved.',
    tokenStore: 'Save token',
    tokenStored: 'A token is saved. It is sent only to {{host}}.',
    tokenNone: 'No token is saved.',
    tokenEncrypted: 'The token is encrypted with the system keystore.',
    tokenWillBeEncrypted: 'The token will be encrypted with the system keystore.',
    tokenPlain:
      'No system keystore is available, so the token is not encrypted. Only file permissions protect it, and other programs that you run can read it.',
    tokenReplace: 'Replace…',
    tokenKeep: 'Keep current token',
    removeTitle: 'Remove the access token?',
    removeText:
      'The token is deleted from this computer but stays valid on the hub. You cannot download gated models until you enter a token again.',
    removeConfirm: 'Remove token',
  },
  proxy: {
    title: 'Proxy',
    help: 'Needed only if the hospital’s proxy requires a user name and password',
    address: 'Proxy address',
    addressHelp:
      'Trust › Check-up shows the address, such as http://proxy.hospital.example:3128. The login is sent only to this proxy.',
    addressWrong: 'Enter the proxy’s address, such as http://proxy.hospital.example:3128. Nothing was saved.',
    nameMissing: 'Enter the user name first. Nothing was saved.',
    password: 'Password',
    store: 'Save login',
    stored: 'A login is saved for {{proxy}}.',
    plain:
      'No system keystore is available, so the login is not encrypted. Only file permissions protect it, and other programs that you run can read it.',
    remove: 'Remove login',
    browser:
      'In a browser, Cloister uses the HTTPS_PROXY environment variable. To add a login, set it to http://NAME:PASSWORD@HOST:PORT.',
  },
  updates: {
    title: 'Updates',
    help: 'Cloister checks only the update source that your IT department provides',
    place: 'Update source',
    placeHelp:
      'The address or shared folder where IT publishes updates, such as https://updates.hospital.example/cloister. Leave it empty to turn off update checks.',
    placeSave: 'Save source',
    placeClear: 'Turn off',
    placeRefused: 'Enter an address that starts with https://, or the full path of a folder. Nothing was saved.',
    notChecked: 'Not checked yet.',
    checkedAt: 'Last checked {{time}}.',
    checking: 'Checking for updates',
    newest: 'Cloister is up to date.',
    available: 'Version {{version}} is available.',
    downloading: 'Downloading version {{version}}',
    ready: 'Version {{version}} is downloaded and its signature is valid.',
    check: 'Check now',
    download: 'Download',
    install: 'Install and restart',
    problems: {
      unreachable: 'The update source cannot be reached. Ask IT whether it is correct.',
      'nothing-there': 'The update source has no release for this system.',
      'not-signed':
        'The update was refused because it is not signed by the publisher of the installed version. Tell IT.',
      damaged: 'The update was refused because it is damaged. Tell IT.',
    },
    obstacles: {
      browser: 'In a browser, Cloister does not update itself. Ask the person who installed it.',
      'not-installed': 'This copy runs from source code and does not update itself.',
      'for-all-users': 'Cloister is installed for all users of this computer, so IT installs updates.',
      'no-key': 'This copy was built without a key for verifying updates, so it does not update itself.',
    },
  },
  stored: {
    title: 'Stored data',
    passphrase: 'Encrypted with a passphrase',
    keystore: 'Encrypted with a key in this computer’s keystore',
    locked: 'The stored data is locked.',
    lock: 'Lock now',
    forgotten:
      'If you forget the passphrase, you need a recovery sheet to unlock the stored data. Without one, nobody can read the data, not even Cloister’s developers.',
    lostKey:
      'If the keystore loses the key, for example on a new account or computer, you need a recovery sheet to unlock the stored data. Without one, nobody can read the data, not even Cloister’s developers.',
    sheet: 'Save recovery sheet…',
    sheetText:
      'A recovery sheet is a printable page with a code that unlocks the data. A new sheet invalidates the previous one.',
    sheetSaved: 'Saved as {{file}} in {{folder}}. Print the sheet, store it safely, and delete the file.',
    change: 'Change passphrase…',
    set: 'Use a passphrase instead…',
    current: 'Current passphrase',
    changed: `${catalogues.en.prompts.passphraseChanged} Make a new backup.`,
    newKey:
      'A new passphrase also replaces the encryption key, so an earlier backup opens nothing that you store later. Afterwards, make a new backup and a new recovery sheet, because the earlier sheet stops working.',
    absent: 'No data is stored yet.',
    offer: 'If you forget the passphrase, only a recovery sheet can unlock your data.',
    notNow: 'Not now',
  },
  forgot: {
    title: 'Forgot the passphrase?',
    sheet:
      'Enter the code from your recovery sheet instead of the passphrase. You can then change the passphrase in Settings, with the code as the current one.',
    noSheet:
      'Without a sheet, nobody can read this data. You can restore a backup whose passphrase you know, or start again.',
    again: 'Start again…',
    againTitle: 'Start again without the stored data?',
    againText:
      'You must import your files and record all withdrawals again. Your labels, and the studies and models that are encrypted with this data’s key, will be unavailable.',
    confirm: 'Set aside and start again',
  },
  backup: {
    make: {
      open: 'Back up…',
      title: 'Back up the stored data',
      submit: 'Save backup',
      done: 'The backup is saved and verified',
    },
    restore: {
      open: 'Restore a backup…',
      title: 'Restore a backup',
      submit: 'Verify and restore',
      done: 'The backup is restored',
    },
    includes: catalogues.en.prompts.backup.includes,
    lacks: catalogues.en.prompts.backup.lacks,
    sheetKept: catalogues.en.prompts.backup.sheetKept,
    sheetNeeded: catalogues.en.prompts.backup.sheetNeeded,
    passphrase: 'Passphrase of the backup',
    passphraseHelp: 'Only this passphrase opens the backup. A recovery sheet does not.',
    wrong: 'Incorrect passphrase for this backup.',
    saved: 'The backup is {{file}} in {{folder}}. Keep it on another disk than the stored data.',
    choose: 'Choose the backup’s folder. If you have a zip file, unpack it first.',
    setsAside:
      'The data that is stored now will be moved to a “vault-set-aside” folder in the data folder. Withdrawals do not reach that folder, so delete it when you no longer need it.',
    madeOn: 'The backup was made on {{date}}.',
    restored: 'From now on, the backup’s passphrase unlocks the stored data.',
    later:
      'The backup lacks any privacy spending that followed it on another computer. Compare the budgets with your records before you train.',
    datasetsAside:
      'These datasets will be set aside, with everything that was added or labelled since the backup was made:',
    datasetAside: '{{title}}: {{rows}} rows, newest version of {{date}}',
    datasetsUnknown: 'Its datasets cannot be listed while it is locked.',
    unsettled: {
      title: 'Withdrawals after {{date}} may be missing.',
      text: 'The stored data was restored without its audit log. Nothing can be labelled, trained or exported until you have entered the later withdrawals and erasures, or confirmed that there are none.',
      enter: 'Enter withdrawals…',
      settle: 'No withdrawal is missing',
    },
  },
  storage: {
    title: 'Storage',
    where: 'Cloister’s data folder on this computer',
    whereHelp: 'For security, this window has no access to the folder’s path.',
    part: 'Category',
    holds: 'Contents',
    runs: 'Runs',
    runsText:
      'Each run’s settings, metrics, report, adapter and checkpoints. Records are not stored with a run, but an adapter may reveal information about them.',
    models: 'Models',
    modelsText: 'Models that you added.',
    downloads: 'Downloads',
    downloadsText: 'Unfinished model downloads.',
    exports: 'Exports',
    exportsText: 'Models and reports that you exported from a browser.',
    app: 'Application',
    appText: 'Settings, the access token, the activity list, and diagnostic logs of event names and counts.',
    amount: 'Usage',
    runCount_one: '{{runs}} run',
    runCount_other: '{{runs}} runs',
    modelCount_one: '{{models}} model, {{size}}',
    modelCount_other: '{{models}} models, {{size}}',
    notCounted: 'not measured',
    removeHint: 'You can delete a run on its page, and a model under “Base models” above.',
  },
  about: { title: 'About Cloister', more: 'Licences and known limits' },
});
