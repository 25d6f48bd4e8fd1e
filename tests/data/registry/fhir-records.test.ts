import { expect, it } from 'vitest';

import { recordSchema } from '../../../src-enclave/common/schemas/datasets/records.ts';
import { toFhirR5 } from '../../../src-enclave/data/registry/export/fhir-r5.ts';
import { consent } from '../../support/screens/governance-samples.ts';

it('exports no empty list, string or object, which FHIR forbids, even if the record has some', () => {
  const isEmpty = (value: unknown): boolean => ['[]', '{}', '""', 'null'].includes(JSON.stringify(value));
  const empty: string[] = [];
  const resource = toFhirR5(recordSchema.parse({ ...consent, permittedUse: [] }));
  JSON.stringify(resource, (name, value: unknown) => {
    if (isEmpty(value)) empty.push(name);
    return value;
  });
  expect(resource.resourceType).toBe('Consent');
  expect(empty).toEqual([]);
});
