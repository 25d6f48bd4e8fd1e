import { expect, it } from 'vitest';
import {
  chooseEngine,
  chooseEngineOnce,
  chooseGpu,
  resolveEngine,
} from '../../../src-enclave/ml/engine/choose-engine.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('takes ONNX Runtime where it computes right', async () => {
  expect(await chooseEngine()).toBe('onnx');
});

it('takes TensorFlow.js where ONNX Runtime fails or computes wrongly', async () => {
  expect(await chooseEngine(async (kind) => ({ isRight: kind === 'tfjs' }))).toBe('tfjs');
});

it('tries ONNX Runtime again until it was right, and then no more', async () => {
  const folder = temporaryFolder();
  expect(await chooseEngineOnce(folder, async (kind) => ({ isRight: kind === 'tfjs' }))).toBe('tfjs');
  expect(await chooseEngineOnce(folder, async () => ({ isRight: true }))).toBe('onnx');
  expect(await chooseEngineOnce(folder, async () => ({ isRight: false }))).toBe('onnx');
});

it('says what to do where no engine is right, and keeps the first reason', async () => {
  const error = new Error('no such library');
  await expect(chooseEngine(async () => ({ isRight: false, error }))).rejects.toMatchObject({
    code: 'engine-failed',
    message: expect.stringContaining('cloister doctor'),
    cause: error,
  });
});

it('takes a graphics processor only when it is asked for one, and only one that computes right', async () => {
  const tried: string[] = [];
  const test = (right: string | null) => async (kind: string) => {
    tried.push(kind);
    return { isRight: kind === right };
  };
  await expect(chooseGpu(test(null))).rejects.toMatchObject({ code: 'engine-failed' });
  expect(tried.length).toBeGreaterThan(0);
  expect(tried).not.toContain('onnx');
  const last = tried.at(-1) ?? '';
  expect(await chooseGpu(test(last))).toBe(last);
});

it('asks nothing of an engine that was named', async () => {
  expect(await resolveEngine('tfjs', temporaryFolder())).toBe('tfjs');
});
