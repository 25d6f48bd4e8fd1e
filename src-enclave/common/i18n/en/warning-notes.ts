// The English texts of warnings with their arguments. `remarks` in findings.ts has the general text for the code of each warning.

export const warningNotes = {
  'rounds-shortened': 'This computer is slower than expected, so the run has {{rounds}} rounds instead of {{planned}}.',
  'text-truncated': '$t(remarks.text-truncated) Increase $t(controls.maxTokens) to keep more of each text.',
  'text-truncated-at-limit':
    '$t(remarks.text-truncated) Shorten or remove these rows, or choose a model with a longer context.',
  'linear-sample':
    'The linear extractor uses a sample of {{sample}} of the {{all}} texts, because more would not fit into memory.',
  'contribution-stands-out':
    'In round {{round}}, the update from {{hospital}} was an outlier. Check that hospital’s data and labels.',
  'labels-swapped': '$t(remarks.labels-swapped) Affected labels: {{labels}}.',
  'english-encoder-facts':
    'Training texts are in {{languages, languages}}, but {{model}} has learned only English. For cancer in Spanish case reports, the built-in encoder reached an AUROC of 87.7%, and a multilingual one 92.4%. With word features, which only classifiers without differential privacy have, both reached 97.5%.',
  'english-encoder':
    '$t(notes.english-encoder-facts) To compare, add {{name}} and train again with it as the base model.',
  'english-encoder_terminal':
    '$t(notes.english-encoder-facts) To compare, run “cloister model add {{repo}}”, and train again with --model {{name}}.',
  'english-encoder-in-study':
    '$t(notes.english-encoder-facts) The study’s terms fix the base model, so you can suggest {{name}} to the study office. This check sends nothing.',
  'other-language':
    'Texts in another language than the training texts ({{languages, languages}}): {{texts}} of {{all}}. They are included in the results.',
  'pad-book-small':
    'The pad book has {{left, bytes}} left, but this study may need {{needed, bytes}}. Ask the study office for another one in time.',
  'pad-book-declines':
    'The pad book has {{left, bytes}} left, but this study may need {{needed, bytes}}. This hospital therefore declines the linear stage, and the whole study may be much less accurate. Tell the study office.',
  'sum-linear-members': '$t(failures.sumOtherMembers) $t(failures.sumLinear) $t(failures.sumMembersRemedy)',
  'sum-linear-rows': '$t(failures.sumOtherRows) $t(failures.sumLinear) $t(failures.sumRowsRemedy)',
  'sum-counts-members': '$t(failures.sumOtherMembers) $t(failures.sumCounts) $t(failures.sumMembersRemedy)',
  'sum-counts-rows': '$t(failures.sumOtherRows) $t(failures.sumCounts) $t(failures.sumRowsRemedy)',
  'sum-halved-members': '$t(failures.sumOtherMembers) $t(failures.sumHalved)',
  'sum-halved-rows': '$t(failures.sumOtherRows) $t(failures.sumHalved)',
  'sum-sampled-members': '$t(failures.sumOtherMembers) $t(failures.sumSampled)',
  'sum-sampled-rows': '$t(failures.sumOtherRows) $t(failures.sumSampled)',
} as const;
