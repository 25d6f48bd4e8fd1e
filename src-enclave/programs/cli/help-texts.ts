// Holds the contents of the help: the groups of commands, the common flags, the examples and the general notes. It contains only plain data.

import type { Examples } from './command-help.ts';

/** The headings under which the help and the reference list the commands, in order. */
export const roles = {
  training: 'Training on one computer',
  using: 'Using a trained model',
  data: 'Managing a hospital’s data',
  hospital: 'Taking part in a study as a hospital',
  office: 'Running a study office',
  server: 'Operating a server',
  checks: 'Checks and diagnostics',
};

const flags = (names: string): readonly string[] => names.split(' ').map((name) => `--${name}`);

/** The flags that `-h` lists. The other commands have so few flags that it lists all of them. */
export const commonFlags = {
  simulate: flags(
    'data sample task text label model together hospitals compare no-secure-aggregation epsilon out resume',
  ),
  train: flags('data task text pair label person meanings model adapter epochs batch epsilon out resume'),
  compare: flags('methods estimate data task text label dataset study model hospitals out resume'),
  evaluate: flags('data task text pair label split dataset study adapter model part predictions json'),
  predict: flags('adapter model data sheet text pair id label out language resume overwrite'),
  find: flags('data sheet text id show out overwrite'),
  redact: flags('adapter data sheet text pair id out overwrite'),
  study: flags(
    'title office purpose hospitals task labels meanings model together epsilon simulated unattested server policy',
  ),
  import: flags(
    'dataset label project committee reference valid-until legal-basis sign accept-consent labels resume passphrase-file',
  ),
  'dataset add': flags(
    'dry-run accept-consent consent-column opt-out-list keep-list merge-patients passphrase-file json',
  ),
  'consent withdraw': flags('keys dataset id-kind require-match name out dry-run yes passphrase-file'),
  join: flags('approve resume estimate data text label dataset sign committee reference valid-until legal-basis'),
};

export const programNotes = `
Examples:
  $ cloister simulate                        simulate four hospitals on sample data
  $ cloister train -h                        show an example and the common flags of a command
  $ cloister train --help                    show all examples and flags of a command

Exit codes:
  0    success
  1    internal error; the message explains how to report it
  2    invalid file, flag or value; the message explains what to change
  3    verification failed, for example of attestation evidence or the audit log
  4    not permitted: the governance records do not allow this use of the data,
       or the policy rejects otherwise valid attestation evidence
  130  interrupted with Ctrl-C; resume simulate or train with --resume

Environment:
  CLOISTER_HOME     folder for models, stored data, studies and the app's runs
  HF_TOKEN          access token for gated models (model add)
  HF_ENDPOINT       URL of a model hub mirror (model add)
  HF_HUB_OFFLINE=1  use only the local hub cache (model add)
  HTTPS_PROXY       proxy URL, with credentials if needed: http://name:password@proxy:port
  CLOISTER_DEBUG=1  print stack traces for errors
`;

export const simulateExamples: Examples = [
  ['simulate', 'train LoRA on the built-in model across four hospitals with non-IID data'],
  ['simulate --sample letters', 'use synthetic discharge letters from four hospitals, with a rare positive label'],
  [
    'simulate --compare --partition iid --out runs/iid',
    'give the hospitals IID data, and compare with centralised training',
  ],
  [
    'simulate --data notes.csv --task classification --text note --label ward --split 0.8',
    'use your own data, with 10% each for the validation and test sets',
  ],
  ['simulate --resume runs/iid', 'resume an interrupted run; the result is the same as without the interruption'],
];

export const trainExamples: Examples = [
  [
    'train --data pairs.csv --task pair --text first --pair second --label same',
    'train LoRA on the built-in model, with an 80/10/10 split',
  ],
  [
    'train --model smollm2.gguf --data qa.jsonl --task generation --text question --answer answer',
    'fine-tune a generative model from a GGUF file',
  ],
  [
    'train --model smollm2 --data chats.jsonl --task chat',
    "train on conversations (messages, ShareGPT or Alpaca format) with the model's chat template",
  ],
  ['train --adapter prefix --virtual-tokens 32', 'train P-tuning v2 on the sample text pairs'],
];

export const evaluateExamples: Examples = [
  ['evaluate --adapter runs/iid/adapter', 'evaluate on the test set of the matching built-in sample'],
  ['evaluate --adapter runs/mine --data gold.csv', 'evaluate on every row of a new file that has the run’s columns'],
  [
    'evaluate --adapter runs/mine --data gold.csv --id letter_id --predictions gold-rows.csv',
    'also save each row’s true label and probabilities',
  ],
  [
    'evaluate --model ./published --data gold.csv --task classification --text note --label ward',
    'evaluate a published classifier',
  ],
];

export const answerExamples: Examples = [
  ['answer "The patient fell at night." --adapter runs/mine'],
  ['answer --adapter runs/mine', 'then enter a line such as ["The patient fell at night."]'],
];

