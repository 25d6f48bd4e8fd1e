// The schema of a form: the typed fields that structured extraction fills from a letter. Plans and adapters store it, and it does not
// depend on the extractor. Every field can be "not stated", which is null.

import { z } from 'zod';
import { failureFor } from '../../../i18n/failure-messages.ts';
import { parseUnit } from './units.ts';
import type { Masking } from '../../datasets/masking.ts';
import { comparable } from './comparable.ts';

export const [maxFields, maxOptions] = [200, 100];
export const maxDecimals = 6;

const line = z.string().trim().min(1).max(400);
const named = {
  /** The name of the field's column. */
  name: line,
  /** The field's name for people, such as a REDCap field label. */
  title: line.optional(),
  description: z.string().max(2000).optional(),
  /** The REDCap instrument that the field is on. */
  instrument: line.optional(),
};

/** `code` is what REDCap stores for the option. */
const optionsSchema = z
  .array(z.strictObject({ label: line, code: line.optional() }))
  .min(1)
  .refine((all) => new Set(all.map(({ label }) => comparable(label))).size === all.length, 'must all differ');
export type Options = z.infer<typeof optionsSchema>;

export const fieldSchema = z.discriminatedUnion('type', [
  z.strictObject({
    ...named,
    type: z.literal('number'),
    /** Values in other units are converted to this one. */
    unit: line.refine((unit) => parseUnit(unit) !== null, 'is not a known unit').optional(),
    /** The decimal places of converted values. An extractor also rounds other values to them, and marks those for review. */
    decimals: z.int().min(0).max(maxDecimals),
    /** True if no schema fixes the decimal places, so that a number keeps those with which it was written. */
    hasFreeDecimals: z.literal(true).optional(),
    minimum: z.number().optional(),
    maximum: z.number().optional(),
    /** True if REDCap expects a decimal comma in this field. */
    hasDecimalComma: z.literal(true).optional(),
  }),
  z.strictObject({ ...named, type: z.literal('date') }),
  z.strictObject({ ...named, type: z.literal('category'), options: optionsSchema.max(maxOptions) }),
  z.strictObject({ ...named, type: z.literal('boolean') }),
  // A text has options if a schema lists too many for a category.
  z.strictObject({ ...named, type: z.literal('text'), options: optionsSchema.max(5000).optional() }),
]);
export type Field = z.infer<typeof fieldSchema>;
export type NumberField = Extract<Field, { type: 'number' }>;

export const isWholeNumber = (field: Field): boolean =>
  field.type === 'number' && field.decimals === 0 && field.hasFreeDecimals !== true;

export const optionsOf = (field: Field): Options => ('options' in field ? (field.options ?? []) : []);

export const formSchema = z.strictObject({
  fields: z.array(fieldSchema).min(1).max(maxFields),
  /** The name of REDCap's record ID field, if the form comes from a data dictionary. */
  recordId: line.optional(),
});
export type Form = z.infer<typeof formSchema>;

export const maxSchemaCharacters = 500_000;
/** A JSON Schema or a REDCap data dictionary in the app: the text from its editor, or the bytes of a file. */
export const schemaFileSchema = z.union([
  z.strictObject({ name: z.string().max(400), text: z.string().max(maxSchemaCharacters) }),
  z.strictObject({ name: z.string().max(400), base64: z.string().max(4 * Math.ceil(maxSchemaCharacters / 3)) }),
]);
export type SchemaFile = z.infer<typeof schemaFileSchema>;

/** A number in the field's unit, a date as YYYY-MM-DD, an option's label, yes or no, or a text. Null means "not stated". */
export type FieldValue = number | string | boolean | null;

/** The reasons why a person should check a value. */
export const doubts = [
  'unsure', // The confidence is low.
  'range', // The letter gives a range.
  'bound', // The letter gives a bound, such as "<5".
  'unit', // The unit cannot be converted.
  'ambiguous', // The number or date can be read in two ways.
  'rounded', // The number was rounded.
  'limits', // The number lies outside the field's limits.
  'partial', // Part of the quantity was not understood.
  'size', // The number is far from the training values.
  'context', // The words or the unit beside the value are unlike those in training.
  'unread', // The letter mentions the field, but no value was read there.
  'rival', // The letter gives the field a second value.
  'person', // The passage may be about another person.
  'time', // The passage may be about another time or a goal.
  'uncertain', // The letter only suspects the value, or makes it conditional.
  'negation', // It is unclear whether the letter affirms or denies the value.
] as const;
export type Doubt = (typeof doubts)[number];

/** A value with a lower confidence is marked for review. */
export const reviewBelow = 0.9;

/** An extractor's result for one field of one letter. */
export type Extracted = {
  readonly value: FieldValue;
  readonly confidence: number;
  /** The words that the value was read from, in UTF-16 code units. Null if no words support it. */
  readonly quote: { readonly start: number; readonly end: number } | null;
  /** Null if the value needs no review. */
  readonly review: Doubt | null;
};

/** Two numbers match if they differ by at most half of the field's last decimal place. */
export const toleranceOf = ({ decimals }: NumberField): number => 0.5 / 10 ** decimals;

/** False if two numbers differ by more than 5%, as 0.014 and 0.01 do. One then cannot stand for the other. */
export const isNear = (one: number, other: number): boolean =>
  Math.abs(one - other) <= 0.05 * Math.max(Math.abs(one), Math.abs(other));

export function isSameValue(field: Field, one: FieldValue, other: FieldValue): boolean {
  if (field.type === 'number' && typeof one === 'number' && typeof other === 'number')
    return Math.abs(one - other) <= toleranceOf(field) + 1e-9 && (!field.hasFreeDecimals || isNear(one, other));
  return typeof one === 'string' && typeof other === 'string' ? comparable(one) === comparable(other) : one === other;
}

/** Returns the values that a category or a yes/no field can have. Null for a field whose values are quoted from the letter. */
export function choicesOf(field: Field): readonly (string | boolean)[] | null {
  if (field.type === 'boolean') return [true, false];
  return field.type === 'category' ? field.options.map(({ label }) => label) : null;
}

/** The linear extractor has one column of weights for a field, or one for each of its choices. */
export const columnsOf = (field: Field): number => choicesOf(field)?.length ?? 1;

export const hasDates = (form: Form | undefined): boolean => form?.fields.some(({ type }) => type === 'date') === true;

/** Returns the redaction of a form's texts. Dates are kept if the form asks for one. */
export const maskingFor = (form: Form | undefined, masking: Masking): Masking =>
  hasDates(form) ? { ...masking, actions: { ...masking.actions, date: 'keep' } } : masking;

/** Validates a form that was built from a user's files. @throws Failure option-invalid, which names the field. */
export function checkedForm(form: Form): Form {
  const names = form.fields.map(({ name }) => comparable(name));
  for (const [place, field] of form.fields.entries()) {
    const { name } = field;
    if (names.indexOf(comparable(name)) < place) throw failureFor('option-invalid', 'fieldTwice', { name });
    if (field.type === 'number' && field.unit !== undefined && parseUnit(field.unit) === null)
      throw failureFor('option-invalid', 'fieldUnitUnknown', { name, unit: field.unit });
    const [issue] =
      fieldSchema.safeParse(field).error?.issues.map(({ path, message }) => `${path.join('.')}: ${message}`) ?? [];
    if (issue) throw failureFor('option-invalid', 'fieldInvalid', { name, issue });
  }
  if (names.length === 0 || names.length > maxFields)
    throw failureFor('option-invalid', 'formFieldCount', { limit: String(maxFields), fields: String(names.length) });
  return formSchema.parse(form);
}
