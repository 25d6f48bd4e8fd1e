// What the noise of DP-SGD costs (protocol/dp/noise-costs.ts).

export const noise = {
  cost: 'With {{people}} people, expect about {{points}} points less accuracy than without noise, as on public data of this kind.',
  costBySize:
    'Expect about {{points}} points less accuracy than without noise with {{few}} people in all, and {{fewer}} points with {{many}}, as on public data of this kind.',
  notMeasured: 'What such noise costs has not been measured for this task and adapter.',
  needs:
    'At ε {{epsilon, epsilon}} it needs about {{fewest}} people in all. With fewer, expect it to learn little or nothing.',
  tooFew:
    '{{people}} people are too few for ε {{epsilon, epsilon}}: expect it to learn little or nothing. It needs about {{fewest}}, or a larger ε.',
};
