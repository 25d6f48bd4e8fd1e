// The English descriptions of the aggregation rules (see common/wire/aggregation-clauses.ts).

export const aggregation = {
  steps: 'one optimiser on the server averages all gradients (FedSGD); every hospital receives the updated weights',
  rules: {
    mean: 'weighted average of the adapters (FedAvg)',
    'lora-product': 'weighted average of the adapters’ weight changes, reduced to the original rank',
    median: 'coordinate-wise median of the adapters',
    'trimmed-mean':
      'coordinate-wise mean of the adapters without the {{hostile}} largest and smallest values (trimmed mean)',
    krum: 'the adapter that is most like the others (Krum)',
    'multi-krum': 'weighted average of the adapters that are most like the others (Multi-Krum)',
    bulyan: 'average of the values nearest to the median, among the most similar adapters (Bulyan)',
  },
  server: {
    fedavgm: 'a server optimiser applies the result (FedAvgM)',
    fedadagrad: 'a server optimiser applies the result (FedAdagrad)',
    fedyogi: 'a server optimiser applies the result (FedYogi)',
    fedadam: 'a server optimiser applies the result (FedAdam)',
  },
  clip: 'an update more than {{times}} times the usual size is clipped or ignored, and the study office learns which hospital sent it',
  ownClip: 'each hospital clips its own update if it is more than {{times}} times the usual size',
  secure: 'the server sees only the total of the hospitals’ updates (secure aggregation)',
  clipSteps:
    'gradients that are far larger than the others are clipped or ignored, and the study office learns which hospital sent them',
  mostRows: 'a hospital’s weight in the average is capped at {{rows}} rows',
  proximal: 'a penalty keeps each hospital’s adapter close to the shared adapter during training (FedProx)',
  factors: {
    b: 'hospitals train one of LoRA’s two factors (FFA-LoRA)',
    'in-turn': 'hospitals train LoRA’s two factors in turn (RoLoRA)',
  },
  adjusted: 'losses are adjusted for how common each label is at each hospital and overall',
} as const;
