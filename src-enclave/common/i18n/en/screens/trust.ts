// The English texts of the Trust page: the server, this computer's isolation, outgoing traffic, pad books and the check-up.

import { server } from './trust-server.ts';
import { catalogues } from '../../catalogues.ts';

export const trust = {
  title: 'Trust',
  help: 'Which server this computer connects to, how data is isolated here, and what was sent.',
  tabs: {
    server: 'Server',
    hospitals: 'Known hospitals',
    computer: 'This computer',
    left: 'Data sent',
    pad: 'Pad book',
    checkup: 'Check-up',
  },
  notProved: 'Not verified',
  server,
  computer: {
    headline: 'Isolated process, simulated TEE. Not hardware.',
    text: 'Data, models and training run in a separate process. It simulates a TEE, an area of memory that hardware protects. The list shows what the operating system enforces, and what depends on Cloister’s own code.',
    proved: 'Verified',
    provedHelp: 'on this computer, at this time',
    notProvedHelp: 'Cloister does not rely on these protections',
    process: 'Isolated process',
    kinds: { 'utility-process': 'Electron utility process', 'child-process': 'Node child process' },
    processId: 'Process ID',
    processNone: 'not running',
    processState: 'State',
    processMemory: 'Memory',
    processRestarts: 'Restarts since Cloister started',
    lastExit: 'Last exit',
    exits: {
      asked: 'stopped by Cloister, {{time}}',
      crashed: 'crashed, {{time}}',
      killed: 'stopped by the system or another program, {{time}}',
      'out-of-memory': 'ran out of memory, {{time}}',
      'launch-failed': 'failed to start, {{time}}',
      unresponsive: 'stopped responding, {{time}}',
    },
    foot: 'A separate process is not a hardware enclave: another program of the same user, or an administrator of this computer, can read the memory of the isolated process.',
    facts: {
      isSeparateProcess: {
        title: 'Separate process',
        holds: 'A bug in the app’s window or menus cannot reach the memory that training uses.',
        not: 'No isolated process is running, or training shares the app’s own process.',
      },
      isEnvironmentScrubbed: {
        title: 'Minimal environment variables',
        holds:
          'The isolated process receives only a short list of environment variables, without tokens, proxy settings or Node options.',
        not: 'Cloister could not verify that the environment variables were cleared.',
      },
      hasNoConnectionCode: {
        title: 'No networking code',
        holds:
          'The isolated process loads no networking module, except to reach the accelerator of a shielded run and to test its own sandbox. A test checks every module that it loads.',
        not: 'Cloister could not verify that the isolated process loads no networking module.',
      },
      isSandboxed: {
        title: 'File access restricted by the operating system',
        holds:
          'A test confirmed that the isolated process can open only its own files. Cloister passes it the files that you choose.',
        not: 'Cloister could not verify that the operating system blocks access to other files.',
      },
      isNetworkBlockedByOs: {
        title: 'Network blocked by the operating system',
        holds: 'A test confirmed that the isolated process cannot open connections, even within this computer.',
        not: 'Cloister could not verify that the operating system blocks connections from the isolated process.',
      },
      isMemoryUndumpable: {
        title: 'Memory protected from other programs',
        holds: 'The operating system blocks debuggers and memory dumps.',
        not: 'Other programs of the same user can read the isolated process’s memory.',
      },
      deviceKey: {
        title: 'Hardware device key',
        holds: 'This computer’s key is stored in its security chip and never leaves the chip.',
        software: 'This computer’s key is protected by software only.',
        not: 'This computer has no device key, and needs none while it makes no connections.',
      },
      areFilesUnchanged: {
        title: 'Program files unchanged',
        holds: 'Cloister’s program archive matches the checksum from its build.',
        not: 'Cloister’s program files have changed since they were built.',
        unknown:
          'Cloister cannot check its files while it runs. The packaged apps for macOS and Windows check their archive at start-up.',
      },
    },
  },
  left: {
    headline: 'No rows were sent. Cloister has no message type that can carry them.',
    headlineStates:
      'No rows were sent, but hidden states of texts were. Anyone who can decrypt them can recover nearly every word.',
    text: 'The isolated process encrypts a study’s messages before passing them on, and reports the type of each. Simulations stay inside this computer. A model is downloaded only when you ask for it.',
    since: 'Since Cloister started on {{time}}',
    table: 'Traffic by type',
    connections: 'Connections',
    out: 'Sent',
    in: 'Received',
    sum: 'Total',
    kinds: {
      adapters: 'Adapters',
      activations: 'Hidden states',
      counts: 'Counts and scores',
      handshake: 'Handshake and attestation',
      heartbeats: 'Keep-alive messages',
      updates: 'Cloister updates',
      hub: 'Model downloads',
    },
    about: {
      adapters:
        'Sent: the model updates, encrypted for the study’s server. Received: everything that the server sends.',
      activations: 'The encrypted hidden states that the first layers of a split model compute from texts.',
      counts: 'Row counts, mean losses and training progress.',
      handshake: 'Server checks, made before any data is sent and repeated later.',
      heartbeats: 'Messages that tell the server that this hospital is still connected.',
      updates: 'Version checks at the update source in Settings. The installer is downloaded only when you ask for it.',
      hub: 'Sent: requests with the model’s name. Received: the model’s files.',
    },
    destinations: 'Destinations',
    noDestinations: 'none',
    lastAt: 'Last connection',
    measured: 'What is counted',
    measuredValue:
      'The size of requests and their bodies, without the overhead of TLS and TCP. The counts assume that the isolated process opens no connection of its own, which depends on its code.',
    studies: 'Study traffic, from the audit log',
    studiesHelp:
      'The isolated process and the relay that forwards its messages each count the traffic. Both counts are signed.',
    period: '{{from}} to {{to}}',
    counts: 'The two counts',
    agree: 'match',
    differ: 'differ: the relay forwarded {{relay}}. Inform your IT department, and keep the audit log.',
    copied: 'Copied the traffic table as CSV.',
  },
  pad: {
    help: 'A pad book holds a one-time pad (pre-shared): random bytes that this computer shares with one server, delivered by hand. Do not copy its folder, because bytes could then be used twice.',
    add: 'Add pad book…',
    added: 'Pad book {{name}} has been added. Its folder was not moved or copied.',
    again: 'Check again',
    checkedAt: 'Checked {{time}}.',
    noneTitle: 'There is no pad book, so messages are encrypted with AES-256 only.',
    noneText:
      'You need a pad book only for a study that requires a one-time pad (pre-shared). The study office creates it on the study’s page.',
    browser:
      'A browser cannot open folders on the computer that runs Cloister. On that computer, move the pad book’s folder (with book.json and pad.bin) into this folder, and then press “Check again”:',
    refusedTitle: '“{{folder}}” was not added.',
    refusedText:
      'Choose the folder that contains book.json and pad.bin for your side of the pad book. Cloister refuses a damaged book, a copy of a listed book, and the other side of a listed book.',
    name: 'Pad book {{name}}',
    states: {
      ready: 'Ready',
      low: 'Running low',
      empty: 'Used up',
      'in-use': 'In use',
      missing: 'Not found',
      damaged: 'Damaged',
      cloned: 'Duplicated',
    },
    left: {
      send: 'Remaining for sending: {{left}} of {{total}}.',
      sendLasting:
        'Remaining for sending: {{left}} of {{total}}, enough for about {{lasts}} at the current message size.',
      receive: 'Remaining for receiving: {{left}} of {{total}}.',
      receiveLasting:
        'Remaining for receiving: {{left}} of {{total}}, enough for about {{lasts}} at the current message size.',
    },
    lasts: {
      round_one: '{{number}} round',
      round_other: '{{number}} rounds',
      step_one: '{{number}} step',
      step_other: '{{number}} steps',
    },
    meters: { send: 'Remaining for sending', receive: 'Remaining for receiving', value: '{{left}} of {{total}}' },
    low: {
      send: 'Only {{left}} remain for sending. Ask the study office for a new pad book; delivery in person takes days.',
      sendLasting:
        'Only {{left}} remain for sending, enough for about {{lasts}}. Ask the study office for a new pad book; delivery in person takes days.',
      receive:
        'Only {{left}} remain for receiving. Ask the study office for a new pad book; delivery in person takes days.',
      receiveLasting:
        'Only {{left}} remain for receiving, enough for about {{lasts}}. Ask the study office for a new pad book; delivery in person takes days.',
    },
    notes: {
      empty: 'Pad book {{name}} is used up, so sending has stopped. Cloister does not continue with AES-256 alone.',
      'in-use':
        'A program on this computer is using pad book {{name}}, and only one program can use it at a time. Bytes that the program has reserved count as used.',
      missing:
        'The folder “{{folder}}” of pad book {{name}} cannot be accessed. Connect its drive, or ask IT whether the folder was moved or its permissions changed. Then check again.',
      damaged:
        'Pad book {{name}} is damaged or incomplete and cannot be used. Ask the study office for a new pad book, and to have both sides of the damaged book securely erased.',
      cloned:
        'Pad book {{name}} exists in two folders. Neither copy is used, because bytes could be used twice. Ask IT to securely erase one copy, then check again.',
    },
    losses: {
      'pad-skipped': 'Part of this pad book was skipped after a crash ({{time}}), so that no byte can be used twice.',
      'pad-restored':
        'This pad book was copied or restored from a backup: the server had already used bytes that this copy listed as unused ({{time}}). Those bytes were skipped and will not be used again. Never back up or copy a pad book.',
    },
    folder: 'Folder',
    side: 'Side',
    sides: {
      a: 'A: encrypts what it sends with the first half of the pad book',
      b: 'B: encrypts what it sends with the second half of the pad book',
    },
    made: 'Created',
    source: 'Source of random bytes',
    systemSource: 'the operating system’s random number generator',
    listed: 'Listed',
    listedValue: 'while its folder is in the “pads” folder inside the data folder',
    forget: 'Remove',
    forgetLabel: 'Remove pad book {{name}} from the list',
    forgetTitle: 'Remove pad book {{name}} from the list?',
    forgetText: 'The pad book’s folder is not changed or deleted. You can add the pad book again later.',
    forgotten: 'Pad book {{name}} has been removed from the list. Its folder was not changed.',
    channels: 'Encryption methods',
    padChannel: 'One-time pad (pre-shared)',
    padChannelText: 'each byte is used once, then erased on this computer; as random as the source of the pad book',
    streamChannel: 'AES-256',
    streamChannelText: 'computational security: as strong as AES-256',
  },
  checkup: {
    again: 'Check again',
    running: 'Checking this computer and its connections to study servers',
    headline:
      'The check-up changes no settings. Each check shows its result, why it matters, and what to ask the help desk for.',
    checkedAt: 'Checked {{time}}',
    fix: 'For the help desk',
    copyFix: 'Copy',
    copyFixLabel: 'Copy the text about {{title}} for the help desk',
    fixCopied: 'Copied the text for the help desk.',
    summary: {
      good: 'All completed checks passed.',
      caution_one: '{{count}} check needs attention.',
      caution_other: '{{count}} checks need attention.',
      failed_one: '{{count}} check failed.',
      failed_other: '{{count}} checks failed.',
    },
    avx2: { yes: 'yes', no: 'no', unknown: 'unknown' },
    lines: {
      ...catalogues.en.networkChecks,
      ...catalogues.en.machineChecks,
      disk: {
        title: 'Disk space',
        why: 'Runs save their progress continually, and stop if the disk is full.',
        proved: '{{freeBytes}} is free on the disk with the data folder.',
        caution: 'Only {{freeBytes}} is free on the disk with the data folder.',
        failed: 'Only {{freeBytes}} is free on the disk with the data folder, which is too little to save a run.',
        'not-checked': 'The operating system did not report the free disk space.',
        fix: 'Cloister needs at least 2 GB of free space on the disk with its data folder.',
      },
      processor: {
        title: 'Processor',
        why: 'The processor determines how long training takes.',
        proved: '{{model}}, {{cores}} cores. Vector instructions (AVX2): {{avx2}}.',
        caution: '{{model}}, {{cores}} cores. Vector instructions (AVX2): {{avx2}}. Training works, but is slow.',
        failed: '{{model}}, {{cores}} cores: not supported.',
        'not-checked': 'The operating system did not report the processor model.',
        fix: 'Training is slow on this processor. If this is a virtual machine, please give it at least 2 cores and enable AVX2.',
      },
      keystore: {
        title: 'Keystore',
        why: 'The system’s keystore encrypts your model hub token for this user. Study keys are stored in files.',
        proved: 'The system’s keystore protects a stored token. Study keys are protected only by file permissions.',
        caution:
          'There is no system keystore, so a stored token and study keys are protected only by file permissions.',
        failed: 'The system’s keystore refused access.',
        'not-checked': 'The keystore was not checked.',
        fix: 'Cloister finds no system keystore. On Linux, please install and unlock a secret service (GNOME Keyring or KWallet) for this user.',
      },
      update: {
        title: 'Version',
        why: 'Newer versions fix bugs.',
        proved: 'Cloister is up to date.',
        caution: 'A newer version is available.',
        failed: 'This version must no longer be used.',
        'not-checked': 'The update source has not responded yet.',
        fix: 'Please install the newest version of Cloister.',
      },
    },
  },
} as const;
