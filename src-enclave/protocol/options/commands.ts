// Lists the options that each command takes, grouped by the headings of its help. Shared options come from table.ts, and those that only
// one command takes are defined here.

import { choice, parsed, text, toggle, whole } from './option.ts';
import {
  acceleratorOptions,
  adapterOptions,
  computeOptions,
  dataOptions,
  descriptionOptions,
  privacyOptions,
  registeredOptions,
  shieldingOptions,
  simulationOptions,
  sourceOptions,
  studyOptions,
  trainingOptions,
  writingOptions,
} from './table.ts';

export const dataHeading = 'Data (without --data: a made-up sample):';
export const registeredHeading = 'A registered dataset instead of a file (cloister dataset list):';
const rows = { [dataHeading]: dataOptions, [registeredHeading]: registeredOptions };

const { epochs, batch, maxTokens, seed, threads } = trainingOptions;
const { weights, arithmetic } = computeOptions;
const words = toggle('count no words or character n-grams, so that the adapter is the whole model', {
  default: true,
});

const system = { ...trainingOptions.system, otherwise: 'as the adapter was trained' };
const answers = whole(0, 1_000_000, 'test rows that a model that writes answers, for ROUGE', { default: 50 });

const runFolder = {
  out: text('<dir>', 'run folder', { otherwise: 'a new one under runs' }),
  resume: parsed('[dir]', 'resume', 'continue the run in dir, in --out, or the newest one under runs', {
    default: { kind: 'no' },
  }),
};

/** The options that select a trained model. Without an adapter, the classifier that was published with the model is used. */
const trained = {
  adapter: text('<dir>', 'adapter folder that a run left, or one saved by PEFT'),
  model: text('<name|path>', 'the base model', { otherwise: 'the one the adapter names' }),
};

export const commandOptions = {
  simulate: {
    ...rows,
    'Model and adapter:': adapterOptions,
    'Federation:': { ...simulationOptions, ...acceleratorOptions, ...computeOptions },
    'Training:': { ...trainingOptions, words, answers },
    'People in the data:': { ...privacyOptions, ...descriptionOptions },
    'Output:': runFolder,
  },
  train: {
    ...rows,
    'Model and adapter:': adapterOptions,
    'How it is computed:': { ...shieldingOptions, ...computeOptions },
    'Training:': {
      ...trainingOptions,
      epochs: {
        ...epochs,
        help: 'passes over the data',
        otherwise:
          '3, up to 16 for few rows; 1 to 6 over long texts; none where the linear stage leaves nothing to gain',
      },
      cut: whole(
        1,
        1000,
        'leaves so many layers in front as they are, and computes them once instead of in each epoch',
        { value: '<layers>', otherwise: 'none' },
      ),
      words,
      answers,
      folds: whole(2, 20, 'the result is that of k-fold cross-validation over all rows', {
        value: '<k>',
        otherwise: 'the test rows',
      }),
      patience: whole(0, 1000, 'stop after n epochs without a better validation score', {
        default: 0,
        otherwise: 'never',
      }),
      newHead: toggle('begin with a new classifier though the model came with one for these labels'),
    },
    'People in the data:': { ...privacyOptions, ...descriptionOptions },
    'Output:': runFolder,
  },
  study: {
    'The study:': studyOptions,
    'What is learned:': {
      like: text('<run>', 'take task, labels, model and recipe from this run folder; other flags override them'),
      task: { ...dataOptions.task, default: 'pair' },
      labels: { ...dataOptions.labels, otherwise: 'those of the sample data' },
      meanings: text(
        '<a=…;b=…>',
        'what labels mean: hospitals read it in the terms, and with --epsilon training starts from it',
      ),
    },
    'Its server, for one file for each party in the folder send (or later: cloister invite):': {
      server: text('<url>', 'where it will be, such as wss://study.example.org:7443'),
      policy: text('<file>', 'attestation policy that hospitals go by', { otherwise: 'simulated: any' }),
      days: whole(1, 36_500, 'how long invitations can be used for the first time', { default: 14 }),
    },
    'Model and adapter:': adapterOptions,
    'Training:': { ...trainingOptions, words },
    'People in the data, whom each hospital hides:': privacyOptions,
  },
  evaluate: {
    ...rows,
    'What is evaluated:': {
      ...trained,
      ...computeOptions,
      part: choice('<part>', ['test', 'validation', 'all'], 'test, validation or all (every row of the file)', {
        default: 'test',
      }),
      batch: { ...batch, help: 'examples at a time', otherwise: '16; generation 8' },
      maxTokens: { ...maxTokens, help: 'longer texts are cut', otherwise: 'as the adapter was trained' },
      system,
      answers,
      show: whole(1, 50, 'print so many answers beside the expected ones, identifiers masked', { otherwise: 'none' }),
      seed: { ...seed, help: 'decides a split by ratio; use that of the training' },
      threads,
    },
  },
  answer: { 'Who answers:': { ...trained, system, weights, arithmetic, threads } },
  generate: { 'Who answers:': { ...trained, system, weights, threads }, 'How:': writingOptions },
  predict: {
    'Who answers:': { ...trained, system, weights, arithmetic, threads },
    'New texts:': {
      ...sourceOptions,
      data: { ...sourceOptions.data, isNeeded: true },
      text: { ...dataOptions.text, isNeeded: true },
      pair: text('<column>', 'column of the second text or the context, where the adapter was trained on two'),
      id: text('<column>', 'column that is copied into each line'),
      label: text('<column>', 'column of the true label, where there is one: right answers are counted'),
      maskIdentifiers: toggle('mask them although the adapter does not say so', { otherwise: 'as it was trained' }),
    },
    'Output:': {
      out: text('<file>', 'the table, with a line for each row: CSV, or a workbook where it ends in .xlsx', {
        isNeeded: true,
      }),
      language: choice('<code>', ['en', 'de'], 'of its heads: en, or de (CSV with semicolons and decimal commas)', {
        default: 'en',
      }),
      resume: toggle('go on with a table that was stopped; the same file comes of it'),
      overwrite: toggle('replace the file once the new table is complete'),
    },
  },
} as const;
