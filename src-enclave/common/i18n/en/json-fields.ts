// The English messages about a study's pooled results for the fields of JSON responses (../field-messages.ts).

export const jsonFields = {
  valid: 'Valid JSON – {{scores, clauses}}.',
  field_one: 'F1 of “{{field}}”, in {{count}} reference response – {{scores, clauses}}.',
  field_other: 'F1 of “{{field}}”, in {{count}} reference responses – {{scores, clauses}}.',
  missing: 'These fields have no result, because too few reference responses contain them: {{fields}}.',
} as const;
