// The flags of the run commands as data: what help prints and what the schemas of protocol/options/run-options.ts are given.
// The texts repeat the schemas' defaults so that help needs no schema; a test keeps the two equal.

import { taskList } from '../protocol/tasks/index.ts';

/** A flag as it is typed, what it is for, and its default as help prints it. */
export type Flag = readonly [flags: string, description: string, otherwise?: string];
export type FlagGroup = readonly [heading: string, ...flags: readonly Flag[]];

export const passphraseFlag: Flag = [
  '--passphrase-file <file>',
  'first line: passphrase of the stored data, where this computer has no keystore',
];

export const registeredGroup: FlagGroup = [
  'A registered dataset instead of a file (cloister dataset list):',
  ['--dataset <name>', 'the dataset; letters@2 is its version 2'],
  ['--study <id>', 'the study whose records permit it'],
  passphraseFlag,
];

export const sourceFlags: readonly Flag[] = [
  ['--data <file>', 'table (CSV, Excel, OpenDocument, JSON, Parquet), FHIR or OMOP export, or folder of letters'],
  ['--encoding <name>', 'of its text, such as windows-1252', 'found out'],
  ['--sheet <name>', 'sheet of a workbook, or all for those with the same columns', 'the first that holds a table'],
  ['--hidden-rows <what>', 'rows of a sheet that a filter hides: leave-out or read', 'leave-out'],
];

export const dataGroup: FlagGroup = [
  'Data (without --data: a made-up sample):',
  ...sourceFlags,
  ['--sample <name>', 'letters, pairs or answers; taken where nothing else names the rows', 'pairs'],
  ['--task <task>', taskList],
  ['--text <column>', 'column of the text, the first text, or the question'],
  ['--pair <column>', 'column of the second text (pair) or the context (context)'],
  ['--label <column>', 'column of the label'],
  ['--answer <column>', 'column of the answer (generation)'],
  ['--person <column>', 'column that says whose a row is: nobody is in train and test'],
  [
    '--split <file|ratio>',
    'JSON file {"train":[…],"val":[…],"test":[…]} of zero-based rows, or 0.8, or 80/10/10',
    '80/10/10',
  ],
  ['--labels <a,b,…>', 'the labels in order', 'as found'],
  ['--ignore-case', 'labels that differ in case only are one'],
  ['--mask-identifiers', 'names, dates and numbers of people are masked before anything is learned'],
  ['--most-rows <n>', 'so many rows, drawn at random', 'all'],
];

export const threadsFlag: Flag = ['--threads <n>', 'processor threads', 'all cores, at most 8'];

export const modelFlag: Flag = ['--model <name|path>', 'model of the store, model folder or GGUF file', 'minilm-med'];

const engineFlag: Flag = [
  '--engine <name>',
  'onnx, tfjs, gpu, or auto: what a self-test finds right and fast here',
  'auto',
];

export const arithmeticFlag: Flag = [
  '--arithmetic <kind>',
  'for the frozen matrices: float32, int16, int8 (coarser), or auto: what a self-test finds right and fast',
  'auto',
];

export const weightsFlag: Flag = [
  '--weights <form>',
  "the base model's matrices: stored, int8, or int4 (4-bit integers, for large models)",
  'stored',
];

const masksFlag: Flag = [
  '--masks <who>',
  'who multiplies the masks of a shielded run: book (this process) or two-accelerators',
  'book',
];
const acceleratorFlag: Flag = [
  '--accelerator <host:port>',
  'where cloister accelerator runs; two with a comma between them for --masks two-accelerators',
  'started on this computer',
];
const shieldedFlag: Flag = [
  '--shielded',
  'an accelerator process computes the frozen layers and sees one-time-masked numbers only',
];

/** Of commands that can train with an accelerator. */
export const shieldingFlags: readonly Flag[] = [shieldedFlag, masksFlag, acceleratorFlag];

