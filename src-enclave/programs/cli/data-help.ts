// Holds the examples shown in the help of the commands for datasets and records.

export const importExamples = `
Examples:
  $ cloister import letters.csv
      import interactively; Ctrl-C saves your answers so far
  $ cloister import letters.csv --print-answers > answers.json
  $ cloister import letters.csv --answers answers.json --passphrase-file secret.txt
  $ cloister import --resume import-0a1b2c3d4e5f
`;

export const datasetExamples = `
Examples:
  $ cloister dataset list
  $ cloister dataset show discharge-letters
  $ cloister dataset verify discharge-letters
      verify the stored rows against their hash
  $ cloister dataset export discharge-letters --out table.xlsx
  $ cloister dataset privacy discharge-letters
  $ cloister dataset remove discharge-letters
  $ cloister train --dataset discharge-letters --study pilot
`;

export const recordExamples = `
Examples:
  $ cloister record add --from study.json
      add a project, ethics approval, data-use agreement or consent (see docs/guides/datasets.md)
  $ cloister record list
  $ cloister record show letters-v1-pilot
  $ cloister record export letters-v1-pilot --fhir --out consent.fhir.json
`;

export const consentExamples = `
Examples:
  $ cloister consent check --dataset discharge-letters --study pilot
      exit with code 0 if the use is permitted, or print the reason and exit with code 4
  $ cloister consent add --from consent.json
  $ cloister consent list
  $ cloister consent withdraw --keys people.txt
      read one patient ID per line from a file, because other programs can see command lines
  $ cloister consent withdraw --keys people.txt --require-match --yes
      for scripts: exit with code 2 if any ID matches no patient
  $ cloister consent withdraw --dataset discharge-letters
  $ cloister consent retrain WC-0001
      retrain the affected runs without the withdrawn rows
  $ cloister consent certificate WC-0001 --out WC-0001.json
  $ cloister consent verify WC-0001.json
`;

export const vaultExamples = `
Examples:
  $ cloister vault status
  $ cloister vault passphrase --passphrase-file old.txt
      prompt for the new passphrase
  $ cloister vault backup /media/stick/backup
  $ cloister vault restore /media/stick/backup
`;

export const egressExamples = `
Examples:
  $ cloister egress
`;
