// The single table of training options. Flags and help (cli/flags.ts), schemas (option-schemas.ts), and the recorded options in terms,
// plans and reports (recorded.ts) are all derived from it. commands.ts lists which command takes which option.

import { choice, parsed, real, text, toggle, whole } from './option.ts';
import { researchKinds } from './research-kinds.ts';
import { taskList } from '../schemas/tasks/index.ts';
import { generalModel, notesModel } from './built-in-models.ts';
import { modelOwners, maxQueriesPerDay, defaultQueriesPerDay } from './model-owner.ts';

export const sourceOptions = {
  data: text(
    '<file>',
    'input data: a table (CSV, Excel, OpenDocument, JSON, Parquet), a FHIR or OMOP export, or a folder of letters',
  ),
  encoding: parsed('<name>', 'encoding', 'text encoding of the file, such as windows-1252', {
    otherwise: 'detected automatically',
  }),
  sheet: text('<name>', 'worksheet to read, or all to read every sheet with the same columns', {
    otherwise: 'the first sheet that contains a table',
  }),
  hiddenRows: parsed('<what>', 'hiddenRows', 'how to handle rows hidden by a spreadsheet filter: leave-out or read', {
    otherwise: 'leave-out',
  }),
};

export const consentOptions = {
  consentColumn: text('<column>', 'column that records consent; patients who have not consented are left out', {
    otherwise: 'recognised by its name',
  }),
  consentValues: text('<value=meaning,…>', 'what its values mean: consented, refused, undecided or none'),
  notConsent: text('<a,b>', 'columns that do not record consent to this use'),
};

export const dataOptions = {
  ...sourceOptions,
  sample: parsed('<name>', 'sample', 'built-in sample to use if no data is given: letters, notes, pairs or answers', {
    default: 'pairs',
  }),
  task: parsed('<task>', 'task', taskList),
  text: text('<column>', 'column with the text, the first text of a pair, or the question'),
  pair: text('<column>', 'column with the second text (--task pair) or the context (--task context)'),
  label: text('<column>', 'column with the label; for multi-label, also several columns, such as a,b,c or dx_*'),
  labelValues: parsed(
    '<value=meaning,…>',
    'labelValues',
    'what the values of coded label columns mean (multi-label only): yes, no, skip or label, such as 1=yes,2=no,-1=skip',
  ),
  labelTable: text('<file>', 'table with the --label column, for a folder of letters or a multi-label table'),
  join: text(
    '<column>',
    'column of the label table with a folder’s file names, or with an ID that --data has too (DATA_COLUMN=LABEL_COLUMN if the names differ)',
  ),
  answer: text('<column>', 'column with the target response (--task generation or chat)'),
  person: text(
    '<column>',
    'column with the patient ID, so that no patient appears in both the training set and the test set',
    { otherwise: 'recognised by its name' },
  ),
  withoutPerson: toggle('split and count by row, although a column seems to identify the patient'),
  ...consentOptions,
  idKind: text(
    '<name>',
    'kind of patient ID, for the check against this computer’s refusals: hospital, own, or a kind that datasets have',
    { otherwise: 'asked for if an ID matches' },
  ),
  split: parsed(
    '<file|ratio>',
    'split',
    'data split: a JSON file {"train":[…],"val":[…],"test":[…]} of zero-based row numbers, or a ratio such as 0.8 or 80/10/10',
    { otherwise: '80/10/10' },
  ),
  labels: parsed('<a,b,…>', 'labels', 'comma-separated list of the labels, in order', {
    otherwise: 'inferred from the data',
  }),
  ignoreCase: toggle('treat labels that differ only in case as the same label'),
  emptyMeansNone: toggle('learn a row with empty label cells as having no label (multi-label only)'),
  confirmReading: toggle('continue although the plausibility check suggests that the file was misread'),
  maskIdentifiers: toggle('redact detected identifiers, such as names, dates and ID numbers, before training', {
    otherwise: 'unless the task is to find identifiers',
  }),
  keepIdentifiers: toggle('do not redact the texts, although the model can then learn identifiers'),
  mostRows: whole(1, 100_000_000, 'use a random sample of at most this many rows', { otherwise: 'all' }),
};

export const registeredOptions = {
  dataset: parsed('<name>', 'dataset', 'name of a registered dataset; letters@2 selects version 2'),
  study: parsed('<id>', 'study', 'ID of the project that is permitted to use the dataset'),
};

