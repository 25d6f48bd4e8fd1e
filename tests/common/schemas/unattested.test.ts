// What a hospital enforces by itself for an unattested server: the conditions on the terms, the server's key and the rule of its IT.

import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { systemClock } from '../../../src-enclave/common/base/clock.ts';
import { isAttestationRequired, isServerForbidden } from '../../../src-enclave/security/channel/attestation-rule.ts';
import { makeInvitation, readInvitation } from '../../../src-enclave/security/channel/invitation.ts';
import { serverKeyOf, serverSigner } from '../../../src-enclave/security/channel/server-identity.ts';
import { serverCheck } from '../../../src-enclave/programs/hospital/server-check.ts';
import { sumRule } from '../../../src-enclave/common/schemas/study/contributors.ts';
import { disclosuresOf } from '../../../src-enclave/common/schemas/study/disclosures.ts';
import type { StudyTerms } from '../../../src-enclave/common/schemas/study/study.ts';
import { termRows } from '../../../src-enclave/common/schemas/study/term-rows.ts';
import { noPolicy, unattestedProblem } from '../../../src-enclave/common/schemas/study/unattested.ts';
import { renderMessage } from '../../../src-enclave/common/i18n/sentence.ts';
import { sampleTerms } from '../../support/federation/sample-terms.ts';
import { simulatedPolicy } from '../../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { changedTerms, type TermsChange } from '../../support/federation/changed-terms.ts';

const secret = randomBytes(32);
const office = generateKeyPairSync('ed25519').privateKey;
const terms = sampleTerms({
  isSimulated: false,
  unattested: { serverKey: serverKeyOf(secret) },
  hospitals: ['ash', 'birch', 'cedar', 'elm'],
  minimumHospitals: 4,
  aggregation: { rule: 'mean', secure: true },
  counts: { feasibility: true, results: 'pooled' },
});

function read(change: TermsChange, policy = noPolicy) {
  const invited = { hospital: 'ash', server: 'ws://127.0.0.1:1', expiresAt: '2099-01-01T00:00:00Z', policy };
  return readInvitation(
    Buffer.from(makeInvitation({ ...invited, terms: changedTerms(terms, change) }, secret, office)),
  );
}
const invalid: unknown = expect.objectContaining({ code: 'invitation-invalid' });
const steps = { leastRows: 4, passes: 1, fitted: [], rates: {} };

it.each<[TermsChange, string]>([
  [{ isSimulated: true }, '--simulated'],
  [{ flower: { app: 'a'.repeat(64) } }, '--flower'],
  [{ attestsHospitals: true }, '--attested-hospitals'],
  [{ recipe: { ...terms.recipe, split: { cut: 1, format: 'fp16', noise: 0 } } }, 'split training'],
  [{ hospitals: ['ash', 'birch'], minimumHospitals: 2 }, 'at least 3 hospitals'],
  [{ aggregation: 'fedavg' }, 'needs secure aggregation'],
  [{ aggregation: { rule: 'median', secure: true } }, 'each hospital’s update'],
  [{ aggregation: { rule: 'mean', adjustsLosses: true, secure: true } }, 'label counts'],
  [{ aggregation: { rule: 'mean', mostRows: 50, secure: true } }, 'most-rows'],
  [{ aggregation: { rule: 'mean', clip: 2, secure: true } }, 'cannot clip'],
  [{ recipe: { ...terms.recipe, adapter: 'lora', targets: ['q', 'embeddings'] } }, 'train the embeddings'],
  [{ mayAddHospitals: true }, 'add hospitals later'],
  [{ minimumHospitals: 3 }, 'all hospitals in every sum'],
  [{ steps: { ...steps, linear: { words: true, maxBytes: 1000 } } }, 'word counts'],
  [{ counts: { results: 'by-hospital' } }, 'by hospital'],
  [{ counts: { results: 'pooled', validators: ['fir', 'oak'] } }, 'validating hospitals'],
])('a hospital refuses signed terms with %j', (change, reason) => {
  expect(unattestedProblem(changedTerms(terms, change))).toContain(reason);
  expect(() => read(change)).toThrow(invalid);
});

