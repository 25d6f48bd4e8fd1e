// From a source to a registered dataset, and every way in which nothing is registered.

import { cpSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import type { ImportAnswer } from '../../../src-enclave/common/schemas/datasets/import-steps.ts';
import type { HospitalData } from '../../../src-enclave/data/registry/hospital-data.ts';
import { clinical } from '../readers/malformed-clinical.ts';
import { columnar, json } from '../readers/malformed-objects.ts';
import { formats, paths } from '../readers/malformed-paths.ts';
import { secret } from '../readers/malformed-source.ts';
import { tables } from '../readers/malformed-tables.ts';
import { writeFhirExport, writeOmopExtract } from '../../support/clinical-exports.ts';
import { importFile, openStewardData, pilotApproval, pilotStudy, questionAnswers } from '../../support/steward.ts';

let folder = '';
let data: HospitalData;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'cloister-imports-'));
  data = await openStewardData(join(folder, 'home'));
  data.records.add(pilotStudy, Date.now());
  data.records.add(pilotApproval, Date.now());
});
afterAll(() => {
  data.close();
  rmSync(folder, { recursive: true, force: true });
});

const answersFor = (dataset: string, columns: ImportAnswer<'fields'>['columns']) =>
  questionAnswers({
    task: { task: 'classification', dataset, title: dataset, noun: 'note', description: '', licence: '' },
    fields: { columns },
  });

describe('an import', () => {
  it('imports a FHIR Bulk Data export, split by patient, with its letters redacted', async () => {
    const source = writeFhirExport(join(folder, 'fhir'), { seed: 1, patients: 120 });
    const { id, suggestions } = await data.imports.begin(source);
    await data.imports.cancel(id);
    expect(suggestions.fields?.columns).toMatchObject({ text: 'text', person: 'person', date: 'date' });
    expect(Object.values(suggestions.fields?.columns ?? {})).not.toContain('answer');
    const columns = { ...suggestions.fields?.columns, type: 'answer' } as const;
    const card = await importFile(data, source, answersFor('fhir-notes', columns));
    expect(card).toMatchObject({ source: { kind: 'fhir-ndjson', rowErrors: 0 }, split: { isByPerson: true } });
    expect([...card.labels]).toEqual(['cardiology', 'neurology', 'oncology']);
    expect(card.statistics.people).toBe(120);
    expect(card.identifiers.findings).toBeGreaterThan(20);
    expect(card.identifiers.verdict.kind).toBe('mask');
    const { examples } = await data.datasets.load('fhir-notes', null);
    expect(examples.train.length + examples.validation.length + examples.test.length).toBe(
      card.rows.train + card.rows.validation + card.rows.test,
    );
  });

  it('imports an OMOP extract', async () => {
    const source = writeOmopExtract(join(folder, 'omop'), { seed: 2, patients: 120 });
    const { id, suggestions } = await data.imports.begin(source);
    await data.imports.cancel(id);
    expect(suggestions.fields?.columns).toMatchObject({ note_text: 'text', person_id: 'person' });
    expect(Object.values(suggestions.fields?.columns ?? {})).not.toContain('answer');
    const columns = { ...suggestions.fields?.columns, note_title: 'answer' } as const;
    const card = await importFile(data, source, answersFor('omop-notes', columns));
    expect(card).toMatchObject({ source: { kind: 'omop', rowErrors: 0 }, split: { isByPerson: true } });
  });

  it('counts duplicates and near-duplicates across the split, and refuses until they are in one set', async () => {
    const words =
      'patient seen today stable since admission no fever blood pressure normal follow up planned in two weeks with'.split(
        ' ',
      );
    const text = (row: number): string =>
      `${Array.from({ length: 30 }, (_, index) => words[(row * 7 + index * (1 + (row % 5))) % words.length]).join(' ')} number ${row}`;
    // Each text twice, the second time with another answer or with one more word at its end.
    const rows = Array.from({ length: 60 }, (_, row) => [
      `${text(row)},yes`,
      `${text(row)}${row % 2 === 0 ? '' : ' today'},no`,
    ]).flat();
    const path = join(folder, 'twins.csv');
    writeFileSync(path, ['note,label', ...rows, ''].join('\n'));
    const answers = answersFor('twins', { note: 'text', label: 'answer' });
    const refused = {
      ...answers,
      split: {
        ...answers.split,
        duplicates: 'refuse' as const,
        split: { kind: 'ratio' as const, train: 0.5, validation: 0, test: 0.5, seed: 1 },
      },
    };
    await expect(importFile(data, path, refused)).rejects.toThrow(/duplicates-across/);
    const [open] = (await data.imports.list()).slice(-1);
    const { exactPairsAcross = 0, nearPairsAcross = 0 } = open?.facts.split ?? {};
    expect(exactPairsAcross).toBeGreaterThan(5);
    expect(nearPairsAcross).toBeGreaterThan(5);
    expect(data.datasets.find('twins', null)).toBeNull();
    const mended = await data.imports.answer(open?.id ?? '', 'split', { ...refused.split, duplicates: 'one-side' });
    expect(mended.answers.task?.dataset).toBe('twins');
    await data.imports.sign(open?.id ?? '');
    expect(data.datasets.find('twins', null)?.state).toBe('ready');
  });

  it('is registered once, even if the program ended before its draft was removed', async () => {
    const path = join(folder, 'once.csv');
    const rows = Array.from({ length: 60 }, (_, row) => `note ${row} of the ward,${row % 2 === 0 ? 'yes' : 'no'}`);
    writeFileSync(path, ['note,label', ...rows, ''].join('\n'));
    const kept = join(folder, 'kept');
    // What lies there after the import was registered: its folder as it was the moment before it was removed.
    const drafts = data.vault.draftsFolder;
    const register = data.vault.database.transaction.bind(data.vault.database);
    const copying = vi.spyOn(data.vault.database, 'transaction').mockImplementation((work) => {
      cpSync(drafts, kept, { recursive: true });
      return register(work);
    });
    const card = await importFile(data, path, answersFor('once', { note: 'text', label: 'answer' }));
    copying.mockRestore();
    cpSync(kept, drafts, { recursive: true });
    const [left] = await data.imports.list();
    expect(await data.imports.sign(left?.id ?? '')).toEqual(card);
    expect(await data.imports.list()).toEqual([]);
    expect(data.datasets.versionsOf('once')).toHaveLength(1);
  });

  it('refuses an unknown identifier class, and keeps the earlier answers', async () => {
    const path = join(folder, 'twins.csv');
    const { id } = await data.imports.begin(path);
    await expect(data.imports.answer(id, 'identifiers', { decisions: { ssn: 'mask' } })).rejects.toThrow(/class "ssn"/);
    expect((await data.imports.view(id)).answers.source).toBeDefined();
    await data.imports.cancel(id);
  });
});

