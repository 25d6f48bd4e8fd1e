// Defines the flags of the commands for datasets and records.

import { dataOptions } from '../../../common/options/table.ts';
import { flagsOf, output, passphraseFlag, type Flag, type FlagGroup } from '../flags.ts';
import { permissionFlags } from './permission-flags.ts';

const storedGroup: FlagGroup = ['Stored data:', passphraseFlag];
const outFlag: Flag = ['--out <file>', 'write to this file instead of standard output'];

export const storedFlags: readonly FlagGroup[] = [storedGroup, output];

export const privacyAccountFlags: readonly FlagGroup[] = [
  [
    'Privacy budget:',
    ['--budget <epsilon>', 'maximum total ε of all differentially private runs; from 0.000001 to 1000'],
    ['--delta <x>', 'δ of the budget, set with --budget; from 1e-12 to 0.1', '0.00001'],
  ],
  storedGroup,
  output,
];

export const consentSourceGroup: FlagGroup = [
  'Patients’ consent:',
  ['--accept-consent', 'confirm the meanings that are filled in, for this file and later ones'],
  ['--consent-column <name>', 'read consent from this column'],
  ['--consent-values <value=meaning,…>', 'consented, refused, undecided or none; column::value for several columns'],
  ['--consent-date-column <name>', 'column with the date of each decision'],
  ['--consent-date <date>', 'date of undated decisions, so that a consent can lift an older refusal'],
  ['--not-consent <a,b>', 'columns that do not record consent to this use'],
  ['--opt-out-list <file>', 'list of the IDs of patients who opted out'],
  ['--keep-list <file>', 'list of the IDs of the only patients who may stay'],
  ['--id-kind <name>', 'kind of patient ID: hospital, own, or a name that datasets share'],
  ['--confirm-doubts', 'continue despite a warning, such as a list that removes most patients'],
];

const joinTableFlags = [
  ['--label-table <file>', 'table with the labels of a folder of letters', 'the table in the folder'],
  ['--join <column>', 'column of that table with the file names', 'detected, if it is certain'],
] as const;

export const addFlags: readonly FlagGroup[] = [
  [
    'Options:',
    ['--dry-run', 'only show what is new, changed and unchanged'],
    ['--empty-means-none', 'read empty label cells as an import does, even if that erases stored values'],
    ['--replace-texts', 'confirm that known record IDs may get other texts, even if most of them do'],
    ['--merge-patients', 'confirm that patients whose letters come under another ID were merged'],
    ['--move-letters', 'confirm that letters that come under another patient ID were misfiled'],
    ...joinTableFlags,
    ['--replace-letters', 'confirm that letters without a record ID replace the stored ones that they nearly equal'],
    ['--keep-both', 'confirm that letters without a record ID that resemble stored ones are separate letters'],
    ['--separate-rows <rows>', 'rows of the file that are separate letters in any case, such as 3,17'],
    ['--confirm-reading', 'continue although the plausibility check suggests that the file was misread'],
    ['--add-erased', 'store letters again that a steward has removed or erased'],
  ],
  consentSourceGroup,
  storedGroup,
  output,
];

export const removeFileFlags: readonly FlagGroup[] = [
  [
    'Options:',
    ['--dry-run', 'only show what would change, and which models have trained on the file'],
    ['--drop-refusals', 'also take back the refusals that only this file recorded'],
    ['--out <file>', 'file to save the certificate to, if rows leave'],
    ['--yes', 'do not ask for confirmation'],
  ],
  storedGroup,
  output,
];

const keysFlag = ['--keys <file>', 'file of patient IDs, one per line; - reads standard input'] as const;

const erasureGroup: FlagGroup = [
  'Confirmation:',
  ['--dry-run', 'only show what would be erased'],
  ['--yes', 'do not ask for confirmation'],
];

export const removeLetterFlags: readonly FlagGroup[] = [
  [
    'Letter:',
    ['--id <id>', 'record ID of the letter'],
    ['--row <number>', 'row of the letter in its file, as in dataset export'],
    ['--file <file>', 'name or number of that file, as in dataset files'],
    ['--out <file>', 'file to save the certificate to'],
  ],
  erasureGroup,
  storedGroup,
  output,
];

export const eraseFlags: readonly FlagGroup[] = [
  [
    'Patients:',
    keysFlag,
    ['--all', 'all patients who have withdrawn or refused'],
    ['--dataset <name>', 'erase only in this dataset and the other questions about its letters'],
  ],
  erasureGroup,
  storedGroup,
  output,
];

export const tableFlags: readonly FlagGroup[] = [
  [
    'Table:',
    ['--out <file>', 'file to write, ending in .csv or .xlsx'],
    ['--redcap', 'write a CSV file for REDCap’s Data Import Tool'],
    ['--texts', 'include the redacted texts; needs a permission in force'],
    ['--language <en|de>', 'language of the headers and statuses', 'en'],
    ['--overwrite', 'replace an existing file'],
  ],
  storedGroup,
  output,
];

const { encoding, sheet, hiddenRows, task, text, pair, person, split, ignoreCase } = dataOptions;

export const modelLabelledFlag: Flag = [
  '--model-labelled',
  'mark the labels as model-generated on the dataset card and in every run',
];