export const adapterGroup: FlagGroup = [
  'Model and adapter:',
  modelFlag,
  ['--adapter <kind>', 'lora, prefix (P-tuning v2), prompt or head', 'lora'],
  ['--rank <n>', 'LoRA rank', '8'],
  ['--alpha <x>', 'LoRA alpha', '2 x rank'],
  ['--dropout <x>', 'dropout on the LoRA input', '0.05'],
  ['--targets <list|all>', 'linear layers that get LoRA; embeddings is the table of words', 'q,v'],
  ['--rslora', 'scale by alpha / sqrt(rank)'],
  ['--dora', 'train direction and length of the weights apart (DoRA)'],
  ['--biases', 'also train the biases of these layers'],
  ['--virtual-tokens <n>', 'length of a prefix or prompt', '16'],
  ['--projection', 'train the prefix through a small network'],
  ['--spf <ratio>', 'also train this share of heads and FFN rows of the base', 'none'],
  ['--spf-ranking <how>', 'rank heads of Q, K and V separate or joint', 'separate'],
];

export function trainingGroup(epochs: string, epochsDescription: string, more: readonly Flag[] = []): FlagGroup {
  return [
    'Training:',
    ['--epochs <n>', epochsDescription, epochs],
    ...more,
    ['--batch <n>', 'examples in a step', '16, or fewer for few rows; generation 8'],
    ['--learning-rate <x>', "the adapter's learning rate", 'lora 0.002, generation 0.001; prefix and prompt 0.01'],
    ['--head-learning-rate <x>', "the head's learning rate", '0.005; adapter head 0.02'],
    ['--max-tokens <n>', 'longer texts are cut, and the result says how much', 'none: texts are read whole'],
    ['--seed <n>', 'decides every random choice', '1'],
    threadsFlag,
  ];
}

const wordsFlag: Flag = [
  '--no-words',
  'no word counts as an input of the head: the adapter is all there is to the model',
];

export const aggregateFlag: Flag = [
  '--aggregate <list>',
  'how adapters become one: mean, median, trimmed-mean, krum, multi-krum, bulyan or lora-product; with fedavgm, fedadam, fedyogi, fedadagrad, fedprox, ffa-lora, rolora, adjusted, most-rows, secure (docs/federation.md)',
  'mean, cut back what stands out',
];

/** Of a model that is cut. */
export const statesFlags: readonly Flag[] = [
  ['--states <format>', 'how hidden states are sent: fp32, fp16 or int8', 'fp16'],
  ['--noise <share>', 'Gaussian noise on hidden states, of their own deviation', '0'],
];

export const lineFlag: Flag = ['--line <mbit/s>', "the slowest hospital's line, for that choice", '10'];

const federationGroup: FlagGroup = [
  'Federation:',
  [
    '--method <how>',
    'federated, shielded (with accelerators that see one-time-masked numbers) or split (server trains)',
    'federated',
  ],
  [
    '--cut <layers>',
    'lower layers that stay as they are; with --method split, at the hospitals',
    'none; two thirds for long texts; half of them for split',
  ],
  ...statesFlags,
  [
    '--together <how>',
    'steps (one optimiser for the gradients of all) or rounds (each trains, adapters are averaged)',
    'as the rows ask for; rounds with --rounds, --epochs or --aggregate',
  ],
  aggregateFlag,
  lineFlag,
  ['--hospitals <n>', 'virtual hospitals', '4'],
  ['--rounds <n>', 'federated rounds', '3'],
  [
    '--partition <how>',
    'iid, or dirichlet:ALPHA (smaller is more uneven); else the sample letters stay with their four hospitals',
    'dirichlet:0.5',
  ],
  ['--compare', 'also train on all data in one place'],
  ['--no-local', 'skip training each hospital alone'],
  [
    '--faults <list|all>',
    'what is done to the federation: kill-hospital, kill-server, cut, delay, sleep, and bad evidence',
    'none',
  ],
  ['--budget <seconds>', 'fewer rounds where this computer would need longer', 'as long as it takes'],
];

export const jsonFlag: Flag = ['--json', 'one JSON object a line, the last the result or error'];
export const output: FlagGroup = ['Output:', jsonFlag];

export const privacyFlags: readonly Flag[] = [
  [
    '--epsilon <x>',
    'noise that hides each person in the data; smaller hides more and costs accuracy (docs/privacy.md)',
    'no noise',
  ],
  ['--delta <x>', 'how rarely that may fail', '0.00001, or less for many people'],
];

const outputGroup: FlagGroup = [
  'Output:',
  ['--out <dir>', 'run folder', 'a new one under runs'],
  ['--resume [dir]', 'continue the run in dir, in --out, or the newest one under runs'],
  jsonFlag,
];

