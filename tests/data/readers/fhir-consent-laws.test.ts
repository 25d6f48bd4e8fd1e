// Draws Consent resources from a model that knows which of their parts Cloister can understand, and tests that nothing else admits a patient.

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { FhirConsents } from '../../../src-enclave/data/readers/clinical/fhir-consent.ts';
import { broadPolicy, fhirConsent } from '../../support/fhir-consents.ts';

/** A piece of JSON, with what the model knows about it. */
type Part = { readonly json: object; readonly isStrange: boolean; readonly namesResearch: boolean };

const nowMs = Date.parse('2026-12-01');
const runs = { seed: 20270105, numRuns: 1500 };
const plain = (json: object, namesResearch = false): Part => ({ json, isStrange: false, namesResearch });
const strange = (json: object): Part => ({ json, isStrange: true, namesResearch: false });
const concept = (code: string, system?: string) => ({ coding: [{ system, code }] });

const word = fc.oneof(
  fc.stringMatching(/^[a-z]{1,8}$/).map((text) => `x${text}`),
  fc.constantFrom('no-research', 'Research', 'Forschung', 'CLINTRCH', 'research-opt-out'),
);
const strangeConcept = fc.oneof(
  word.map((code) => concept(code)),
  word.map((text) => ({ text })),
  word.map((code) => ({ coding: [{ code: 'research' }, { code }] })),
  fc.constant(concept('research', 'https://hospital.example/codes')),
);
const often = (usual: readonly Part[], unusual: fc.Arbitrary<object>): fc.Arbitrary<Part> =>
  fc.oneof({ weight: 9, arbitrary: fc.constantFrom(...usual) }, { weight: 1, arbitrary: unusual.map(strange) });

const joined = (parts: readonly Part[]): Part => ({
  json: Object.fromEntries(parts.flatMap(({ json }) => Object.entries(json))),
  isStrange: parts.some(({ isStrange }) => isStrange),
  namesResearch: parts.some(({ namesResearch }) => namesResearch),
});

const unknownElement = word.chain((name) =>
  fc.constantFrom<object>(
    { [name]: true },
    { modifierExtension: [{ url: `https://hospital.example/${name}`, valueBoolean: true }] },
    { extension: [{ url: `https://hospital.example/${name}`, valueCode: name }] },
    { period: { end: name } },
    { securityLabel: [{ code: name }] },
    { action: [concept(name)] },
    { actor: [{ role: concept('IRCP'), reference: { reference: 'Organization/7' } }] },
  ),
);

const ownRule = fc
  .tuple(
    often(
      [plain({ type: 'permit' }), plain({ type: 'permit' }), plain({ type: 'deny' }), plain({})],
      word.map((type) => ({ type })),
    ),
    often(
      [
        plain({}),
        plain({}),
        plain({ purpose: [{ code: 'HRESCH' }] }, true),
        plain({ purpose: [{ code: 'TREAT' }] }),
        plain(broadPolicy('permit', 8), true),
        plain(broadPolicy('deny', 27)),
      ].map((part) => ({
        ...part,
        json: Object.fromEntries(Object.entries(part.json).filter(([key]) => key !== 'type')),
      })),
      fc.oneof(
        word.map((code) => ({ purpose: [{ code }] })),
        strangeConcept.map((code) => ({ code: [code] })),
      ),
    ),
    often([plain({})], unknownElement),
  )
  .map(joined);

const rule = (depth: number): fc.Arbitrary<Part> =>
  depth === 0
    ? ownRule
    : fc.tuple(ownRule, fc.array(rule(depth - 1), { maxLength: 2 })).map(([own, inner]) => ({
        ...joined([own, ...inner]),
        json: { ...own.json, provision: inner.map(({ json }) => json) },
      }));

const resource = fc
  .tuple(
    often(
      [
        plain({ scope: concept('research') }, true),
        plain({ scope: concept('research') }, true),
        ...['patient-privacy', 'treatment'].map((code) => plain({ scope: concept(code) })),
        plain({ scope: undefined }),
      ],
      strangeConcept.map((scope) => ({ scope })),
    ),
    often(
      [plain({}), ...['59284-0', 'npp', '64293-4'].map((code) => plain({ category: [concept(code)] }))],
      strangeConcept.map((category) => ({ category: [category] })),
    ),
    often(
      [plain({}), plain({}), ...['OPTIN', 'OPTOUT'].map((code) => plain({ policyRule: concept(code) }))],
      strangeConcept.map((policyRule) => ({ policyRule })),
    ),
    often(
      [plain({})],
      fc.oneof(
        unknownElement,
        word.map((status) => ({ status })),
      ),
    ),
    fc.tuple(fc.oneof(rule(0), rule(1), rule(2)), fc.constantFrom(null, 'permit', 'deny')).map(([root, decision]) => ({
      ...root,
      json: decision === null ? { provision: root.json } : { decision, provision: [root.json] },
    })),
  )
  .map(joined);

function read(resources: readonly object[], answers = {}) {
  const consents = new FhirConsents({ nowMs }, answers);
  for (const one of resources) consents.add(JSON.parse(JSON.stringify(fhirConsent(1, one))));
  return consents.result();
}

const refusal = { dateTime: '2024-01-01', provision: { type: 'deny' } };

it('admits nobody and lifts no refusal by a resource that has a strange part or does not name research', () => {
  let admitted = 0;
  fc.assert(
    fc.property(resource, ({ json, isStrange, namesResearch }) => {
      const later = { ...json, dateTime: '2026-01-01' };
      const [alone] = read([later]).decisions;
      if (alone?.decision === 'consented') admitted++;
      if (!isStrange && namesResearch) return;
      expect(alone?.decision).not.toBe('consented');
      expect(read([refusal, later]).decisions).toMatchObject([{ decision: 'refused' }]);
    }),
    runs,
  );
  expect(admitted).toBeGreaterThan(20);
});

it('proposes one meaning for each kind, and leaves out the patient of a kind that awaits an answer', () => {
  const proposals = new Map<string, string | null>();
  fc.assert(
    fc.property(resource, ({ json }) => {
      const { kinds, decisions } = read([json]);
      expect(kinds).toHaveLength(1);
      for (const { kind, proposed } of kinds) {
        expect(kind).toMatch(/^[^,=]{1,300}$/);
        if (!proposals.has(kind)) proposals.set(kind, proposed);
        expect(proposed, kind).toBe(proposals.get(kind));
        expect(proposed !== null || decisions[0]?.decision === 'undecided', kind).toBe(true);
        expect(read([json], { [kind]: 'refused' }).decisions).toMatchObject([{ decision: 'refused' }]);
      }
    }),
    runs,
  );
});
