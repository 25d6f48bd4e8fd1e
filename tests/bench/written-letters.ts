// Made-up letters in flat OpenDocument, each with something that changes the meaning, for LibreOffice to save in every format.

type WrittenLetter = {
  readonly body: string;
  /** What the page says, white space aside. */
  readonly says: readonly string[];
  readonly saysNot?: readonly string[];
  /** Formats into which LibreOffice does not write it. */
  readonly lostIn?: readonly string[];
};

const p = (text: string): string => `<text:p>${text}</text:p>`;
const span = (style: string, text: string): string => `<text:span text:style-name="${style}">${text}</text:span>`;
const cell = (content: string): string => `<table:table-cell>${content}</table:table-cell>`;
const table = (...rows: readonly (readonly string[])[]): string =>
  `<table:table><table:table-column table:number-columns-repeated="${rows[0]?.length}"/>` +
  `${rows.map((row) => `<table:table-row>${row.map(cell).join('')}</table:table-row>`).join('')}</table:table>`;
const box = (isChecked: boolean): string =>
  `<field:fieldmark text:name="b${isChecked}" field:type="vnd.oasis.opendocument.field.FORMCHECKBOX">` +
  `<field:param field:name="Checkbox_Checked" field:value="${isChecked}"/></field:fieldmark>`;
const items = (...texts: readonly string[]): string =>
  texts.map((text) => `<text:list-item>${p(text)}</text:list-item>`).join('');
const change =
  '<office:change-info><dc:creator>A</dc:creator><dc:date>2024-03-05T10:00:00</dc:date></office:change-info>';
const course =
  'The knee is swollen and warm after the fall; appetite good, lives alone, has never smoked. Reflexes are difficult to find.';

export const writtenLetters: Readonly<Record<string, WrittenLetter>> = {
  plain: {
    body: Array.from(
      { length: 14 },
      (_, day) =>
        `<text:p text:style-name="justified">Day ${day}: ${span('bold', 'Seen.')} ${course} ${course}</text:p>`,
    ).join(''),
    says: [`Day 0: Seen. ${course}`, `Day 13: Seen. ${course}`],
  },
  languages: {
    body:
      p('Größe 3 cm, „mild“. Ból głowy. Begoña Ibáñez. Боль в колене. Πυρετός.') +
      p('Troponin &lt;LOD, A&amp;E, 5 µg ≥ 2 ± 1.'),
    says: [
      'Größe 3 cm, „mild“. Ból głowy. Begoña Ibáñez. Боль в колене. Πυρετός.',
      'Troponin <LOD, A&E, 5 µg ≥ 2 ± 1.',
    ],
  },
  'right-to-left': { body: '<text:p text:style-name="hebrew">כאב בברך 25 ימים</text:p>', says: ['כאב בברך 25 ימים'] },
  symbols: {
    body: p(
      `Digoxin 125 ${span('symbol', 'm')}g, TNF-${span('symbol', 'a')}, eGFR ${span('symbol', '\uF0B3')} 60, 5 ${span('symbol', '\uF06D')}mol.`,
    ),
    says: ['Digoxin 125 µg, TNF-α, eGFR ≥ 60, 5 µmol.'],
  },
  wingdings: {
    body: p(
      `Fever ${span('wingdings', '\uF0A8')} yes ${span('wingdings', '\uF0FD')} no, CRP ${span('wingdings', '\uF0E1')}`,
    ),
    says: ['Fever ☐ yes ☒ no, CRP ↑'],
  },
  raised: {
    body: p(
      `Platelets 80 x 10${span('up', '9')}/l, 10${span('up', '-3')} m${span('Exponent', '2')}, pCO${span('down', '2')} 40 on the 2${span('up', 'nd')} day.`,
    ),
    says: ['Platelets 80 x 10⁹/l, 10⁻³ m², pCO₂ 40 on the 2nd day.'],
  },
  struck: { body: p(`Take ${span('struck', '40')}20 mg ${span('underlined', 'daily')}.`), says: ['Take 20 mg daily.'] },
  tracked: {
    body:
      `<text:tracked-changes><text:changed-region text:id="c1"><text:deletion>${change}${p('40')}</text:deletion></text:changed-region></text:tracked-changes>` +
      p('Take <text:change text:change-id="c1"/>20 mg.'),
    says: ['Take 20 mg.'],
    lostIn: ['html'],
  },
  hidden: {
    body: p(
      `Wound healed. ${span('hidden', 'Name the ward. ')}No fever.<office:annotation>${p('Ask Petra.')}</office:annotation>`,
    ),
    says: ['Wound healed. No fever.'],
    saysNot: ['ward', 'Petra'],
  },
  tables: {
    body:
      p('Laboratory') +
      table([p('Sodium'), p('140'), p('3')], [p('Blood'), table([p('K'), p('4'), p('12')]), p('low')]),
    says: ['Sodium 140 3', 'K 4 12'],
  },
  boxes: {
    body:
      p(
        `Discharge letter<draw:frame text:anchor-type="paragraph" svg:y="2cm" svg:width="6cm"><draw:text-box fo:min-height="1cm">${p('Petra Quillfeld')}</draw:text-box></draw:frame>`,
      ) + p('The wound has healed.'),
    says: ['Discharge letter', 'Petra Quillfeld', 'The wound has healed.'],
    saysNot: ['letterPetra'],
  },
  footnotes: {
    body: p(
      `Dose 20<text:note text:note-class="footnote"><text:note-citation>1</text:note-citation><text:note-body>${p('Quillfeld was on call.')}</text:note-body></text:note> today.`,
    ),
    says: ['Dose 20', 'Quillfeld was on call.'],
    saysNot: ['201', '20Quillfeld'],
  },
  forms: {
    body:
      p(`Metastases: ${box(false)}<text:s/>yes ${box(true)}<text:s/>no`) +
      p(
        'Margin: <field:fieldmark text:name="m" field:type="vnd.oasis.opendocument.field.FORMDROPDOWN"><field:param field:name="Dropdown_ListEntry" field:value="clear"/>' +
          '<field:param field:name="Dropdown_ListEntry" field:value="involved"/><field:param field:name="Dropdown_Selected" field:value="1"/></field:fieldmark>',
      ),
    says: ['Metastases: ☐ yes ☒ no', 'Margin: involved'],
    saysNot: ['clear'],
    lostIn: ['rtf', 'html'],
  },
  lists: {
    body: `<text:list text:style-name="numbers">${items('Pneumonia', 'Diabetes')}</text:list>${p('See 2.')}`,
    says: ['1. Pneumonia 2. Diabetes See 2.'],
  },
};

