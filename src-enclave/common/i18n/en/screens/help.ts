// The English texts of the offline help: the guide, error codes, threat model, known limits and About. A section's lines appear in the
// order in which they are written here (see src-renderer/features/help/help-sections.ts).

export const help = {
  title: 'Help',
  help: 'This help is stored on this computer and works offline.',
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
        'Hospitals fine-tune a medical language model together without sharing records (federated learning). Each hospital uses its own texts to compute updates to an adapter, a small set of trainable weights. A server combines the updates into a shared adapter.',
      today:
        'You can try Cloister on this computer first, in a simulation with virtual hospitals. In a real study, hospitals connect to a server over an encrypted connection.',
      research:
        'Cloister is for research only. A model trained with it is not a medical device and must not be used for care decisions.',
    },
    first: {
      title: 'Your first run',
      start:
        'Press “Start simulation” on the welcome page or in the Run menu. Four virtual hospitals train on synthetic discharge letters for a few minutes.',
      watch:
        'The run’s page shows its progress and whether it is on schedule. Meanwhile, you can use other pages or close the window.',
      result: 'When the run has finished, press “View result”.',
      vary: 'Use “New simulation…” in the Run menu to choose the number of hospitals, how much their data differs, the rounds, the base model and the adapter. You can also simulate a study on your own dataset.',
    },
    result: {
      title: 'Reading results',
      accuracy:
        'Accuracy is measured on the test set: rows that no hospital trained on. It is always shown with the number of test rows. The 95% confidence interval shows the range of accuracy to expect on similar data.',
      beside:
        'The table of hospitals shows whether training together gave each hospital a better result, a worse result or no clear difference. Cloister draws no conclusion from fewer than 50 test rows.',
      compare:
        'On a question’s page, “Compare” scores a model against the model in use, on test rows that neither has seen.',
    },
    stop: {
      title: 'Pause, stop, resume',
      pause: '“Pause after this round” finishes the current round and saves all progress. “Resume” continues the run.',
      stop: '“Stop…” stops the run at the next step. You can export the model of the last completed round, or continue with “Resume”.',
      crash:
        'If Cloister, the isolated process or the computer shuts down, the run resumes from its last saved step, usually automatically. No training step is applied twice.',
      one: 'Only one run can train at a time. You can start another when the current run has finished or is paused or stopped.',
    },
    exports: {
      title: 'Exports',
      adapter:
        '“Export model…” saves a folder in PEFT format: adapter_model.safetensors, adapter_config.json and a model card. Cloister verifies the files after writing them. You can also export the whole model for Ollama, llama.cpp, transformers or ONNX Runtime.',
      report:
        'Report › Other reports offers a one-page summary for colleagues and the ethics board. It covers the task, the data, the results, what was sent, withdrawals and what has not been verified. A separate report contains all the figures. The desktop app can save both as PDF. In a browser, open the report and print it.',
      where:
        'The desktop app asks where to save an export, and then shows it in its folder. A browser downloads the export, as a zip file if it is a folder. A copy stays in the “exports” folder in Cloister’s data folder.',
      simulated:
        'Files from simulations are marked SIMULATED in their names and contents. Protect an adapter as you protect its training data, because it may reveal information from the texts.',
    },
    models: {
      title: 'Models',
      builtIn:
        'Cloister includes a small model. In Settings, you can add others from a folder, a GGUF file or a model hub.',
      hub: 'Downloads from a hub use the network and are counted under Trust › Data sent. You can set the hub’s address and access token in Settings.',
      try: '“Use this model” predicts the rest of a dataset, a new file or a text that you make up. What you type is not stored.',
    },
    charts: {
      title: 'Charts and tables',
      table:
        'You can view every chart as a table: press T or use the switch on the chart. Choose the default view in Settings.',
      read: 'When a chart has the focus, the arrow keys move through the rounds and read out the values.',
      copy: 'Use a chart’s menu to copy or export its data as CSV, or to export its image as PNG.',
    },
    data: {
      title: 'Your own data',
      import:
        '“Import dataset…” on Home reads a file exported from your hospital’s systems, checks it for identifiers such as names and ID numbers, and stores the dataset encrypted on this computer.',
      permission:
        'Before a study can train on a dataset, a data steward must record the approval, the project and an end date. Training stops when that permission expires. Labelling and test runs on this computer need no approval.',
      where:
        'Cloister never sends the rows of your datasets. A study sends model updates and statistics. A split study sends encrypted hidden states, from which anyone who can decrypt them can recover the text.',
    },
    studies: {
      title: 'Studies between hospitals',
      join: 'Under Studies, open the invitation from the study office. Opening it sends nothing. The “Terms” tab shows what will be trained, what will be sent and who takes part.',
      agree:
        'Choose your data and accept the terms. Before any data is sent, and regularly afterwards, the server must pass attestation: a check of signed evidence of its hardware and software. Ordinary, simulated and Flower servers are not attested.',
      left: 'The isolated process and the network relay each count the bytes sent. The audit log records both counts for each study, and the totals are kept across restarts.',
      gate: '“Disconnect” in the Trust menu closes all study connections immediately.',
    },
    withdraw: {
      title: 'Consent and withdrawal',
      how: 'Consent is the patient’s decision, and permission is the hospital’s. Under “Consent and withdrawal…”, you look up a patient, record a refusal or a consent, apply a list, or erase datasets. You can review the effect before you confirm.',
      when: 'Withdrawn rows are not used again unless the patient later consents. A simulation on this computer stops before its next round. In a study, this hospital either pauses or continues without those rows from the next round, as set in your record of the project.',
      certificate:
        'A signed certificate lists the rounds that used the rows. A withdrawal does not remove what a model has already learned.',
    },
  },
  keyboard: {
    title: 'Keyboard shortcuts',
    help: 'The menus show the same shortcuts',
    key: 'Shortcut',
    does: 'Action',
    menu: 'Menu',
    tab: 'Tab moves to the next control, and F6 to the next region of the window. Enter and Space activate a control, and Escape closes a dialog or menu. Arrow keys move within tabs, lists, tables and menus.',
    browser: 'Use the browser’s own shortcuts to close, quit and zoom.',
  },
  errors: {
    intro:
      'Every error has a permanent code. This page lists what each code means and what to do. The original error message may give more detail.',
    filter: 'Filter codes',
    code: 'Code',
    title: 'What happened',
    todo: 'What to do',
    noMatch: 'No errors match “{{text}}”.',
    unknownTitle: 'This version has no error code {{code}}.',
    unknown: 'The code may come from another version of Cloister. All codes in this version are listed below.',
    found_one: '{{shown}} code',
    found_other: '{{shown}} codes',
    areas: {
      APP: 'Application',
      ENC: 'Isolated process',
      SYS: 'This computer',
      RUN: 'Runs',
      MOD: 'Models and adapters',
      HUB: 'Model hub',
      DAT: 'Data',
      REC: 'Approvals and records',
      STU: 'Studies',
      ATT: 'Server attestation',
      NET: 'Connection',
    },
  },
  threats: {
    intro: 'This page lists what Cloister protects against and what it does not.',
    holds: 'Protections',
    holdsHelp: 'in this version',
    not: 'Limits of protection',
    notHelp: 'and what you can do',
  },
  holds: {
    connection: {
      title: 'The training process opens no network connections.',
      text: 'The process that holds data and adapters loads no networking module, except to reach the accelerator in shielded training. An automated test checks every module that it loads.',
    },
    leaves: {
      title: 'Cloister connects only for purposes that you choose.',
      text: 'Cloister uses the network for studies that you join or run, model downloads that you request, and update checks if an update source is set. This traffic is counted under Trust › Data sent.',
    },
    token: {
      title: 'Your hub token is sent only to the hub.',
      text: 'The token is sent only to the address in Settings and is not forwarded on redirects. Once saved, it is never returned to this window.',
    },
    downloads: {
      title: 'Downloads are verified.',
      text: 'Each downloaded file is checked against the hub’s checksum, and is deleted if it does not match.',
    },
    window: {
      title: 'This window is sandboxed.',
      text: 'The window cannot open its own network connections, run external code, use devices or see file paths.',
    },
    process: {
      title: 'Data is handled in an isolated process.',
      text: 'A fault in the window cannot reach the memory of the training process. That process receives neither the hub token nor the proxy login.',
    },
    calls: {
      title: 'Messages between Cloister’s processes are validated.',
      text: 'Each message’s name, size and structure are checked before it is used. In a browser, the sign-in address works only once, and requests from other websites are refused.',
    },
    files: {
      title: 'External files are treated as untrusted.',
      text: 'Sizes and counts are checked before memory is allocated. Code in a model’s files is never run.',
    },
    logs: {
      title: 'Logs contain no text from records.',
      text: 'Logs contain event names, counts and codes. Notifications use one of two fixed sentences. What you type under “Use this model” is not stored.',
    },
    report: {
      title: 'Reports run no code.',
      text: 'A report is a single HTML file that has no scripts and loads nothing from the network.',
    },
    server: {
      title: 'An attested server proves which software it runs.',
      text: 'The server’s hardware must provide signed evidence that it runs the software listed in the study’s policy. Cloister checks this for each connection and at regular intervals. Ordinary, simulated and Flower servers are not attested, and the study’s terms say so.',
    },
  },
  notHolds: {
    wall: {
      title: 'The isolated process is not a hardware enclave.',
      text: 'An administrator of this computer, or another program running as the same user, can read the isolated process’s memory. Do not run untrusted programs on the computer that holds the data.',
    },
    simulation: {
      title: 'A simulation provides no protection between hospitals.',
      text: 'The virtual hospitals share one process, and simulated attestation does not verify any hardware.',
    },
    privacy: {
      title: 'A model may reveal information about individual patients.',
      text: 'Differential privacy limits this risk by adding noise during training. A study’s terms state whether it is used, and how strongly. Without it, protect run folders and exported adapters as you protect the data itself.',
    },
    identifiers: {
      title: 'The identifier check misses some identifiers.',
      text: 'Datasets are checked for names and ID numbers on import, and the import page shows how often the check misses them. A file that a study reads directly is not checked. Column names and labels appear in reports, so keep personal information out of them.',
    },
    activity: {
      title: 'The audit log does not cover everything.',
      text: 'The audit log records actions on your datasets, their approvals and the runs that use them. The “App activity” list is not signed or hash-chained, so anyone with write access to the data folder can change it.',
    },
    browser: {
      title: 'In a browser, Cloister is only as private as the browser.',
      text: 'Browser extensions can read the page. Other programs that serve pages on 127.0.0.1 receive Cloister’s session cookie if you visit them in the same browser. Use a browser profile without extensions.',
    },
    keystore: {
      title: 'Without a system keystore, the hub token is not encrypted.',
      text: 'In that case, and always in a browser, only file permissions protect the token. Settings shows whether the token is encrypted.',
    },
    hub: {
      title: 'The model hub sees who downloads a model.',
      text: 'The hub or mirror learns this computer’s network address and the name of the model.',
    },
    aggregation: {
      title: 'Without secure aggregation, the server sees each hospital’s model updates.',
      text: 'Updates are encrypted in transit and decrypted on the server, inside its enclave if the server is attested. If the terms require secure aggregation, the server sees only the total of the hospitals’ updates. In a study of two hospitals, each can work out the other’s update.',
    },
  },
  limits: {
    simulation: {
      title: 'Simulations',
      only: 'In the app, the virtual hospitals and their server share one process. On the command line, each has its own. The demo uses the same encrypted channel as a real study.',
      data: 'Imported datasets are checked for identifiers, but a file that a study reads directly is not.',
      turns: 'Virtual hospitals share one computer, so a simulation’s duration says little about a real study’s.',
      same: 'The same settings give identical results on the same computer, with the same number of threads and the same version of Cloister. Results on another computer may differ slightly.',
    },
    numbers: {
      title: 'Interpreting results',
      interval:
        'The 95% confidence interval of an accuracy reflects only the size of the test set, not the variation between random seeds or data splits. Repeat a run with several seeds before you rely on a small difference.',
      difference:
        'The confidence interval of a difference is paired if the run recorded both models’ results for each row. Comparisons between runs, and runs from older versions, use an unpaired interval, which tends to be wider.',
      perplexity: 'Perplexity is reported without a confidence interval.',
      names:
        'Charts shorten long names, and tables show them in full. With about 37 or more hospitals, two lines can look the same.',
    },
    models: {
      title: 'Models and adapters',
      kinds:
        'Cloister trains BERT and its relatives (RoBERTa, DistilBERT, MPNet, ModernBERT, DeBERTa), Llama, SmolLM, Mistral, Qwen, Granite, Gemma 3, Phi-3, Phi-4, GLM and GPT-2. Other architectures are refused.',
      gguf: 'GGUF files can use F32, F16, BF16, Q4_0 to Q8_0, and K-quants such as Q4_K_M. Multi-part GGUF files are refused.',
      adapters:
        'The app trains LoRA, P-tuning v2 and classification heads. The command line also supports prompt tuning, DoRA and LoRA on embeddings.',
      dropout: 'Dropout is applied to hidden states and adapter inputs, but not to attention probabilities.',
      text: 'Generated text is scored against the reference text only at the end of a run. Rounds report loss and perplexity. Content that the model adds to its input is detected by comparing words, so a false statement without a number or name goes undetected.',
    },
    hub: {
      title: 'Model hubs',
      tested: 'Downloads were tested against a local imitation of the public hub, not against huggingface.co itself.',
      names: 'Enter a model’s full name, including its organisation: openai-community/gpt2, not gpt2.',
      one: 'If two programs download the same model at once, the checksum test may reject the file. Download a model in one program at a time.',
    },
    folder: {
      title: 'The data folder',
      lock: 'Only one instance of Cloister can use a data folder at a time, but the lock works only within one computer. Do not share the folder between computers or containers.',
      killed:
        'On macOS and Windows, the folder can stay locked after Cloister is force-quit, if another program reuses its process ID. Restart the computer to release the lock.',
    },
  },
  about: {
    title: 'Version and system',
    version: 'Cloister',
    shell: 'Runs as',
    shells: { electron: 'desktop app', browser: 'web page in a browser' },
    platform: 'System',
    computer: 'Computer',
    computerValue_one: '{{cores}} core, {{memory}} of memory',
    computerValue_other: '{{cores}} cores, {{memory}} of memory',
    copy: 'Copy',
    copied: 'Version information copied.',
    licences: 'Licences',
    own: 'Cloister is licensed under the Apache License 2.0.',
    others:
      'Third-party software and its licences are listed in THIRD-PARTY-LICENCES.txt, which is installed with Cloister.',
    sample: 'The NOTICE file credits the included model and typeface.',
    use: 'Intended use',
    research: 'For research only. Not for care decisions.',
  },
} as const;
