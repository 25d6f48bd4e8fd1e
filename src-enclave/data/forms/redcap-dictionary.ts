// Reads the fields of a REDCap data dictionary from its rows.

import { decodeHTMLStrict } from 'entities/decode';
import { comparable } from '../../common/schemas/tasks/fields/comparable.ts';
import { unitOfField } from '../../common/schemas/tasks/fields/field-unit.ts';
import { maxOptions } from '../../common/schemas/tasks/fields/form.ts';
import { namedAs, withOptions, type Entry, type Named } from './declared.ts';

/** The letters of the headings, as REDCap's Data Dictionary page and its API method "Export Metadata" write them. */
const columns = {
  name: /^(?:variable)?fieldname$/,
  instrument: /^formname$/,
  type: /^fieldtype$/,
  label: /^fieldlabel$/,
  choices: /^(?:select)?choices/,
  note: /^fieldnote$/,
  validation: /^textvalidationtype/,
  minimum: /^textvalidationmin$/,
  maximum: /^textvalidationmax$/,
  identifier: /^identifier$/,
  annotation: /^fieldannotation$/,
};
export type DictionaryRow = (column: keyof typeof columns) => string;

export function dictionaryRow(fields: ReadonlyMap<string, string>): DictionaryRow {
  const cells = [...fields].map(([head, cell]) => [comparable(head).replaceAll(/[^a-z]/g, ''), cell] as const);
  return (column) =>
    cells
      .find(([head]) => columns[column].test(head))?.[1]
      .normalize()
      .trim() ?? '';
}

/** Returns a label as a person sees it: without HTML, and without embedded fields such as {other_text}. */
export const plainLabel = (text: string): string =>
  decodeHTMLStrict(text.replaceAll(/<\/?[a-z][^<>]*>|\{[a-z]\w*(?::icons)?\}/gi, ' '))
    .replaceAll(/\s+/g, ' ')
    .trim();

/** Reads choices such as "1, Female | 2, Male". A label may contain commas. Choices without a code are numbered after the others. */
function choicesIn(cell: string) {
  const written = cell
    .split(/\||(?:\n|\\n)(?=\s*[\w.-]+,)/)
    .map((choice) => choice.trim())
    .filter((choice) => choice !== '')
    .map((choice) => {
      const [, code, label = choice] = /^([^,]+),(.*)$/s.exec(choice) ?? /^(-?\d+)$/.exec(choice) ?? [];
      return { code: code?.trim(), label: plainLabel(label).slice(0, 380) };
    });
  let last = written.reduce((most, { code }) => Math.max(most, Math.floor(Number(code)) || 0), 0);
  const options = written.map(({ code = String(++last), label }) => ({ code, label: label || code }));
  return { options, isNumbered: written.some(({ code }) => code === undefined) };
}

function limitIn(cell: string, validation: string): number {
  const hasComma = validation.endsWith('_comma_decimal');
  const marks = validation === 'integer' ? '[.,]' : hasComma ? String.raw`\.` : ',';
  const plain = cell
    .normalize('NFKC')
    .replaceAll(/[\s'’]/g, '')
    .replace('−', '-');
  const grouped = new RegExp(String.raw`^-?[1-9]\d{0,2}(?:${marks}\d{3})+(?!\d)`);
  return Number.parseFloat(plain.replace(grouped, (digits) => digits.replaceAll(/[.,]/g, '')).replace(',', '.'));
}

function fieldOf(named: Named, cell: DictionaryRow): Entry['field'] {
  const [type, validation] = [cell('type').toLowerCase(), cell('validation').toLowerCase()];
  if (type === 'yesno' || type === 'truefalse') return { ...named, type: 'boolean' };
  if (type === 'text' && validation === '') return { ...named, type: 'text' };
  if (type === 'text' && /^date_(?:ymd|mdy|dmy)$/.test(validation)) return { ...named, type: 'date' };
  const number = /^(?:integer|float|number(?:_(\d)dp)?(_comma_decimal)?)$/.exec(validation);
  if (type === '') return 'has no field type';
  if (type !== 'text' || number === null)
    return `has the REDCap type ${type === 'text' ? validation : type}, which cannot be extracted`;
  const [unit, decimals] = [unitOfField(named), validation === 'integer' ? '0' : number[1]];
  const limits = (['minimum', 'maximum'] as const)
    .map((limit) => [limit, limitIn(cell(limit), validation)] as const)
    .filter(([, value]) => Number.isFinite(value));
  return {
    ...named,
    type: 'number',
    ...(unit !== null && { unit }),
    ...(decimals !== undefined && { decimals: Number(decimals) }),
    ...Object.fromEntries(limits),
    ...(number[2] !== undefined && { hasDecimalComma: true }),
  };
}

/** Returns a row's field, or a yes/no field for each box of a checkbox field. */
export function entriesOfRow(cell: DictionaryRow): readonly Entry[] {
  const [name, type, instrument] = [cell('name'), cell('type').toLowerCase(), cell('instrument')];
  if (type === 'descriptive') return [];
  const title = plainLabel(cell('label'));
  const named = { ...namedAs(name, title, plainLabel(cell('note'))), ...(instrument && { instrument }) };
  const isIdentifier = /^(?:y|yes|1|true|j|ja|wahr|x)$/i.test(cell('identifier'));
  const isCalculated = /@CALC(?:TEXT|DATE)\b/.test(cell('annotation'));
  const onRequest = isIdentifier ? 'identifier' : isCalculated ? 'calculated' : undefined;
  if (!['radio', 'dropdown', 'checkbox'].includes(type)) return [{ ...named, onRequest, field: fieldOf(named, cell) }];
  const { options, isNumbered } = choicesIn(cell('choices'));
  if (options.length === 0) return [{ ...named, field: 'has no choices' }];
  // A box is named and labelled as in an export, where the code -4 gives `name____4` (vubiostat/redcapAPI, issues 90 and 301).
  if (type === 'checkbox')
    return options.map(({ code, label }) => {
      const own = namedAs(`${name}___${code.toLowerCase().replaceAll(/\W/g, '_')}`, `${title} (choice=${label})`);
      return { ...own, onRequest, isNumbered, checkbox: name, field: { ...named, ...own, type: 'boolean' } };
    });
  const alike = Map.groupBy(options, ({ label }) => comparable(label));
  const distinct = options.map(({ code, label }) => ({
    code,
    label: alike.get(comparable(label))?.length === 1 ? label : `${label} (${code})`,
  }));
  const ifLong = options.length > maxOptions ? 'long-list' : undefined;
  return [{ ...named, onRequest: onRequest ?? ifLong, isNumbered, field: withOptions(named, distinct) }];
}

/** Returns the label of a box, or undefined for any other field. */
export const boxLabel = ({ name, title = '' }: Named): string | undefined =>
  name.includes('___') ? /\(choice=(.*)\)$/.exec(title)?.[1] : undefined;
