import { spawn, type ChildProcess } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { isFolderTaken, isLockFile, takeFolder, withFolderLock } from '../../../src-enclave/common/base/folder-lock.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { ownIdentity } from '../../../src-enclave/common/base/process-identity.ts';

const moduleUrl = new URL('../../../src-enclave/common/base/folder-lock.ts', import.meta.url).href;

/** A process that tries to take a folder, says what came of it, and stays. */
function claimant(folder: string): { readonly child: ChildProcess; readonly answer: Promise<string> } {
  const code = `
    const { takeFolder } = await import(${JSON.stringify(moduleUrl)});
    try { await takeFolder(${JSON.stringify(folder)}, 'In use.'); process.stdout.write('taken'); }
    catch (error) { process.stdout.write(error.code); }
    setInterval(() => {}, 1000);`;
  const child = spawn(process.execPath, ['--input-type=module', '--eval', code], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const answer = new Promise<string>((done) => child.stdout?.once('data', (text) => done(String(text))));
  return { child, answer };
}

async function kill(child: ChildProcess): Promise<void> {
  const gone = new Promise((done) => child.once('exit', done));
  child.kill('SIGKILL');
  await gone;
}

describe('the lock of a folder', () => {
  it('admits one holder at a time, and leaves no file behind', async () => {
    const folder = temporaryFolder();
    const first = await takeFolder(folder, 'In use.');
    await expect(takeFolder(folder, 'In use.')).rejects.toMatchObject({
      code: 'data-folder-in-use',
      message: 'In use.',
    });
    first.release();
    first.release();
    const second = await takeFolder(folder, 'In use.');
    expect(second.wasAbandoned).toBe(false);
    expect(readdirSync(folder).filter(isLockFile)).toHaveLength(1);
    second.release();
    expect(readdirSync(folder)).toEqual([]);
  });

  it('waits for a holder that is about to release it', async () => {
    const folder = temporaryFolder();
    const first = await takeFolder(folder, 'In use.');
    const second = takeFolder(folder, 'In use.', 60_000);
    await vi.waitFor(() => expect(readdirSync(folder).filter(isLockFile)).toHaveLength(2), { interval: 1 });
    first.release();
    (await second).release();
  });

  it('waits as long as the caller allows, however many attempts that takes', async () => {
    const folder = temporaryFolder();
    const first = await takeFolder(folder, 'In use.');
    let attempts = 0;
    // Each failed attempt draws a random delay, which this value reduces to zero.
    const random = vi.spyOn(Math, 'random').mockImplementation(() => {
      if (++attempts === 300) first.release();
      return -0.5;
    });
    onTestFinished(() => random.mockRestore());
    expect(await withFolderLock(folder, 'In use.', () => attempts, 600_000)).toBe(300);
  });

  it('is held during the work, and released if the work fails', async () => {
    const folder = temporaryFolder();
    const work = async () => await takeFolder(folder, 'Held during the work.');
    await expect(withFolderLock(folder, 'In use.', work)).rejects.toThrow('Held during the work.');
    expect(readdirSync(folder)).toEqual([]);
  });

  it('admits exactly one of many concurrent callers', async () => {
    const folder = temporaryFolder();
    const answers = await Promise.all(Array.from({ length: 6 }, () => claimant(folder).answer));
    expect(answers.filter((answer) => answer === 'taken')).toHaveLength(1);
    expect(answers.filter((answer) => answer === 'data-folder-in-use')).toHaveLength(5);
  });

  it('is free again when its process was killed', async () => {
    const folder = temporaryFolder();
    const { child, answer } = claimant(folder);
    expect(await answer).toBe('taken');
    await kill(child);
    expect(readdirSync(folder).filter(isLockFile)).toHaveLength(1);
    const lock = await takeFolder(folder, 'In use.');
    expect(lock.wasAbandoned).toBe(true);
    expect(readdirSync(folder).filter(isLockFile)).toHaveLength(1);
    lock.release();
  });

  it.each([10, -10, 100_000])('stays with a live process when the clock jumps by %i minutes', async (minutes) => {
    const folder = temporaryFolder();
    expect(await claimant(folder).answer).toBe('taken');
    const clock = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + minutes * 60_000);
    onTestFinished(() => clock.mockRestore());
    await expect(takeFolder(folder, 'In use.')).rejects.toMatchObject({ code: 'data-folder-in-use' });
    expect(await isFolderTaken(folder)).toBe(true);
  });

  it.each([
    ['an ended process whose ID was reused', { started: '1' }, false],
    ['an earlier boot, which only Linux identifies', { bootId: 'another' }, process.platform !== 'linux'],
    ['a live earlier release, after a jump of the clock', { bootId: undefined, bootedAtSeconds: 0 }, true],
    ['a live process without a start time', { bootId: undefined, started: null }, true],
    ['an earlier boot without a start time', { bootId: undefined, started: null, bootedAtSeconds: 0 }, false],
  ])('decides whether it is held from the lock file of %s', async (_, changes, isHeld) => {
    const folder = temporaryFolder();
    writeFileSync(join(folder, '.in-use-1-a'), JSON.stringify({ ...(await ownIdentity()), ...changes, isHeld: true }));
    expect(await isFolderTaken(folder)).toBe(isHeld);
    await takeFolder(folder, 'In use.').then(
      (lock) => lock.release(),
      () => {},
    );
    expect(readdirSync(folder)).toEqual(isHeld ? ['.in-use-1-a'] : []);
  });

  it('counts as held if its lock file cannot be parsed', async () => {
    const folder = temporaryFolder();
    writeFileSync(join(folder, '.in-use-1-a'), '{');
    await expect(takeFolder(folder, 'In use.')).rejects.toMatchObject({ code: 'data-folder-in-use' });
  });
});
