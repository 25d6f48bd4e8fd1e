// Holds the prose of `--help`: the examples for each command and the general notes. It contains only plain text.

export const programNotes = `
Examples:
  $ cloister simulate                        four hospitals, the built-in model and sample pairs
  $ cloister simulate --help                 every flag of a command

Exit codes:
  0    done
  1    a mistake of Cloister itself; the message says how to report it
  2    bad input: a file, a flag or a value; the message says what to change
  3    verify: the evidence is bad; audit: the log is broken
  4    not permitted: the records do not allow this use of the data;
       verify: the evidence is good, and the policy does not accept it
  130  stopped with Ctrl-C; simulate and train continue with --resume

Environment:
  CLOISTER_HOME     folder of models, stored data, studies and the app's runs
  HF_TOKEN          access token for models whose licence has to be accepted (model add)
  HF_ENDPOINT       address of a mirror of the model hub (model add)
  HF_HUB_OFFLINE=1  take models from the hub's cache on this computer only (model add)
  HTTPS_PROXY       proxy, with its login where it wants one: http://name:password@proxy:port
  CLOISTER_DEBUG=1  print details of errors
`;

export const simulateExamples = `
Examples:
  $ cloister simulate
      LoRA on the built-in model, four hospitals that saw different cases, three rounds
  $ cloister simulate --sample letters
      made-up discharge letters of four hospitals, with a rare finding
  $ cloister simulate --compare --partition iid --out runs/iid
      hospitals that saw the same mix, beside training on all data in one place
  $ cloister simulate --data notes.csv --task classification --text note --label ward --split 0.8
      your own data; a tenth each for validation and test
  $ cloister simulate --resume runs/iid
      continue a stopped run to the same result
`;

export const trainExamples = `
Examples:
  $ cloister train --data pairs.csv --task pair --text first --pair second --label same
      LoRA on the built-in model; 80/10/10 of the rows
  $ cloister train --model smollm2.gguf --data qa.jsonl --task generation --text question --answer answer
      answers, with a language model from a GGUF file
  $ cloister train --model smollm2 --data chats.jsonl --task chat
      conversations through the model's own template: messages, ShareGPT or Alpaca
  $ cloister train --adapter prefix --virtual-tokens 32
      P-tuning v2 on the sample pairs
`;

export const evaluateExamples = `
Examples:
  $ cloister evaluate --adapter runs/iid/adapter
      on the test rows of the sample that it fits
  $ cloister evaluate --adapter runs/mine/adapter --data new.csv --task classification --text note --label ward --part all
      on every row of a file
`;

export const generateExamples = `
Examples:
  $ cloister generate "What helps against gout?" --adapter runs/answers
  $ cloister generate "What helps against gout?" --adapter runs/answers --temperature 0.7 --top-p 0.9 --seed 3

What it writes is not medical advice.
`;

export const modelExamples = `
Examples:
  $ cloister model add ~/Downloads/SmolLM2-135M-Instruct.Q4_1.gguf --name smollm2
  $ cloister model add HuggingFaceTB/SmolLM2-135M-Instruct
      from the model hub; Ctrl-C keeps what was downloaded, and the same command goes on with it
  $ cloister model add org/name --file name.Q4_1.gguf --mirror https://hub.hospital.example --token-file token.txt
      one file of several, from a mirror, with an access token that is not on the command line
  $ cloister model suggest
      models for other languages, and for written answers
  $ cloister model list
  $ cloister simulate --model smollm2 --data qa.jsonl --task generation --text question --answer answer
`;

export const verifyExamples = `
Examples:
  $ cloister verify quote.bin --collateral collateral.json --policy policy.json
      an Intel quote with Intel's statements, against what a hospital accepts
  $ cloister verify report.bin --collateral vcek.pem --collateral ask.pem --report-data 9a9d48e7… --json
      an AMD report that must answer a question, for another program
  $ cloister verify quote.bin --collateral collateral.json --at 2025-07-04T00:00:00Z
      kept evidence, at the time it was made
`;

export const padExamples = `
Examples:
  $ cloister pad create books/study --size 200MB
      a pad book: books/study/a for this machine, books/study/b for the other
  $ cloister pad split books/study /media/stick
      moves b to a stick, and overwrites it here
  $ cloister pad status books/study/a
  $ cloister pad burn books/study/a
`;

export const acceleratorExamples = `
Examples:
  $ cloister accelerator --listen 0.0.0.0:7500
      on the fast computer; let nobody but your own machines reach the port
  $ cloister train --shielded --accelerator fast.example.org:7500
      on the computer with the data
`;

