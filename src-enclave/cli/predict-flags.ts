// Flags and examples of `cloister predict`.

import {
  arithmeticFlag,
  type FlagGroup,
  jsonFlag,
  sourceFlags,
  threadsFlag,
  trainedFlags,
  weightsFlag,
} from './flags.ts';

export const predictFlags: readonly FlagGroup[] = [
  ['Who answers:', ...trainedFlags, weightsFlag, arithmeticFlag, threadsFlag],
  [
    'New texts:',
    ...sourceFlags,
    ['--text <column>', 'column of the text, the first text, or the question'],
    ['--pair <column>', 'column of the second text or the context, where the adapter was trained on two'],
    ['--id <column>', 'column that is copied into each line'],
    ['--label <column>', 'column of the true label, where there is one: right answers are counted'],
    ['--mask-identifiers', 'mask them although the adapter does not say so', 'as it was trained'],
  ],
  [
    'Output:',
    ['--out <file>', 'the table, with a line for each row: CSV, or a workbook where it ends in .xlsx'],
    ['--language <code>', 'of its heads: en, or de (CSV with semicolons and decimal commas)', 'en'],
    ['--resume', 'go on with a table that was stopped; the same file comes of it'],
    ['--overwrite', 'replace the file once the new table is whole'],
    jsonFlag,
  ],
];

export const predictExamples = `
Examples:
  $ cloister predict --adapter runs/mine --data new.xlsx --text Letter --id "Patient ID" --out answers.csv
      label, probabilities and the deciding passage of each letter
  $ cloister predict --adapter runs/mine --data letters/ --text text --id file --out answers.xlsx --resume
      a folder of letters, from where it was stopped
`;