export const benchExamples: Examples = [
  ['bench --runs 5'],
  ['bench shielded --batch-size 8 --max-tokens 64'],
  ['bench writing --model smollm2.gguf'],
];

export const generateExamples: Examples = [
  ['generate "What helps against gout?" --adapter runs/answers'],
  ['generate "What helps against gout?" --adapter runs/answers --temperature 0.7 --top-p 0.9 --seed 3'],
];

export const modelExamples: Examples = [
  ['model add ~/Downloads/SmolLM2-135M-Instruct.Q4_1.gguf --name smollm2'],
  [
    'model add HuggingFaceTB/SmolLM2-135M-Instruct',
    'download from the model hub; after Ctrl-C, the same command resumes the download',
  ],
  [
    'model add org/name --file name.Q4_1.gguf --mirror https://hub.hospital.example --token-file token.txt',
    'download one GGUF file from a mirror, reading the access token from a file',
  ],
  ['model suggest', 'find models for other languages or for text generation'],
  ['model list'],
  ['model info smollm2'],
  ['model remove smollm2'],
  ['simulate --model smollm2 --data qa.jsonl --task generation --text question --answer answer'],
];

export const verifyExamples: Examples = [
  [
    'verify quote.bin --collateral collateral.json --policy policy.json',
    "verify an Intel quote and its collateral against a hospital's policy",
  ],
  [
    'verify report.bin --collateral vcek.pem --collateral ask.pem --report-data 9a9d48e7… --json',
    'verify that an AMD report contains the expected report data, and print JSON',
  ],
  [
    'verify quote.bin --collateral collateral.json --at 2025-07-04T00:00:00Z',
    'verify archived evidence as of the time it was created',
  ],
];

export const padExamples: Examples = [
  ['pad issue pilot /media/stick', 'create the folders of all hospitals and of the server'],
  ['pad issue pilot /media/stick --hospitals ash --size 2GB', 'give one hospital a further book'],
  ['pad inspect /media/stick/pilot-for-ash/pads/BOOK'],
  ['pad status /media/stick/pilot-for-ash/pads/BOOK'],
  ['pad burn /media/stick/pilot-for-ash/pads/BOOK'],
];

export const acceleratorExamples: Examples = [
  [
    'accelerator --listen 0.0.0.0:7500',
    'run this on the fast computer; allow only your own machines to reach the port',
  ],
  ['train --shielded --accelerator fast.example.org:7500', 'run this on the computer with the data'],
  [
    'accelerator --listen 0.0.0.0:7500 --key accelerator.key',
    'encrypt the connections, which is required if two accelerators are remote',
  ],
];

export const auditExamples: Examples = [
  ['audit verify', 'check that the audit log is intact, and report the first invalid entry'],
  ['audit head --out /media/stick/head.json', "save the log's signed latest hash (its head), to store elsewhere"],
  [
    'audit verify --head /media/stick/head.json',
    'also detect whether the log was truncated or replaced with an older copy',
  ],
  ['audit show --limit 50'],
  [
    'audit export --fhir --out audit.ndjson',
    'export one FHIR R5 AuditEvent per line; a log that fails verification is not exported',
  ],
  ['audit retain --years 10 --yes', 'remove log files older than 10 years; a signed entry records the removal'],
  ['audit privacy runs/mine', "test whether the run's model reveals which texts it was trained on"],
];

export const auditNotes = `Exit codes:
  0    the log is intact
  2    there is no log, or a flag or file is invalid
  3    the log failed verification`;

export const studyExamples: Examples = [
  [
    'study pilots/pairs --title "Question pairs" --office "Study office" --purpose "Match questions" --hospitals ash,birch,cedar --simulated',
    "create a simulated study with the built-in model and the sample's labels",
  ],
  [
    'study pilots/pairs --title "Question pairs" --office "Study office" --purpose "Match questions" --hospitals ash,birch,cedar --task pair --labels no,yes --server wss://study.example.org --policy policy.json',
    'also create the invitations and the server file in pilots/pairs/send',
  ],
  [
    'study pilots/pairs --title "Question pairs" --office "Study office" --purpose "Match questions" --hospitals ash,birch,cedar --task pair --labels no,yes --server wss://study.example.org --unattested',
    'create a real study for an ordinary server that is not attested',
  ],
];

export const inviteExamples: Examples = [
  ['invite --study pilots/pairs --policy policy.json --server wss://study.example.org --hospital ash'],
];

export const serveExamples: Examples = [
  [
    'serve pairs.cloister-server',
    "serve from the study office's server file; an attested server also requires --evidence",
  ],
  [
    'serve --study pilots/pairs --policy policy.json --listen 0.0.0.0:443 --state state --evidence tsm --collateral collateral.json',
    'serve from a confidential virtual machine',
  ],
  ['serve --study pilots/pairs --policy policy.json --listen 127.0.0.1:7443 --state state --evidence simulated'],
];

