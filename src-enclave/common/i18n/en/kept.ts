// The English messages that say which model a training kept (../kept-messages.ts).

export const kept = {
  outcomes: {
    kept: 'The fine-tuned model was kept.',
    discarded: 'Fine-tuning was discarded, because it did not improve the result. The model is the linear stage.',
    'not-needed': 'Fine-tuning did not run, because there was nothing left to gain. The model is the linear stage.',
    'few-labels':
      'Fine-tuning did not run, because there are too few positives to judge it. The model is the description, corrected by the labels.',
    'not-judged':
      'Fine-tuning did not run, because there are too few positives to judge it. The model is the linear stage.',
    'not-reached': 'The model is the linear stage, which was saved before fine-tuning had a result.',
    'head-only':
      'Fine-tuning did not run, because only the classification head was to be trained. The model is the linear stage.',
    'head-steps': 'Fine-tuning did not run: only the classification head was trained.',
  },
  round: 'The model of round {{round}} was kept, based on the validation set.',
  models: { 'fine-tuned': 'Fine-tuned model', 'linear-stage': 'Linear stage', head: 'Trained head' },
  marked: '{{model}} (kept)',
  keywordSearch: 'Keyword search',
  thisModel: 'This model',
  extractor: 'Linear extractor',
  scored: 'Scored: {{model}}',
  discarded: 'Adapter alone (discarded)',
  discardedWithoutFolds: 'Adapter alone (discarded; not cross-validated)',
  eachFold: 'Model kept in each fold',
  falsePositives: 'False positives',
  title: 'Models on the same test rows',
  help: 'The linear stage fits a classifier without changing the language model. Fine-tuning also adapts the language model.',
} as const;
