// The commands of a study with an unattested server, and what they refuse.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { z } from 'zod';
import { readInvitation, readTerms, termsHash } from '../../../src-enclave/security/channel/invitation.ts';
import { describeFullTerms } from '../../../src-enclave/programs/cli/study/describe-terms.ts';
import { termsSchema } from '../../../src-enclave/common/schemas/study/study.ts';
import { drawsFromAll } from '../../../src-enclave/common/schemas/study/unattested.ts';
import { cliHere } from '../../support/cli-here.ts';
import { simulatedPolicy } from '../../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { writeTinyModel } from '../../support/tiny-model.ts';
import { wordsOf } from '../../support/command-words.ts';

const ownServer = '--server ws://127.0.0.1:1 --unattested';
const flower = '--server http://127.0.0.1:1 --flower app.fab';

async function inNewFolder() {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'policy.json'), simulatedPolicy);
  const run = async (words: string) => {
    const { exitCode, lines } = await cliHere(wordsOf(words), folder, join(folder, 'home'));
    return { exitCode, last: JSON.parse(lines.at(-1) ?? 'null') as unknown };
  };
  const model = `--model ${await writeTinyModel(join(folder, 'tiny'))} --licence none`;
  const about =
    '--title Wards --office Office --purpose Test --task classification --labels no,yes --hospitals ash,birch,cedar,elm --no-differential-privacy';
  writeFileSync(join(folder, 'app.fab'), 'PK cloister_flower/identity.py');
  writeFileSync(join(folder, 'old.fab'), 'PK');
  const common = `study wards ${about} ${model}`;
  return { folder, run, common, study: `${common} ${ownServer}` };
}

const refusal = (exitCode: number, code: string, reason = '') => ({
  exitCode,
  last: { code, message: expect.stringContaining(reason) as unknown },
});

it('creates a real, closed, synchronous study in which every sum needs all hospitals', async () => {
  const { folder, run, study } = await inNewFolder();
  expect(await run(`${study} --aggregate secure`)).toMatchObject({ exitCode: 0 });
  const terms = readTerms(readFileSync(join(folder, 'wards/study.json')));
  expect(terms).toMatchObject({
    isSimulated: false,
    minimumHospitals: 4,
    recipe: { federation: { mode: 'steps', aggregation: { secure: true }, linear: { words: false } } },
  });
  expect(await run('invite --study wards --hospital fir')).toMatchObject(refusal(2, 'option-invalid', 'adding'));
  expect(await run('invite --study wards --hospital ash')).toMatchObject({ exitCode: 0 });
  expect(await run('invite --study wards --hospital elm --policy policy.json')).toMatchObject(
    refusal(2, 'policy-refused'),
  );
  for (const flag of ['--evidence simulated', '--policy policy.json'])
    expect(await run(`serve wards/send/wards.cloister-server ${flag}`)).toMatchObject(
      refusal(2, 'option-invalid', 'not attested'),
    );

  const joining = `join wards/send/ash.cloister-study --approve ${termsHash(terms)}`;
  expect(await run(joining)).toMatchObject(refusal(4, 'not-permitted', 'registered datasets'));
  vi.stubEnv('CLOISTER_ATTESTATION', 'required');
  expect(await run(`${joining} --data notes.csv`)).toMatchObject(refusal(4, 'attestation-required'));
});

it.each([
  ['--cut 1', 'option-invalid', 'split training'],
  ['--targets embeddings', 'option-invalid', 'train the embeddings'],
  ['--minimum 3', 'option-invalid', 'all hospitals'],
  ['--aggregate median', 'option-invalid', 'each hospital’s update'],
  ['--results by-hospital', 'option-invalid', 'by hospital'],
  ['--simulated', 'option-invalid', 'real study'],
  ['--policy policy.json', 'policy-refused', 'not attested'],
])('refuses %s with a reason, and writes nothing', async (flags, code, reason) => {
  const { folder, run, study } = await inNewFolder();
  expect(await run(`${study} ${flags}`)).toMatchObject(refusal(2, code, reason));
  expect(existsSync(join(folder, 'wards'))).toBe(false);
});

async function create(flags: string) {
  const { folder, run, common } = await inNewFolder();
  const { exitCode, last } = await run(`${common} ${flags}`);
  expect(exitCode, JSON.stringify(last)).toBe(0);
  const lines = z.array(z.string()).default([]);
  const made = z.object({ terms: termsSchema, warnings: lines, advice: lines }).parse(last);
  const invited = readInvitation(readFileSync(join(folder, 'wards/send/ash.cloister-study')));
  return { ...made, ...invited, text: describeFullTerms(invited.invitation.terms).join('\n') };
}

it.each([ownServer, flower])(
  'gives every server without attestation the same defaults, cautions and advice: %s',
  async (flags) => {
    const { terms, text, warnings, advice } = await create(flags);
    expect(terms).toMatchObject({
      minimumHospitals: 4,
      recipe: { federation: { mode: 'steps', aggregation: { secure: true }, linear: { words: false } } },
    });
    expect([terms.mayAddHospitals, drawsFromAll(terms), warnings]).toEqual([undefined, true, []]);
    expect(text).toMatch(/a dishonest operator[^]*independent of the study office[^]*every sum needs all hospitals/);
    expect(text).not.toMatch(/enclave|departs from the rules/);
    expect(advice.join(' ')).toMatch(/Word features are off.* cloister simulate --no-words\./);
  },
);

it.each([
  ['--no-secure-aggregation', 'no secure aggregation'],
  ['--no-secure-aggregation --hospitals ash,birch', 'no secure aggregation'],
  ['--secure-aggregation --minimum 3', 'can leave out a hospital'],
  ['--secure-aggregation --targets q,embeddings', 'word embeddings'],
  ['--secure-aggregation --together steps --aggregate most-rows:50', 'caps each hospital’s weight'],
])('accepts %s on Flower, with a caution in the terms', async (flags, risk) => {
  const { terms, text, warnings, invitation, officeKey } = await create(`${flower} ${flags}`);
  expect(warnings).toEqual([]);
  expect(text).toMatch(new RegExp(`Caution +This study departs .*${risk}`));
  expect(text.includes('sends data only with secure aggregation')).toBe(terms.stepping !== undefined);
  expect(terms.flower?.officeKey).toBe(officeKey);
  expect(invitation.membership).toBeDefined();
});

it('warns about a Flower app that does not check its nodes', async () => {
  const { warnings } = await create(`${flower} --flower old.fab --no-secure-aggregation`);
  expect(warnings).toContainEqual(expect.stringContaining('any node of the SuperLink'));
});

it('keeps a simulated study in rounds on Flower open to every node', async () => {
  const { terms, warnings, advice } = await create(`${flower} --simulated --rounds 3`);
  expect(terms).toMatchObject({
    recipe: { federation: { aggregation: 'fedavg' } },
    minimumHospitals: 2,
    mayAddHospitals: true,
  });
  expect([terms.flower?.officeKey, warnings, advice]).toEqual([undefined, [], []]);
});

it('reads the Flower terms of earlier versions, keeps their batches and names their risks', async () => {
  const { terms } = await create(`${flower} --simulated --secure-aggregation`);
  const stored = { ...terms, isSimulated: false, flower: { app: 'a'.repeat(64) } };
  const read = readTerms(Buffer.from(JSON.stringify(stored)));
  expect([termsHash(read), drawsFromAll(read)]).toEqual([termsHash(stored), false]);
  expect(describeFullTerms(read).join('\n')).toMatch(/can be added[^]*can leave out a hospital[^]*look up a rare word/);
});
