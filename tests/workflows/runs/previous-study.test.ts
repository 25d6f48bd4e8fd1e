// Which study counts as a consortium's last one, and what `cloister join` prints about it.

import { generateKeyPairSync } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runProgram } from '../../../src-enclave/programs/cli/program.ts';
import { makeInvitation, readInvitation } from '../../../src-enclave/security/channel/invitation.ts';
import { approvedStudies, previousStudy } from '../../../src-enclave/workflows/runs/previous-study.ts';
import { agreementSchema, StudyFolder } from '../../../src-enclave/workflows/runs/study-folder.ts';
import { fakeContext } from '../../programs/cli/support/fake-context.ts';
import type { TermsChange } from '../../support/federation/changed-terms.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const ownOffice = generateKeyPairSync('ed25519').privateKey;

function invited(id: string, change: TermsChange = {}, { hospital = 'ash', office = ownOffice } = {}) {
  const terms = sampleTerms({ id, title: id, ...change });
  const given = { terms, hospital, server: 'ws://127.0.0.1:1', expiresAt: '2099-01-01T00:00:00.000Z', policy: '{}' };
  const bytes = Buffer.from(makeInvitation(given, new Uint8Array(32), office));
  return { bytes, checked: readInvitation(bytes) };
}

/** @param atMs When the hospital approved the study, or null if it has not. */
async function store(dataRoot: string, { bytes, checked }: ReturnType<typeof invited>, atMs: number | null) {
  const folder = StudyFolder.of(dataRoot, checked.invitation.terms.id);
  mkdirSync(folder.path, { recursive: true });
  await folder.keepInvitation(bytes);
  const { termsHash } = checked;
  const agreement = { schema: 1, termsHash, atMs, data: null, trainRows: 0, testRows: 0, pad: null, isPaused: true };
  if (atMs !== null) await folder.keepAgreement(agreementSchema.parse(agreement));
  return folder;
}

it('is the last approved study of the same office key and hospital', async () => {
  const dataRoot = temporaryFolder();
  const next = invited('next');
  const lastId = async () => (await previousStudy(await approvedStudies(dataRoot), next.checked))?.terms.id;
  expect(await lastId()).toBeUndefined();
  await store(dataRoot, invited('other-office', {}, { office: generateKeyPairSync('ed25519').privateKey }), 90);
  await store(dataRoot, invited('other-hospital', {}, { hospital: 'birch' }), 80);
  await store(dataRoot, invited('unapproved'), null);
  writeFileSync(join((await store(dataRoot, invited('damaged'), 70)).path, 'agreement.json'), '{');
  expect(await lastId()).toBeUndefined();
  await store(dataRoot, invited('second'), 20);
  await store(dataRoot, invited('first'), 10);
  expect(await lastId()).toBe('second');
  // Once the study is approved, it keeps the comparison that the hospital saw.
  await store(dataRoot, next, 30);
  await store(dataRoot, invited('later'), 40);
  expect(await lastId()).toBe('second');
});

it('is marked by `cloister join`, which prints the full terms only on request', async () => {
  const dataRoot = temporaryFolder();
  await store(dataRoot, invited('first', { channel: 'pad' }), 10);
  const { bytes, checked } = invited('next', { hospitals: ['ash', 'elm'] });
  const file = join(dataRoot, 'next.cloister-study');
  writeFileSync(file, bytes);
  const printed = async (...flags: readonly string[]): Promise<string> => {
    const context = fakeContext({ dataRoot });
    expect(await runProgram(['join', file, ...flags], context)).not.toBe(0);
    return context.stdout.text;
  };
  const short = await printed();
  expect(short).toMatch(/Added: elm\.\n.*No longer listed: birch\.[^]*Lost: pre-shared one-time pads[^]*“first”/);
  expect(short).toMatch(
    new RegExp(`--full-terms[^]*ws://127.0.0.1:1[^]*\nCode +\\d{5} .*\nHash +${checked.termsHash}`),
  );
  expect(short).not.toContain('AES-256-GCM');
  expect(await printed('--full-terms')).toMatch(/^Channel +\[Changed] encrypted with AES-256-GCM/m);
  expect(await printed('--full-terms', '--json')).toBe(await printed('--json'));
});
