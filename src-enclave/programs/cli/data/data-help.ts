// Holds the examples shown in the help of the commands for datasets and records.

import type { Examples } from '../command-help.ts';

export const importExamples: Examples = [
  ['import letters.csv', 'import interactively; Ctrl-C saves your answers so far'],
  ['import letters.csv --label thrombosis --sign "Ada Okafor"', 'import without prompts, and add a permission later'],
  ['import letters.csv --print-answers > answers.json'],
  ['import letters.csv --answers answers.json --passphrase-file secret.txt'],
  ['import --resume import-0a1b2c3d4e5f'],
];

export const datasetExamples: Examples = [
  ['dataset list'],
  ['dataset show discharge-letters'],
  ['dataset add discharge-letters november.csv', 'add next month’s letters'],
  ['dataset use-model discharge-letters 2', 'predict the rows without a value, and later ones, with model 2'],
  ['dataset files discharge-letters'],
  ['dataset remove-file discharge-letters november.csv'],
  ['dataset remove-letter discharge-letters --id D120'],
  ['dataset restore discharge-letters', 'recover the labels of earlier versions'],
  ['dataset verify discharge-letters', 'verify the stored rows against their hash'],
  ['dataset export discharge-letters --out table.xlsx'],
  ['dataset privacy discharge-letters'],
  ['dataset remove discharge-letters'],
  ['train --dataset discharge-letters --study pilot'],
];

export const recordExamples: Examples = [
  [
    'record add --from study.json',
    'add a project, ethics approval, data-use agreement or permission (see docs/import.md)',
  ],
  ['record list'],
  ['record show letters-v1-pilot'],
  ['record export letters-v1-pilot --fhir --out consent.fhir.json'],
];

export const consentExamples: Examples = [
  [
    'consent check --dataset discharge-letters --study pilot',
    'exit with code 0 if the use is permitted, or print the reason and exit with code 4',
  ],
  ['consent add --from consent.json'],
  ['consent list'],
  [
    'consent withdraw --keys people.txt',
    'read one patient ID per line from a file, because other programs can see command lines',
  ],
  [
    'consent withdraw --keys people.txt --require-match --yes',
    'for scripts: exit with code 2 if any ID matches no patient',
  ],
  ['consent grant --keys people.txt', 'record a consent, also after a refusal'],
  ['consent opt-out --keys opt-outs.csv --column nhs_number --dry-run', 'preview an opt-out list'],
  ['consent keep --keys may-stay.txt --dataset discharge-letters', 'keep only the listed patients'],
  ['consent show --keys patient.txt'],
  ['consent id-kind hip-registry --dataset hips', 'keep a project’s own numbering apart'],
  ['consent narrow --keys people.txt --id-kind hospital', 'limit refusals that also reach an unrelated project'],
  ['consent withdraw --dataset discharge-letters --erase-all', 'withdraw and erase a whole dataset'],
  ['consent erase --keys people.txt', 'erase the stored letters of patients who have withdrawn'],
  ['consent retrain WC-0001', 'retrain the affected runs without the withdrawn rows'],
  ['consent settle WC-0001'],
  ['consent settle after-restore', 'confirm that no withdrawal is missing after a restore on a new computer'],
  ['consent certificate WC-0001 --out WC-0001.json'],
  ['consent verify WC-0001.json'],
];

export const vaultExamples: Examples = [
  ['vault status'],
  ['vault passphrase --passphrase-file old.txt', 'prompt for the new passphrase'],
  ['vault passphrase --passphrase-file old.txt --new-passphrase-file new.txt'],
  ['vault backup /media/stick/backup'],
  ['vault restore /media/stick/backup'],
];

export const egressExamples: Examples = [['egress']];