const ofLora = { recorded: 'always', adapters: ['lora'] } as const;
const inForm = { form: { min: 1, max: 256 } };

export const adapterOptions = {
  model: text('<name|path>', 'base model: a name in the model store, a model folder or a GGUF file', {
    default: generalModel,
    otherwise: `${notesModel} for classifiers with LoRA or a head, else ${generalModel}`,
  }),
  from: text('<dir>', 'continue training from this adapter or run, using its base model and adapter configuration', {
    recorded: 'apart',
  }),
  adapter: choice(
    '<kind>',
    ['lora', 'prefix', 'prompt', 'head'],
    'adapter type: lora, prefix (P-tuning v2), prompt (prompt tuning) or head (classification head only)',
    {
      default: 'lora',
      recorded: 'always',
    },
  ),
  rank: whole(1, 1024, 'LoRA rank', { default: 8, ...ofLora, ...inForm }),
  alpha: real(1e-3, 65_536, 'LoRA scaling parameter alpha', { otherwise: '2 x rank', ...ofLora }),
  dropout: real(0, 0.9, 'dropout probability for the LoRA layers', { default: 0.05, isShare: true, ...ofLora }),
  targets: parsed('<list|all>', 'targets', 'linear layers to apply LoRA to; embeddings selects the token embeddings', {
    default: ['q', 'v'],
    otherwise: 'q,v; all for entities, and for small or split generative models',
    ...ofLora,
  }),
  rslora: toggle('use rank-stabilised LoRA (rsLoRA), which scales by alpha / sqrt(rank)', ofLora),
  dora: toggle('use DoRA, which trains the magnitude and direction of the weights separately', {
    recorded: 'if-chosen',
  }),
  biases: toggle('also train the biases of the target layers', { recorded: 'if-chosen' }),
  virtualTokens: whole(1, 512, 'number of virtual tokens in a prefix or prompt', {
    default: 16,
    otherwise: '16; 32 for an entity prefix',
    recorded: 'always',
    ...inForm,
  }),
  projection: toggle('reparameterise the prefix with a small MLP during training', {
    recorded: 'always',
    adapters: ['prefix'],
  }),
  spf: real(0.001, 1, 'also train this fraction of the base model’s attention heads and feed-forward rows (SPF)', {
    value: '<ratio>',
    otherwise: 'none',
    recorded: 'apart',
    isShare: true,
  }),
  spfRanking: choice(
    '<how>',
    ['separate', 'joint'],
    'how SPF ranks the query, key and value heads: separate or joint',
    {
      default: 'separate',
      recorded: 'apart',
    },
  ),
};

export const trainingOptions = {
  epochs: whole(1, 1000, 'number of local epochs that each hospital trains per round', {
    otherwise: '1; 2 for entities; 5 with --adapter head',
    recorded: 'always',
  }),
  batch: whole(
    1,
    1024,
    'number of examples per training step; a synchronous step with secure aggregation has at least 16',
    {
      otherwise: '16, or fewer for small datasets; 8 for entities and generative tasks',
      recorded: 'always',
    },
  ),
  learningRate: real(1e-8, 10, 'learning rate of the adapter', {
    otherwise:
      '0.002 for LoRA, 0.001 for generative tasks; 0.01 for prefix and prompt; for entities 0.003, less on a wide model, or 0.1 for prefix',
    recorded: 'always',
  }),
  headLearningRate: real(1e-8, 10, 'learning rate of the classification head', {
    otherwise: '0.005, less for entities on a wide model; 0.02 with --adapter head',
    recorded: 'always',
  }),
  warmup: real(0, 1, 'fraction of steps over which the learning rates warm up from 0, before they decay to 0', {
    value: '<share>',
    otherwise: '0.06; for classifiers and DP-SGD, 0 in rounds and in split training without a linear stage',
    recorded: 'if-chosen',
    isShare: true,
  }),
  weightDecay: real(0, 1, 'AdamW weight decay, applied to all trained tensors', {
    default: 0,
    recorded: 'if-chosen',
  }),
  frozenLayers: whole(
    0,
    1000,
    'number of lower layers that are not trained; with LoRA, their output is computed once per text',
    {
      otherwise: '0',
      recorded: 'apart',
    },
  ),
  maxTokens: whole(8, 65_536, 'truncate texts to this many tokens; the result reports the truncation', {
    otherwise: 'no truncation',
  }),
  patientLevel: toggle(
    'join all notes of each patient (--person) into one example with one label (docs/train.md#one-label-for-a-patients-notes)',
    { recorded: 'if-chosen' },
  ),
  question: text(
    '<text>',
    'classify by asking a generative model this question about each text; the default adapter is then head (docs/train.md#classify-by-asking-a-large-model)',
    { recorded: 'apart' },
  ),
  system: text('<prompt>', 'system prompt for questions, and for conversations that do not have one', {
    recorded: 'apart',
  }),
  thinking: toggle('train the model to write its reasoning before each response (docs/generation.md)', {
    recorded: 'if-chosen',
  }),
  decoding: choice(
    '<how>',
    ['drafts', 'auto', 'plain', 'summary'],
    'how responses are generated: plain (greedy), summary (favours the input’s words and penalises repeated ones), auto (summary where a response restates a long input), or drafts (auto without repeated statements, and the best of several drafts for a flawed summary)',
    { default: 'drafts', recorded: 'if-chosen' },
  ),
  seed: whole(0, 4_294_967_295, 'random seed', { default: 1, recorded: 'always' }),
  threads: whole(1, 256, 'number of CPU threads', { otherwise: 'by cores, memory and model' }),
};

