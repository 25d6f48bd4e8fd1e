// Declares the data commands: `import`, `dataset`, `record`, `consent`, `vault` and `egress`.

import { inSmallHeap } from '../../../common/base/small-heap.ts';
import {
  backupFlags,
  certificateFlags,
  certificateVerifyFlags,
  consentCheckFlags,
  importFlags,
  privacyAccountFlags,
  recordAddFlags,
  recordExportFlags,
  removeFileFlags,
  removeLetterFlags,
  eraseFlags,
  retrainFlags,
  storedFlags,
  tableFlags,
  withdrawFlags,
  grantFlags,
  narrowFlags,
  optOutFlags,
  keepFlags,
  idKindFlags,
  patientFlags,
  addFlags,
} from './data-flags.ts';
import { newPassphraseFlag } from '../study/office-flags.ts';
import {
  consentExamples,
  datasetExamples,
  egressExamples,
  importExamples,
  recordExamples,
  vaultExamples,
} from './data-help.ts';
import { output } from '../flags.ts';
import { actions, type CommandText, type TopCommand } from '../program-parts.ts';
import { commonFlags } from '../help-texts.ts';

const aDataset = { '<name>': 'name of the dataset' };
const aRecord = { '<id>': 'ID of the record' };
const aBackup = { '<folder>': 'backup folder' };

const datasetCommands: readonly CommandText[] = [
  {
    name: 'privacy',
    arguments: aDataset,
    summary: 'show or set a dataset’s differential privacy budget',
    flags: privacyAccountFlags,
    run: async (asked, name = '') => await (await import('./privacy-command.ts')).runPrivacyCommand(name, asked),
  },
  ...actions(
    [
      ['list', 'list datasets', storedFlags],
      ['show', 'show a dataset’s details', storedFlags, aDataset],
      ['verify', 'verify a dataset’s stored rows against their hash', storedFlags, aDataset],
      ['remove', 'erase a dataset’s rows and keep its dataset card', storedFlags, aDataset],
    ],
    async (action, asked, name) => await (await import('./dataset-commands.ts')).runDatasetCommand(action, name, asked),
  ),
  {
    name: 'add',
    arguments: { ...aDataset, '<file>': 'file or folder with the same columns as the first import' },
    summary: 'add new rows to a dataset, and predict them with the model in use',
    flags: addFlags,
    commonFlags: commonFlags['dataset add'],
    run: async (asked, name = '', file = '') =>
      await (await import('./add-command.ts')).runAddCommand(name, file, asked),
  },
  {
    name: 'use-model',
    arguments: { ...aDataset, '[model]': 'number or name of the model; without it, the models are listed' },
    summary: 'choose the model that predicts a dataset’s rows',
    flags: storedFlags,
    run: async (asked, name = '', model) =>
      await (await import('./model-in-use.ts')).runUseModelCommand(name, model, asked),
  },
  {
    name: 'files',
    arguments: aDataset,
    summary: 'list the files that were imported and added',
    flags: storedFlags,
    run: async (asked, name = '') => await (await import('./file-commands.ts')).runFilesCommand(name, asked),
  },
  {
    name: 'remove-file',
    arguments: { ...aDataset, '<file>': 'name or number of the file, as in dataset files' },
    summary: 'remove a file’s rows and revert its changes',
    flags: removeFileFlags,
    run: async (asked, name = '', file = '') =>
      await (await import('./file-commands.ts')).runRemoveFileCommand(name, file, asked),
  },
  {
    name: 'remove-letter',
    arguments: aDataset,
    summary: 'erase one letter from every version',
    flags: removeLetterFlags,
    run: async (asked, name = '') => await (await import('./erase-commands.ts')).runRemoveLetterCommand(name, asked),
  },
  {
    name: 'restore',
    arguments: aDataset,
    summary: 'copy the labels and forms of earlier versions to the newest',
    flags: storedFlags,
    run: async (asked, name = '') => await (await import('./restore-command.ts')).runRestoreCommand(name, asked),
  },
  {
    name: 'export',
    arguments: { '<name>': 'name of the dataset, or NAME@VERSION for an earlier version' },
    summary: 'export a dataset’s record IDs, values and predictions',
    flags: tableFlags,
    run: async (asked, name = '') => await (await import('./table-command.ts')).runTableCommand(name, asked),
  },
];

const recordCommands = actions(
  [
    ['add', 'add a record', recordAddFlags],
    ['list', 'list records', storedFlags],
    ['show', 'show a record', storedFlags, aRecord],
    ['export', 'export a record as JSON, FHIR R5 or ISO/IEC TS 27560', recordExportFlags, aRecord],
  ],
  async (action, asked, id) => await (await import('./record-commands.ts')).runRecordCommand(action, id, asked),
);

