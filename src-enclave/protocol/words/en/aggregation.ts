// The English descriptions of the aggregation rules (see protocol/wire/aggregation-clauses.ts).

export const aggregation = {
  steps:
    'one optimiser in the server’s enclave takes the mean of all gradients (FedSGD); every hospital gets the new values',
  rules: {
    mean: 'weighted average of the adapters (FedAvg)',
    'lora-product': 'weighted average of what the adapters do, brought back to their rank',
    median: 'median of each value',
    'trimmed-mean': 'average of each value without the {{hostile}} largest and smallest',
    krum: 'the adapter that is most like the others (Krum)',
    'multi-krum': 'weighted average of the adapters that are most like the others (Multi-Krum)',
    bulyan: 'the values nearest to the median, of adapters that are like each other (Bulyan)',
  },
  server: {
    fedavgm: 'from it a server optimiser takes its step (FedAvgM)',
    fedadagrad: 'from it a server optimiser takes its step (FedAdagrad)',
    fedyogi: 'from it a server optimiser takes its step (FedYogi)',
    fedadam: 'from it a server optimiser takes its step (FedAdam)',
  },
  clip: 'what moves it more than {{times}} times as far as usual is cut back or does not count, and the office is told whose it was',
  ownClip: 'a hospital that moved it more than {{times}} times as far as usual cuts its own part back',
  secure: 'the server learns the sum of what hospitals have, and no part of it (secure aggregation)',
  clipSteps:
    'gradients that are far larger than those of the others count less or not at all, and the office is told whose they were',
  mostRows: 'a hospital counts for {{rows}} rows at most',
  proximal: 'hospitals are held near the shared adapter while they train (FedProx)',
  factors: {
    b: 'hospitals train one of LoRA’s two factors (FFA-LoRA)',
    'in-turn': 'hospitals train LoRA’s two factors in turn (RoLoRA)',
  },
  adjusted: 'losses are adjusted by how common each label is at a hospital and at all',
};