/** The options for differential privacy, which protects each person in the data. */
export const privacyOptions = {
  epsilon: real(
    0.01,
    1000,
    'train with differential privacy (DP-SGD) at this ε; smaller values give more privacy and lower accuracy (docs/differential-privacy.md)',
    { otherwise: 'no differential privacy' },
  ),
  delta: real(1e-12, 0.1, 'δ of differential privacy: the probability with which the ε guarantee may fail', {
    otherwise: '0.00001, or less in large local runs',
  }),
};

export const descriptionOptions = {
  meanings: text(
    '<a=…;b=…>',
    'words for each label, with commas between them; the model starts as a search for them, which helps with few labels',
  ),
};

export const heldOutOptions = {
  predictions: text(
    '<file>',
    'save each tested row’s ID, fold, true label and probabilities to this new .csv or .jsonl file (docs/results.md#analyse-the-rows-yourself)',
  ),
  id: text('<column>', 'ID column of --data to copy into the file of --predictions'),
};

export const computeOptions = {
  weights: choice(
    '<form>',
    ['stored', 'int8', 'int4'],
    'format of the base model’s weights: stored (unchanged), or quantised to int8 or int4 (for large models)',
    { default: 'stored' },
  ),
  engine: choice(
    '<name>',
    ['auto', 'onnx', 'tfjs', 'gpu'],
    'compute backend: onnx, tfjs, gpu, or auto to use a GPU that is set up, or else the CPU',
    { default: 'auto' },
  ),
  arithmetic: choice(
    '<kind>',
    ['auto', 'float32', 'int8', 'int16'],
    'precision of the frozen layers’ matrix products: float32, int16, int8 (less precise), or auto to choose by CPU and model',
    { default: 'auto' },
  ),
};

export const acceleratorOptions = {
  masks: choice(
    '<who>',
    ['book', 'two-accelerators'],
    'where shielded training multiplies the one-time pads: book (in this process) or two-accelerators (on a second accelerator)',
    { default: 'book' },
  ),
  accelerator: parsed(
    '<host:port>',
    'accelerators',
    'address that cloister accelerator prints, with any #fingerprint; two, comma-separated, with --masks two-accelerators',
    { default: [], otherwise: 'started on this computer' },
  ),
};

export const shieldingOptions = {
  shielded: toggle(
    'offload the frozen layers to an accelerator process, whose inputs are encrypted with one-time pads',
  ),
  ...acceleratorOptions,
};

