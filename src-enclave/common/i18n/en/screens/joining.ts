// The English texts of the card that compares a study's federated model with local-only training.

export const joining = {
  changePad: 'Change data or pad book…',
  padWanted: 'This hospital is waiting for a pad book.',
  padLack: {
    missing: 'The server does not have its side of this book yet. Ask the study office to deliver it to the operator.',
    empty:
      'Its books are used up. Ask the study office for a book of {{size}} MB, and open the invitation in the new folder.',
    small:
      'Its book is too small for the study’s first stage. Ask the study office for a book of {{size}} MB, and open the invitation in the new folder.',
  },
  signAndJoin: 'Sign and join',
  permits: 'I am authorised to permit this dataset’s use under the terms of “{{title}}”, and can withdraw at any time.',
  isPublic: 'This dataset contains only public or made-up data.',
  isPublicHelp: 'For patient data, ask the study office for a real study.',
  blockedPublic: 'Confirm that the data is public or made up.',
  title: 'Benefit of joining the study',
  help: 'all hospitals versus this hospital only, on the same test set',
  what: 'See what this hospital would achieve without the study. This computer trains the same model on only your {{rows}} rows, then evaluates both models on the same {{test}} test rows.',
  stays: 'No data is sent, and the comparison model is deleted afterwards. Training may take as long as the study did.',
  few: '{{test}} test rows are too few to detect small differences.',
  kept: 'This comparison is not available, because the study’s model stays on the server and cannot be evaluated on this computer.',
  noNoise: 'The model for this hospital only is trained without differential privacy, because it is not shared.',
  button: 'Compare with this hospital only',
  again: 'Compare again',
  preparing: 'Loading the data and the model for the comparison',
  training: 'Training on this hospital’s data only',
  testing: 'Evaluating both models on the test set',
  step: 'step {{step}} of {{steps}}',
  together: 'All hospitals',
  alone: 'This hospital only',
  difference: 'Difference',
  auroc: '{{difference}} (95% CI {{between}})',
  points: '{{difference}} percentage points (95% CI {{between}})',
  measured: '{{share}}: {{right}} rows correct (95% CI {{interval}})',
} as const;
