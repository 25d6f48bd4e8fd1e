// The English texts of a dataset's page.

import { catalogues } from '../../catalogues.ts';

export const data = {
  samples: catalogues.en.sampleTitles,
  answers: { no: 'no', yes: 'yes' },
  detail: {
    split: 'Split',
    labels: 'Labels',
    columnsValue: '{{used}} of {{all}}: {{names}}',
  },
  import: 'Import dataset…',
  list: {
    misread: 'Possible import error',
    version: 'version {{version}}',
    approval: 'Permission',
    people_one: '{{people}} patient',
    people_other: '{{people}} patients',
  },
  states: {
    ready: 'Ready',
    'awaiting-signature': 'Awaiting second signature',
    damaged: 'Damaged',
    removed: 'Removed',
  },
  privacy: {
    title: 'Privacy budget',
    help: 'total ε of all runs with differential privacy, assuming an attacker sees all their models',
    spentOf: 'ε {{spent}} of {{budget}}',
    nothing: 'No run with differential privacy has used this dataset yet.',
    guesses:
      'Differential privacy limits what models reveal about one patient. At ε = {{epsilon}}, an attacker who has all these models and all other records can correctly guess whether a patient is in this dataset at most about {{right}} times in 100 (chance: 50). Without patient IDs, this limit applies to each row instead.',
    withoutNoise_one:
      '{{count}} run used this dataset without differential privacy. Its model may reveal information about individual patients.',
    withoutNoise_other:
      '{{count}} runs used this dataset without differential privacy. Their models may reveal information about individual patients.',
    shared:
      'This dataset shares patients with {{datasets}}. Runs on any of these datasets count towards the total, and the smallest budget applies.',
    budget: 'Maximum total ε for all runs',
    budgetHelp:
      'A smaller ε protects patients better but lowers accuracy. Runs stop before they exceed the budget, and runs without differential privacy cannot start.',
    set: 'Set budget',
    change: 'Change budget',
  },
  card: {
    missing: 'This dataset was not found on this computer.',
    missingText: 'The dataset may be on another computer, or the stored data may be locked.',
    all: 'All questions',
    newVersionTitle: 'Import a new version',
    newVersionHelp:
      'Use this to change the columns or the redaction; otherwise use “Add letters”. Choose a file with all rows. Unchanged rows keep the labels and forms that were entered here.',
    restorable: 'Labels or forms that can be restored from earlier versions: {{rows}}.',
    restore: 'Restore values',
    openVersion: 'Open version {{version}}',
    newVersion: 'Import new version…',
    verify: 'Verify stored copy',
    whole: 'The stored rows match the signed version.',
    damaged:
      'The stored copy does not match its checksum and cannot be used. Import the dataset again or restore a backup.',
    misread: 'An older version of Cloister imported this dataset and may have read the file incorrectly.',
    misreadRemedy:
      'Import {{file}} as a new version and give permission again. Withdrawn patients stay excluded. Existing models do not change until you retrain them.',
    permitted: 'Permission',
    permittedHelp: 'which projects may use this dataset, and until when',
    noConsent: 'No project may use this version yet.',
    figures: 'Contents',
    facts: 'Dataset card',
    source: 'Source',
    withLaterFiles: '{{file}} and later files',
    sourceValue: '{{file}}, {{rows}} rows read, {{errors}} unreadable',
    rowsInUse: 'Rows in use',
    columns: 'Columns kept',
    split: {
      patient: 'by patient',
      row: 'by row (the source has no patient ID)',
      overlap: 'by a file that puts some patients in more than one set',
      unchecked: 'by a file that may put some patients in more than one set',
    },
    leftOut: 'Excluded at the import',
    leftOutValue:
      '{{empty}} with no text or label, {{identifiers}} with identifiers, {{duplicates}} duplicates, {{outside}} outside the year, length or language limits',
    withdrawnValue_one: '{{people}} patient, excluded from all runs since withdrawal',
    withdrawnValue_other: '{{people}} patients, excluded from all runs since withdrawal',
    check: 'Identifier check',
    values: 'Form values',
    valuesRemoved: '{{values}} removed as identifiers',
    checkValue: '{{findings}} identifiers found by version {{version}} of the check. {{sample}}',
    sampleNone: 'No redacted texts were reviewed.',
    sampleRead:
      '{{read}} redacted texts were reviewed. {{left}} had missed identifiers, which were then redacted in {{again}} places.',
    use: 'Permitted use',
    useNone: 'not specified yet',
    signedValue: '{{name}}, {{time}}',
    size: 'Size on disk',
    lineage: 'Usage',
    lineageHelp: 'runs that trained on this dataset, and their models',
    lineageNone: 'No run has used this dataset.',
    roundsNone: 'none yet',
    remove: 'Withdraw patients or dataset…',
  },
} as const;