const consentCommands: readonly CommandText[] = [
  {
    name: 'withdraw',
    summary: 'withdraw patients, a dataset or all of this hospital’s data',
    flags: withdrawFlags,
    commonFlags: commonFlags['consent withdraw'],
    run: async (asked) => await (await import('./consent-commands.ts')).runConsentCommand('withdraw', '', asked),
  },
  ...actions(
    [
      ['check', 'check whether a dataset may be used in a project', consentCheckFlags],
      ['add', 'add a permission', recordAddFlags],
      ['list', 'list permissions and withdrawal certificates', storedFlags],
      ['grant', 'record that patients have consented, also after a refusal', grantFlags],
      ['opt-out', 'apply a list of the patients who have opted out', optOutFlags],
      ['keep', 'apply a list of the patients who may stay', keepFlags],
      ['narrow', 'limit patients’ refusals to one kind of patient ID or one dataset', narrowFlags],
      ['show', 'show a patient’s decisions and the runs that used their letters', patientFlags],
      [
        'id-kind',
        'declare a dataset’s kind of patient ID',
        idKindFlags,
        { '<kind>': 'hospital, or a name for a project’s own numbering' },
      ],
      [
        'settle',
        'confirm that a missing withdrawal was entered again or does not apply',
        storedFlags,
        { '<id>': 'certificate ID, the name of an erased dataset, or after-restore' },
      ],
      [
        'certificate',
        'export a withdrawal certificate',
        certificateFlags,
        { '<id>': 'certificate ID, such as WC-0001' },
      ],
      [
        'verify',
        'verify a withdrawal certificate’s signature',
        certificateVerifyFlags,
        { '<file>': 'certificate file' },
      ],
    ],
    async (action, asked, value) =>
      await (await import('./consent-commands.ts')).runConsentCommand(action, value, asked),
  ),
  {
    name: 'erase',
    summary: 'erase the stored letters of patients who have withdrawn',
    flags: eraseFlags,
    run: async (asked) => await (await import('./erase-commands.ts')).runEraseCommand(asked),
  },
  {
    name: 'retrain',
    arguments: { '<id>': 'withdrawal certificate ID, such as WC-0001' },
    summary: 'retrain the affected runs without the withdrawn rows',
    flags: retrainFlags,
    run: async (asked, id = '') => await (await import('./retrain-command.ts')).runRetrainCommand(id, asked),
  },
];

const vaultCommands: readonly CommandText[] = [
  {
    name: 'status',
    summary: 'show how the stored data is protected',
    flags: storedFlags,
    run: async (asked) => await (await import('./vault-commands.ts')).showVaultStatus(asked),
  },
  {
    name: 'passphrase',
    summary: 'change the passphrase, and encrypt the stored data with a new key',
    flags: [['Options:', newPassphraseFlag], ...storedFlags],
    run: async (asked) => await (await import('./vault-commands.ts')).runPassphraseCommand(asked),
  },
  ...actions(
    [
      ['backup', 'back up the stored data to a new folder', backupFlags, aBackup],
      ['restore', 'restore lost stored data from a backup', backupFlags, aBackup],
    ],
    async (action, asked, folder) =>
      await (await import('./vault-commands.ts')).runBackupCommand(action, folder, asked),
  ),
];

export const dataCommands: readonly TopCommand[] = [
  {
    name: 'import',
    role: 'data',
    arguments: {
      '[source]':
        'table (CSV, Excel, OpenDocument, JSON, Parquet), FHIR or OMOP export, or folder of text, Word or PDF files',
    },
    summary: 'import and de-identify a dataset',
    description: 'Reads exported data, checks it for identifiers, and registers it as a dataset on this computer.',
    flags: importFlags,
    commonFlags: commonFlags.import,
    examples: importExamples,
    run: async (asked, source) => {
      const { runImport } = await import('./import-command.ts');
      return await inSmallHeap(async () => await runImport(source ?? null, asked));
    },
  },
  {
    name: 'dataset',
    role: 'data',
    summary: 'list, show, verify and remove datasets',
    description: 'Manages the datasets on this computer, and shows their contents and permitted uses.',
    examples: datasetExamples,
    commands: datasetCommands,
  },
  {
    name: 'record',
    role: 'data',
    summary: 'manage records of projects, ethics approvals, agreements and permissions',
    description: 'Manages the governance records that permit the use of a dataset.',
    examples: recordExamples,
    commands: recordCommands,
  },
  {
    name: 'consent',
    role: 'data',
    summary: 'manage patients’ consent and the hospital’s permissions',
    description: 'Manages what a dataset may be used for, and withdraws patients or datasets from use.',
    examples: consentExamples,
    commands: consentCommands,
  },
  {
    name: 'vault',
    role: 'data',
    summary: 'manage the encrypted storage for datasets and records',
    description:
      'Manages the encrypted storage for datasets and records. Its key is protected by the system keystore or a passphrase.',
    examples: vaultExamples,
    commands: vaultCommands,
  },
  {
    name: 'egress',
    role: 'hospital',
    summary: 'show what studies have sent from this computer',
    description:
      'Shows how much data each study has sent from this computer, as counted separately by the enclave and the network relay.',
    flags: [output],
    examples: egressExamples,
    run: async (asked) => await (await import('./egress-command.ts')).runEgressCommand(asked),
  },
];
