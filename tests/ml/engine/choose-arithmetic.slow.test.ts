import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { canVectoriseInt16, suitsComputer } from '../../../src-enclave/ml/engine/choose-arithmetic.ts';
import { resolveComputing } from '../../../src-enclave/ml/engine/choose-engine.ts';
import { addsBytesExactly, roundingError } from '../../../src-enclave/ml/engine/integer-probe.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { detectCpuFeature } from '../../../src-enclave/common/base/cpu-features.ts';

const fails = async (): Promise<never> => {
  throw new Error('the self-test cannot run');
};

async function suitable(features: string, errorOf: typeof roundingError, folder = temporaryFolder()) {
  vi.stubEnv('CLOISTER_CPU_FEATURES', features);
  const found: string[] = [];
  for (const integers of ['int8', 'int16'] as const)
    if (await suitsComputer(integers, folder, errorOf)) found.push(integers);
  return found;
}

it('computes integers correctly on this computer', async () => {
  const ofInt8 = await roundingError('int8');
  const ofInt16 = await roundingError('int16');
  expect(ofInt8).toBeLessThan(0.1);
  expect(ofInt16).toBeLessThan(0.001);
  // A smaller error would mean that the test's products were computed in float32.
  expect(ofInt8).toBeGreaterThan(0.001);
  expect(ofInt16).toBeGreaterThan(1e-5);
});

it.runIf(detectCpuFeature('avx2'))('detects VNNI without the system’s list of features', async () => {
  expect(await addsBytesExactly()).toBe(detectCpuFeature('vnni'));
});

it.each([
  ['flags\t\t: sse4_2 avx', false, false],
  ['flags\t\t: avx avx2 avx512f avx512_4vnniw', true, false],
  ['flags\t\t: avx2 avx512_vnni', true, true],
  ['flags\t\t: avx_vnni avx2', true, true],
  ['Features\t: fp asimd asimddp', null, null],
])('reads the features of %j', (line, hasAvx2, hasVnni) => {
  const cpuInfo = `processor\t: 0\n${line}\n`;
  expect(detectCpuFeature('avx2', cpuInfo)).toBe(hasAvx2);
  expect(detectCpuFeature('vnni', cpuInfo)).toBe(hasVnni);
});

it('expects fast int16 kernels only on x64 from V8 13.6 on', () => {
  expect(canVectoriseInt16('x64', '13.6.233.10-node.28')).toBe(true);
  expect(canVectoriseInt16('x64', '13.0.245.25-electron.0')).toBe(false);
  expect(canVectoriseInt16('arm64', '14.6.1')).toBe(false);
});

it.each([
  ['none', 0.001, []],
  ['avx2', 0.001, ['int16']],
  ['vnni', 0.001, ['int8']],
  ['avx2,vnni', 0.001, ['int8', 'int16']],
  ['avx2,vnni', 0.03, ['int8']],
  ['avx2,vnni', 0.7, []],
  ['avx2,vnni', Number.NaN, []],
])('with the features %s and a rounding error of %d, accepts %j', async (features, error, wanted) => {
  expect(await suitable(features, async () => error)).toEqual(wanted);
});

it('refuses an unknown feature', async () => {
  await expect(suitable('avx3', fails)).rejects.toMatchObject({ code: 'option-invalid' });
});

it('does not cache a self-test that could not run', async () => {
  const folder = temporaryFolder();
  expect(await suitable('avx2', fails, folder)).toEqual([]);
  expect(await suitable('avx2', async () => 0, folder)).toEqual(['int16']);
});

it.each([
  ['of another computer', (kept: string) => kept.replace('ONNX', 'another ONNX')],
  ['of another V8', (kept: string) => kept.replace(process.versions.v8, '12.0')],
  [
    'a timing of 0.3.0',
    (kept: string) => kept.replace(/"selfTests".*}/, `"faster":{"${process.versions.v8}":["int16"]}}`),
  ],
  ['damaged', () => '{'],
])('caches the self-test, and repeats it if the file is %s', async (_, change) => {
  const folder = temporaryFolder();
  expect(await suitable('avx2', async () => 0, folder)).toEqual(['int16']);
  expect(await suitable('avx2', fails, folder)).toEqual(['int16']);
  const file = join(folder, '.arithmetic.json');
  await writeFile(file, change(await readFile(file, 'utf8')));
  expect(await suitable('avx2', async () => 1, folder)).toEqual([]);
});

it.each(['int8', 'int16'] as const)('refuses %s for an engine that does not support it', async (arithmetic) => {
  const storeRoot = temporaryFolder();
  await expect(resolveComputing({ engine: 'tfjs', arithmetic, storeRoot })).rejects.toMatchObject({
    code: 'option-invalid',
  });
  expect(await resolveComputing({ engine: 'tfjs', arithmetic: 'auto', storeRoot })).toEqual({
    engine: 'tfjs',
    arithmetic: 'float32',
  });
});
