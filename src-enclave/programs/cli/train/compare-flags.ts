// The flags and examples of `cloister compare`. Most flags are those of `simulate`.

import { commandOptions, dataHeading, registeredHeading } from '../../../common/options/commands.ts';
import { methodOptions } from '../../../common/options/compared-methods.ts';
import { text, toggle } from '../../../common/options/option.ts';
import * as table from '../../../common/options/table.ts';
import type { Examples } from '../command-help.ts';
import { groupsOf } from '../flags.ts';

const { simulate } = commandOptions;
const { model, rank, virtualTokens, spf } = table.adapterOptions;
const { hospitals, partition, rounds, together, cut } = table.simulationOptions;
const { epochs, batch, maxTokens, patientLevel, question, system, seed, threads, words } = simulate['Training:'];

export const compareFlags = groupsOf({
  'Comparison:': {
    methods: text(
      '<a,b,…>',
      'methods to compare with plain: local (each hospital alone), shielded and shielded-prefix (method 1 with LoRA and P-tuning v2), prefix (P-tuning v2 unshielded), split and split-spf (method 2)',
      { otherwise: 'all but prefix' },
    ),
    estimate: toggle('only estimate the time'),
  },
  [dataHeading]: simulate[dataHeading],
  [registeredHeading]: simulate[registeredHeading],
  'Model and adapter:': { model: { ...model, otherwise: 'that of simulate with LoRA' }, rank, virtualTokens },
  'Federation:': {
    hospitals,
    partition: {
      ...partition,
      help: 'how rows are distributed across hospitals: iid, or dirichlet:ALPHA',
      otherwise: 'iid',
    },
    rounds,
  },
  'Training:': {
    epochs,
    batch,
    maxTokens,
    patientLevel,
    question,
    system,
    words,
    seed,
    threads,
    ...table.computeOptions,
  },
  'Differential privacy (each method spends its own ε):': table.privacyOptions,
  'Plain training and method 1:': { together, secureAggregation: table.protectionOptions.secureAggregation },
  'Method 1:': table.acceleratorOptions,
  'Method 2:': {
    cut: {
      ...cut,
      help: 'number of lower layers that hospitals compute',
      otherwise: 'an eighth of the layers, or half for a classifier',
    },
    spf: { ...spf, otherwise: `${methodOptions['split-spf'].spf} for split-spf` },
  },
  'Output:': {
    out: text('<dir>', 'output folder for the comparison', { otherwise: 'a new folder in runs' }),
    resume: text('[dir]', 'resume the comparison in dir or in --out; --methods may add methods'),
  },
});

export const compareExamples: Examples = [
  [
    'compare --data notes.csv --task classification --text note --label ward --out runs/methods',
    'compare all methods on your own data',
  ],
  ['compare --methods prefix,split --estimate', 'estimate the time of a quicker comparison, without shielding'],
  ['compare --resume runs/methods', 'resume an interrupted comparison'],
];
