import { chmodSync, existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { Failure } from '../../../../src-enclave/common/base/failure.ts';
import { takeFolder } from '../../../../src-enclave/common/base/folder-lock.ts';
import { type CheckTexts, fine, makeCheck } from '../../../../src-enclave/workflows/host/checkup/check.ts';
import { createExecutor, plainComputing } from '../../../../src-enclave/ml/engine/choose-engine.ts';
import { agreesWithReference } from '../../../../src-enclave/ml/engine/self-test.ts';
import { noWeights } from '../../../../src-enclave/ml/engine/executor.ts';
import { checkFolder, checkSecondProgram } from '../../../../src-enclave/workflows/host/checkup/folder-checks.ts';
import { checkMachine } from '../../../../src-enclave/workflows/host/checkup/machine-checks.ts';
import { diskState } from '../../../../src-enclave/workflows/host/checkup/machine-facts.ts';
import { ReferenceExecutor } from '../../../../src-enclave/ml/engine/reference/reference-executor.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { areModesEnforced, hasFileModes, hasProcFolder } from '../../../support/capabilities.ts';

async function lineOf(id: string, folder: string, write?: (folder: string) => Promise<void>) {
  const line = (await checkFolder(folder, write)).find((check) => check.id === id);
  if (line === undefined) throw new TypeError(id);
  return line;
}

const systemError = (code: string) => Object.assign(new Error('of the system'), { code });

describe('the folder check', () => {
  it('leaves a writable folder unchanged', async () => {
    const folder = temporaryFolder();
    expect(await lineOf('folder', folder)).toMatchObject({ state: 'ok', fix: null });
    expect(await lineOf('disk', folder)).toMatchObject({
      found: expect.stringMatching(/ [kMGT]?B is free on the disk /),
    });
    expect((await checkSecondProgram(folder)).state).toBe('ok');
    expect(readdirSync(folder)).toEqual([]);
  });

  it('does not create a missing folder', async () => {
    const folder = join(temporaryFolder(), 'deep', 'state');
    expect((await lineOf('folder', folder)).found).toContain('does not exist yet, but can be created');
    expect((await checkSecondProgram(folder)).found).toContain('it is not in use');
    expect(existsSync(folder)).toBe(false);
  });

  it.runIf(areModesEnforced)('fails for a read-only folder, and asks for write access', async () => {
    const folder = temporaryFolder();
    chmodSync(folder, 0o500);
    const { state, found, fix } = await lineOf('folder', folder);
    expect({ state, found }).toEqual({
      state: 'failed',
      found: `${folder} is not writable: permission was denied (EACCES).`,
    });
    expect(fix).toContain(`read and write access to ${folder}`);
    expect((await checkSecondProgram(folder)).state).toBe('not-checked');
  });

  it.runIf(hasProcFolder)('fails for a folder that even an administrator cannot write to', async () => {
    const { state, found, fix } = await lineOf('folder', '/proc/self');
    expect(state).toBe('failed');
    expect(found).toMatch(/^\/proc\/self is not writable/);
    expect(fix).toContain('CLOISTER_HOME');
  });

  it('fails for a path that is a file or lies below one', async () => {
    const file = join(temporaryFolder(), 'state');
    writeFileSync(file, '');
    expect((await lineOf('folder', file)).found).toBe(`${file} is a file, not a folder.`);
    expect((await lineOf('folder', join(file, 'deep'))).state).toBe('failed');
  });

  it.each([
    ['ENOSPC', 'the disk is full', 'free at least 2.0 GB'],
    ['EDQUOT', 'disk quota is exceeded', 'raise the disk quota'],
    ['EROFS', 'mounted read-only', 'read-write'],
    ['EIO', 'is not writable (EIO)', 'check the disk'],
  ])('fails with a specific message if writing ends with %s', async (code, found, fix) => {
    const line = await lineOf('folder', temporaryFolder(), () => Promise.reject(systemError(code)));
    expect(line.state).toBe('failed');
    expect(line.found).toContain(found);
    expect(line.fix).toContain(fix);
  });

  it('warns if disk space is low, and fails if it is too low', () => {
    expect([5e9, 1e9, 1e8].map(diskState)).toEqual(['ok', 'caution', 'failed']);
  });

  it('names a study folder that another instance of Cloister is using', async () => {
    const root = temporaryFolder();
    const study = join(root, 'studies', 'rqe-ash');
    mkdirSync(study, { recursive: true });
    const lock = await takeFolder(study, 'in use');
    const { state, found, fix } = await checkSecondProgram(root);
    expect({ state, found }).toEqual({ state: 'caution', found: `A running instance of Cloister is using ${study}.` });
    expect(fix).toContain('close the Cloister window');
    lock.release();
    expect((await checkSecondProgram(root)).found).toBe(`No other instance of Cloister is using ${root}.`);
  });
});

describe('the key check', () => {
  it('warns that no system keystore is used', async () => {
    const { state, found, fix } = await lineOf('keystore', temporaryFolder());
    expect(state).toBe('caution');
    expect(found).toContain('No system keystore is used');
    expect(fix).toContain("encrypt this computer's disk");
  });

  it.runIf(hasFileModes)('fails for a key that other users can read, and names the file', async () => {
    const root = temporaryFolder();
    const study = join(root, 'studies', 'rqe-ash');
    mkdirSync(study, { recursive: true });
    const key = join(study, 'device-key.pem');
    writeFileSync(key, '', { mode: 0o600 });
    expect((await lineOf('keystore', root)).state).toBe('caution');
    chmodSync(key, 0o644);
    expect(await lineOf('keystore', root)).toMatchObject({
      state: 'failed',
      found: `${key} can be read by other users of this computer.`,
      fix: expect.stringContaining('chmod 600'),
    });
  });
});

describe('the machine check', () => {
  const facts = {
    processor: { state: 'ok', cores: 8, model: 'A processor', avx2: 'yes' },
    memory: { state: 'ok', freeBytes: 8e9, totalBytes: 16e9 },
    brokenPrimitives: [],
  } as const;
  const engine = () => Promise.resolve({ name: 'an engine', agrees: true });

  it('passes the cryptography and engine tests on this machine', async () => {
    const checks = await checkMachine(async () => {
      const real = createExecutor(plainComputing, noWeights, 1);
      return { name: real.name, agrees: await agreesWithReference(real) };
    });
    expect(checks.map(({ id }) => id)).toEqual(['processor', 'memory', 'primitives', 'engine']);
    expect(checks[2]).toMatchObject({ state: 'ok', found: expect.stringContaining('AES-256-GCM') });
    expect(checks[3]).toMatchObject({ state: 'ok', found: expect.stringContaining('onnxruntime-node') });
  });

  it('says how many threads fit into a container that reports many cores', async () => {
    const [processor] = await checkMachine(engine, {
      ...facts,
      processor: { ...facts.processor, cores: 64 },
      memory: { state: 'ok', freeBytes: 1.8e9, totalBytes: 2e9 },
    });
    expect(processor?.found).toContain('64 cores, with AVX2. The memory limits the default number of threads to 9,');
  });

  it('warns of a weak machine, and gives its cores and memory', async () => {
    const [processor, memory] = await checkMachine(engine, {
      ...facts,
      processor: { state: 'caution', cores: 1, model: '', avx2: 'no' },
      memory: { state: 'caution', freeBytes: 1e9, totalBytes: 2e9 },
    });
    expect(processor?.found).toMatch(/Unknown processor: 1 core, without AVX2\. Training works, but slowly/);
    expect(processor?.fix).toContain('2 cores');
    expect(memory).toMatchObject({ state: 'caution', found: 'Only 1.0 GB of 2.0 GB is free.' });
  });

  it('fails if a cryptographic primitive or the engine is broken', async () => {
    const [, , primitives, wrong] = await checkMachine(() => Promise.resolve({ name: 'an engine', agrees: false }), {
      ...facts,
      brokenPrimitives: ['X25519'],
    });
    expect(primitives).toMatchObject({ state: 'failed', fix: expect.stringContaining('X25519') });
    expect(wrong).toMatchObject({ state: 'failed', found: expect.stringContaining('differ from the reference') });
    const [, , , none] = await checkMachine(() => Promise.reject(systemError('ERR_DLOPEN_FAILED')), facts);
    expect(none).toMatchObject({ state: 'failed', found: 'The compute engine failed to run (ERR_DLOPEN_FAILED).' });
  });

  it('detects an engine whose gradients differ from the reference', async () => {
    class Off extends ReferenceExecutor {
      override async compile(...program: Parameters<ReferenceExecutor['compile']>) {
        const compiled = await super.compile(...program);
        return {
          run: async (...inputs: Parameters<typeof compiled.run>) => {
            const result = await compiled.run(...inputs);
            return { ...result, gradients: result.gradients.map((value) => value * 1.01) };
          },
          dispose: () => compiled.dispose(),
        };
      }
    }
    expect(await agreesWithReference(new ReferenceExecutor(noWeights))).toBe(true);
    expect(await agreesWithReference(new Off(noWeights))).toBe(false);
  });
});

describe('a check that throws', () => {
  const texts: CheckTexts = { id: 'disk', title: 'Disk', why: 'Because.' };

  it('is reported as not checked, with the error’s code but not its message', async () => {
    const check = await makeCheck(texts, () => Promise.reject(new Failure('run-invalid', 'a secret')));
    expect(check).toMatchObject({ state: 'not-checked', found: 'This check could not be run (run-invalid).' });
    expect((await makeCheck(texts, () => Promise.reject(new TypeError('a secret')))).found).toContain('(TypeError)');
    expect(await makeCheck(texts, () => fine('Good.'))).toEqual({
      ...texts,
      state: 'ok',
      found: 'Good.',
      fix: null,
      reason: null,
    });
  });
});
