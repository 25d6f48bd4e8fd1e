// The kinds of files that rows are read from.

export const sourceKinds = {
  csv: 'Table (CSV)',
  'json-lines': 'JSON',
  parquet: 'Parquet',
  workbook: 'Workbook',
  'fhir-ndjson': 'FHIR NDJSON',
  omop: 'OMOP tables',
  'text-folder': 'Folder of letters',
  'table-folder': 'Folder of tables',
  conll: 'CoNLL',
} as const;
