// The single table of training options. Flags and help (cli/flags.ts), schemas (option-schemas.ts), and the recorded options in terms,
// plans and reports (recorded.ts) are all derived from it. commands.ts lists which command takes which option.

import { choice, parsed, real, text, toggle, whole } from './option.ts';
import { taskList } from '../tasks/index.ts';

export const sourceOptions = {
  data: text('<file>', 'table (CSV, Excel, OpenDocument, JSON, Parquet), FHIR or OMOP export, or folder of letters'),
  encoding: parsed('<name>', 'encoding', 'of its text, such as windows-1252', { otherwise: 'found out' }),
  sheet: text('<name>', 'sheet of a workbook, or all for those with the same columns', {
    otherwise: 'the first that holds a table',
  }),
  hiddenRows: parsed('<what>', 'hiddenRows', 'rows of a sheet that a filter hides: leave-out or read', {
    otherwise: 'leave-out',
  }),
};

export const dataOptions = {
  ...sourceOptions,
  sample: parsed('<name>', 'sample', 'letters, pairs or answers; taken where nothing else names the rows', {
    default: 'pairs',
  }),
  task: parsed('<task>', 'task', taskList),
  text: text('<column>', 'column of the text, the first text, or the question'),
  pair: text('<column>', 'column of the second text (pair) or the context (context)'),
  label: text('<column>', 'column of the label; for multi-label also several, as a,b,c or dx_*'),
  labelTable: text('<file>', 'multi-label: a second table that holds the column of --label'),
  join: text('<column>', 'the id that --data and --label-table both have, or OURS=THEIRS'),
  answer: text('<column>', 'column of the answer (generation, chat)'),
  person: text('<column>', 'column that says whose a row is: nobody is in train and test'),
  split: parsed(
    '<file|ratio>',
    'split',
    'JSON file {"train":[…],"val":[…],"test":[…]} of zero-based rows, or 0.8, or 80/10/10',
    { otherwise: '80/10/10' },
  ),
  labels: parsed('<a,b,…>', 'labels', 'the labels in order', { otherwise: 'as found' }),
  ignoreCase: toggle('labels that differ in case only are one'),
  maskIdentifiers: toggle('names, dates and numbers of people are masked before anything is learned'),
  mostRows: whole(1, 100_000_000, 'so many rows, drawn at random', { otherwise: 'all' }),
};

export const registeredOptions = {
  dataset: parsed('<name>', 'dataset', 'the dataset; letters@2 is its version 2'),
  study: parsed('<id>', 'study', 'the study whose records permit it'),
};

const ofLora = { recorded: 'always', adapters: ['lora'] } as const;
const inForm = { form: { min: 1, max: 256 } };

export const adapterOptions = {
  model: text('<name|path>', 'model of the store, model folder or GGUF file', { default: 'minilm-med' }),
  from: text('<dir>', 'begin from this earlier adapter or run, with its model and shape', { recorded: 'apart' }),
  adapter: choice('<kind>', ['lora', 'prefix', 'prompt', 'head'], 'lora, prefix (P-tuning v2), prompt or head', {
    default: 'lora',
    recorded: 'always',
  }),
  rank: whole(1, 1024, 'LoRA rank', { default: 8, ...ofLora, ...inForm }),
  alpha: real(1e-3, 65_536, 'LoRA alpha', { otherwise: '2 x rank', ...ofLora }),
  dropout: real(0, 0.9, 'dropout on the LoRA input', { default: 0.05, isShare: true, ...ofLora }),
  targets: parsed('<list|all>', 'targets', 'linear layers that get LoRA; embeddings is the table of words', {
    default: ['q', 'v'],
    otherwise: 'q,v',
    ...ofLora,
  }),
  rslora: toggle('scale by alpha / sqrt(rank) (rsLoRA)', ofLora),
  dora: toggle('train direction and length of the weights apart (DoRA)', { recorded: 'if-chosen' }),
  biases: toggle('also train the biases of these layers', { recorded: 'if-chosen' }),
  virtualTokens: whole(1, 512, 'length of a prefix or prompt', { default: 16, recorded: 'always', ...inForm }),
  projection: toggle('train the prefix through a small network', { recorded: 'always', adapters: ['prefix'] }),
  spf: real(0.001, 1, 'also train this share of heads and FFN rows of the base', {
    value: '<ratio>',
    otherwise: 'none',
    recorded: 'apart',
    isShare: true,
  }),
  spfRanking: choice('<how>', ['separate', 'joint'], 'rank heads of Q, K and V separate or joint', {
    default: 'separate',
    recorded: 'apart',
  }),
};

