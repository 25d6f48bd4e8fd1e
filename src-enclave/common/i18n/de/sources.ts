// German names of source file formats and text encodings.

import { encodings as english } from '../en/sources.ts';

export const sourceKinds = {
  csv: 'Tabelle (CSV)',
  'json-lines': 'JSON',
  parquet: 'Parquet',
  workbook: 'Arbeitsmappe',
  'fhir-ndjson': 'FHIR NDJSON',
  omop: 'OMOP-Tabellen',
  'text-folder': 'Ordner mit Dokumenten',
  'table-folder': 'Ordner mit Tabellen',
  conll: 'CoNLL',
  'webanno-tsv': 'WebAnno TSV',
  'uima-xmi': 'UIMA XMI',
  'i2b2-xml': 'i2b2/n2c2-XML',
};

export const encodings = {
  ...english,
  'utf-8-bom': 'UTF-8 mit BOM',
  ibm850: 'DOS (Codepage 850)',
  ibm437: 'DOS (Codepage 437)',
  'windows-1250': 'Windows-1250 (Mitteleuropa)',
  'windows-1251': 'Windows-1251 (Kyrillisch)',
  'windows-1253': 'Windows-1253 (Griechisch)',
  'windows-1254': 'Windows-1254 (Türkisch)',
  gb18030: 'GB18030 (Chinesisch)',
  big5: 'Big5 (Chinesisch, traditionell)',
  'shift-jis': 'Shift JIS (Japanisch)',
  'euc-kr': 'EUC-KR (Koreanisch)',
};