export const importFlags: readonly FlagGroup[] = [
  [
    'Dataset:',
    ['--dataset <name>', 'name of the dataset; an existing one gets a new version', 'from the file’s name'],
    ...flagsOf({ task, text, pair }),
    ['--label <column>', 'column with the label or response; for multi-label or a form, also a,b,c or dx_*'],
    ...flagsOf({ person, split, ignoreCase, encoding, sheet, hiddenRows }),
  ],
  [
    'Project and permission:',
    ['--project <title|id>', 'project that may use the dataset; a new title records a new project', 'none yet'],
    ['--sponsor <name>', 'sponsor of a new project'],
    ['--purpose <text>', 'purpose of a new project'],
    ['--hospital <name>', 'name of this hospital', 'as in the last permission'],
    ...permissionFlags,
  ],
  [
    'Import:',
    ['--answers <file>', 'JSON file that answers the import’s questions; - reads standard input'],
    ['--print-answers', 'print the suggested answers as JSON and exit'],
    ['--labels <a,b>', 'import unlabelled data, to be labelled in the app with these labels'],
    ['--describe <text>', 'with --labels, rank the texts by this description of the finding'],
    ['--label-values <value=meaning,…>', 'what the values of coded label columns mean, such as 1=yes,2=no,-1=skip'],
    ...joinTableFlags,
    modelLabelledFlag,
    ['--confirm-reading', 'continue although the plausibility check suggests that the file was misread'],
    ['--resume <id>', 'resume an unfinished import'],
    ['--list', 'list unfinished imports'],
    ['--cancel <id>', 'delete an unfinished import'],
  ],
  consentSourceGroup,
  storedGroup,
  output,
];

export const backupFlags: readonly FlagGroup[] = [
  ['Backup:', ['--backup-passphrase-file <file>', 'file whose first line is the backup’s passphrase']],
  storedGroup,
  output,
];

export const recordAddFlags: readonly FlagGroup[] = [
  ['Record:', ['--from <file>', 'JSON file with the record; - reads standard input']],
  storedGroup,
  output,
];

export const recordExportFlags: readonly FlagGroup[] = [
  [
    'Format:',
    ['--fhir', 'export as FHIR R5 resources'],
    ['--iso27560', 'export a permission as an ISO/IEC TS 27560 consent record'],
    outFlag,
  ],
  storedGroup,
  output,
];

export const consentCheckFlags: readonly FlagGroup[] = [
  [
    'Options:',
    ['--dataset <name>', 'name of the dataset'],
    ['--study <id>', 'ID of the project that would use the dataset'],
  ],
  storedGroup,
  output,
];

const columnFlag = ['--column <name>', 'read the IDs from this column of a CSV file'] as const;
const idListGroup: FlagGroup = [
  'Patients:',
  keysFlag,
  columnFlag,
  ['--date <day>', 'day of the decision or of the list, such as 2026-12-31'],
];
const idKindFlag = ['--id-kind <kind>', 'apply only to the datasets with this kind of patient ID'] as const;
const changeGroups: readonly FlagGroup[] = [
  [
    'Confirmation:',
    ['--dry-run', 'show the effect and change nothing'],
    ['--yes', 'skip the confirmation prompt'],
    ['--confirm-doubts', 'continue despite a warning, such as a list that is malformed or removes most patients'],
  ],
  storedGroup,
  output,
];
const issuedGroup: FlagGroup = [
  'Certificate:',
  ['--name <hospital>', 'hospital name to put on the certificate'],
  outFlag,
];
const scopeGroup: FlagGroup = ['Scope:', ['--dataset <name>', 'apply only to this dataset'], idKindFlag];

export const withdrawFlags: readonly FlagGroup[] = [
  idListGroup,
  [
    'Withdrawal:',
    ['--dataset <name>', 'withdraw from this dataset only'],
    idKindFlag,
    ['--erase-all', 'withdraw and erase the whole dataset, instead of the patients in --keys'],
    ['--hospital', 'with --erase-all, withdraw and erase all of this hospital’s datasets'],
    ['--require-match', 'withdraw nothing and exit with code 2 if any ID matches no patient'],
  ],
  issuedGroup,
  ...changeGroups,
];

export const grantFlags: readonly FlagGroup[] = [idListGroup, scopeGroup, ...changeGroups];

export const optOutFlags: readonly FlagGroup[] = [idListGroup, scopeGroup, issuedGroup, ...changeGroups];

export const keepFlags: readonly FlagGroup[] = [
  idListGroup,
  ['Scope:', ['--dataset <name>', 'the dataset for whose patients the list was drawn up']],
  issuedGroup,
  ...changeGroups,
];

export const narrowFlags: readonly FlagGroup[] = [['Patients:', keysFlag, columnFlag], scopeGroup, ...changeGroups];

export const idKindFlags: readonly FlagGroup[] = [
  ['Scope:', ['--dataset <name>', 'the dataset whose patient IDs are of this kind']],
  issuedGroup,
  ...changeGroups,
];

export const patientFlags: readonly FlagGroup[] = [
  ['Patient:', ['--keys <file>', 'file with one patient ID; - reads standard input']],
  storedGroup,
  output,
];

export const retrainFlags: readonly FlagGroup[] = [
  ['Runs:', ['--run <id>', 'retrain only this run from the certificate']],
  storedGroup,
  output,
];

export const certificateFlags: readonly FlagGroup[] = [['Certificate:', outFlag], storedGroup, output];

export const certificateVerifyFlags: readonly FlagGroup[] = [
  ['Verification:', ['--key <hex>', "the hospital's public device key, obtained separately"]],
  output,
];