export const auditExamples = `
Examples:
  $ cloister audit verify
      whether the log of this computer is intact; names the first entry that is not
  $ cloister audit head --out /media/stick/head.json
      a signed head, to be kept elsewhere
  $ cloister audit verify --head /media/stick/head.json
      also finds a cut end, or an older copy that was put back
  $ cloister audit show --limit 50
  $ cloister audit export --fhir --out audit.ndjson
      FHIR R5 AuditEvent, one a line; nothing is exported of a broken log
  $ cloister audit retain --years 10 --yes
      removes whole files of the log that are older; a signed entry says which

Exit codes:
  0    the log is intact
  2    bad input: there is no log, or a flag or a file cannot be used
  3    the log is broken
`;

export const studyExamples = `
Examples:
  $ cloister study pilots/pairs --title "Question pairs" --office "Study office" --purpose "Match questions" --hospitals ash,birch --simulated
      a study to try out with two hospitals, the built-in model and the sample's labels
  $ cloister study pilots/pairs … --hospitals ash,birch,cedar --together steps --secure-aggregation
      the server sees only the sum of all gradients; with --epsilon the hospitals share one noise
  $ cloister study pilots/pairs … --server wss://study.example.org:7443 --policy policy.json
      also makes one file for each party, in pilots/pairs/send
`;

export const inviteExamples = `
Examples:
  $ cloister invite --study pilots/pairs --policy policy.json --server wss://study.example.org:7443 --hospital ash
`;

export const serveExamples = `
Examples:
  $ cloister serve pairs.cloister-server
      the file that the study office made; a real study also needs --evidence
  $ cloister serve --study pilots/pairs --policy policy.json --listen 0.0.0.0:7443 --state state --evidence tsm --collateral collateral.json
      in a confidential virtual machine
  $ cloister serve --study pilots/pairs --policy policy.json --listen 127.0.0.1:7443 --state state --evidence simulated
`;

export const joinExamples = `
Examples:
  $ cloister join pairs-ash.cloister-study --data pairs.csv --text first --pair second --label same
      shows the terms and asks; goes on by itself after a cut, and with the same command after a stop
  $ cloister join pairs-ash.cloister-study --approve 4be1… --data pairs.csv --text first --pair second --label same --json
  $ cloister join pairs-ash.cloister-study --dataset pairs --sign "Ada Okafor"
      with a dataset that was imported for a study of this title: what a real study needs
  $ cloister join pairs-ash.cloister-study --dataset pairs --study pilot --without-withdrawn
      goes on after a withdrawal that stopped this hospital, without those rows
  $ cloister join pairs-ash.cloister-study --data pairs.csv --text first --pair second --label same --alone
      once the study is over: what joining brought, beside training on these rows alone
  $ cloister join pairs-ash.cloister-study --data pairs.csv --text first --pair second --label same --shielded --accelerator 10.0.0.7:7500
      a faster computer that need not be trusted computes the frozen layers, and sees masked numbers only
`;

export const askExamples = `
Examples:
  $ cloister ask pairs-ash.cloister-study "Can I take aspirin with warfarin?" --pair "Does warfarin interact with aspirin?"
      how likely each answer is; a model that was trained to write writes its answer
`;

export const leaveExamples = `
Examples:
  $ cloister leave pairs-ash.cloister-study
      stop join first; the server takes nothing from this hospital any more, and no round waits for it
`;

export const placeExamples = `
Examples:
  $ cloister place list state
  $ cloister place free state --hospital ash
      for a new computer, an invitation that went astray, or a hospital that left and comes back; then: cloister invite
`;

export const officeExamples = `
Examples:
  $ cloister office follow pilots/pairs
      until the study has ended; keeps the adapter of each round in pilots/pairs/results
  $ cloister office show pilots/pairs
  $ cloister office without pilots/pairs --hospital cedar
  $ cloister office wait pilots/pairs --minutes 90
  $ cloister office policy pilots/pairs --policy newer.json
`;

export const flowerStepsExamples = `
Examples:
  $ cloister flower-steps study/flower adapters
      as the app of integrations/flower starts it
`;

export const statusExamples = `
Examples:
  $ cloister status state
      of a server or a hospital: whom it waits for, since when, and what happens at the deadline
`;

export const doctorExamples = `
Examples:
  $ cloister doctor
      this computer: disk, folder, keys, processor, memory, cryptography, engine
  $ cloister doctor --server wss://study.example.org:7443
      also proxy, firewall, TLS inspection and clock on the way to the server of a study

Exit codes:
  0    nothing failed
  2    something failed; its line has a text for the help desk

Environment:
  HTTPS_PROXY, HTTP_PROXY, ALL_PROXY, NO_PROXY   the way out of the hospital
  NODE_EXTRA_CA_CERTS                            file with the root certificate of a proxy that opens TLS
`;

export const predictExamples = `
Examples:
  $ cloister predict --adapter runs/mine --data new.xlsx --text Letter --id "Patient ID" --out answers.csv
      label, probabilities and the deciding passage of each letter
  $ cloister predict --adapter runs/mine --data letters/ --text text --id file --out answers.xlsx --resume
      a folder of letters, from where it was stopped
`;
