// The English sentences about test rows that overlap with the training set (see ../leakage-messages.ts).

export const leakage = {
  found_one:
    'This result may be too optimistic: {{count}} of {{all}} test rows overlaps with the training set{{kinds}}.',
  found_other:
    'This result may be too optimistic: {{count}} of {{all}} test rows overlap with the training set{{kinds}}.',
  samePatient: 'same patient: {{rows}}',
  sameColumn: 'same “{{column}}”: {{rows}}',
  duplicates: 'same text: {{rows}}',
  nearDuplicates: 'nearly the same text: {{rows}}',
  without_one: 'On the only other row, the result is {{score}}.',
  without_other: 'On the other {{count}} rows, the result is {{score}}.',
  noRows: 'No test row is left for an independent result.',
  noPositives: 'The other rows have no positive case, so they give no independent result.',
  wholeForms: '{{score}} of whole forms right',
  perplexity: 'a perplexity of {{score}}',
  suppressed:
    'This result may be too optimistic, because the test set shares patients or texts with the training set. The figures are suppressed, because they include a small count.',
} as const;
