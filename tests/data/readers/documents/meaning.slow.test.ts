// Files whose medicine a reader can change, through the door that an import uses.

import { join } from 'node:path';
import { expect, it } from 'vitest';

import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { zipFile } from '../../../support/zip-file.ts';
import { readAll, write } from '../reading.ts';

const healed = 'Wound healed. No fever.';
const spanish = 'La paciente Sra. Begoña Ibáñez García tiene fiebre.';

it.each([
  [
    'symbol-font-micrograms',
    ['Levothyroxine 50 µg daily; eGFR ≥ 60.', 'Fentanyl 25 µg per hour.', 'Digoxin 125 µg daily.'],
  ],
  ['raised-figures', ['Platelets 80 x 10⁹/l.', 'Growth of 10⁵ colonies.']],
  ['hidden-text', [healed, healed, 'Wound healed.\nNo fever.']],
  ['word-form-answers', ['Metastases: ☐ yes ☒ no\nMargin: involved']],
  ['word-inserted-part', ['Department of Radiology\nFracture of the left radius.']],
  [
    'text-box',
    [
      'Discharge letter\nPetra Quillfeld\nThe wound has healed.',
      'Discharge letter\nDiagnosis: pneumonia\nThe wound has healed.',
      'Seen on the ward today.\nQuillfeld was on call.',
    ],
  ],
  ['rtf-bytes', ['テスト done.', 'Ból głowy, „mild“.']],
  ['rtf-table-in-table', ['Potassium\t4\t12']],
  ['pdf-chinese', ['CT 120 kV\n患者咳嗽三天，右下肺可见片状阴影。']],
  ['pdf-form-answers', ['Findings: Opacity in the right lower lobe\nDiagnosis: Pneumonia']],
  ['cda-struck-and-cdata', ['Findings\nLesion of 5 mm, no effusion.\nPlan\nTake 20 mg.']],
  ['cda-embedded-text', ['The knee is swollen and warm after the fall; appetite good, lives alone, has never smoked.']],
  ['fhir-cda-attachment.ndjson', ['Findings\nKnee swollen\nNo fever']],
  [
    'less-than-in-a-cell.csv',
    ['Troponin <LOD, no sign of infarction.\nHome today.', 'Strength left<right, reflexes absent.\nScan asked for.'],
  ],
  ['html-letter-names.csv', [spanish, spanish, 'The patient’s TNF-α is 3 × normal.']],
])('%s', async (name, texts) => {
  const { records } = await readAll(join(import.meta.dirname, '../../../fixtures/letters', name));
  expect(records.map(({ fields }) => fields['text'])).toEqual(texts);
});

const run = (text: string, format = ''): string => `<r><rPr>${format}</rPr><t>${text}</t></r>`;
const inline = (content: string): string => `<c t="inlineStr"><is>${content}</is></c>`;
const excel = zipFile({
  'xl/workbook.xml': '<workbook><sheets><sheet name="S" r:id="a"/></sheets></workbook>',
  'xl/_rels/workbook.xml.rels': '<Relationships><Relationship Id="a" Target="worksheets/one.xml"/></Relationships>',
  'xl/sharedStrings.xml': `<sst><si>${run('10')}${run('9', '<vertAlign val="superscript"/>')}${run('/l, 5 ', '<strike val="0"/>')}${run('m', '<rFont val="Symbol"/>')}${run('g')}</si></sst>`,
  'xl/worksheets/one.xml':
    `<worksheet><sheetData><row>${inline('<t>id</t>')}${inline('<t>text</t>')}</row><row><c><v>1</v></c><c t="s"><v>0</v></c></row>` +
    `<row><c><v>2</v></c>${inline(run('&lt;b ') + run('40', '<strike/>') + run('20 mg'))}</row></sheetData></worksheet>`,
});

const styles = {
  up: 'style:text-position="super 58%"',
  greek: 'style:font-name="Symbol"',
  struck: 'style:text-line-through-style="solid"',
};
const span = (style: keyof typeof styles, text: string): string =>
  `<text:span text:style-name="${style}">${text}</text:span>`;
const row = (...cells: readonly string[]): string =>
  `<table:table-row>${cells.map((cell) => `<table:table-cell><text:p>${cell}</text:p></table:table-cell>`).join('')}</table:table-row>`;
const calc = zipFile({
  mimetype: 'application/vnd.oasis.opendocument.spreadsheet',
  'content.xml':
    `<office:document-content>${Object.entries(styles)
      .map(([name, said]) => `<style:style style:name="${name}"><style:text-properties ${said}/></style:style>`)
      .join('')}` +
    `<table:table table:name="S">${row('id', 'text')}${row('1', `10${span('up', '9')}/l, 5 ${span('greek', 'm')}g`)}` +
    `${row('2', `&lt;b ${span('struck', '40')}20 mg`)}</table:table></office:document-content>`,
});

it.each([
  ['notes.xlsx', excel],
  ['notes.ods', calc],
])('formatted words within the cells of %s', async (name, content) => {
  const { records, summary } = await readAll(write(temporaryFolder(), name, content));
  expect(records.map(({ fields }) => fields['text'])).toEqual(['10⁹/l, 5 µg', '<b 20 mg']);
  expect(summary.notes).toContainEqual(expect.objectContaining({ code: 'hidden-text', args: { count: 1 } }));
});
