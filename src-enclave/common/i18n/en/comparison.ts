// The English texts of a comparison of methods (reports/comparison).

export const comparison = {
  title: 'Comparison of methods',
  page: { heading: 'SIMULATED results', chart: 'Chart' },
  methods: {
    local: 'Each hospital alone',
    plain: 'Plain federated, LoRA',
    shielded: 'Method 1, LoRA',
    'shielded-prefix': 'Method 1, P-tuning v2',
    prefix: 'P-tuning v2, unshielded',
    split: 'Method 2, LoRA',
    'split-spf': 'Method 2, LoRA + SPF',
  },
  heads: {
    method: 'Method',
    model: 'Scored model',
    difference: 'Difference from plain',
    time: 'Time',
    traffic: 'Traffic',
    trusted: 'Who you must trust',
  },
  measures: {
    auroc: 'AUROC (%)',
    accuracy: 'Accuracy (%)',
    macroF1: 'Macro-F1 (%)',
    microF1: 'Micro-F1 (%)',
    perplexity: 'Perplexity',
  },
  ownModels: 'Own models (mean)',
  between: '{{value}} ({{low}} to {{high}})',
  trusted: {
    updates: 'server (updates)',
    totals: 'server (totals)',
    texts: 'server (texts)',
    accelerator: 'accelerator',
  },
  estimate: 'On this computer, this takes between {{least}} and {{most}}.',
  spendsEpsilon: 'Each method is a training of its own, and spends its own ε.',
  notes: {
    data: 'Data: {{data}}. Simulated hospitals: {{hospitals}}. Training rows: {{train}}. Test rows, the same for all methods: {{test}}. Base model: {{model}}.',
    skewed:
      'The hospitals’ data differ, which lowers the score of training alone, because each is tested on the rows of all.',
    perplexity: 'A lower perplexity is better. It does not show whether generated text is true.',
    intervals:
      'Brackets give 95% confidence intervals. A difference whose interval includes 0 may be chance. The intervals omit the variation between seeds.',
    fewRows:
      'There are too few test rows to rank the methods, and the 95% confidence intervals in brackets are unreliable.',
    discarded:
      'Where the validation set favoured the linear stage, a second row scores the adapter without word features.',
    unshielded: 'The unshielded row approximates the score of method 1, but has neither its protection nor its time.',
    privacy:
      'Each federated model has differential privacy with ε = {{epsilon}}. Models that hospitals train alone have none.',
    costs: 'Time is that of all parties on this computer. Traffic is that between the hospitals and the server.',
    trust:
      'The server sees each hospital’s model updates, only their totals, or hidden states from which texts can be reconstructed. An accelerator, such as a hospital’s GPU, sees the texts unless method 1 shields them.',
  },
} as const;
