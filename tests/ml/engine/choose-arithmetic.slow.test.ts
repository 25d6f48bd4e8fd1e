import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { fasterIntegers } from '../../../src-enclave/ml/engine/choose-arithmetic.ts';
import { resolveComputing } from '../../../src-enclave/ml/engine/choose-engine.ts';
import { probeIntegers } from '../../../src-enclave/ml/engine/integer-probe.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const answer =
  (int16: number, int8: number, distance = 0.001) =>
  async () => ({ int16: { distance, ratio: int16 }, int8: { distance, ratio: int8 } });
const never = async (): Promise<never> => {
  throw new Error('asked again');
};

it('integers come out right on this computer', async () => {
  const { int8, int16 } = await probeIntegers();
  expect(int8?.distance).toBeLessThan(0.1);
  expect(int16?.distance).toBeLessThan(0.001);
  for (const found of [int8, int16]) expect(found?.ratio).toBeGreaterThan(0);
});

it.each([
  ['the finer ones first', answer(0.7, 0.6), ['int16', 'int8']],
  ['the coarser ones first where they are much faster', answer(0.7, 0.4), ['int8', 'int16']],
  ['none that are slow', answer(1.3, 0.7), ['int8']],
  ['none that gain little', answer(0.95, 0.95), []],
  ['each by a tolerance of its own', answer(0.3, 0.7, 0.03), ['int8']],
  ['none that are wrong', answer(0.3, 0.3, 0.7), []],
  ['none that give no numbers', answer(0.3, 0.3, Number.NaN), []],
  ['none where the probe fails', never, []],
])('of integers it takes %s', async (_, probe, wanted) => {
  expect(await fasterIntegers(temporaryFolder(), probe)).toEqual(wanted);
});

it('takes the answer of a program that was quicker with its trial', async () => {
  const folder = temporaryFolder();
  const slower = async () => {
    await fasterIntegers(folder, answer(0.6, 2));
    return await answer(2, 0.6)();
  };
  expect(await fasterIntegers(folder, slower)).toEqual(['int16']);
  expect(await fasterIntegers(folder, never)).toEqual(['int16']);
});

it('does not remember a trial that threw', async () => {
  const folder = temporaryFolder();
  expect(await fasterIntegers(folder, never)).toEqual([]);
  expect(await fasterIntegers(folder, answer(0.6, 2))).toEqual(['int16']);
});

it.each([
  ['of another computer', (kept: string) => kept.replace('ONNX', 'another ONNX')],
  ['of another V8', (kept: string) => kept.replace(process.versions.v8, '12.0')],
  ['of a release without int16', (kept: string) => kept.replace(/"faster".*}/, '"arithmetic":"int8"}')],
  ['damaged', () => '{'],
])('keeps its answer, and asks again where the file is %s', async (_, change) => {
  const folder = temporaryFolder();
  expect(await fasterIntegers(folder, answer(0.6, 2))).toEqual(['int16']);
  expect(await fasterIntegers(folder, never)).toEqual(['int16']);
  const file = join(folder, '.arithmetic.json');
  await writeFile(file, change(await readFile(file, 'utf8')));
  expect(await fasterIntegers(folder, answer(2, 2))).toEqual([]);
});

it.each(['int8', 'int16'] as const)('refuses %s for what cannot compute with it', async (arithmetic) => {
  const storeRoot = temporaryFolder();
  await expect(resolveComputing({ engine: 'tfjs', arithmetic, storeRoot })).rejects.toMatchObject({
    code: 'option-invalid',
  });
  expect(await resolveComputing({ engine: 'tfjs', arithmetic: 'auto', storeRoot })).toEqual({
    engine: 'tfjs',
    arithmetic: 'float32',
  });
});
