// Which GPU is chosen, and what the check-up says about the others. The drivers are mocks.

import { readdirSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import * as setup from '../../../../src-enclave/common/base/cuda.ts';
import { knownGpu, type GpuOutcome } from '../../../../src-enclave/ml/engine/gpu-probe-result.ts';
import { executionProvidersOf } from '../../../../src-enclave/ml/engine/onnx/messages.ts';
import { checkGpu } from '../../../../src-enclave/workflows/host/checkup/gpu-check.ts';
import type { Fork } from '../../../../src-enclave/workflows/host/enclave-process.ts';
import { probeGpu } from '../../../../src-enclave/workflows/host/probes.ts';
import { driverSettings } from '../../../../src-enclave/workflows/host/scrubbed-environment.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const cuda = { bytes: 0 };
beforeEach(() => {
  vi.spyOn(setup, 'hasNvidiaDriver').mockReturnValue(true);
  vi.spyOn(setup, 'cudaProviderBytes').mockImplementation(() => cuda.bytes);
  vi.spyOn(setup, 'isCudaSetUp').mockImplementation(() => cuda.bytes > 0);
});
afterEach(() => {
  cuda.bytes = 0;
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

function computer(platform: NodeJS.Platform, drivers: Readonly<Record<string, GpuOutcome | 'crashes' | 'hangs'>>) {
  const storeRoot = temporaryFolder();
  vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
  const fork: Fork = ({ args, onOutput }) => {
    onOutput(
      'FAIL : Failed to load library a.so with error: libcudnn.so.9: cannot open shared object file: No such file',
    );
    const outcome = drivers[args.at(-1) ?? ''] ?? { kind: 'absent' };
    return {
      pid: null,
      send: () => {},
      onMessage: (listener) => void (typeof outcome === 'object' && listener(outcome)),
      onExit: (listener) => void (outcome === 'crashes' && listener({ code: null, isOutOfMemory: false })),
      kill: () => {},
    };
  };
  return { storeRoot, fork, modulePath: '', milliseconds: 10 };
}

const takes = (seconds: number): GpuOutcome => ({ kind: 'correct', seconds, cpuSeconds: 1 });

it('recommends the fastest adapter of a laptop, also after another one has crashed', async () => {
  const laptop = computer('win32', { dml: takes(0.6), 'dml:1': 'crashes', 'dml:2': takes(0.1), webgpu: takes(0.3) });
  await probeGpu(laptop.storeRoot, 1, laptop);
  expect(readdirSync(laptop.storeRoot)).toEqual([]);
  expect(await checkGpu(laptop)).toMatchObject({
    found: expect.stringContaining('Training uses the CPU.'),
    fix: expect.stringContaining('CLOISTER_GPU to dml:2.'),
  });
  vi.stubEnv('CLOISTER_GPU', 'dml:2');
  await probeGpu(laptop.storeRoot, 1, laptop);
  expect(await knownGpu(laptop.storeRoot)).toBe('dml:2');
  expect(executionProvidersOf('dml:2')).toEqual([{ name: 'dml', deviceId: 2 }, 'cpu']);
  const { state, found } = await checkGpu(laptop);
  expect(state).toBe('ok');
  expect(found).toMatch(/^Training uses DirectML adapter 2\..*adapter 1 crashed\..*delete .*graphics\.json/);
  expect(found).not.toContain('adapter 3');
});

it.each([
  [takes(1.5), "takes 150% of the CPU's time", 'ok'],
  [{ kind: 'wrong' }, 'computed wrong results', 'caution'],
  [{ kind: 'failed', error: 'no such library' }, 'failed (no such library; libcudnn.so.9: cannot open', 'caution'],
  ['hangs', 'within the time limit', 'caution'],
  [{ kind: 'absent' }, 'no GPU with a driver', 'ok'],
] as const)('says why the CPU is used, and stores nothing: %o', async (coreml, reason, state) => {
  const mac = computer('darwin', { coreml });
  expect(await checkGpu(mac)).toMatchObject({ state, found: expect.stringContaining(reason) });
  expect(readdirSync(mac.storeRoot)).toEqual([]);
});

it('tests again when CUDA is installed or another card is chosen', async () => {
  const server = computer('linux', { cuda: takes(0.1) });
  await probeGpu(server.storeRoot, 1, server);
  expect(await checkGpu(server)).toMatchObject({
    found: expect.stringContaining('Training uses the CPU. CUDA is not part of this installation'),
    fix: expect.stringContaining('Setting up CUDA'),
  });
  cuda.bytes = 1000;
  await probeGpu(server.storeRoot, 1, server);
  expect(await knownGpu(server.storeRoot)).toBe('cuda');
  vi.stubEnv('CUDA_VISIBLE_DEVICES', '7');
  expect(await knownGpu(server.storeRoot)).toBeUndefined();
});

it.each([0.1, 5])('chooses by rule, even if CUDA takes %d times as long as the CPU', async (seconds) => {
  cuda.bytes = 1000;
  const server = computer('linux', { cuda: takes(seconds), webgpu: takes(0.2) });
  const chosenWith = async (named: string) => {
    vi.stubEnv('CLOISTER_GPU', named);
    await probeGpu(server.storeRoot, 1, server);
    return (await knownGpu(server.storeRoot)) ?? null;
  };
  expect(await chosenWith('')).toBe('cuda');
  expect(await chosenWith('webgpu')).toBe('webgpu');
  expect(await chosenWith('none')).toBeNull();
  await expect(chosenWith('dml')).rejects.toThrow('CLOISTER_GPU must be cuda, webgpu or none');
});

it('passes on the library path and the choice of card only if CUDA is set up', () => {
  const settings = { LD_LIBRARY_PATH: '/cuda/lib', CUDA_VISIBLE_DEVICES: '1' };
  expect(driverSettings(settings)).toEqual({});
  cuda.bytes = 1000;
  expect(driverSettings({ ...settings, LD_PRELOAD: 'other.so' })).toEqual(settings);
});
