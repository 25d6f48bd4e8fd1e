// Lists the options that each command takes, grouped by the headings of its help. Shared options come from table.ts, and those that only
// one command takes are defined here.

import { assumedSize, maxExpected } from '../schemas/study/expected-size.ts';
import { invitedDays } from '../schemas/study/invited-days.ts';
import { choice, parsed, real, text, toggle, whole } from './option.ts';
import {
  adapterOptions,
  computeOptions,
  consentOptions,
  dataOptions,
  descriptionOptions,
  heldOutOptions,
  privacyOptions,
  protectionOptions,
  registeredOptions,
  shieldingOptions,
  simulationOptions,
  sourceOptions,
  studyOptions,
  trainingOptions,
  writingOptions,
} from './table.ts';

export const dataHeading = 'Data (without --data, a synthetic sample is used):';
export const registeredHeading = 'Registered dataset, instead of a file (see cloister dataset list):';
const rows = { [dataHeading]: dataOptions, [registeredHeading]: registeredOptions };

const schema = text('<file>', 'JSON Schema or REDCap data dictionary that defines the form (--task fields)');
const trainingRows = {
  ...rows,
  [dataHeading]: { ...dataOptions, schema: { ...schema, otherwise: 'inferred from the --label columns' } },
};

const { epochs, batch, maxTokens, seed, threads } = trainingOptions;
const { maxNewTokens } = writingOptions;
const decoding = choice('<how>', trainingOptions.decoding.values, trainingOptions.decoding.help, {
  otherwise: 'as in training; plain without an adapter',
});
const { weights, arithmetic } = computeOptions;
const words = toggle(
  'disable word and character n-gram features, so that predictions use only the base model and adapter',
  {
    default: true,
  },
);

const allowUnusable = toggle('use a model although its test showed that it is not usable; the audit log records this');

const overwrite = toggle('replace an existing output file once the new one is complete');

const system = { ...trainingOptions.system, otherwise: 'the prompt used in training' };
const answers = whole(
  0,
  1_000_000,
  'number of test rows for which a generative model generates text, to compute ROUGE',
  { default: 50 },
);

const runFolder = {
  out: text('<dir>', 'output folder for the run', { otherwise: 'a new folder in runs' }),
  resume: parsed('[dir]', 'resume', 'resume the run in dir; without dir, the run in --out or the newest run in runs', {
    default: { kind: 'no' },
  }),
};

/** The options that select a trained model. Without an adapter, the classifier that was published with the model is used. */
const trained = {
  adapter: text('<dir>', 'adapter folder, saved by a Cloister run or by PEFT'),
  model: text('<name|path>', 'base model', { otherwise: 'the adapter’s base model' }),
};

const described = {
  ...trained,
  schema: text('<file>', 'form that a generative --model fills from the field descriptions alone, without an adapter'),
};

const patientColumn = text('<column>', 'column with the patient ID, which is redacted from the texts', {
  otherwise: 'recognised by its name',
});

