// Reads the fields of a JSON Schema (drafts 4 to 2020-12), as people, Pydantic and zod write it. Only references within the file are
// followed.

import { unescape } from 'node:querystring';
import { z } from 'zod';
import { englishOr, failureFor } from '../../common/i18n/failure-messages.ts';
import { sentence } from '../../common/i18n/message.ts';
import { unitOfField } from '../../common/schemas/tasks/fields/field-unit.ts';
import { maxDecimals } from '../../common/schemas/tasks/fields/form.ts';
import { member } from '../readers/tables/json-value.ts';
import { namedAs, withOptions, type Entry, type Named } from './declared.ts';

const scalar = z.union([z.string(), z.number(), z.boolean(), z.null()]);
/** In draft 4 and OpenAPI 3.0, an exclusive limit is a flag on `minimum` or `maximum`. */
const exclusive = z.union([z.number(), z.boolean()]).optional();
/** The keywords that are read. `unit` is an extension. */
const propertySchema = z.object({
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
  exclusiveMinimum: exclusive,
  exclusiveMaximum: exclusive,
  properties: z.record(z.string(), z.unknown()).optional(),
  not: z.unknown().optional(),
  $ref: z.string().optional(),
  anyOf: z.array(z.unknown()).optional(),
  oneOf: z.array(z.unknown()).optional(),
  allOf: z.array(z.unknown()).optional(),
});
type Choice = { readonly value: z.infer<typeof scalar>; readonly title?: string | undefined };
type Property = z.infer<typeof propertySchema> & { readonly choices?: readonly Choice[] };

/** References may form cycles, or multiply at each level. Each visit of a definition copies its options and properties. */
const [maxDepth, maxNesting, maxVisits, maxCopies] = [12, 4, 100_000, 1_000_000];

const typesOf = ({ type = [] }: Property): readonly string[] => [type].flat().filter((one) => one !== 'null');
const isNumeric = (type: string): boolean => type === 'number' || type === 'integer';
/** Pydantic writes a `Decimal` as a number or a string. */
const areOfNumber = (types: readonly string[]): boolean =>
  types.some(isNumeric) && types.every((type) => isNumeric(type) || type === 'string');

/** Returns the one type that a union stands for, ignoring null. */
function ofUnion(all: readonly Property[]): Property | string {
  // zod-to-json-schema writes an absent value as {"not": {}}.
  const parts = all.filter((one) => one.type !== 'null' && one.const !== null && JSON.stringify(one.not) !== '{}');
  if (parts.length <= 1) return parts[0] ?? {};
  if (parts.every(({ choices }) => choices)) return { choices: parts.flatMap(({ choices = [] }) => choices) };
  if (parts.some(({ choices }) => choices) || !areOfNumber(parts.flatMap(typesOf))) return 'has several types';
  return parts.find((one) => typesOf(one).includes('number')) ?? parts.find((one) => areOfNumber(typesOf(one))) ?? {};
}

const merged = (one: Property, other: Property): Property => ({
  ...one,
  ...other,
  ...(one.properties && { properties: { ...one.properties, ...other.properties } }),
});

/** Follows a JSON Pointer in a URI fragment (RFC 6901). */
function pointedAt(root: unknown, reference: string): unknown {
  const [start, ...steps] = unescape(reference).split('/');
  return steps
    .map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'))
    .reduce<unknown>(
      (found, step) => (Array.isArray(found) ? found[Number(step)] : member(found, step)),
      start === '#' ? root : undefined,
    );
}

