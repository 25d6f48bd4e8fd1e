import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readInvitation } from '../../../src-enclave/security/channel/invitation.ts';
import { readOfficeFolder, testPolicy, writeInvitation } from '../../../src-enclave/federation/server/office-folder.ts';
import { cliHere } from '../../support/cli-here.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { productVersion } from '../../../src-enclave/common/base/assets.ts';

const about = ['--title', 'Pairs', '--office', 'Office', '--purpose', 'To see.'];
const server = 'ws://127.0.0.1:7443';

/** Runs a command, and returns the last line that it printed. */
async function run(folder: string, ...words: string[]): Promise<unknown> {
  return JSON.parse((await cliHere(words, folder, join(folder, 'home'))).lines.at(-1) ?? '');
}

it('keeps the real names of hospitals in the signed terms, and invites by name', async () => {
  const folder = temporaryFolder();
  const named = ['--hospitals', "St. Mary's Hospital, 北京协和医院, ash", '--validators', 'Universitätsklinikum Köln'];
  const made = await run(folder, 'study', 'named', ...about, ...named, '--simulated', '--server', server);
  expect(made).toHaveProperty('terms.hospitals', ['st-marys-hospital', 'hospital-3a46e44f', 'ash']);
  expect(made).toHaveProperty('release', productVersion());
  const invite = async (name: string) => await run(folder, 'invite', '--study', 'named', '--hospital', name);
  expect(await invite('北京协和医院')).toMatchObject({ hospital: 'hospital-3a46e44f' });
  const { invitation } = readInvitation(readFileSync(join(folder, 'pairs-hospital-3a46e44f.cloister-study')));
  expect(invitation.terms.names).toEqual({
    'st-marys-hospital': "St. Mary's Hospital",
    'hospital-3a46e44f': '北京协和医院',
    'universitatsklinikum-koln': 'Universitätsklinikum Köln',
  });
  expect(await invite('St Marys Hospital')).toMatchObject({ kind: 'error', code: 'option-invalid' });
});

it('adds no names to terms with plain identifiers, and refuses the sample in a real study of text pairs', async () => {
  const folder = temporaryFolder();
  await run(folder, 'study', 'real', ...about, '--hospitals', 'ash,birch', '--task', 'pair', '--labels', 'false,true');
  const office = readOfficeFolder(join(folder, 'real'));
  expect(office.terms).toMatchObject({ isSimulated: false, recipe: { task: 'pair' } });
  expect(office.terms).not.toHaveProperty('names');
  const file = await writeInvitation(office, { server, policy: testPolicy(new Date()), days: 1, hospital: 'ash' });
  const { termsHash } = readInvitation(readFileSync(file));
  expect(await run(folder, 'join', file, '--approve', termsHash)).toMatchObject({ code: 'not-permitted' });
});