/** The options that simulations and studies share. */
export const federationOptions = {
  together: choice(
    '<how>',
    ['steps', 'rounds'],
    'training mode: steps (synchronous training, FedSGD) or rounds (local training with averaged adapters, FedAvg)',
    {
      otherwise:
        'steps; rounds with --rounds, --epochs or --method shielded, or where steps are impossible or too slow',
    },
  ),
  aggregate: parsed(
    '<list>',
    'aggregate',
    'aggregation rule: mean, lora-product, or the Byzantine-robust median, trimmed-mean, krum, multi-krum or bulyan; can be combined with fedavgm, fedadam, fedyogi, fedadagrad, fedprox, ffa-lora, rolora, adjusted, most-rows, secure (docs/methods.md#training-modes)',
    { otherwise: 'mean, with outliers clipped' },
  ),
  line: real(0.01, 1e6, 'bandwidth of the slowest hospital’s connection, used to choose the training mode', {
    value: '<mbit/s>',
    default: 10,
  }),
  rounds: whole(1, 1000, 'number of federated rounds', {
    default: 3,
    otherwise: '3; 1 if the linear stage is the only training, as with --adapter head',
    form: { min: 1, max: 100 },
  }),
  states: choice(
    '<format>',
    ['fp32', 'fp16', 'int8'],
    'format in which split training sends hidden states: fp32, fp16 or int8',
    { default: 'fp16' },
  ),
  noise: real(
    0,
    100,
    'Gaussian noise added to hidden states in split training, as a multiple of their standard deviation',
    { value: '<share>', default: 0 },
  ),
};

export const simulationOptions = {
  method: choice(
    '<how>',
    ['federated', 'split', 'shielded'],
    'training method: federated, shielded (accelerators compute the frozen layers under one-time pads) or split (the server trains the upper layers)',
    { default: 'federated' },
  ),
  cut: whole(0, 1000, 'number of lower layers to freeze; with --method split, hospitals compute these layers', {
    value: '<layers>',
    otherwise: 'none; with --method split, an eighth of the layers, or half for a classifier',
  }),
  ...federationOptions,
  hospitals: whole(1, 1000, 'number of virtual hospitals', { default: 4, form: { min: 2, max: 8 } }),
  partition: parsed(
    '<how>',
    'partition',
    'how rows are distributed across hospitals: iid, or dirichlet:ALPHA (non-IID; smaller is more uneven); if omitted, the sample letters and notes keep their four hospitals',
    { default: { kind: 'dirichlet', alpha: 0.5 }, otherwise: 'dirichlet:0.5' },
  ),
  compare: toggle('also train a centralised model on the pooled data, for comparison'),
  local: toggle('skip the local-only baseline of each hospital', { default: true }),
  faults: parsed(
    '<list|all>',
    'faults',
    'faults to inject: all, or a list of kill-hospital, kill-server, cut, delay, sleep and the kinds of invalid attestation evidence',
    { default: [], otherwise: 'none' },
  ),
  budget: real(
    1,
    1e6,
    'time budget; reduces the number of rounds to fit, but not below 2, and is ignored with --epsilon',
    {
      value: '<seconds>',
      otherwise: 'no limit',
    },
  ),
};

/** The protections that simulations and studies share. */
export const protectionOptions = {
  secureAggregation: toggle(
    'require secure aggregation, so that the server sees only the total of all hospitals’ updates',
    {
      otherwise: 'on wherever it is possible',
      declined: 'let the server see each hospital’s update',
    },
  ),
  channel: choice(
    '<mode>',
    ['keystream', 'pad'],
    'encryption of the connection: keystream for AES-256 alone, or pad to add one-time pads',
    {
      default: 'keystream',
    },
  ),
};

/** The statements against which a dataset's permitted uses are checked. */
export const useOptions = {
  research: choice('<kind>', researchKinds, `kind of research: ${researchKinds.join(', ')}`, {
    otherwise: 'not stated, and recorded as health',
  }),
  disease: text('<name>', 'the disease, for research on a specific disease'),
  commercial: choice('<yes|no>', ['yes', 'no'], 'whether the use is commercial or for profit', {
    otherwise: 'not stated, which rules out data for non-commercial use only',
  }),
};