// The bomb takes long to unpack up to its limit; the readers' own test does it.
const malformed = [...paths, ...formats, ...tables, ...json, ...columnar, ...clinical].filter(
  ({ name }) => name !== 'a zip bomb',
);

describe('a malformed source', () => {
  it(`registers nothing, in ${malformed.length} ways`, async () => {
    const before = data.datasets.names().length;
    const wrong: string[] = [];
    for (const [index, { name, make, options = {} }] of malformed.entries()) {
      const own = mkdtempSync(join(folder, 'bad-'));
      const path = make(own);
      const source = {
        kind: options.kind ?? null,
        encoding: options.encoding ?? null,
        delimiter: options.delimiter ?? null,
        hasHeader: options.hasHeader ?? null,
        sheet: null,
        onRowError: options.onRowError ?? 'skip',
      };
      const error: unknown = await (async () => {
        const { id, facts } = await data.imports.begin(path, source);
        await data.imports.cancel(id);
        const [first = 'a', second = 'b'] = facts.source?.columns.map((column) => column.name) ?? [];
        await importFile(data, path, {
          ...answersFor(`bad-${index}`, { [first]: 'answer', [second]: 'text' }),
          source,
        });
      })().catch((thrown: unknown) => thrown);
      if (!(error instanceof Failure) || error.message.includes(secret)) wrong.push(`${name}: ${String(error)}`);
      for (const { id } of await data.imports.list()) await data.imports.cancel(id);
      if (existsSync(own)) rmSync(own, { recursive: true, force: true });
    }
    expect(wrong).toEqual([]);
    expect(malformed.length).toBeGreaterThanOrEqual(60);
    expect(data.datasets.names()).toHaveLength(before);
  });
});
