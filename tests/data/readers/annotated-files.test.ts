// WebAnno TSV, UIMA XMI and i2b2 XML: their layers, what is left out, and what is refused.

import { describe, expect, it } from 'vitest';
import { inspectSource } from '../../../src-enclave/data/readers/inspect-source.ts';
import { fieldsIn } from './reading.ts';
import { sourceOf, spanRows } from './span-rows.ts';

const tsv = (layers: readonly string[], ...body: readonly string[]): string =>
  ['#FORMAT=WebAnno TSV 3.3', ...layers, '', '', ...body.map((line) => line.replaceAll(' ~ ', '\t')), ''].join('\n');
const fluAs = (label: string): string => tsv(['#T_SP=custom.Span|label'], '#Text=Flu', `1-1 ~ 0-3 ~ Flu ~ ${label}`);

describe('WebAnno TSV', () => {
  const layered = tsv(
    [
      '#T_SP=de.tudarmstadt.ukp.dkpro.core.api.lexmorph.type.pos.POS|PosValue',
      '#T_SP=webanno.custom.Finding|label|negated',
      '#T_SP=webanno.custom.Drug|',
      '#T_RL=webanno.custom.Treats|BT_webanno.custom.Drug',
    ],
    '#Text=🫁 cancer',
    '#Text=iron ?',
    '1-1 ~ 10-12 ~ 🫁 ~ NN ~ Lung\\_disease[1] ~ true[1] ~ _ ~ _',
    '1-2 ~ 13-19 ~ cancer ~ NN ~ Lung\\_disease[1] ~ true[1] ~ _ ~ _',
    '1-3 ~ 20-24 ~ iron ~ NN ~ _ ~ _ ~ * ~ 1-1[1_0]',
    '1-4 ~ 25-26 ~ ? ~ _ ~ * ~ * ~ _ ~ _',
  );

  it('combines the entity layers and counts everything else', async () => {
    expect(await spanRows(sourceOf({ 'a.tsv': layered }))).toEqual({
      rows: ['[🫁 cancer](Lung_disease)\n[iron](Drug) ?'],
      notes: {
        'annotations-left-out': 1,
        'other-layers': 3,
        'features-left-out': 1,
        'spans-unlabelled': 1,
        'span-columns': { layers: 'Finding.label, Drug', columns: 'Finding.label, Finding.negated, Drug' },
      },
    });
  });

  it('reads a single layer or feature if its column is chosen', async () => {
    const path = sourceOf({ 'a.tsv': layered });
    expect((await spanRows(path, 'text', 'Drug')).rows).toEqual(['🫁 cancer\n[iron](Drug) ?']);
    expect((await spanRows(path, 'text', 'Finding.negated')).rows).toEqual(['[🫁 cancer](true)\niron ?']);
  });

  it('says that a feature with an unusual name gave the labels', async () => {
    const path = sourceOf({ 'a.tsv': tsv(['#T_SP=custom.Drug|route'], '#Text=Iron', '1-1 ~ 0-4 ~ Iron ~ oral') });
    expect((await spanRows(path)).notes).toEqual({
      'span-columns': { layers: 'Drug.route', columns: 'Drug, Drug.route' },
    });
  });

  it('joins sentences that share a span', async () => {
    const body = ['#Text=St.', '1-1 ~ 0-3 ~ St. ~ Place[1]', '', '#Text=Mary', '2-1 ~ 4-8 ~ Mary ~ Place[1]'];
    const { rows } = await spanRows(sourceOf({ 'a.tsv': tsv(['#T_SP=custom.Span|label'], ...body) }));
    expect(rows).toEqual(['[St. Mary](Place)']);
  });

  it('prefers the curated file of an INCEpTION project, and leaves out disputed and unannotated texts', async () => {
    const as = (word: string, label: string): string => fluAs(label).replaceAll('Flu', word);
    const path = sourceOf({
      'annotation/a.txt/ann.tsv': fluAs('Drug'),
      'curation/a.txt/CURATION_USER.tsv': fluAs('Disease'),
      'annotation/b.txt/ann.tsv': as('HIV', 'Disease'),
      'annotation/b.txt/bob.tsv': as('HIV', 'Drug'),
      'annotation/c.txt/INITIAL_CAS.tsv': as('DVT', '_'),
      'annotation/d.txt/ann.tsv': as('CKD', 'Disease'),
      'annotation/d.txt/bob.tsv': as('CKD', 'Disease'),
    });
    expect(await spanRows(path)).toEqual({
      rows: ['[CKD](Disease)', '[Flu](Disease)'],
      notes: { 'annotators-curated': 1, 'annotators-differ': 1, 'annotators-agree': 1, 'not-accepted': 1 },
    });
  });
});

