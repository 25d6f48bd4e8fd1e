export const sourceKinds = {
  csv: 'Tabelle (CSV)',
  'json-lines': 'JSON',
  parquet: 'Parquet',
  workbook: 'Arbeitsmappe',
  'fhir-ndjson': 'FHIR NDJSON',
  omop: 'OMOP-Tabellen',
  'text-folder': 'Ordner mit Briefen',
  'table-folder': 'Ordner mit Tabellen',
  conll: 'CoNLL',
};
