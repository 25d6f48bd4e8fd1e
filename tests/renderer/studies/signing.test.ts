// Joining with a dataset: what is asked, and that the records which come of it are kept and permit exactly these terms.

import { join } from 'node:path';
import { writeFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import type { Joining } from '../../../src-enclave/common/schemas/datasets/joining.ts';
import { datasetAccess } from '../../../src-enclave/data/registry/dataset-access.ts';
import { knownSigning, signed, type Signing } from '../../../src-enclave/common/schemas/datasets/signing.ts';
import { importFile, openStewardData, pilotApproval, pilotStudy, questionAnswers } from '../../support/steward.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { recordSchema } from '../../../src-enclave/common/schemas/datasets/records.ts';

it('prefills known answers, reuses a study with the same title, and permits only the signed terms', async () => {
  const folder = temporaryFolder();
  const data = await openStewardData(folder);
  onTestFinished(() => data.close());
  for (const record of [pilotStudy, pilotApproval]) data.records.add(record, Date.now());
  const rows = Array.from({ length: 40 }, (_, at) => `p${at},why is it ${at},what is ${at},${at % 2 === 0}`);
  writeFileSync(join(folder, 'rows.csv'), ['pid,chq,faq,entails', ...rows].join('\n'));
  const card = await importFile(data, join(folder, 'rows.csv'), questionAnswers());
  const joining = (title: string, digit: string): Joining => ({
    terms: { title, office: 'Office', purpose: 'To match.' },
    termsHash: digit.repeat(64),
    card,
    records: (['study', 'approval', 'consent'] as const).flatMap((kind): Joining['records'] => data.records.list(kind)),
    atMs: Date.now(),
  });
  const sign = (invited: Joining, typed: Partial<Signing> = {}) => {
    const records = signed(invited, { ...knownSigning(invited), ...typed });
    return typeof records === 'string' ? records : records.map((one) => data.records.add(one, Date.now()).record);
  };
  const open = async (study: string, digit: string) =>
    await datasetAccess(data, Date.now)({ dataset: 'questions', study, kind: 'join', termsHash: digit.repeat(64) });

  expect(knownSigning({ ...joining('First study', 'c'), records: [] }, 'St. Anna')).toMatchObject({
    hospital: 'St. Anna',
    name: 'A. Steward',
  });
  await expect(open('pilot', 'a')).rejects.toThrow(/does not cover the terms of this invitation.*--sign/);
  expect(sign(joining(`${pilotStudy.title.toUpperCase()}.`, 'a'))).toMatchObject([
    {
      kind: 'consent',
      study: 'pilot',
      approval: pilotApproval.id,
      hospital: 'Northern General',
      validUntil: '2088-12-31',
    },
  ]);
  await expect(open('pilot', 'a')).resolves.toBeDefined();
  await expect(open('pilot', 'b')).rejects.toMatchObject({ code: 'not-permitted' });

  const other = joining('Another study', 'b');
  const lawfulBasis = 'hipaa-waiver';
  expect(sign(other, { lawfulBasis })).toBe('approval');
  expect(sign(other, { lawfulBasis, approval: 'new', number: 'X 1', validUntil: '2020-01-01' })).toBe('ended');
  expect(sign(other, { approval: pilotApproval.id, name: ' ' })).toBe('name');
  expect(sign(other, { approval: pilotApproval.id })).toMatchObject([
    { kind: 'study', id: 'another-study', sponsor: 'Office', purpose: 'To match.', endsOn: pilotApproval.validUntil },
    { kind: 'approval', number: pilotApproval.number, studies: ['another-study'] },
    { kind: 'consent', study: 'another-study', lawfulBasis: 'public-data', signatures: [{ name: 'A. Steward' }] },
  ]);

  expect(sign(joining('Open data', 'd'))).toBe('until');
  const [, given] = sign(joining('Open data', 'd'), { validUntil: '2088-01-31' });
  expect(given).toMatchObject({
    kind: 'consent',
    lawfulBasis: 'public-data',
    approval: null,
    validUntil: '2088-01-31',
  });
  await expect(open('open-data', 'd')).resolves.toBeDefined();
  const unapproved = recordSchema.parse(Object.assign({}, given, { id: 'other', lawfulBasis }));
  expect(() => data.records.add(unapproved, Date.now())).toThrow(/only public data/);

  const first = data.records.consentsOf('questions').find(({ termsHash }) => termsHash === undefined);
  data.records.withdrawConsent(first?.id ?? '', Date.now());
  await expect(open('pilot', 'a')).rejects.toThrow(/was withdrawn/);
  await expect(open('another-study', 'b')).resolves.toBeDefined();
});
