// The English sentences about the limits that a hospital enforces on the server's requests (see common/schemas/study/schedule-sentences.ts).

export const schedule = {
  maxima: 'your computer stops the study if the server asks out of order or for more than this: {{maxima}}',
  linearSums: '{{linearSums}} sums in the linear stage',
  headGradients: '{{steps}} gradients of the head',
  gradients: '{{gradients}} gradients, one for each step',
  gradientsByRows:
    '{{gradients}} gradients, one for each step, or {{gradientsPerThousandRows}} for every 1,000 training rows in the study if that is more',
  adapters: 'one adapter in each round',
  validationSums: '{{validationSums}} sums over your validation set after each round',
  validationMetrics: 'the validation metrics of one model in each round',
  testResults: 'the test results of one model',
  assumedRows: 'If your computer is not sent another hospital’s row count, it assumes {{rows}} rows',
  repeats:
    'A step or stage may be repeated {{repeats}} times if the hospitals or their rows change, and a restarted server may go back {{rollbacks}} times. An identical request gets the same values, up to {{duplicates}} times on one connection',
  rest: 'The server has no influence on anything else that you send',
  constant: 'the server has no influence on what you send, so it learns nothing by asking again',
  secretRows: 'Your computer selects each step’s rows with a secret that never leaves it',
  minRows:
    'each step uses at least {{rows}} rows in total, and at least {{others}} outside any one hospital (fewer if the contributing hospitals have fewer than {{all}} rows, or fewer than {{rest}} outside the largest); planned epochs: {{passes}}',
  meanRows:
    'each step uses about {{rows}} rows in total, and as few as 2 outside the largest hospital; planned epochs: {{passes}}',
} as const;
