// Declares the data commands: `import`, `dataset`, `record`, `consent`, `vault` and `egress`.

import { inSmallHeap } from '../base/small-heap.ts';
import {
  backupFlags,
  certificateFlags,
  certificateVerifyFlags,
  consentCheckFlags,
  importFlags,
  privacyAccountFlags,
  recordAddFlags,
  recordExportFlags,
  retrainFlags,
  storedFlags,
  withdrawFlags,
} from './data-flags.ts';
import { consentExamples, datasetExamples, importExamples, recordExamples, vaultExamples } from './data-help.ts';
import { output } from './flags.ts';
import { actions, type CommandText } from './program-parts.ts';

const aDataset = { '<name>': 'name of the dataset' };
const aRecord = { '<id>': 'id of the record' };
const aBackup = { '<folder>': 'folder of the backup' };

const datasetCommands: readonly CommandText[] = [
  {
    name: 'privacy',
    arguments: aDataset,
    summary: 'say what trainings told of its people, and set a budget',
    flags: privacyAccountFlags,
    run: async (asked, name = '') => await (await import('./privacy-command.ts')).runPrivacyCommand(name, asked),
  },
  ...actions(
    [
      ['list', 'list the datasets', storedFlags],
      ['show', 'describe a dataset', storedFlags, aDataset],
      ['verify', 'compare the stored rows with their hash', storedFlags, aDataset],
      ['remove', 'erase the rows of a dataset; its card stays', storedFlags, aDataset],
    ],
    async (action, asked, name) => await (await import('./dataset-commands.ts')).runDatasetCommand(action, name, asked),
  ),
];

const recordCommands = actions(
  [
    ['add', 'add a record', recordAddFlags],
    ['list', 'list the records', storedFlags],
    ['show', 'show a record', storedFlags, aRecord],
    ['export', 'write a record for another system', recordExportFlags, aRecord],
  ],
  async (action, asked, id) => await (await import('./record-commands.ts')).runRecordCommand(action, id, asked),
);

const consentCommands: readonly CommandText[] = [
  ...actions(
    [
      ['check', 'say whether a dataset may be used in a study', consentCheckFlags],
      ['add', 'add a consent', recordAddFlags],
      ['list', 'list consents and certificates', storedFlags],
      ['withdraw', 'take people, a dataset or the hospital out', withdrawFlags],
      ['certificate', 'write a certificate of withdrawal', certificateFlags, { '<id>': 'such as WC-0001' }],
      ['verify', 'check a certificate of withdrawal', certificateVerifyFlags, { '<file>': 'the certificate' }],
    ],
    async (action, asked, value) =>
      await (await import('./consent-commands.ts')).runConsentCommand(action, value, asked),
  ),
  {
    name: 'retrain',
    arguments: { '<id>': 'the certificate, such as WC-0001' },
    summary: 'train runs again without the rows that were taken out',
    flags: retrainFlags,
    run: async (asked, id = '') => await (await import('./retrain-command.ts')).runRetrainCommand(id, asked),
  },
];

const vaultCommands: readonly CommandText[] = [
  {
    name: 'status',
    summary: 'say how the stored data is protected',
    flags: storedFlags,
    run: async (asked) => await (await import('./vault-commands.ts')).showVaultStatus(asked),
  },
  {
    name: 'passphrase',
    summary: 'change the passphrase',
    flags: storedFlags,
    run: async (asked) => await (await import('./vault-commands.ts')).changePassphrase(asked),
  },
  ...actions(
    [
      ['backup', 'copy the stored data into a new folder', backupFlags, aBackup],
      ['restore', 'put a backup where stored data was lost', backupFlags, aBackup],
    ],
    async (action, asked, folder) =>
      await (await import('./vault-commands.ts')).runBackupCommand(action, folder, asked),
  ),
];

export const dataCommands: readonly CommandText[] = [
  {
    name: 'import',
    arguments: { '[source]': 'CSV, TSV, JSONL, Parquet, FHIR NDJSON, OMOP folder or folder of text' },
    summary: 'turn an export into a checked dataset',
    description: 'Reads an export, checks it for identifiers, and registers it as a dataset of this computer.',
    flags: importFlags,
    examples: importExamples,
    run: async (asked, source) => {
      const { runImport } = await import('./import-command.ts');
      return await inSmallHeap(async () => await runImport(source ?? null, asked));
    },
  },
  {
    name: 'dataset',
    summary: 'list, describe, verify and remove datasets',
    description: 'The datasets of this computer: what they hold, and what they may be used for.',
    examples: datasetExamples,
    commands: datasetCommands,
  },
  {
    name: 'record',
    summary: 'studies, ethics approvals, agreements and consents',
    description: 'The records that permit datasets to be used.',
    examples: recordExamples,
    commands: recordCommands,
  },
  {
    name: 'consent',
    summary: 'check, add and withdraw consent',
    description: 'What a dataset may be used for, and how it is taken out again.',
    examples: consentExamples,
    commands: consentCommands,
  },
  {
    name: 'vault',
    summary: 'the store of datasets and records',
    description:
      'Datasets and records are stored encrypted; the key is in the keystore of this computer or behind a passphrase.',
    examples: vaultExamples,
    commands: vaultCommands,
  },
  {
    name: 'egress',
    summary: 'say what left this computer',
    description: 'Says what left this computer through studies, as the enclave and the relay counted it.',
    flags: [output],
    run: async (asked) => await (await import('./egress-command.ts')).runEgressCommand(asked),
  },
];
