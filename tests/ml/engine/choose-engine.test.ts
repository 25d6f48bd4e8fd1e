import { expect, it } from 'vitest';
import {
  chooseEngine,
  chooseEngineOnce,
  chooseGpu,
  resolveEngine,
} from '../../../src-enclave/ml/engine/choose-engine.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

it('chooses ONNX Runtime if it computes correctly', async () => {
  expect(await chooseEngine()).toBe('onnx');
});

it('chooses TensorFlow.js if ONNX Runtime fails or computes incorrectly', async () => {
  expect(await chooseEngine(async (kind) => ({ isRight: kind === 'tfjs' }))).toBe('tfjs');
});

it('repeats the self-test of ONNX Runtime until it passes, and then caches the result', async () => {
  const folder = temporaryFolder();
  expect(await chooseEngineOnce(folder, async (kind) => ({ isRight: kind === 'tfjs' }))).toBe('tfjs');
  expect(await chooseEngineOnce(folder, async () => ({ isRight: true }))).toBe('onnx');
  expect(await chooseEngineOnce(folder, async () => ({ isRight: false }))).toBe('onnx');
});

it('suggests `cloister doctor` if no engine passes the self-test, with the first error as the cause', async () => {
  const error = new Error('no such library');
  await expect(chooseEngine(async () => ({ isRight: false, error }))).rejects.toMatchObject({
    code: 'engine-failed',
    message: expect.stringContaining('cloister doctor'),
    cause: error,
  });
});

it('chooses a GPU only on request, and only one that computes correctly', async () => {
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

it('returns an explicitly chosen engine as it is', async () => {
  expect(await resolveEngine('tfjs', temporaryFolder())).toBe('tfjs');
});