export const simulateFlags: readonly FlagGroup[] = [
  dataGroup,
  registeredGroup,
  adapterGroup,
  [...federationGroup, masksFlag, acceleratorFlag, weightsFlag, engineFlag, arithmeticFlag],
  trainingGroup('1; adapter head 5', 'passes over its own data by each hospital in a round', [wordsFlag]),
  ['People in the data:', ...privacyFlags],
  outputGroup,
];

export const trainFlags: readonly FlagGroup[] = [
  dataGroup,
  registeredGroup,
  adapterGroup,
  ['How it is computed:', ...shieldingFlags, weightsFlag, engineFlag, arithmeticFlag],
  trainingGroup(
    '3, up to 16 for few rows; 1 over long texts; none where the fitted head leaves nothing to learn',
    'passes over the data',
    [
      [
        '--cut <layers>',
        'leaves so many layers in front as they are, and computes them once instead of in each epoch',
        'none; two thirds for long texts',
      ],
      wordsFlag,
      ['--folds <k>', 'the result is that of k-fold cross-validation over all rows', 'the test rows'],
      ['--patience <n>', 'stop after n epochs without a better validation loss', 'never'],
      ['--new-head', 'begin with a new classifier though the model came with one for these labels'],
    ],
  ),
  ['People in the data:', ...privacyFlags],
  outputGroup,
];

export const padFlag: Flag = ['--pad <dir>', 'this side of the pad book, where the study asks for one'];
export const officeKeyFlag: Flag = ['--office-key <hex>', 'key that must have signed the invitation'];
/** Of a study that this computer has joined. */
export const joinedFlags: readonly Flag[] = [
  ['--state <dir>', 'the folder that join used', 'studies in CLOISTER_HOME'],
  padFlag,
  officeKeyFlag,
];

/** A model that was trained. */
export const trainedFlags: readonly Flag[] = [
  ['--adapter <dir>', 'adapter folder that a run left, or one saved by PEFT'],
  ['--model <name|path>', 'the base model', 'the one the adapter names'],
];

export const evaluateFlags: readonly FlagGroup[] = [
  dataGroup,
  registeredGroup,
  [
    'What is evaluated:',
    ...trainedFlags,
    weightsFlag,
    engineFlag,
    arithmeticFlag,
    ['--part <part>', 'test, validation or all (every row of the file)', 'test'],
    ['--batch <n>', 'examples at a time', '16; generation 8'],
    ['--max-tokens <n>', 'longer texts are cut', 'as the adapter was trained'],
    ['--answers <n>', 'answers to write and compare', '50; generation only'],
    ['--seed <n>', 'decides a split by ratio; use that of the training', '1'],
    threadsFlag,
  ],
  output,
];

export const modelAddFlags: readonly FlagGroup[] = [
  ['Options:', ['--name <name>', 'name in the store', 'that of the folder, file or model']],
  [
    'Models of the hub:',
    ['--revision <name>', 'branch, tag or commit', 'main'],
    ['--file <name>', 'the GGUF file to use, when there are several'],
    ['--mirror <url>', 'address of the hub', 'HF_ENDPOINT, else https://huggingface.co'],
    ['--token-file <file>', 'file with the access token', 'HF_TOKEN, else none'],
  ],
  output,
];

export const verifyFlags: readonly FlagGroup[] = [
  [
    'What goes with the evidence:',
    ['--collateral <file...>', 'certificates, revocation lists, statements on firmware or keys; several, in any order'],
    ['--report-data <hex>', 'what the evidence must answer: 64 bytes'],
    ['--nonce <text>', 'the nonce it must answer: hexadecimal; of a Google token, text'],
    ['--audience <text>', 'whom a Google token must be for'],
    ['--at <time>', 'the time to check at, ISO 8601', 'now'],
  ],
  [
    'What is accepted:',
    ['--policy <file>', 'policy file', 'no debugging, firmware up to date'],
    ['--policy-keys <file>', 'keys whose signatures the policy needs, and how many'],
  ],
  output,
];

export const padCreateFlags: readonly FlagGroup[] = [
  ['Options:', ['--size <bytes>', 'what each side can send, such as 200MB', '100MB']],
  output,
];

export const doctorFlags: readonly FlagGroup[] = [
  [
    'What is checked:',
    ['--server <url>', 'also the way to this server; the address in the invitation'],
    ['--state <dir>', 'the state folder of join or serve', 'CLOISTER_HOME'],
  ],
  output,
];
