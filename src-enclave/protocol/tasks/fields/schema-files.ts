// Reads the fields that a JSON Schema or a REDCap data dictionary declares. A field that Cloister cannot fill keeps its reason, so that
// the caller can refuse it if it was asked for.

import { z } from 'zod';
import { Failure } from '../../../base/failure.ts';
import { maxDecimals, type Field, type NumberField } from './form.ts';
import { parseUnit, unitInName } from './units.ts';

/** A field as a schema declares it. A number's decimal places may be left to the data. */
export type DeclaredField = Exclude<Field, NumberField> | (Omit<NumberField, 'decimals'> & { decimals?: number });

export type Declared = {
  readonly fields: readonly (DeclaredField | { readonly name: string; readonly problem: string })[];
  readonly recordId?: string;
  /** True for a data dictionary, which describes a whole project. Its fields of other types are left out unless the user names them. */
  readonly isProject: boolean;
};

const scalar = z.union([z.string(), z.number(), z.boolean(), z.null()]);
/** The keywords of JSON Schema 2020-12 that are read. `unit` is an extension. */
const propertySchema = z.looseObject({
  type: z.union([z.string(), z.array(z.string())]).optional(),
  title: z.string().optional(),
  description: z.string().optional(),
  format: z.string().optional(),
  enum: z.array(scalar).optional(),
  const: scalar.optional(),
  unit: z.string().optional(),
  'x-unit': z.string().optional(),
  multipleOf: z.number().positive().optional(),
  minimum: z.number().optional(),
  maximum: z.number().optional(),
  $ref: z.string().optional(),
  anyOf: z.array(z.unknown()).optional(),
  oneOf: z.array(z.unknown()).optional(),
  allOf: z.array(z.unknown()).optional(),
});
type Property = z.infer<typeof propertySchema>;
const entries = z.record(z.string(), z.unknown());
const rootSchema = z.looseObject({ properties: entries, $defs: entries.optional(), definitions: entries.optional() });

const maxDepth = 8;

