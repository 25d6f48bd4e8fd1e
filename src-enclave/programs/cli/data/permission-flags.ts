// Declares the flags with which `cloister import` and `cloister join` record an ethics approval and a permission.

import { useOptions } from '../../../common/options/table.ts';
import { flagsOf, type Flag } from '../flags.ts';

export const permissionFlags: readonly Flag[] = [
  ['--sign <name>', 'sign as data steward: you know of no other identifiers in the data, and may permit its use'],
  ['--second-sign <name>', 'name of the second data steward, if the permission requires two signatures'],
  ['--committee <name>', 'ethics committee that has approved this use'],
  ['--reference <number>', 'reference number of the ethics approval; enough by itself to reuse a recorded approval'],
  ['--valid-until <date>', 'last day of the ethics approval and the permission, such as 2030-12-31'],
  [
    '--legal-basis <basis>',
    'such as gdpr-consent, gdpr-research, hipaa-waiver or public-data',
    'as in the dataset’s last permission',
  ],
  [
    '--permitted-use <terms>',
    'Data Use Ontology terms, such as DUO:0000006,DUO:0000046',
    'as in the dataset’s last permission, or health research',
  ],
  ...flagsOf(useOptions),
];

/** The flags that describe a permission, apart from its signatures. */
export const permissionFlagNames = [
  'committee',
  'reference',
  'validUntil',
  'legalBasis',
  'permittedUse',
  'research',
  'disease',
  'commercial',
] as const;