it('allows a lower minimum with differential privacy, but never below three, and never for counts', () => {
  const recipe = { ...terms.recipe, privacy: { epsilon: 3, delta: 1e-5 } };
  const { terms: lowered } = read({ recipe, minimumHospitals: 3 }).invitation;
  expect((['training', 'feasibility', 'results'] as const).map((sum) => sumRule(lowered, sum).fewest)).toEqual([
    3, 4, 4,
  ]);
  expect(() => read({ recipe, minimumHospitals: 2 })).toThrow(invalid);
});

it('refuses an invitation that carries an attestation policy', () => {
  expect(read({}).invitation.terms).toEqual(terms);
  expect(() => read({}, simulatedPolicy)).toThrow(invalid);
});

it('discloses only a hospital’s presence in the clear, even if it is invited as the sole validator', () => {
  for (const validates of [false, true]) {
    const all = disclosuresOf(terms, { hospital: 'ash', validates, hasNoise: false });
    expect(all.filter(({ protection }) => protection === 'clear').map(({ kind }) => kind)).toEqual(['presence']);
  }
});

it('accepts only the server that the terms name, on this connection, and never in place of attestation', async () => {
  const [reportData, sign] = [randomBytes(64), serverSigner(secret)];
  const checkOf = (invitation: Parameters<typeof serverCheck>[0]) =>
    serverCheck(invitation, 0, systemClock, async () => {});
  const check = checkOf({ terms, policy: noPolicy });
  expect(await check(await sign(reportData), reportData, null)).toMatchObject({ class: 'unattested', checks: [] });
  for (const message of [await serverSigner(randomBytes(32))(reportData), await sign(randomBytes(64)), randomBytes(9)])
    await expect(check(message, reportData, null)).rejects.toMatchObject({ code: 'server-key-wrong' });
  const attested = checkOf({ terms: sampleTerms({ isSimulated: false }), policy: simulatedPolicy });
  await expect(attested(await sign(reportData), reportData, null)).rejects.toMatchObject({ code: 'message-malformed' });
});

it.each([
  ['en', 'not attested'],
  ['de', 'nicht attestiert'],
] as const)('the terms say in %s what the operator can see and do, also to a validator', (language, words) => {
  for (const reader of [{}, { hospital: 'ash', validates: true as const }]) {
    const rows = termRows(terms, undefined, reader).filter(({ topic }) => topic === 'server');
    expect(rows).toHaveLength(5);
    expect(renderMessage(rows[0]?.says, language)).toMatch(new RegExp(`^${words}.*${serverKeyOf(secret)}`));
  }
});

it.each<[StudyTerms['counts'], boolean]>([
  [undefined, false],
  [{ feasibility: true }, false],
  [{ results: 'pooled' }, true],
])('with ε and the counts %j, the warning about probing is shown: %s', (counts, isShown) => {
  const rows = termRows({ ...terms, counts }, { epsilon: 3, delta: 1e-5 });
  expect(renderMessage(rows.map(({ says }) => says)).includes('a dishonest operator')).toBe(isShown);
});

it('the administrator’s file overrides the variable, and anything but “optional” requires attestation', () => {
  const folder = temporaryFolder();
  const file = join(folder, 'attestation');
  const requiredWith = (variable: string, path = file): boolean => {
    vi.stubEnv('CLOISTER_ATTESTATION', variable);
    return isAttestationRequired(path);
  };
  expect(['', 'optional', 'required', 'requird'].map((word) => requiredWith(word))).toEqual([false, false, true, true]);
  writeFileSync(file, 'Optional\r\n');
  expect(requiredWith('required')).toBe(false);
  writeFileSync(file, '');
  expect([requiredWith('optional'), requiredWith('optional', folder)]).toEqual([true, true]);
});

it('required attestation forbids every server that is not attested', () => {
  vi.stubEnv('CLOISTER_ATTESTATION', 'required');
  const flower = { isSimulated: false, flower: { app: 'a'.repeat(64) } };
  const servers = [terms, flower, { isSimulated: true }, { isSimulated: false }];
  expect(servers.map((server) => isServerForbidden(server))).toEqual([true, true, true, false]);
});