const textStyle = (name: string, properties: string): string =>
  `<style:style style:name="${name}" style:family="text"><style:text-properties ${properties}/></style:style>`;
const paragraphStyle = (name: string, properties: string): string =>
  `<style:style style:name="${name}" style:family="paragraph"><style:paragraph-properties ${properties}/></style:style>`;
const namespaces = Object.entries({
  ...Object.fromEntries(
    ['office', 'text', 'style', 'table'].map((name) => [name, `urn:oasis:names:tc:opendocument:xmlns:${name}:1.0`]),
  ),
  draw: 'urn:oasis:names:tc:opendocument:xmlns:drawing:1.0',
  fo: 'urn:oasis:names:tc:opendocument:xmlns:xsl-fo-compatible:1.0',
  svg: 'urn:oasis:names:tc:opendocument:xmlns:svg-compatible:1.0',
  field: 'urn:openoffice:names:experimental:ooo-ms-interop:xmlns:field:1.0',
  dc: 'http://purl.org/dc/elements/1.1/',
});

export const flatDocument = (body: string): string =>
  `<?xml version="1.0" encoding="UTF-8"?><office:document ${namespaces.map(([name, uri]) => `xmlns:${name}="${uri}"`).join(' ')} ` +
  'office:version="1.3" office:mimetype="application/vnd.oasis.opendocument.text">' +
  `<office:styles>${textStyle('Exponent', 'style:text-position="super 58%"')}</office:styles><office:automatic-styles>` +
  textStyle('symbol', 'fo:font-family="Symbol" style:font-charset="x-symbol"') +
  textStyle('wingdings', 'fo:font-family="Wingdings" style:font-charset="x-symbol"') +
  textStyle('up', 'style:text-position="super 58%"') +
  textStyle('down', 'style:text-position="sub 58%"') +
  textStyle('struck', 'style:text-line-through-style="solid"') +
  textStyle('underlined', 'style:text-underline-style="solid"') +
  textStyle('hidden', 'text:display="none"') +
  textStyle('bold', 'fo:font-weight="bold"') +
  paragraphStyle('justified', 'fo:text-align="justify"') +
  paragraphStyle('hebrew', 'style:writing-mode="rl-tb"') +
  '<text:list-style style:name="numbers"><text:list-level-style-number text:level="1" style:num-format="1" style:num-suffix="."><style:list-level-properties text:min-label-width="1cm"/></text:list-level-style-number></text:list-style>' +
  `</office:automatic-styles><office:body><office:text>${body}</office:text></office:body></office:document>`;
