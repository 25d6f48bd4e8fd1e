import { expect, it, onTestFinished, vi } from 'vitest';
import { knownGpu } from '../../../src-enclave/ml/engine/gpu-probe-result.ts';
import { resolveComputing } from '../../../src-enclave/ml/engine/choose-engine.ts';
import type { Fork } from '../../../src-enclave/workflows/host/enclave-process.ts';
import { probeGpu } from '../../../src-enclave/workflows/host/probes.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** A process that says this at once, or ends without a word, or says nothing. */
const process = (ofWebGpu: unknown): { fork: Fork; started: () => number } => {
  let count = 0;
  return {
    started: () => count,
    fork: ({ args }) => {
      const answer = args.includes('webgpu') ? ofWebGpu : 'ends';
      if (args.includes('webgpu')) count++;
      return {
        pid: null,
        send: () => {},
        onMessage: (listener) => void (answer !== 'ends' && answer !== 'hangs' && listener(answer)),
        onExit: (listener) => void (answer === 'ends' && listener({ code: null, isOutOfMemory: false })),
        kill: () => {},
      };
    },
  };
};

/** As if there were a device with this driver. */
function withDriver(path: string): void {
  vi.stubEnv('CLOISTER_GPU', 'webgpu');
  vi.stubEnv('VK_DRIVER_FILES', path);
  vi.stubEnv('SystemRoot', path);
  onTestFinished(() => void vi.unstubAllEnvs());
}

const probe = { modulePath: '', milliseconds: 10 };

it('probes the GPU once per driver, and runs use the cached result', async () => {
  withDriver('/drivers/one');
  const [folder, { fork, started }] = [temporaryFolder(), process({ kind: 'correct', seconds: 1, cpuSeconds: 2 })];
  for (let time = 0; time < 2; time++) await probeGpu(folder, 1, { ...probe, fork });
  expect(started()).toBe(1);
  const choice = { engine: 'auto', arithmetic: 'auto', storeRoot: folder } as const;
  expect(await resolveComputing(choice)).toEqual({ engine: 'webgpu', arithmetic: 'float32' });
  expect(await resolveComputing({ ...choice, arithmetic: 'float32' })).toEqual({
    engine: 'onnx',
    arithmetic: 'float32',
  });
  if (globalThis.process.platform !== 'linux') return;
  withDriver('/drivers/two');
  expect(await knownGpu(folder)).toBeUndefined();
});

it.each(['ends', 'hangs', { kind: 'wrong' }, { kind: 'abacus' }])(
  'caches that there is no usable GPU if the probe’s outcome is %o',
  async (answer) => {
    withDriver('/drivers/one');
    const folder = temporaryFolder();
    await probeGpu(folder, 1, { ...probe, fork: process(answer).fork });
    expect(await knownGpu(folder)).toBeNull();
  },
);
