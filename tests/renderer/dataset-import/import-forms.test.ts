// What is filled in of an import, and what is held against it.

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { columnUses, importPages } from '../../../src-main/contract/index.ts';
import {
  answersOf,
  columnCounts,
  formsOf,
  isPageDone,
  isWhole,
  problemsOf,
  withTitle,
  withUse,
} from '../../../src-renderer/features/dataset-import/import-forms.ts';
import { slugOf } from '../../../src-enclave/common/schemas/datasets/record-ids.ts';
import { importView } from '../../support/screens/data-samples.ts';
import { dataScenarios } from '../../support/screens/data-scenarios.ts';

function viewOf(name: string) {
  const view = dataScenarios.find((scenario) => scenario.name === name)?.state().hospital.imports[0];
  if (view === undefined) throw new TypeError(`no import in ${name}`);
  return view;
}

describe('forms of an import', () => {
  it('return the saved answers unchanged', () => {
    const view = viewOf('import-sign-off');
    const forms = formsOf(view, 'Elsewhere');
    for (const page of importPages.filter((one) => one !== 'sign-off'))
      for (const [step, answer] of Object.entries(answersOf(page, forms)))
        expect(answer).toEqual(Object.entries(view.answers).find(([name]) => name === step)?.[1]);
  });

  it('leave the permission page incomplete without a study, and allow the permission to be deferred', () => {
    const forms = formsOf(viewOf('import-fields'), 'Northfield General');
    expect(isWhole('permission', forms)).toBe(false);
    expect(isWhole('permission', { ...forms, permission: { ...forms.permission, when: 'now' } })).toBe(false);
    const later = { ...forms, permission: { ...forms.permission, when: 'later' as const } };
    expect(answersOf('permission', later)).toEqual({ permission: { when: 'later' } });
  });

  it('do not tick a page whose answer was sent before the user reached it', () => {
    const { permission: _permission, ...early } = viewOf('import-split').answers;
    expect(importPages.filter((page) => isPageDone(page, early))).toEqual(['source', 'fields', 'identifiers']);
    const { answers } = viewOf('quick-start-refused');
    expect(importPages.filter((page) => isPageDone(page, answers))).toEqual(['source', 'fields']);
  });

  it('are not validated against facts that an edit has made stale', () => {
    const view = viewOf('import-identifiers');
    const { reading } = view.facts;
    if (reading === null) throw new TypeError('nothing is read');
    const same = { ...view, facts: { ...view.facts, reading: { ...reading, labels: [{ label: 'GB', rows: 10 }] } } };
    const forms = formsOf(same, '');
    expect(problemsOf('fields', same, forms).map(({ code }) => code)).toEqual(['one-answer']);
    const columns = withUse(forms.fields.columns, 'ward', 'answer');
    expect(problemsOf('fields', same, { ...forms, fields: { columns } })).toEqual([]);
  });
});

describe('column roles', () => {
  const anyUses = fc.dictionary(fc.constantFrom('a', 'b', 'c', 'd'), fc.constantFrom(...columnUses));

  it('belong to one column each after a role is assigned', () => {
    fc.assert(
      fc.property(anyUses, fc.constantFrom('a', 'b', 'c', 'd'), fc.constantFrom(...columnUses), (uses, name, use) => {
        const next = withUse(uses, name, use);
        expect(next[name] ?? 'leave-out').toBe(use);
        const holders = Object.values(next).filter((one) => one === use && one !== 'leave-out');
        expect(holders).toHaveLength(use === 'leave-out' ? 0 : 1);
      }),
    );
  });

  it('count each column once, as used, kept or dropped', () => {
    fc.assert(
      fc.property(anyUses, (uses) => {
        const { used, kept, dropped } = columnCounts(4, uses);
        expect(used + kept + dropped).toBe(4);
      }),
    );
  });
});

describe('slugOf', () => {
  it('makes names that are valid on the command line', () => {
    expect(slugOf('Entlassbriefe Köln 2021–24')).toBe('entlassbriefe-koln-2021-24');
    fc.assert(
      fc.property(fc.string(), (title) => {
        expect(slugOf(title)).toMatch(/^([a-z0-9][a-z0-9-]{0,59})?$/);
      }),
    );
  });
});

it('names a new dataset after its title, and avoids the names of stored datasets', () => {
  const { task } = formsOf(importView({}, {}), '');
  const taken = new Set(['falls']);
  expect(withTitle(task, 'Ward notes', taken)).toMatchObject({ title: 'Ward notes', dataset: 'ward-notes' });
  expect(withTitle(task, 'Falls', taken)).toMatchObject({ title: 'Falls', dataset: 'falls-2' });
  expect(withTitle(task, '转倒', taken).dataset).toBe('dataset');
  expect(withTitle({ ...task, dataset: 'falls', isNewVersion: true }, 'Trips', taken).dataset).toBe('falls');
});
