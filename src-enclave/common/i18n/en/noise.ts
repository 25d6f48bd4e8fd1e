// The English messages on the accuracy that DP-SGD costs (see common/schemas/dp/noise-costs.ts).

export const noise = {
  cost: 'With {{people}} patients, expect accuracy to be about {{points}} percentage points lower than without differential privacy, as measured on similar public data.',
  costBySize:
    'Expect differential privacy to lower accuracy by about {{points}} percentage points with {{few}} patients in total, and by {{fewer}} with {{many}}, as measured on similar public data.',
  notMeasured: 'The accuracy cost of differential privacy has not been measured for this task and adapter.',
  needs:
    'At ε {{epsilon, epsilon}}, training needs about {{fewest}} patients in total. With fewer, expect the model to learn little or nothing.',
  needsPositives:
    'At ε {{epsilon, epsilon}}, training needs about {{fewest}} patients in total, and about {{positives}} with each label. The model may learn little or nothing about a rarer label.',
  described:
    'Training starts from the descriptions of these labels: {{labels}}. That helps with rare findings and uses no privacy budget.',
  undescribed:
    'Training without descriptions of the labels lowered AUROC by {{min}} to {{max}} points in benchmarks at ε 3, most for rare findings. Describing the labels is better and uses no privacy budget.',
  rounds:
    'Training in rounds lowered AUROC by up to {{max}} points in benchmarks at ε 3 with four hospitals. Synchronous training with secure aggregation needs less noise.',
  adapter:
    'Training an adapter (LoRA) lowered accuracy by {{points}} points in a benchmark at ε 8. With an encoder such as the built-in model, training only the classification head is better and faster.',
  withFlag: '{{advice}} The option is {{flag}}.',
  tooFew:
    '{{people}} patients are too few for ε {{epsilon, epsilon}}: expect the model to learn little or nothing. Training needs about {{fewest}} patients, or a larger ε.',
} as const;
