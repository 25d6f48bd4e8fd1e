import { expect, it } from 'vitest';
import { suggestAnswers } from '../../../src-enclave/data/import/suggest.ts';
import type { SourceFacts } from '../../../src-enclave/common/schemas/datasets/import-facts.ts';

const column = (name: string, type: 'text' | 'date', distinct: number, averageCharacters: number) => ({
  name,
  type,
  distinct,
  averageCharacters,
  filled: 400,
  identifier: null,
});

const source: Omit<SourceFacts, 'columns'> = {
  fileName: 'letters.csv',
  kind: 'csv',
  encoding: 'utf-8',
  delimiter: ',',
  hasHeader: true,
  sizeBytes: 1,
  sheets: [],
  hasAlikeSheets: false,
  rowsEstimate: 400,
  rowsSampled: 400,
  confidence: 'high',
  notes: [],
};

it.each(['Geburtsdatum', 'date_of_birth', 'DOB', 'GebDat', 'Geb.-Datum'])(
  'suggests the date of the letter as the date column, not %s',
  (birth) => {
    const columns = [
      column(birth, 'date', 390, 10),
      column('Entlassdatum', 'date', 300, 10),
      column('Brieftext', 'text', 400, 200),
      column('Abteilung', 'text', 3, 10),
    ];
    expect(suggestAnswers({ ...source, columns }, 'letters.csv').fields?.columns).toEqual({
      Entlassdatum: 'date',
      Brieftext: 'text',
      Abteilung: 'group',
    });
  },
);

it('does not suggest a column of file names as the label, even with few rows', () => {
  const columns = [column('file', 'text', 19, 11), column('text', 'text', 19, 200)].map((each) => ({
    ...each,
    filled: 19,
  }));
  expect(suggestAnswers({ ...source, columns, rowsSampled: 19 }, 'letters').fields?.columns).toEqual({ text: 'text' });
});

it('suggests a learnable column as the label, not a patient’s name, in several languages', () => {
  const columnsOf = (...columns: SourceFacts['columns']) =>
    suggestAnswers({ ...source, columns }, 'letters.csv').fields?.columns;
  const few = (name: string) => column(name, 'text', 4, 8);
  const text = column('Verlauf', 'text', 400, 200);
  expect(columnsOf(few('Nachname'), few('Geschl.'), few('Station'), text, few('Hauptdiagnose (ICD)'))).toEqual({
    Verlauf: 'text',
    'Hauptdiagnose (ICD)': 'answer',
    'Geschl.': 'group',
  });
  expect(columnsOf(column('Frage', 'text', 400, 80), column('Antwort', 'text', 399, 200))).toEqual({
    Frage: 'text',
    Antwort: 'answer',
  });
  expect(columnsOf(few('Rok'), few('Oddział'), text)).toEqual({ Verlauf: 'text', Oddział: 'group' });
  expect(columnsOf(few('patient.sex'), few('report.type'), column('report.text', 'text', 400, 200))).toEqual({
    'report.text': 'text',
    'patient.sex': 'group',
  });
});

const labelAmong = (...names: string[]): string | undefined => {
  const columns = [...names.map((name) => column(name, 'text', 3, 8)), column('letter', 'text', 400, 200)];
  const uses = suggestAnswers({ ...source, columns }, 'letters.csv').fields?.columns ?? {};
  return names.find((name) => uses[name] === 'answer');
};

const unrelated = [
  ...'ward sex date id hospital specialty folder type note_title status smoker author'.split(' '),
  ...'diagnosis_date diagnosis_by icd_version label_date Altersklasse Diagnosejahr encounter.class'.split(' '),
];

it.each(unrelated)('does not suggest %s as the label, even if no other column could be one', (name) => {
  expect(labelAmong(name)).toBeUndefined();
});

it.each(['label', 'Gold label', 'condition_label', 'outcome', 'Diagnose', 'icd10'])(
  'suggests %s as the label because of its name',
  (name) => {
    expect(labelAmong(...unrelated, name)).toBe(name);
  },
);

it('tells the patient ID from the record ID, and never suggests keeping the patient ID', () => {
  const fieldsOf = (...ids: string[]) => {
    const columns = [...ids.map((name) => column(name, 'text', 400, 6)), column('letter', 'text', 400, 200)];
    return suggestAnswers({ ...source, columns }, 'letters.csv').fields;
  };
  const columns = { patient_id: 'person', letter: 'text' };
  expect(fieldsOf('record_id', 'patient_id')).toEqual({ columns, recordId: 'record_id' });
  expect(fieldsOf('patient_id')).toEqual({ columns });
});
