// FHIR exports as servers write them: several formats of a document, several versions of a resource, what was deleted since.

import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

import { temporaryFolder } from '../../support/temporary-folder.ts';
import { fieldsIn, lines, readAll, write } from './reading.ts';

const base64 = (text: string): string => Buffer.from(text).toString('base64');
const letter = (id: string, ...attachments: readonly object[]): object => ({
  resourceType: 'DocumentReference',
  id,
  status: 'current',
  subject: { reference: 'Patient/p1' },
  content: attachments.map((attachment) => ({ attachment })),
});

describe('FHIR as servers write it', () => {
  const plain = (text: string): object => ({ contentType: 'text/plain', data: base64(text) });
  const codesOf = ({ notes: found }: { readonly notes: readonly { readonly code: string }[] }): readonly string[] =>
    found.map(({ code }) => code).filter((code) => code !== 'without-person');

  it('gives a document once, in the plainest of its formats', async () => {
    const path = write(
      temporaryFolder(),
      'DocumentReference.ndjson',
      lines(
        letter('1', { contentType: 'text/html', data: base64('<p>Knee <b>pain</b>.</p>') }, plain('Knee pain.')),
        letter(
          '2',
          { contentType: 'application/pdf', data: base64('%PDF-') },
          { contentType: 'text/rtf', data: base64('{\\rtf1 Cough.}') },
        ),
        { resourceType: 'DiagnosticReport', id: '3', conclusion: 'Normal.', presentedForm: [plain('Chest.\nNormal.')] },
      ),
    );
    expect((await fieldsIn(path)).map(({ text }) => text)).toEqual(['Knee pain.', 'Cough.', 'Chest.\nNormal.']);
  });

  it('leaves out what was entered in error, counts it, and reads what is superseded', async () => {
    const path = write(
      temporaryFolder(),
      'DocumentReference.ndjson',
      lines({ ...letter('1', plain('Wrong patient.')), status: 'entered-in-error' }, letter('2', plain('Right.')), {
        ...letter('3', plain('Older.')),
        status: 'superseded',
      }),
    );
    const { records, summary } = await readAll(path);
    expect(records.map(({ fields }) => fields['id'])).toEqual(['2', '3']);
    expect(codesOf(summary)).toEqual(['entered-in-error', 'superseded']);
  });

  it.each([
    [{ code: 'replaces', target: { reference: 'DocumentReference/1' } }, ['2']],
    [{ code: { coding: [{ code: 'replaces' }] }, target: { reference: 'DocumentReference/1/_history/2' } }, ['2']],
    [{ code: 'replaces', target: { identifier: { value: 'A' } } }, ['2']],
    [{ code: 'appends', target: { reference: 'DocumentReference/1' } }, ['1', '2']],
  ])('leaves out only a replaced document, except in a run of an earlier release: %j', async (relation, ids) => {
    const identifier = [{ value: 'A' }];
    const path = write(
      temporaryFolder(),
      'DocumentReference.ndjson',
      lines(
        { ...letter('1', plain('Left.')), identifier },
        { ...letter('2', plain('Right.')), identifier, relatesTo: [relation] },
      ),
    );
    expect((await fieldsIn(path)).map(({ id }) => id)).toEqual(ids);
    expect(await fieldsIn(path, { readerVersion: 2 })).toHaveLength(2);
  });

  it('reads the newest version of a resource, in any file, whether meta comes first or last', async () => {
    const version = (id: string, number: number, text: string): object => {
      const { resourceType, id: _, ...rest } = Object(letter(id, plain(text)));
      const meta = { versionId: String(number), lastUpdated: `2024-05-0${number}T00:00:00Z` };
      return id === 'late' ? { resourceType, id, ...rest, meta } : { resourceType, id, meta, ...rest };
    };
    const folder = temporaryFolder();
    write(folder, 'a.ndjson', lines(version('a', 2, 'new a'), version('late', 1, 'old b'), letter('c', plain('c'))));
    write(
      folder,
      'b.ndjson',
      lines(version('a', 1, 'old a'), version('late', 3, 'new b'), letter('c', plain('c again'))),
    );
    const { records, summary } = await readAll(folder);
    expect(records.map(({ fields }) => fields['text'])).toEqual(['new a', 'c', 'new b']);
    expect(summary).toMatchObject({ rowErrors: 0 });
    expect(summary.notes).toContainEqual(expect.objectContaining({ code: 'older-versions', args: { count: 3 } }));
  });

  it('leaves out deleted resources, and all resources of a deleted patient', async () => {
    const folder = temporaryFolder();
    const deletion = (url: string): object => ({ request: { method: 'DELETE', url } });
    write(
      folder,
      'DocumentReference.ndjson',
      lines(letter('1', plain('a')), letter('2', plain('b')), {
        ...letter('3', plain('c')),
        subject: { reference: 'Patient/p9' },
      }),
    );
    write(
      folder,
      'deleted.ndjson',
      lines({
        resourceType: 'Bundle',
        type: 'transaction',
        entry: [deletion('DocumentReference/2'), deletion('https://his.example/fhir/Patient/p9')],
      }),
    );
    const { records, summary } = await readAll(folder);
    expect(records.map(({ fields }) => fields['id'])).toEqual(['1']);
    expect(codesOf(summary)).toEqual(['deleted']);
  });

  it('reads the Bundles of a search result, and reports if there are more pages', async () => {
    const folder = temporaryFolder();
    const bundle = (id: string, ...link: readonly object[]): object => ({
      resourceType: 'Bundle',
      type: 'searchset',
      link,
      entry: [
        {
          fullUrl: 'https://his.example/fhir/Patient/p1',
          resource: { resourceType: 'Patient', id: 'p1', gender: 'female' },
        },
        { resource: letter(id, plain(`Says "}]" and goes ${id}`)) },
      ],
      extension: [{ url: 'x' }],
    });
    const next = { relation: 'next', url: 'https://his.example/fhir?page=2' };
    const first = write(folder, 'one.json', JSON.stringify(bundle('a', next), null, 2));
    write(folder, 'two.json', JSON.stringify(bundle('b')));
    const { records, summary } = await readAll(first);
    expect(records.map(({ fields }) => [fields['text'], fields['gender']])).toEqual([
      ['Says "}]" and goes a', 'female'],
    ]);
    expect(summary.sourceNotes.map(({ code }) => code)).toEqual(['more-pages']);
    expect((await fieldsIn(folder)).map(({ id }) => id)).toEqual(['a', 'b']);
  });

  it('finds the Binary of each document, however much text they hold together', async () => {
    const path = join(temporaryFolder(), 'export.ndjson');
    const words = 'Patient well. '.repeat(20_000);
    for (let id = 0; id < 130; id++)
      appendFileSync(
        path,
        lines(
          { resourceType: 'Binary', id: `b${id}`, contentType: 'text/plain', data: base64(`Note ${id}. ${words}`) },
          letter(`d${id}`, { contentType: 'text/plain', url: `https://his.example/fhir/Binary/b${id}` }),
        ),
      );
    const texts = (await fieldsIn(path)).map(({ text }) => text?.split('.')[0]);
    expect(texts).toEqual(Array.from({ length: 130 }, (_, id) => `Note ${id}`));
  });
});
