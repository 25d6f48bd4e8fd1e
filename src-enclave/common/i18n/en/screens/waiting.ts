// The English texts for what is waiting for the user. `text` and `button` appear on Home, and `short` in the list of studies.

export const waiting = {
  title: 'Waiting for you',
  invited: { text: 'You are invited to this study.', button: 'Review invitation', short: 'You: answer the invitation' },
  resume: { text: 'Paused. This hospital remains in the study.', button: 'Resume', short: 'You: resume' },
  unlock: {
    text: 'The study cannot continue until you unlock the stored data.',
    button: 'Unlock…',
    short: 'You: unlock the data',
  },
  failed: { text: 'The study has stopped on this computer.', button: 'View problem', short: 'You: resolve a problem' },
  officeFailed: {
    text: 'This computer cannot follow the study as its study office.',
    button: 'View problem',
    short: 'You: resolve a problem',
  },
  officeLocked: {
    text: 'Unlock the study office’s key to follow the study.',
    button: 'Unlock…',
    short: 'You: unlock the key',
  },
  reconnect: {
    text: 'You disconnected, so this computer receives no status or results.',
    button: 'Reconnect',
    short: 'You: reconnect',
  },
  serve: {
    text: 'The study’s server is not running on this computer.',
    button: 'Start server',
    short: 'You: start the server',
  },
  seeCounts: 'View counts',
  start: {
    text: 'The feasibility counts are ready. The hospitals are waiting for your decision.',
    button: 'Start training',
    short: 'You: start training',
  },
  compare: {
    text: 'Compare the members’ code with the other hospitals.',
    button: 'Compare code',
    short: 'You: compare code',
  },
  confirm: {
    text: 'A hospital that you know is missing from this study. Decide whether to continue without it.',
    button: 'View members',
    short: 'You: confirm the members',
  },
  resumeAll: {
    text: 'You paused the study for all hospitals.',
    button: 'Resume for all hospitals',
    short: 'You: resume',
  },
  shortage: {
    text: 'The study has too few hospitals to continue.',
    button: 'View hospitals',
    short: 'You: too few hospitals',
  },
  send: {
    text: 'No other hospital has joined yet. Send the invitations if you have not done so.',
    button: 'Save invitations…',
    short: 'You: send the invitations',
  },
  result: { text: 'The study has finished.', button: 'View results' },
  runResult: { text: 'The run has finished.', button: 'View result' },
  import: { text: 'This import is not finished.', button: 'Continue import' },
  signImport: { text: 'This import is ready for your signature.', button: 'Review and sign' },
  signDataset: { text: 'This dataset needs a second signature.', button: 'View dataset' },
  label: { text: 'This dataset has no labels yet.', button: 'Start labelling' },
  labelMore: { text: 'Labelling is in progress.', button: 'Continue labelling' },
  run: { text: 'This run is not finished. Its progress is saved.', button: 'Resume run' },
} as const;