export const studyOptions = {
  title: text('<text>', 'title of the study', { isNeeded: true }),
  office: text('<text>', 'name of the study office, which runs the study and signs its invitations', {
    isNeeded: true,
  }),
  purpose: text('<text>', 'purpose of the study, shown to hospitals in the terms', { isNeeded: true }),
  ...useOptions,
  hospitals: text(
    '<a,b,…>',
    'names of the hospitals to invite, separated by commas, or by semicolons if a name has a comma',
    { isNeeded: true },
  ),
  cut: whole(1, 1000, 'use split training: hospitals compute this many lower layers, and the server trains the rest', {
    value: '<layers>',
    otherwise: 'no split training',
  }),
  ...federationOptions,
  together: {
    ...federationOptions.together,
    otherwise: 'steps; rounds with --rounds or --epochs, or where steps are impossible or too slow',
  },
  modelFor: choice(
    '<who>',
    modelOwners,
    'who may take the model: everyone; office, so that hospitals can only use it inside Cloister; or server, which keeps the model of a split study and answers queries',
    { otherwise: 'everyone' },
  ),
  keepModel: toggle('same as --model-for server; the operator can read the model unless the state disk is encrypted'),
  queryLimit: whole(
    1,
    maxQueriesPerDay,
    'with --model-for server, the number of texts that a hospital may query each day',
    { otherwise: String(defaultQueriesPerDay) },
  ),
  recommended: toggle(
    'keep synchronous training despite --rounds, --epochs or a slow connection, and the default ε despite missing --meanings',
  ),
  secureAggregation: protectionOptions.secureAggregation,
  minimum: whole(1, 10_000, 'minimum number of hospitals that must contribute for a round to end at its deadline', {
    otherwise:
      '3; 2 with two hospitals or without secure aggregation; all if a real study has neither an attested server nor differential privacy',
  }),
  deadline: parsed(
    '<seconds>',
    'deadline',
    'how long a round or step waits for missing hospitals, or none to wait indefinitely',
    {
      otherwise:
        '4 times the slowest hospital’s time, and at least 1 day per round or 10 minutes per step; none with --cut',
    },
  ),
  feasibility: toggle(
    'count rows and labels across hospitals with secure aggregation first; training waits for cloister office resume',
  ),
  results: choice(
    '<how>',
    ['pooled', 'by-hospital', 'none'],
    'test metrics that the study office receives: pooled (with secure aggregation), by-hospital to add those of each hospital that agrees, or none',
    { otherwise: 'pooled wherever it is possible' },
  ),
  targetSensitivity: whole(
    50,
    100,
    'with two labels: set the threshold for this sensitivity in per cent on held-out rows',
    {
      otherwise: 'the best F1',
    },
  ),
  compareAlone: toggle('also report the pooled metrics of the hospitals’ local-only models'),
  jsonFields: text('<a,b,…>', 'also report the pooled F1 of these fields of JSON responses, such as drug,dose.mg'),
  subgroups: text(
    '<a,b,…>',
    'with two labels: also report the pooled sensitivity and specificity in these subgroups of registered datasets',
  ),
  validators: text('<a,b,…>', 'additional hospitals that do not train, and validate the final model on all their rows'),
  validate: text('<adapter>', 'run a validation study without training, in which all hospitals evaluate this adapter'),
  closed: toggle('prevent the study office from adding hospitals later'),
  attestedHospitals: toggle('admit only attested hospitals that run the measured image (docs/server.md)'),
  channel: protectionOptions.channel,
  licence: text('<text>', 'licence of the model', { otherwise: 'Apache-2.0 for the built-in model' }),
  simulated: toggle('use simulated attestation, which does not verify the server; for testing only'),
  unattested: toggle(
    'run a real study on an ordinary server that is not attested; implies --secure-aggregation, --closed, --no-words and by default --epsilon 3, and needs at least three hospitals (docs/create-a-study.md#use-an-unattested-server)',
  ),
  flower: text('<fab>', 'run the study on a Flower SuperLink with this Flower app bundle (docs/flower.md)'),
};

export const writingOptions = {
  maxNewTokens: whole(4, 4096, 'maximum number of tokens to generate, not counting the prompt', {
    otherwise: '256; up to 4096 for a saved adapter that was trained on responses',
  }),
  temperature: real(0, 5, 'sampling temperature; 0 is greedy decoding, and higher values give more varied text', {
    value: '<t>',
    default: 0,
  }),
  topP: real(0.001, 1, 'nucleus sampling: sample from the most likely tokens whose probabilities add up to p', {
    value: '<p>',
    default: 1,
  }),
  seed: { ...trainingOptions.seed, help: 'random seed for sampling' },
};

/** The allowed ranges of the numbers in the app's form for a new run. */
export const formRanges = {
  hospitals: simulationOptions.hospitals.form,
  rounds: federationOptions.rounds.form,
  rank: adapterOptions.rank.form,
  virtualTokens: adapterOptions.virtualTokens.form,
  seed: { min: trainingOptions.seed.min, max: trainingOptions.seed.max },
};