const xmi = (...elements: readonly string[]): string =>
  '<?xml version="1.0"?><xmi:XMI xmlns:xmi="http://www.omg.org/XMI" xmlns:cas="http:///uima/cas.ecore" ' +
  'xmlns:seg="http:///de/tudarmstadt/ukp/dkpro/core/api/segmentation/type.ecore" ' +
  `xmlns:ner="http:///de/tudarmstadt/ukp/dkpro/core/api/ner/type.ecore">${elements.join('')}</xmi:XMI>`;
const sofa = '<cas:Sofa xmi:id="1" sofaID="_InitialView" sofaString="&#129729; &amp;&#13;&#10;flu"/>';
const entity = (id: number, begin: number, end: number): string =>
  `<ner:NamedEntity xmi:id="${id}" sofa="1" begin="${begin}" end="${end}" value="Disease"/>`;

it('reads the annotations that the view of an XMI file lists, in UTF-16 units', async () => {
  const token = '<seg:Token xmi:id="4" sofa="1" begin="0" end="2"/>';
  const path = sourceOf({
    'a.xmi': xmi(entity(2, 6, 9), entity(3, 0, 2), token, sofa, '<cas:View sofa="1" members="2 4"/>'),
    'TypeSystem.xml': '<typeSystemDescription xmlns="http://uima.apache.org/resourceSpecifier"/>',
  });
  expect(await spanRows(path)).toEqual({ rows: ['🫁 &\r\n[flu](Disease)'], notes: { 'annotations-left-out': 1 } });
  expect(await inspectSource(path)).toMatchObject({ kind: 'uima-xmi', rowsEstimate: 1 });
});

const i2b2 = (text: string, tags: string): string =>
  `<root>\n<TEXT><![CDATA[${text}]]></TEXT>\n<TAGS>${tags}</TAGS></root>`;

describe('i2b2 XML', () => {
  it('reads nested and discontinuous tags, with CR LF counted as one character', async () => {
    const tags =
      '<CAD id="DOC0"><CAD id="C0" start="4" end="10" text="angina" time="before DCT"/></CAD>' +
      '<SITE id="S0" spans="11~15,26~29" text="left ... arm"/>';
    const { rows, notes } = await spanRows(sourceOf({ 'a.xml': i2b2('Has\r\nangina left and right arm', tags) }));
    expect(rows).toEqual(['Has\r\n[angina](CAD) [left](SITE) and right [arm](SITE)']);
    expect(notes).toMatchObject({ 'spans-in-parts': 1, 'annotations-left-out': 1, 'features-left-out': 1 });
  });

  it('gives a column for each criterion of the cohort selection task', async () => {
    const path = sourceOf({ 'a.xml': i2b2('Well.', '<ABDOMINAL met="not met" /><ENGLISH met="met" />') });
    expect(await fieldsIn(path)).toMatchObject([{ text: 'Well.', ABDOMINAL: 'not met', ENGLISH: 'met' }]);
  });
});

it.each([
  ['a.tsv', fluAs('Disease').replace('0-3', '0-2'), /line 6: the token does not match the text/],
  ['a.tsv', fluAs('Disease\tDrug'), /does not have the columns that the header declares/],
  ['a.tsv', ' # webanno.custom.Span | label\n#id=1\n1-1\tFlu\tB-Disease\n', /version of WebAnno TSV/],
  ['a.json', '{"%TYPES": {}, "%FEATURE_STRUCTURES": []}', /is UIMA CAS JSON/],
  ['a.xmi', xmi(entity(2, 6, 90), sofa), /offsets lie outside its text/],
  ['a.xmi', xmi(entity(2, 6, 9)), /does not contain exactly one main text/],
  ['a.xml', i2b2('Has flu', '<P start="0" end="3" text="flu" TYPE="D"/>'), /quotes words that do not match/],
  ['a.xml', '<root><TEXT>Dr. <PHI TYPE="DOCTOR">Ash</PHI></TEXT></root>', /has tags inside its text/],
])('refuses %s by name (%#)', async (name, content, message) => {
  await expect(spanRows(sourceOf({ [name]: content }))).rejects.toMatchObject({
    code: 'data-invalid',
    message: expect.stringMatching(message),
  });
});