/** Resolves references and nullable unions, as Pydantic and zod write them. Returns a problem if the property is invalid. */
function resolved(given: unknown, definitions: Readonly<Record<string, unknown>>, depth = 0): Property | string {
  const { data, error } = propertySchema.safeParse(given);
  if (data === undefined) return `has an invalid ${String(error.issues[0]?.path[0] ?? 'definition')} in the schema`;
  const { $ref, anyOf, oneOf, allOf, ...own } = data;
  const inner =
    $ref === undefined ? (anyOf ?? oneOf ?? allOf) : [definitions[$ref.replace(/^#\/(?:\$defs|definitions)\//, '')]];
  if (inner === undefined) return own;
  if (depth === maxDepth || inner.includes(undefined)) return 'has a $ref that cannot be resolved';
  const parts: Property[] = [];
  for (const part of inner.map((one) => resolved(one, definitions, depth + 1))) {
    if (typeof part === 'string') return part;
    if (part.type !== 'null') parts.push(part);
  }
  if (parts.length > 0 && parts.every((part) => part.const !== undefined)) return { ...own, oneOf: parts };
  return parts.length === 1 ? { ...parts[0], ...own } : 'has several types';
}

function fieldOfProperty(name: string, property: Property): Declared['fields'][number] {
  const { title, description, format, multipleOf, minimum, maximum } = property;
  const named = { name, ...(title && { title }), ...(description && { description }) };
  const types = [property.type ?? []].flat().filter((type) => type !== 'null');
  const type = types.join(' or ');
  const choices =
    property.enum?.map((value): Property => ({ const: value })) ??
    property.oneOf?.map((one) => propertySchema.parse(one));
  if (choices !== undefined && type !== 'boolean') {
    const options = choices
      .filter((one) => one.const !== null)
      .map((one) => (one.title ? { label: one.title, code: String(one.const) } : { label: String(one.const) }));
    return { ...named, type: 'category', options };
  }
  if (type === 'boolean') return { ...named, type };
  if (type === 'string') return { ...named, type: format === 'date' ? 'date' : 'text' };
  if (type !== 'number' && type !== 'integer')
    return {
      name,
      problem: `has ${type === '' ? 'no type' : `the type ${type}`}, but must be a number, integer, string, boolean or enum`,
    };
  const unit = property.unit ?? property['x-unit'] ?? unitInName(title ?? '') ?? unitInName(name);
  const step = type === 'integer' ? 1 : multipleOf;
  return {
    ...named,
    type: 'number',
    ...(unit !== null && { unit }),
    ...(step !== undefined && { decimals: step.toFixed(maxDecimals).replace(/0+$/, '').split('.')[1]?.length ?? 0 }),
    ...(minimum !== undefined && { minimum }),
    ...(maximum !== undefined && { maximum }),
  };
}

/** @throws Failure option-invalid if the JSON is not the schema of an object. */
export function declaredByJsonSchema(json: unknown, file: string): Declared {
  const root = rootSchema.safeParse(json).data;
  if (root === undefined)
    throw new Failure(
      'option-invalid',
      `${file} is not a valid JSON Schema of a form. It must be an object whose "properties" are the fields.`,
    );
  const fields = Object.entries(root.properties).map(([name, given]) => {
    const property = resolved(given, { ...root.definitions, ...root.$defs });
    return typeof property === 'string' ? { name, problem: property } : fieldOfProperty(name, property);
  });
  return { fields, isProject: false };
}

/** The columns of a data dictionary, as REDCap's Data Dictionary page and its API method "Export Metadata" name them. */
const dictionaryColumns = {
  name: /^variable \/ field name$|^field_name$/i,
  type: /^field[ _]type$/i,
  label: /^field[ _]label$/i,
  choices: /^choices, calculations|^select_choices/i,
  note: /^field[ _]note$/i,
  validation: /^text[ _]validation[ _]type/i,
  minimum: /^text[ _]validation[ _]min$/i,
  maximum: /^text[ _]validation[ _]max$/i,
};
type DictionaryRow = ReadonlyMap<string, string>;

const cellOf = (row: DictionaryRow, column: keyof typeof dictionaryColumns): string =>
  [...row].find(([head]) => dictionaryColumns[column].test(head.trim()))?.[1].trim() ?? '';
const withoutMarkup = (text: string): string =>
  text
    .replaceAll(/<\/?[a-z][^<>]*>/gi, ' ')
    .replaceAll(/\s+/g, ' ')
    .trim();

function fieldOfRow(row: DictionaryRow): Declared['fields'][number] {
  const [name, type, validation] = [cellOf(row, 'name'), cellOf(row, 'type'), cellOf(row, 'validation')];
  const [title, description] = [withoutMarkup(cellOf(row, 'label')), withoutMarkup(cellOf(row, 'note'))];
  const named = {
    name,
    ...(title && { title: title.slice(0, 400) }),
    ...(description && { description: description.slice(0, 2000) }),
  };
  if (type === 'yesno' || type === 'truefalse') return { ...named, type: 'boolean' };
  if (type === 'radio' || type === 'dropdown') {
    // Choices are written as "1, Female | 2, Male". A label may contain commas.
    const options = cellOf(row, 'choices')
      .split('|')
      .map((choice) => /^([^,]+),(.+)$/s.exec(choice))
      .map((parts) => ({ code: parts?.[1]?.trim() ?? '', label: withoutMarkup(parts?.[2] ?? '') }));
    if (options.some(({ label }) => label === ''))
      return { name, problem: 'has choices that are not written as "1, First | 2, Second"' };
    return { ...named, type: 'category', options };
  }
  if (type === 'text' && validation === '') return { ...named, type: 'text' };
  if (type === 'text' && /^date_(?:ymd|mdy|dmy)$/.test(validation)) return { ...named, type: 'date' };
  const number = /^(?:integer|float|number(?:_(\d)dp)?(_comma_decimal)?)$/.exec(validation);
  if (type !== 'text' || number === null)
    return { name, problem: `has the REDCap type ${type === 'text' ? validation : type}, which cannot be extracted` };
  // A dictionary has no column for units. By convention, the unit is the field note or part of the label.
  const note = description.replace(/^in |^[([]|[)\]]$/g, '');
  const unit = parseUnit(note) === null ? (unitInName(title) ?? unitInName(name)) : note;
  const decimals = validation === 'integer' ? '0' : number[1];
  const limits = (['minimum', 'maximum'] as const)
    .map((limit) => [limit, Number.parseFloat(cellOf(row, limit).replace(',', '.'))] as const)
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

/** A dictionary's first field is the record ID. @throws Failure option-invalid if the rows are not those of a dictionary. */
export function declaredByDictionary([first, ...rows]: readonly DictionaryRow[], file: string): Declared {
  if (first === undefined || cellOf(first, 'name') === '' || cellOf(first, 'type') === '')
    throw new Failure(
      'option-invalid',
      `${file} is neither a JSON Schema nor a REDCap data dictionary, which has the columns "Variable / Field Name" and "Field Type". Choose another file.`,
    );
  const fields = rows.filter((row) => cellOf(row, 'type') !== 'descriptive').map(fieldOfRow);
  return { fields, recordId: cellOf(first, 'name'), isProject: true };
}
