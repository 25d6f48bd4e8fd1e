// The German translation of ../en/json-fields.ts.

export const jsonFields = {
  valid: 'Gültiges JSON – {{scores, clauses}}.',
  field_one: 'F1 für „{{field}}“, in {{count}} Referenzantwort – {{scores, clauses}}.',
  field_other: 'F1 für „{{field}}“, in {{count}} Referenzantworten – {{scores, clauses}}.',
  missing: 'Für diese Felder gibt es kein Ergebnis, weil zu wenige Referenzantworten sie enthalten: {{fields}}.',
} as const;
