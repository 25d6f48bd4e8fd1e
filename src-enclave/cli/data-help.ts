// Holds the examples shown in the help of the commands for datasets and records.

export const importExamples = `
Examples:
  $ cloister import letters.csv
      asks step by step; Ctrl-C keeps what was answered
  $ cloister import letters.csv --print-answers > answers.json
  $ cloister import letters.csv --answers answers.json --passphrase-file secret.txt
  $ cloister import --resume import-0a1b2c3d4e5f
`;

export const datasetExamples = `
Examples:
  $ cloister dataset list
  $ cloister dataset show discharge-letters
  $ cloister dataset verify discharge-letters
      compares the stored rows with their hash
  $ cloister train --dataset discharge-letters --study pilot
`;

export const recordExamples = `
Examples:
  $ cloister record add --from study.json
      a study, an ethics approval, a data-use agreement or a consent; docs/data.md has them
  $ cloister record list
  $ cloister record export letters-v1-pilot --fhir --out consent.fhir.json
`;

export const consentExamples = `
Examples:
  $ cloister consent check --dataset discharge-letters --study pilot
      exit code 0 permitted, 4 refused, with the reason
  $ cloister consent withdraw --keys people.txt
      one key per line; they are never given on the command line, where other programs see them
  $ cloister consent withdraw --keys people.txt --require-match --yes
      for scripts: exit code 2 where a key matches nobody
  $ cloister consent withdraw --dataset discharge-letters
  $ cloister consent retrain WC-0001
      trains the runs that had used the rows again, without them
  $ cloister consent certificate WC-0001 --out WC-0001.json
  $ cloister consent verify WC-0001.json
`;

export const vaultExamples = `
Examples:
  $ cloister vault status
  $ cloister vault passphrase --passphrase-file old.txt
      asks for the new one
`;
