// JSON Schemas as Pydantic and zod write them.

import { expect, it } from 'vitest';
import { z } from 'zod';
import { readForm } from '../../../../src-enclave/data/forms/read-form.ts';
import { caseFile } from '../../../support/form-cases.ts';
import { fileOf, readTable } from '../../../support/form-tables.ts';
import { cacheAssertions } from '../../../support/cached-assertions.ts';

cacheAssertions();

const schemaOf = (json: object) => ({ name: 'form.json', text: JSON.stringify(json) });
const fieldsOf = async (json: object) => (await readForm({ schema: schemaOf(json) }, null)).form.fields;

it.each(['decimal', 'named-root', 'reused', 'ucum'])('reads two number fields from %s.json', async (name) => {
  const schema = caseFile('json-schemas-refused', `${name}.json`);
  expect((await readTable(caseFile('json-schemas-refused', 'letters.csv'), { schema })).values[0]).toEqual([110, 60]);
});

it.each(['draft-2020-12', 'draft-7', 'draft-4', 'openapi-3.0'])('reads what zod writes for %s', async (target) => {
  const count = z.int().positive();
  const form = z.object({
    falls: count.nullable(),
    ward: z.object({ beds: count }).nullish(),
    share: z.number().gt(0).lt(1).multipleOf(0.01),
    side: z.union([z.enum(['left', 'right']), z.literal('both')]).nullable(),
    seen: z.iso.datetime(),
  });
  expect(await fieldsOf(z.toJSONSchema(form, { target, reused: 'ref' }))).toEqual([
    { name: 'falls', type: 'number', decimals: 0, minimum: 1 },
    { name: 'ward.beds', type: 'number', decimals: 0, minimum: 1 },
    { name: 'share', type: 'number', decimals: 2, minimum: 0.01, maximum: 0.99 },
    { name: 'side', type: 'category', options: [{ label: 'left' }, { label: 'right' }, { label: 'both' }] },
    { name: 'seen', type: 'date' },
  ]);
});

it.each([
  [{ anyOf: [{ type: 'integer' }, { type: 'number' }] }, { decimals: 2 }],
  [{ anyOf: [{ anyOf: [{ not: {} }, { type: 'integer' }] }, { type: 'null' }] }, { decimals: 0 }],
  [{ anyOf: [{ type: 'number', exclusiveMinimum: 0 }, { type: 'string' }] }, { minimum: 0.000_001 }],
  [{ allOf: [{ $ref: '#/$defs/a~1b%20c' }, { maximum: 9 }] }, { decimals: 0, maximum: 9 }],
])('reads %j as a number', async (size, expected) => {
  const fields = await fieldsOf({ $defs: { 'a/b c': { type: 'integer' } }, properties: { size } });
  expect(fields).toMatchObject([{ type: 'number', ...expected }]);
});

it('reads the values of a nested object', async () => {
  const schema = schemaOf({ properties: { vitals: { properties: { pulse: { type: 'integer' } } } } });
  const lines = [60, 70].map((pulse) => JSON.stringify({ letter: `Pulse ${pulse}.`, vitals: { pulse } }));
  expect((await readTable(fileOf(lines, 'forms.jsonl'), { schema })).values).toEqual([[60], [70]]);
});

it('refuses endless references and broken JSON with the cause', async () => {
  const own = { $ref: '#/properties/size' };
  await expect(fieldsOf({ properties: { size: own } })).rejects.toThrow('"size" has a $ref');
  await expect(fieldsOf({ properties: { size: { $ref: 'other.json#/a' } } })).rejects.toThrow('"size" has a $ref');
  const anyOf = Array.from({ length: 30 }, () => own);
  await expect(fieldsOf({ properties: { size: { anyOf } } })).rejects.toThrow('too many definitions');
  await expect(readForm({ schema: { name: 'a.json', text: '{"a":1,}' } }, null)).rejects.toThrow('not valid JSON');
});
