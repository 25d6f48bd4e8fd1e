// The commands of a study with an unattested server, and what they refuse.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { readTerms, termsHash } from '../../src-enclave/channel/invitation.ts';
import { cliHere } from '../support/cli-here.ts';
import { simulatedPolicy } from '../support/federation/study-on-disk.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { writeTinyModel } from '../support/tiny-model.ts';

async function inNewFolder() {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'policy.json'), simulatedPolicy);
  const run = async (words: string) => {
    const { exitCode, lines } = await cliHere(words.split(' '), folder, join(folder, 'home'));
    return { exitCode, last: JSON.parse(lines.at(-1) ?? 'null') as unknown };
  };
  const model = `--model ${await writeTinyModel(join(folder, 'tiny'))} --licence none`;
  const about =
    '--title Wards --office Office --purpose Test --task classification --labels no,yes --hospitals ash,birch,cedar,elm';
  return { folder, run, study: `study wards ${about} ${model} --server ws://127.0.0.1:1 --unattested` };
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
    aggregation: { secure: true },
    steps: { linear: { words: false } },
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
  expect(await run(`${joining} --data notes.csv --text note --label ward`)).toMatchObject(
    refusal(4, 'not-permitted', 'registered datasets'),
  );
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
