// The English texts about a further study whose hospitals differ from the earlier one's.

export const continuation = {
  made_one: 'The new study starts from the last model, and trains the remaining round without {{names, list}}.',
  made_other:
    'The new study starts from the last model, and trains the remaining {{count}} rounds without {{names, list}}.',
  noExactSums:
    'It has no linear stage and no pooled results, because subtracting them from the earlier sums could reveal a hospital’s part. Each hospital still tests the model for itself.',
  adapterOnly:
    'It takes over the adapter and its head, but no word features, keywords or threshold from the linear stage. Compare both models before you choose one.',
  noValidators: 'The validating hospitals do not take part. A separate study can validate the final model.',
  epsilon:
    'It spends ε = {{own}} again. For a patient who is in all of these studies, they together spend at most ε = {{total}} (δ = {{delta}}). A hospital refuses if its privacy budget does not cover that.',
  epsilonPartly: 'It spends ε = {{own}} again. That does not cover earlier training without differential privacy.',
  membersStop:
    'Each hospital approves the new terms. One that has confirmed the members stops once, to confirm that the study lacks {{names, list}}.',
  omitted:
    'The hospitals differ from those of the earlier study, so this study omits {{parts, list}}. Subtracting exact sums over the same patients could reveal a hospital’s part.',
  linearStage: 'the linear stage',
  results: 'the pooled results',
  countsAtRisk:
    'The hospitals differ from those of the earlier study, so each will withhold the counts that could be subtracted from earlier ones over the same patients.',
} as const;