export const joinExamples: Examples = [
  [
    'join pairs-ash.cloister-study --data pairs.csv --text first --pair second --label same',
    'review the terms and join; reconnects automatically, and the same command resumes after a stop',
  ],
  ['join pairs-ash.cloister-study --approve 4be1… --data pairs.csv --text first --pair second --label same --json'],
  [
    'join ash.cloister-study --data letters.csv --committee NREC --reference 26/0417 --valid-until 2030-12-31 --legal-basis gdpr-research --sign "Ada Okafor"',
    'in a real study, import the file, record its ethics approval, sign and join',
  ],
  [
    'join ash.cloister-study --dataset letters --reference 26/0417 --sign "Ada Okafor"',
    'join a further study with that dataset, if the same approval covers it',
  ],
  [
    'join pairs-ash.cloister-study --resume --hours 19:00-07:00,weekends',
    'continue a study that was joined here or in the app, and train only at night and at weekends',
  ],
  [
    'join pairs-ash.cloister-study --dataset pairs --study pilot --without-withdrawn',
    'resume after a withdrawal, without the withdrawn rows',
  ],
  [
    'join pairs-ash.cloister-study --data pairs.csv --text first --pair second --label same --alone',
    "after the study, compare its model with one trained on this hospital's data only",
  ],
  [
    'join pairs-ash.cloister-study --data pairs.csv --text first --pair second --label same --shielded --accelerator 10.0.0.7:7500',
    'run the frozen layers on an untrusted accelerator, on values hidden by one-time pads',
  ],
];

export const askExamples: Examples = [
  [
    'ask pairs-ash.cloister-study "Can I take aspirin with warfarin?" --pair "Does warfarin interact with aspirin?"',
    "print each label's probability, or the response of a generative model",
  ],
];

export const leaveExamples: Examples = [
  [
    'leave pairs-ash.cloister-study',
    'stop cloister join first; the server then no longer waits for this hospital or accepts its updates',
  ],
];

export const placeExamples: Examples = [
  ['place list state'],
  [
    'place free state --hospital ash',
    'use this for a new computer, a lost invitation or a returning hospital, then run cloister invite',
  ],
];

export const officeExamples: Examples = [
  ['office follow pilots/pairs', "follow the study until it ends, saving each round's adapter in pilots/pairs/results"],
  ['office show pilots/pairs'],
  ['office result pilots/pairs'],
  ['office without pilots/pairs --hospital cedar'],
  ['office wait pilots/pairs --minutes 90'],
  ['office pause pilots/pairs'],
  ['office resume pilots/pairs'],
  ['office end pilots/pairs'],
  ['office continue pilots/pairs'],
  ['office free pilots/pairs --hospital ash'],
  ['office policy pilots/pairs --policy newer.json'],
  ['office offer pilots/sepsis'],
  ['office passphrase pilots/pairs'],
];

export const flowerStepsExamples: Examples = [
  ['flower-steps study/flower adapters', 'the Flower app in integrations/flower runs this command for you'],
];

export const statusExamples: Examples = [
  ['status state', 'show the status of the server or hospital that uses the folder "state"'],
];

export const tfjsNodeExamples: Examples = [
  ['tfjs-node install', 'install or repair the native library'],
  ['tfjs-node check', 'show why the native library does not load'],
];

export const doctorExamples: Examples = [
  ['doctor', 'check the disk, data folder, keys, CPU, memory, cryptography and compute engine'],
  [
    'doctor --server wss://study.example.org',
    "also check the proxy, firewall, TLS inspection and clock against a study's server",
  ],
];

export const doctorNotes = `Exit codes:
  0    no check failed
  2    a check failed; the output includes a message for your IT help desk

Environment:
  HTTPS_PROXY, HTTP_PROXY, ALL_PROXY, NO_PROXY   proxy settings for outgoing connections
  NODE_EXTRA_CA_CERTS                            root certificate file of a TLS-inspecting proxy`;

export const predictExamples: Examples = [
  [
    'predict --adapter runs/mine --data new.xlsx --text Letter --id "Patient ID" --out answers.csv',
    "write each letter's predicted label, probabilities and most influential passage",
  ],
  [
    'predict --adapter runs/mine --data letters/ --text text --id file --out answers.xlsx --resume',
    'resume an interrupted prediction on a folder of letters',
  ],
];

export const findExamples: Examples = [
  [
    'find "pleural effusion, hydrothorax" --data letters.xlsx --text Letter --id "Letter ID" --out ranked.csv',
    'rank the letters, and see which phrases were found or denied',
  ],
];

export const redactExamples: Examples = [
  [
    'redact --adapter runs/mine --data new.xlsx --text Letter --id "Letter ID" --out redacted.jsonl',
    'redact the letters as the adapter’s training texts were',
  ],
];
