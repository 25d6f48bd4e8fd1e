import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { expectConfined } from '../../../src-enclave/security/confinement/confine.ts';
import { hasLibc } from '../../../src-enclave/security/confinement/libc.ts';
import { checkConfinement } from '../../../src-enclave/workflows/host/checkup/confinement-check.ts';
import { nodeFork } from '../../../src-enclave/workflows/host/node-fork.ts';
import { confinementSchema } from '../../../src-enclave/common/ipc/app-records.ts';
import { builtProgram } from '../../support/built-programs.ts';
import { allRefused, allWork, surroundingsIn } from '../../support/confinement.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

async function tried(kernel = '', rule = ''): Promise<Readonly<Record<string, unknown>>> {
  const { args, close } = await surroundingsIn(join(temporaryFolder(), 'places'));
  onTestFinished(close);
  const printed: string[] = [];
  const child = nodeFork({
    modulePath: builtProgram('confined-program'),
    args: [...args, kernel],
    environment: { CLOISTER_CONFINEMENT: rule },
    name: 'confined',
    onOutput: (line) => printed.push(line),
  });
  onTestFinished(() => child.kill());
  return await new Promise((resolve, reject) => {
    child.onMessage((message) => resolve(Object(message)));
    child.onExit(() => reject(new Error(printed.join('\n'))));
  });
}

const saidOf = async (found: unknown) => await checkConfinement(async () => confinementSchema.parse(found));

describe.runIf(hasLibc)('a process that confines itself', () => {
  it('cannot open a socket or a file outside its folders, on any thread', async () => {
    const { found, held, ...threads } = await tried('', 'required');
    // On 9p, a rule lasts only while its path is held open.
    expect(held).toContainEqual(expect.stringMatching(/places\/own$/));
    expect(threads).toEqual({ here: allRefused, inWorker: allRefused });
    expect(await saidOf(found)).toMatchObject({ state: 'ok' });
    expect(() => expectConfined(confinementSchema.parse(found))).not.toThrow();
  });

  it('keeps network and file access if confinement is off, and reports it', async () => {
    const { found, here, inWorker } = await tried('', 'off');
    expect({ here, inWorker }).toEqual({ here: allWork, inWorker: allWork });
    expect(found).toEqual({ isNetworkClosed: false, areFilesClosed: false, obstacle: 'off', isRequired: false });
    expect(await saidOf(found)).toMatchObject({ state: 'caution', found: expect.stringContaining('turned off') });
  });

  it.each(['2', '7'])('also confines existing threads with Landlock %s', async (version) => {
    expect(await tried(version)).toMatchObject({ here: allRefused, inWorker: allRefused });
  });

  it('still blocks the network on a kernel without Landlock', async () => {
    const { found, here } = await tried('landlock_create_ruleset');
    expect(here).toEqual({ ...allWork, socket: 'EACCES' });
    expect(await saidOf(found)).toMatchObject({ state: 'caution', found: expect.stringContaining('no Landlock') });
    expect(() => expectConfined(confinementSchema.parse(found))).not.toThrow();
  });

  it('names the cause if a path that it needs has become unreadable', async () => {
    expect(await tried('landlock_add_rule')).toEqual({ found: 'not-confined' });
  });

  it('refuses to train if confinement is required but the kernel does not support it', async () => {
    const { found, here } = await tried('seccomp', 'required');
    expect(here).toEqual(allWork);
    expect(await saidOf(found)).toMatchObject({ state: 'failed', fix: expect.stringContaining('Linux 5.19') });
    expect(() => expectConfined(confinementSchema.parse(found))).toThrow(/set to train only/);
  });
});
