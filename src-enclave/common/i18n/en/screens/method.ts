// The English texts about training methods and adapters, for the forms that choose them and the pages that show a method.

export const method = {
  title: 'Method',
  andAdapter: 'Method and adapter',
  federated: 'Federated',
  federatedHelp: 'Hospitals keep their records and do all computing.',
  shielded: 'Shielded (method 1)',
  split: 'Split (method 2)',
  splitHelp: 'Hospitals compute least, but the server could reconstruct their texts.',
  loraHelp: 'Trains small matrices; usually most accurate.',
  notAdded: 'The model {{model}} is not on this computer. Add it, or choose another.',
  prefixHelp: 'Trains virtual tokens; same protection, sometimes less accurate.',
  headHelp: 'Fastest; less accurate, except with differential privacy.',
  needsGenerative: 'This task needs a generative model.',
  needsEncoder: 'This task needs an encoder.',
  builtIn:
    'minilm-notes is made for clinical notes, minilm-clinical is its predecessor, and minilm-med reads general medical text.',
  paper:
    'Method 1 lets an untrusted accelerator compute on masked values, and method 2 trains the later layers on the server (Huang et al., arXiv 2401.09796).',
  masks: 'Use secure aggregation',
  masksHelp:
    'The server sees only the total of all hospitals’ updates. With two hospitals, each can work out the other’s update. With more, differential privacy costs less accuracy.',
  splitLeaves:
    'In split training, hospitals send hidden states, from which the text can be reconstructed. They are encrypted and, in a real study, sent only to a server that passes hardware attestation.',
  // Shown in a run's record, in place of the aggregation rule.
  combinedSplit:
    'none: the layers after layer {{layers}} were trained on the hidden states of all rows, in one process',
  // The progress of computing and sending hidden states.
  states: {
    compute: 'Computed',
    send: 'Sent',
    both: 'Computed and sent by the hospitals',
    bytes: '{{done}} of {{total}} · {{share}}',
  },
  compare: {
    open: 'Compare methods',
    help: 'Each method is simulated on the same rows, and compared with plain federated training. You can stop and resume at any time.',
    estimating: 'Estimating the time',
    about: 'About {{time}}',
    start: 'Start comparison',
    resume: 'Resume comparison',
    restarted: 'The rows have changed, so all methods run again.',
    show: 'Show comparison',
    partOf: 'This run is part of a comparison of methods.',
    export: 'Export',
    asHtml: 'Table and chart as HTML',
    asPdf: 'Table and chart as PDF',
    runs: 'Runs',
    waiting: 'Not started',
    chart: 'Chart of the table’s scores, differences, times and traffic',
  },
  cut: 'Layers computed by the hospitals',
  cutHelp: 'Default: an eighth of the layers, or half for a classifier. The server trains at least one.',
  cutHelpOf:
    'Default: an eighth of the layers, or half for a classifier. {{model}} has {{layers}}; the server trains at least one.',
  tooDeep: 'Hospitals can compute at most {{most}} layers of this model, because the server must train at least one.',
  oneLayer: 'This model has one layer and cannot be split.',
  spf: 'Share of base model weights to train',
  spfHelp:
    'Also trains the attention heads and matrix rows with the largest weights (SPF). Leave blank to train only the adapter.',
} as const;
