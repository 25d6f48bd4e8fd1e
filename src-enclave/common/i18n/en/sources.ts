// The English names of the source formats and text encodings.

export const sourceKinds = {
  csv: 'Table (CSV)',
  'json-lines': 'JSON',
  parquet: 'Parquet',
  workbook: 'Workbook',
  'fhir-ndjson': 'FHIR NDJSON',
  omop: 'OMOP tables',
  'text-folder': 'Folder of documents',
  'table-folder': 'Folder of tables',
  conll: 'CoNLL',
  'webanno-tsv': 'WebAnno TSV',
  'uima-xmi': 'UIMA XMI',
  'i2b2-xml': 'i2b2/n2c2 XML',
} as const;

export const encodings = {
  'utf-8': 'UTF-8',
  'utf-8-bom': 'UTF-8 with byte order mark',
  'utf-16le': 'UTF-16 (little endian)',
  'utf-16be': 'UTF-16 (big endian)',
  'windows-1252': 'Windows-1252',
  'latin-1': 'Latin-1',
  'iso-8859-15': 'Latin-9 (ISO 8859-15)',
  macintosh: 'Mac Roman',
  ibm850: 'DOS (code page 850)',
  ibm437: 'DOS (code page 437)',
  'windows-1250': 'Windows-1250 (Central Europe)',
  'windows-1251': 'Windows-1251 (Cyrillic)',
  'windows-1253': 'Windows-1253 (Greek)',
  'windows-1254': 'Windows-1254 (Turkish)',
  gb18030: 'GB18030 (Chinese)',
  big5: 'Big5 (Chinese, traditional)',
  'shift-jis': 'Shift JIS (Japanese)',
  'euc-kr': 'EUC-KR (Korean)',
} as const;