export const trainingOptions = {
  epochs: whole(1, 1000, 'passes over its own data by each hospital in a round', {
    otherwise: '1; adapter head 5',
    recorded: 'always',
  }),
  batch: whole(1, 1024, 'examples in a step', {
    otherwise: '16, or fewer for few rows; generation 8',
    recorded: 'always',
  }),
  learningRate: real(1e-8, 10, "the adapter's learning rate", {
    otherwise: 'lora 0.002, generation 0.001; prefix and prompt 0.01',
    recorded: 'always',
  }),
  headLearningRate: real(1e-8, 10, "the head's learning rate", {
    otherwise: '0.005; adapter head 0.02',
    recorded: 'always',
  }),
  warmup: real(0, 1, 'share of the steps in which the learning rates rise from 0; then they fall to 0', {
    value: '<share>',
    otherwise: '0.06; 0 in rounds and for a split model',
    recorded: 'if-chosen',
    isShare: true,
  }),
  weightDecay: real(0, 1, "AdamW's decoupled weight decay, on every trained tensor", {
    default: 0,
    recorded: 'if-chosen',
  }),
  frozenLayers: whole(0, 1000, 'lower layers that get no LoRA; their output is computed once for each text', {
    otherwise: '0',
    recorded: 'apart',
  }),
  maxTokens: whole(8, 65_536, 'longer texts are cut, and the result says how much', {
    otherwise: 'none: texts are read whole',
  }),
  system: text('<prompt>', 'system prompt of questions, and of conversations that have none', { recorded: 'apart' }),
  seed: whole(0, 4_294_967_295, 'decides every random choice', { default: 1, recorded: 'always' }),
  threads: whole(1, 256, 'CPU threads', { otherwise: 'all cores, at most 8' }),
};

/** The options for differential privacy, which protects each person in the data. */
export const privacyOptions = {
  epsilon: real(
    0.01,
    1000,
    'differential privacy (DP-SGD); a smaller ε protects each person more and costs accuracy (docs/privacy.md)',
    { otherwise: 'no noise' },
  ),
  delta: real(1e-12, 0.1, 'how rarely that may fail', { otherwise: '0.00001, or less for many people' }),
};

export const descriptionOptions = {
  meanings: text(
    '<a=…;b=…>',
    'with --epsilon: a short description of each finding, which training starts from; it helps with rare labels',
  ),
};

export const computeOptions = {
  weights: choice(
    '<form>',
    ['stored', 'int8', 'int4'],
    "the base model's matrices: stored, int8, or int4 (4-bit integers, for large models)",
    { default: 'stored' },
  ),
  engine: choice(
    '<name>',
    ['auto', 'onnx', 'tfjs', 'gpu'],
    'onnx, tfjs, gpu, or auto: what a self-test finds right and fast here',
    { default: 'auto' },
  ),
  arithmetic: choice(
    '<kind>',
    ['auto', 'float32', 'int8', 'int16'],
    'for the frozen matrices: float32, int16, int8 (coarser), or auto: what a self-test finds right and fast',
    { default: 'auto' },
  ),
};

export const acceleratorOptions = {
  masks: choice(
    '<who>',
    ['book', 'two-accelerators'],
    'who multiplies the masks of a shielded run: book (this process) or two-accelerators',
    { default: 'book' },
  ),
  accelerator: parsed(
    '<host:port>',
    'accelerators',
    'where cloister accelerator runs; two with a comma between them for --masks two-accelerators',
    { default: [], otherwise: 'started on this computer' },
  ),
};

export const shieldingOptions = {
  shielded: toggle('an accelerator process computes the frozen layers and sees one-time-masked numbers only'),
  ...acceleratorOptions,
};

/** The options that simulations and studies share. */
export const federationOptions = {
  together: choice(
    '<how>',
    ['steps', 'rounds'],
    'steps (FedSGD: one optimiser for the gradients of all) or rounds (FedAvg: each trains, adapters are averaged)',
    { otherwise: 'as the rows ask for; rounds with --rounds, --epochs or --aggregate' },
  ),
  aggregate: parsed(
    '<list>',
    'aggregate',
    'how adapters become one: mean, lora-product, or the Byzantine-robust median, trimmed-mean, krum, multi-krum or bulyan; with fedavgm, fedadam, fedyogi, fedadagrad, fedprox, ffa-lora, rolora, adjusted, most-rows, secure (docs/federated-training.md)',
    { otherwise: 'mean, with outliers clipped' },
  ),
  line: real(0.01, 1e6, "the slowest hospital's line, for the choice of steps or rounds", {
    value: '<mbit/s>',
    default: 10,
  }),
  rounds: whole(1, 1000, 'federated rounds', { default: 3, form: { min: 1, max: 100 } }),
  states: choice(
    '<format>',
    ['fp32', 'fp16', 'int8'],
    'how hidden states of a split model are sent: fp32, fp16 or int8',
    { default: 'fp16' },
  ),
  noise: real(0, 100, 'Gaussian noise on hidden states, of their own deviation', { value: '<share>', default: 0 }),
};