export const commandOptions = {
  simulate: {
    'Preset:': {
      demo: toggle(
        'default to --sample letters --model minilm-notes --channel pad, as npm run simulate does; each gives way to your other flags',
      ),
    },
    ...trainingRows,
    'Model and adapter:': adapterOptions,
    'Federation:': { ...simulationOptions, ...computeOptions },
    'Protections (these do not change the training mode):': { ...protectionOptions, ...shieldingOptions },
    'Training:': { ...trainingOptions, ...descriptionOptions, words, answers },
    'Differential privacy:': privacyOptions,
    'Output:': { ...runFolder, ...heldOutOptions },
  },
  train: {
    ...trainingRows,
    'Model and adapter:': adapterOptions,
    'Computation:': { ...shieldingOptions, ...computeOptions },
    'Training:': {
      ...trainingOptions,
      epochs: {
        ...epochs,
        help: 'number of training epochs',
        otherwise:
          '3 (6 for entities), or up to 16 for small datasets (32 for an entity model’s prefix); 1 to 6 for long texts; 0 if fine-tuning cannot improve on the linear stage',
      },
      cut: whole(1, 1000, 'number of lower layers to freeze; their output is computed once instead of in every epoch', {
        value: '<layers>',
        otherwise: 'none',
      }),
      words,
      answers,
      folds: whole(2, 20, 'evaluate with k-fold cross-validation over all rows', {
        value: '<k>',
        otherwise: 'evaluate on the test set',
      }),
      patience: whole(0, 1000, 'stop early after n epochs without improvement on the validation set', {
        default: 0,
        otherwise: 'never',
      }),
      newHead: toggle('train a new classification head even if the model includes one for these labels'),
      ...descriptionOptions,
    },
    'Differential privacy:': privacyOptions,
    'Output:': { ...runFolder, ...heldOutOptions },
  },
  study: {
    'Study:': {
      ...studyOptions,
      shielded: toggle(
        'hospitals start with shielded training, in which an accelerator computes the frozen layers under one-time pads',
      ),
    },
    'Expected data, for δ and the estimate of time, traffic and memory:': {
      expectedRows: whole(1, maxExpected.rows, 'training rows at each hospital', {
        otherwise: `${assumedSize.rows} are assumed`,
      }),
      expectedTokens: whole(
        1,
        maxExpected.tokens,
        'mean tokens per row, including any response; about 1.5 per English word',
        { otherwise: `${assumedSize.tokens} are assumed` },
      ),
    },
    'Task:': {
      like: text(
        '<run>',
        'copy the task, labels, model and hyperparameters from this run folder; other flags override them',
      ),
      task: { ...dataOptions.task, default: 'pair', otherwise: 'pair in a simulated study; a real one needs it' },
      labels: { ...dataOptions.labels, otherwise: 'those of the sample in a simulated study' },
      schema,
      meanings: text(
        '<a=…;b=…>',
        'description of each label, shown to hospitals in the terms; its phrases are also the keywords that the model starts from',
      ),
      maskIdentifiers: toggle('every copy of the model redacts the identifiers in new texts', {
        otherwise: 'unless most labels of an entity model name identifiers',
      }),
      keepIdentifiers: toggle(
        'no copy of the model redacts new texts; each hospital still decides about its training texts',
      ),
    },
    'Server and invitations (written to the folder send, or later with cloister invite):': {
      server: text('<url>', 'URL of the study’s server, such as wss://study.example.org'),
      policy: text('<file>', 'attestation policy that hospitals check the server against', {
        otherwise: 'with --simulated, any server is accepted',
      }),
      days: whole(1, 36_500, 'number of days within which an invitation must first be used', { default: invitedDays }),
    },
    'Model and adapter:': adapterOptions,
    'Training:': { ...trainingOptions, words },
    'Differential privacy:': {
      epsilon: {
        ...privacyOptions.epsilon,
        otherwise: '3 in a real study with --unattested or --flower; otherwise none',
      },
      delta: { ...privacyOptions.delta, otherwise: '0.00001, or less if --expected-rows calls for it' },
      differentialPrivacy: toggle('train without differential privacy, although the server is not attested', {
        default: true,
      }),
    },
  },
  evaluate: {
    ...rows,
    'Evaluation:': {
      ...described,
      ...computeOptions,
      part: choice('<part>', ['test', 'validation', 'all'], 'rows to evaluate on: test, validation or all', {
        otherwise: 'all rows of a new file; the test set of other data, or with --split',
      }),
      batch: { ...batch, help: 'evaluation batch size', otherwise: '16; 8 for generative tasks' },
      maxTokens: { ...maxTokens, help: 'truncate texts to this many tokens', otherwise: 'the limit used in training' },
      system,
      decoding,
      answers,
      show: whole(1, 50, 'print this many generated responses next to the expected ones, with identifiers redacted', {
        otherwise: 'none',
      }),
      seed: { ...seed, help: 'random seed for a split by ratio; the run’s own file is split as in that run' },
      threads,
    },
    'Output:': heldOutOptions,
  },
  answer: { 'Model:': { ...trained, allowUnusable, system, maxNewTokens, decoding, weights, arithmetic, threads } },
  generate: { 'Model:': { ...trained, system, weights, threads }, 'Generation:': { ...writingOptions, decoding } },
  predict: {
    'Model:': { ...described, allowUnusable, system, maxNewTokens, decoding, weights, arithmetic, threads },
    'Input:': {
      ...sourceOptions,
      data: { ...sourceOptions.data, isNeeded: true },
      text: { ...dataOptions.text, isNeeded: true },
      pair: text('<column>', 'column with the second text or the context, if the adapter was trained on two texts'),
      id: text('<column>', 'ID column to copy into the output'),
      label: text('<column>', 'column with the true labels, if any; used to count correct predictions'),
      join: text('<column>', 'column with the file names, in the table of a folder of letters'),
      maskIdentifiers: toggle('redact identifiers even if the adapter was trained without redaction', {
        otherwise: 'as in training',
      }),
      keepIdentifiers: toggle('do not redact identifiers, although the adapter was trained with redaction'),
      person: patientColumn,
      ...consentOptions,
      idKind: dataOptions.idKind,
    },
    'Output:': {
      out: text('<file>', 'output file for the predictions: CSV, an Excel workbook (.xlsx) or JSON Lines (.jsonl)', {
        isNeeded: true,
      }),
      language: choice(
        '<code>',
        ['en', 'de'],
        'language of the column headers: en, or de (CSV with semicolons and decimal commas)',
        {
          default: 'en',
        },
      ),
      perPatient: text(
        '<rule>',
        'for a form, write one row for each --id with its first, last, highest or lowest value; last,weight=highest sets a rule for one field',
        { otherwise: 'one row for each text' },
      ),
      redcap: toggle(
        'with --per-patient, write a file for REDCap’s Data Import Tool, without the values that are marked for review; --schema may give the project’s data dictionary',
      ),
      sources: toggle('for a model that summarises: add a column with the passage of the input behind each statement'),
      resume: toggle('resume an interrupted prediction; the output is identical to an uninterrupted one'),
      prevalence: real(
        0.01,
        99.99,
        'with two labels: calibrate the probabilities for this percentage of positive rows; the predicted labels stay the same',
        { otherwise: 'that of training' },
      ),
      overwrite,
    },
  },
  find: {
    'Input:': {
      ...sourceOptions,
      data: { ...sourceOptions.data, isNeeded: true },
      text: { ...dataOptions.text, isNeeded: true },
      id: text('<column>', 'ID column to show and to copy into the output, unredacted'),
      join: text('<column>', 'column with the file names, in the table of a folder of letters'),
      person: patientColumn,
      ...consentOptions,
      idKind: dataOptions.idKind,
      keepIdentifiers: toggle('do not redact the texts, so that passages can show identifiers'),
    },
    'Output:': {
      show: whole(0, 1000, 'number of best matches to print', { default: 10 }),
      out: text('<file>', 'output file for the ranking of all texts: CSV or JSON Lines (.jsonl)'),
      overwrite: toggle('replace the output file if it exists'),
    },
    'Performance:': { threads },
  },
  redact: {
    'Model:': {
      adapter: text('<dir>', 'adapter or run folder whose redaction is applied', {
        otherwise: 'redact as train does with a plain file',
      }),
    },
    'Input:': {
      ...sourceOptions,
      data: { ...sourceOptions.data, isNeeded: true },
      text: { ...dataOptions.text, isNeeded: true },
      pair: text('<column>', 'column with a second text, which is redacted too'),
      id: text('<column>', 'ID column to copy into the output, unredacted'),
      join: text('<column>', 'column with the file names, in the table of a folder of letters'),
      person: patientColumn,
      ...consentOptions,
      idKind: dataOptions.idKind,
    },
    'Output:': {
      out: text('<file>', 'output file for the redacted texts: JSON Lines (.jsonl) or CSV', { isNeeded: true }),
      overwrite,
    },
  },
} as const;
