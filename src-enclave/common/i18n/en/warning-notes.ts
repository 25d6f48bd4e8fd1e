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