export const simulationOptions = {
  method: choice(
    '<how>',
    ['federated', 'split', 'shielded'],
    'federated, shielded (with accelerators that see one-time-masked numbers) or split (server trains)',
    { default: 'federated' },
  ),
  cut: whole(0, 1000, 'lower layers that stay as they are; with --method split, at the hospitals', {
    value: '<layers>',
    otherwise: 'none; half of them for split',
  }),
  ...federationOptions,
  hospitals: whole(1, 1000, 'virtual hospitals', { default: 4, form: { min: 2, max: 8 } }),
  partition: parsed(
    '<how>',
    'partition',
    'iid, or dirichlet:ALPHA (non-IID; smaller is more uneven); else the sample letters stay with their four hospitals',
    { default: { kind: 'dirichlet', alpha: 0.5 }, otherwise: 'dirichlet:0.5' },
  ),
  compare: toggle('also train on all data in one place (centralised)'),
  local: toggle('skip training each hospital alone', { default: true }),
  faults: parsed(
    '<list|all>',
    'faults',
    'what is done to the federation: kill-hospital, kill-server, cut, delay, sleep, and bad evidence',
    { default: [], otherwise: 'none' },
  ),
  budget: real(1, 1e6, 'fewer rounds where this computer would need longer', {
    value: '<seconds>',
    otherwise: 'as long as it takes',
  }),
};

export const studyOptions = {
  title: text('<text>', 'its title', { isNeeded: true }),
  office: text('<text>', 'who runs it and signs its invitations', { isNeeded: true }),
  purpose: text('<text>', 'what the adapter is for', { isNeeded: true }),
  hospitals: text('<a,b,…>', 'names of the hospitals that can take part', { isNeeded: true }),
  cut: whole(1, 1000, 'split the model: so many layers stay at hospitals', {
    value: '<layers>',
    otherwise: 'not split',
  }),
  ...federationOptions,
  together: {
    ...federationOptions.together,
    otherwise: 'steps; rounds with --rounds, --epochs, --deadline, --aggregate or one-time pads, or on a slow line',
  },
  keepModel: toggle('the server keeps a split model and answers; no adapter leaves it'),
  secureAggregation: toggle(
    'the server learns the sum of what hospitals have, and no part of it; as --aggregate secure. In rounds, unless --together steps is given',
  ),
  minimum: whole(1, 10_000, 'contributions that a round needs at its deadline', {
    otherwise: '2; 3 with --secure-aggregation',
  }),
  deadline: parsed('<seconds>', 'deadline', 'how long a round, or a step, waits for who is missing; none: for ever', {
    otherwise: 'a day for a round, 10 minutes for a step, 3 days for the first',
  }),
  feasibility: toggle('before training, hospitals add up rows and cases under masks; it begins with: office resume'),
  results: choice(
    '<how>',
    ['pooled', 'by-hospital'],
    'figures of the test rows for the office: pooled under masks, or also by-hospital where one allows it',
    { otherwise: 'none' },
  ),
  compareAlone: toggle('pooled too: what each hospital reaches on its own rows alone'),
  validators: text('<a,b,…>', 'more hospitals, which only test the result on all their rows'),
  validate: text('<adapter>', 'train nothing: all hospitals validate this adapter'),
  closed: toggle('the office cannot add hospitals later'),
  attestedHospitals: toggle('admit only hospitals that run the measured image (docs/server.md)'),
  channel: choice('<mode>', ['keystream', 'pad'], 'keystream, or pad for one-time pads', { default: 'keystream' }),
  licence: text('<text>', 'licence of the model', { otherwise: 'Apache-2.0 of the built-in one' }),
  simulated: toggle('the server proves nothing: for trying out'),
  flower: text('<fab>', 'run it on a Flower SuperLink, by this app bundle (docs/flower.md)'),
};

export const writingOptions = {
  maxNewTokens: whole(4, 4096, 'longest answer; the question is read whole', { default: 256 }),
  temperature: real(0, 5, '0 writes the likeliest answer, more varies it', { value: '<t>', default: 0 }),
  topP: real(0.001, 1, 'draws from the likeliest tokens that make up this share', { value: '<p>', default: 1 }),
  seed: { ...trainingOptions.seed, help: 'the same seed draws the same answer' },
};

/** The allowed ranges of the numbers in the app's form for a new run. */
export const formRanges = {
  hospitals: simulationOptions.hospitals.form,
  rounds: federationOptions.rounds.form,
  rank: adapterOptions.rank.form,
  virtualTokens: adapterOptions.virtualTokens.form,
  seed: { min: trainingOptions.seed.min, max: trainingOptions.seed.max },
};