/** Returns a function that resolves the references, intersections and unions of a definition, or gives its problem. */
function resolver(root: unknown, file: string) {
  let [visits, copies] = [0, 0];
  const counted = (property: Property): Property => {
    const { properties = {}, choices = [], enum: options = [], type = [] } = property;
    copies += Object.keys(properties).length + Math.max(choices.length, options.length) + [type].flat().length;
    if (copies > maxCopies) throw failureFor('option-invalid', 'schemaTooLarge', { name: file });
    return property;
  };
  return function resolved(given: unknown, depth = 0): Property | string {
    if (++visits > maxVisits) throw failureFor('option-invalid', 'schemaTooLarge', { name: file });
    if (given === undefined || depth > maxDepth) return 'has a $ref that cannot be resolved';
    const { data, error } = propertySchema.safeParse(given);
    if (data === undefined) return `has an invalid ${String(error.issues[0]?.path[0] ?? 'definition')} in the schema`;
    const { $ref, anyOf, oneOf, allOf = [], ...own } = counted(data);
    const combined = (inner: readonly unknown[], combine: typeof ofUnion): Property | string => {
      const parts = inner.map((one) => resolved(one, depth + 1));
      return parts.find((one) => typeof one === 'string') ?? combine(parts.filter((one) => typeof one !== 'string'));
    };
    const inherited = $ref === undefined ? allOf : [pointedAt(root, $ref), ...allOf];
    const base = combined(inherited, (parts) => parts.reduce((one, other) => counted(merged(one, other)), {}));
    // Beside an object's properties, a union only says which of them are required.
    const union = own.properties ? {} : combined(anyOf ?? oneOf ?? [], ofUnion);
    if (typeof base === 'string') return base;
    if (typeof union === 'string') return union;
    const choices =
      own.const === undefined
        ? own.enum?.map((value) => ({ value }))
        : [{ value: own.const, title: depth > 0 ? own.title : undefined }];
    return { ...merged(merged(base, union), own), ...(choices && { choices }) };
  };
}

/** Returns the inclusive limits. An exclusive one becomes the nearest value inside it that a field can hold. */
function limitsOf(property: Property, decimals = maxDecimals) {
  const limitAt = (sign: number, closed: number | undefined, open: number | boolean | undefined) => {
    const excluded = open === true ? closed : open === false ? undefined : open;
    const inside =
      excluded === undefined ? -Infinity : (Math.floor(sign * excluded * 10 ** decimals + 1e-3) + 1) / 10 ** decimals;
    const limit = sign * Math.max(inside, closed === undefined ? -Infinity : sign * closed);
    // zod gives every integer the limits of JavaScript's safe integers.
    return Math.abs(limit) < Number.MAX_SAFE_INTEGER ? limit : undefined;
  };
  const minimum = limitAt(1, property.minimum, property.exclusiveMinimum);
  const maximum = limitAt(-1, property.maximum, property.exclusiveMaximum);
  return { ...(minimum !== undefined && { minimum }), ...(maximum !== undefined && { maximum }) };
}

function fieldOf(named: Named, property: Property): Entry['field'] {
  const { format, multipleOf, choices } = property;
  const types = typesOf(property);
  const type = types.join(' or ');
  if (type === 'boolean') return { ...named, type };
  if (choices !== undefined) {
    const options = choices
      .filter(({ value }) => value !== null && value !== '')
      .map(({ value, title }) => (title ? { label: title, code: String(value) } : { label: String(value) }));
    return withOptions(named, options);
  }
  if (type === 'string') return { ...named, type: format === 'date' || format === 'date-time' ? 'date' : 'text' };
  if (!areOfNumber(types))
    return `has ${type === '' ? 'no type' : `the type ${type}`}, but must be a number, integer, string, boolean or enum`;
  const unit = unitOfField({ ...named, unit: property.unit ?? property['x-unit'] });
  const step = types.includes('number') ? multipleOf : 1;
  const decimals = step?.toFixed(maxDecimals).replace(/0+$/, '').split('.')[1]?.length;
  return {
    ...named,
    type: 'number',
    ...(unit !== null && { unit }),
    ...(decimals !== undefined && { decimals }),
    ...limitsOf(property, decimals),
  };
}

/** The fields of a nested object are named as in `vitals.pulse`. @throws Failure option-invalid if this is not the schema of an object. */
export function entriesOfJsonSchema(json: unknown, file: string): readonly Entry[] {
  const resolved = resolver(json, file);
  const entriesOf = (properties: Readonly<Record<string, unknown>>, path: readonly string[]): readonly Entry[] =>
    Object.entries(properties).flatMap(([key, given]): Entry | readonly Entry[] => {
      const [name, property] = [[...path, key].join('.'), resolved(given)];
      if (typeof property === 'string') return { name, field: property };
      if (Object.keys(property.properties ?? {}).length > 0 && path.length < maxNesting)
        return entriesOf(property.properties ?? {}, [...path, key]);
      const named = namedAs(name, property.title, property.description);
      return { ...named, field: fieldOf(named, property) };
    });
  const root = resolved(json);
  if (typeof root !== 'string' && root.properties) return entriesOf(root.properties, []);
  const cause = typeof root === 'string' ? root : 'must be an object whose "properties" are the fields';
  throw failureFor('option-invalid', 'schemaInvalid', {
    name: file,
    problem: englishOr(cause, sentence('failures.schemaShape')),
  });
}
