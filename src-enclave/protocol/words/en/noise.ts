// The English messages on the accuracy that DP-SGD costs (see protocol/dp/noise-costs.ts).

export const noise = {
  cost: 'With {{people}} people, expect about {{points}} points less accuracy than without differential privacy, as measured on similar public data.',
  costBySize:
    'Expect about {{points}} points less accuracy than without differential privacy with {{few}} people in all, and {{fewer}} points with {{many}}, as measured on similar public data.',
  notMeasured: 'The accuracy cost of differential privacy has not been measured for this task and adapter.',
  needs:
    'At ε {{epsilon, epsilon}} training needs about {{fewest}} people in all. With fewer, expect the model to learn little or nothing.',
  needsPositives:
    'At ε {{epsilon, epsilon}} training needs about {{fewest}} people in all, and about {{positives}} people with each label. The model may learn little or nothing about a rarer label.',
  described:
    'Training starts from the descriptions of these labels, which helps with rare findings and costs no privacy: {{labels}}.',
  undescribed:
    'Training does not start from descriptions of the labels. The study office can add them (--meanings) to help with rare findings.',
  tooFew:
    '{{people}} people are too few for ε {{epsilon, epsilon}}: expect the model to learn little or nothing. It needs about {{fewest}}, or a larger ε.',
};
