// The English texts of the offline help: the guide, error codes, threat model, known limits and About. A section's lines appear in the
// order in which they are written here (see src-renderer/features/help/help-sections.ts).

import { defineTexts } from '../texts.ts';

export const help = defineTexts({
  title: 'Help',
  help: 'All of it is on this computer; nothing is looked up elsewhere.',
  topics: {
    guide: 'Guide',
    errors: 'Error codes',
    threats: 'Threat model',
    limits: 'Known limits',
    about: 'About Cloister',
  },
  guide: {
    what: {
      title: 'What Cloister does',
      together:
        'Hospitals fine-tune a medical language model together. Each computes on its own text how a small adapter should change; only that travels, and all go on from what they learned together.',
      today:
        'You can try it on this computer first, as a simulation with several virtual hospitals. The same program then takes part in studies between real hospitals: over a network, sealed, with a server that has to prove what runs on it.',
      research:
        'Cloister is for research. A model trained with it is not a medical device and must not decide about care.',
    },
    first: {
      title: 'The first run',
      start:
        'Press “Start simulation”, on Home or in the Run menu. Four virtual hospitals train on made-up discharge letters, for about a minute and a half.',
      watch:
        'Home says in one sentence how it goes, and whether it is on time. You can use the other places meanwhile, or close the window.',
      result: 'When it has finished, press “See result”.',
      vary: '“New simulation…” in the Run menu lets you choose hospitals, how different their data are, rounds, base model and adapter. With a dataset of your own it trains here, without virtual hospitals, unless you choose them.',
    },
    result: {
      title: 'Reading a result',
      accuracy:
        'Accuracy is measured on rows that no hospital learned from, and is always shown with their number. The 95% interval says what to expect on other rows like them.',
      beside:
        'The hospitals table says for each whether joining made it better, worse, or no clear difference. With fewer than 50 test rows nothing is claimed.',
      compare:
        'Under Runs, tick two to four runs and press “Compare”. Only settings that differ are listed. Runs on different data are not compared.',
    },
    stop: {
      title: 'Pause, stop, resume',
      pause:
        '“Pause after this round” waits until the round has ended and keeps everything. “Resume” goes on from there.',
      stop: '“Stop…” ends at the next step. The adapter of the last whole round can be exported, and “Resume” still goes on with the run.',
      crash:
        'When the program, the isolated process or the computer ends, the run goes on from its last saved step when you resume it. Nothing is trained twice into the result.',
      one: 'One run at a time. Another can be started when the first has ended, is paused or was stopped.',
    },
    exports: {
      title: 'Exports',
      adapter:
        '“Export adapter…” writes a folder in PEFT’s layout: adapter_model.safetensors, adapter_config.json and a model card. What was written is read back before Cloister says that it was saved. It can also write the whole model for Ollama, llama.cpp, transformers or ONNX Runtime.',
      report:
        '“For colleagues…” writes one page for colleagues and the ethics board: what was learned, on whose data, how good it is, what left, who was withdrawn and what is not proved. Another page has all numbers. The desktop app can write both as PDF; in a browser, open the page and print it.',
      where: 'The desktop app asks where to. In a browser both go to the exports folder in Cloister’s data folder.',
      simulated:
        'Names of files from simulations begin with SIMULATED, and the files say so inside. Treat an adapter like the data that it learned from: it can carry traces of the text.',
    },
    models: {
      title: 'Models',
      builtIn:
        'A small model comes with Cloister. Under Models you can add your own from a folder, a GGUF file or a model hub.',
      hub: 'A download from a hub uses the network. Trust › What left counts it. The mirror and the token for it are in Settings.',
      try: '“Try it” shows what a model says about a case that you make up, with and without the adapter. What you type is kept nowhere.',
    },
    charts: {
      title: 'Charts and tables',
      table: 'Every chart is a table as well: press T, or the switch on the chart. Settings decides which comes first.',
      read: 'With the focus on a chart, the arrow keys go through the rounds and read all values.',
      copy: 'The menu of a chart copies or exports its numbers as CSV and its picture as PNG.',
    },
    data: {
      title: 'Your own data',
      import:
        '“Import dataset…” under Data reads an export of this hospital, searches it for names and numbers that point to a person, and keeps what is left encrypted on this computer.',
      permission:
        'Before anything learns from a dataset, a data steward says under which approval, for which study and until when. Training stops on the day that ends.',
      where: 'No row leaves this computer: not in a simulation, and not in a study of adapters.',
    },
    studies: {
      title: 'Studies between hospitals',
      join: 'Open the invitation that the study’s office sent, under Studies. Opening sends nothing. “Terms” says what will be trained, what leaves, and with whom.',
      agree:
        'You choose the rows and agree. The server must then prove which program runs on it, before anything is sent and again while it goes on.',
      left: 'What left is counted twice and written into the audit log: for each study, and in all, over every restart.',
      gate: '“Close the gate” in the Trust menu ends all connections at once.',
    },
    withdraw: {
      title: 'Taking people out again',
      how: '“Withdraw people or data…” takes out one person, a list, a dataset or the whole hospital. You see what it does before it is done.',
      when: 'Their rows are never read again. A simulation on this computer stops before its next round; a study goes on without them from its next round, or stops, as its terms say.',
      certificate:
        'A signed certificate names the rounds that had used the rows. What a model learned in them stays learned.',
    },
  },
  keyboard: {
    title: 'Keys',
    help: 'The same as in the menus',
    key: 'Key',
    does: 'What it does',
    menu: 'Menu',
    tab: 'Tab goes from one control to the next, F6 from one region of the window to the next. Enter and Space press, Escape closes. Arrow keys move within tabs, lists, tables and menus.',
    browser: 'Closing, quitting and the size of the page are the browser’s own keys.',
  },
  errors: {
    intro:
      'Every failure has a code that never changes. This page says what each means and what to do; the sentence that Cloister showed may have said more.',
    filter: 'Filter codes',
    code: 'Code',
    title: 'What happened',
    todo: 'What to do',
    noMatch: 'No code or sentence has “{{text}}” in it.',
    unknownTitle: 'This version has no code {{code}}.',
    unknown: 'It may belong to another version of Cloister. All codes of this one are below.',
    found_one: '{{shown}} code',
    found_other: '{{shown}} codes',
    areas: {
      APP: 'Window and program',
      ENC: 'Isolated process',
      SYS: 'This computer',
      RUN: 'Runs',
      MOD: 'Models and adapters',
      HUB: 'Model hub',
      DAT: 'Data',
      REC: 'Approvals and records',
      STU: 'Studies',
      ATT: 'Proof of the server',
      NET: 'Connection',
    },
  },
  threats: {
    intro: 'Both sides, because what a program does not protect from is as important as what it does.',
    holds: 'What holds',
    holdsHelp: 'in this version',
    not: 'What does not hold',
    notHelp: 'and what to do about it',
  },
  holds: {
    connection: {
      title: 'Training opens no connection.',
      text: 'The process that holds data and adapters loads no networking module, but to the accelerator of a shielded run; a test walks all that it loads.',
    },
    leaves: {
      title: 'Nothing leaves by itself.',
      text: 'What connects is a study that you agreed to, a model download that you ask for, and a look for new versions where a place for them is set. All of it is counted under Trust › What left.',
    },
    token: {
      title: 'A hub token goes to the hub alone.',
      text: 'It is sent to the address in Settings, follows no redirect, and never comes back to this window.',
    },
    downloads: {
      title: 'Downloads are checked.',
      text: 'Each file against the digest in the hub’s list. One that does not match is deleted.',
    },
    window: {
      title: 'This window cannot reach out.',
      text: 'It may open no connection of its own, run no foreign code and use no device, and it knows no path of a file.',
    },
    process: {
      title: 'Data is in a process of its own.',
      text: 'A fault of the window does not reach the memory of the training. The process gets no token and no proxy.',
    },
    calls: {
      title: 'Every message between the parts is checked.',
      text: 'Name, size and shape, before anything is done. In a browser the address works once, and other sites are refused.',
    },
    files: {
      title: 'Files from elsewhere are read with care.',
      text: 'Sizes and counts are checked before memory is used. No code in a model’s files is run.',
    },
    logs: {
      title: 'Logs hold no contents.',
      text: 'Event names, counts and codes. Notifications are one of two fixed sentences. What you type under “Try it” is kept nowhere.',
    },
    report: {
      title: 'The report runs no code.',
      text: 'One HTML file without scripts, which loads nothing from elsewhere.',
    },
    server: {
      title: 'A study’s server is accepted only on its evidence.',
      text: 'It has to run the software that the policy lists, on hardware that says so itself, proved for this connection and again on a timer. Simulated studies prove nothing, and say so everywhere.',
    },
  },
  notHolds: {
    wall: {
      title: 'A separate process is not a hardware enclave.',
      text: 'Another program of the same user, or an administrator of this computer, can read the memory of the isolated process. Keep such programs off the computer that holds the data.',
    },
    simulation: {
      title: 'A simulation protects nothing.',
      text: 'Its hospitals share one process, and its attestation proves nothing about hardware.',
    },
    privacy: {
      title: 'A model can carry traces of single people.',
      text: 'Unless noise hid them while it was trained: a study’s terms say so, and how well. Treat other run folders and exported adapters like the data itself.',
    },
    identifiers: {
      title: 'The identifiers check misses some.',
      text: 'Datasets are searched for names and numbers when they are imported; the import says how many the search misses. A file that a study reads directly is not searched. Names of columns and answers appear in reports: put nothing about a person into them.',
    },
    activity: {
      title: 'Not everything is in the audit log.',
      text: 'It holds what is done with your datasets, their records and runs on them. The list “This app” is neither signed nor chained: whoever can write the data folder can change it.',
    },
    browser: {
      title: 'In a browser, Cloister is as private as the browser.',
      text: 'Its extensions can read the page. Other programs on this computer that serve pages on 127.0.0.1 receive the page’s cookie when this browser visits them. Use a browser profile without extensions.',
    },
    keystore: {
      title: 'Without a system keystore a token is not encrypted.',
      text: 'Then, and always in a browser, it is protected by file permissions only. Settings says which it is.',
    },
    hub: {
      title: 'The hub sees who asks.',
      text: 'A download shows the hub, or the mirror, the address of this computer and the name of the model.',
    },
    aggregation: {
      title: 'The server’s enclave sees each adapter.',
      text: 'Adapters travel sealed, and only the enclave can open them. It sees each hospital’s own, unless the terms ask for secure aggregation: then it sees their sum alone. With two hospitals, each can work out the other’s part.',
    },
  },
  limits: {
    simulation: {
      title: 'Simulations',
      only: 'The app’s simulation trains its hospitals in one process. On the command line they are processes of their own, over the same channel as a real study.',
      data: 'A file that a study reads directly is not checked for identifiers; an imported dataset is.',
      turns: 'Virtual hospitals train one after another. The time of a run says little about the time of a real one.',
      same: 'The same choices give the same numbers on the same computer, with the same number of threads and the same version. On another computer small differences are possible.',
    },
    numbers: {
      title: 'Reading the numbers',
      interval:
        'The 95% interval of an accuracy comes from the number of test rows. It does not cover what another seed or another split would give. Make several runs before you rely on a small difference.',
      difference:
        'The interval of a difference is a paired one where the run recorded its results by row; runs of older versions have a wider one.',
      perplexity: 'Perplexity has no interval.',
      names:
        'Long names are shortened in charts; the tables have them whole. From about 37 hospitals on, two lines can look the same.',
    },
    models: {
      title: 'Models and adapters',
      kinds:
        'BERT and its relatives (RoBERTa, DistilBERT, MPNet, ModernBERT, DeBERTa), Llama, Mistral, Qwen, GLM and GPT-2 are trained; others are refused by name.',
      gguf: 'GGUF in F32, F16, BF16, Q4_0 to Q8_0 and K-quants such as Q4_K_M. Models in several parts are refused.',
      adapters:
        'LoRA, P-tuning v2 and classification heads. The command line also trains prompts, DoRA, and LoRA on embeddings.',
      dropout: 'Attention probabilities are not dropped in training; hidden values and adapter inputs are.',
      text: 'Written answers are compared with the expected ones at the end; rounds report loss and perplexity. What an answer adds to its input is found by comparing words: a false statement without a number or name is not.',
    },
    hub: {
      title: 'Model hubs',
      tested:
        'Downloads were tested against an imitation of the public hub on one computer, not against huggingface.co itself.',
      names: 'Old models without an organisation need their current name: openai-community/gpt2 instead of gpt2.',
      one: 'One download of a model at a time. Two programs that load the same one disturb each other; the check of the digests then refuses the file.',
    },
    folder: {
      title: 'The data folder',
      lock: 'One program at a time uses it, as far as one computer can tell. Do not share it between computers or containers.',
      killed:
        'On macOS and Windows, after the program was killed, another program may be taken for it until that one ends. Restarting the computer helps.',
    },
  },
  about: {
    title: 'This program',
    version: 'Cloister',
    shell: 'Runs as',
    shells: { electron: 'desktop app', browser: 'page in a browser' },
    platform: 'System',
    computer: 'Computer',
    computerValue_one: '{{cores}} core, {{memory}} of memory',
    computerValue_other: '{{cores}} cores, {{memory}} of memory',
    copy: 'Copy',
    copied: 'Copied the versions.',
    licences: 'Licences',
    own: 'Cloister is under the Apache License 2.0.',
    others:
      'Third-party software and its licences are listed in the file THIRD-PARTY-LICENCES.txt that is installed with it.',
    sample: 'The model and the typeface that come with it, and who made them, are named in the file NOTICE.',
    use: 'Use',
    research: 'For research. Not for care decisions.',
  },
});
