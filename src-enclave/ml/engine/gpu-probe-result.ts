// Chooses the GPU by rule, and caches its test in the model store until the driver or the runtime changes. The test runs in a separate
// process (host/probes.ts), because a driver can crash the process that uses it. Its timings serve only the advice of `doctor`.

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { release } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import { cudaProviderBytes, cudaVariables, hasNvidiaDriver, isCudaSetUp } from '../../common/base/cuda.ts';
import { gpuProviderSchema, gpuProvidersOn, type GpuProvider } from '../../common/options/gpu-providers.ts';
import { writeProbeCache, readProbeCache } from './probe-cache.ts';
import { onnxRuntimeVersion } from './onnx/runtime-version.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';

export { gpuProviderSchema, type GpuProvider };

/** The outcome of testing one provider. The test uses no patient data, so `error` can quote the driver. */
export const gpuOutcomeSchema = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('correct'), seconds: z.number(), cpuSeconds: z.number() }),
  z.object({ kind: z.literal('failed'), error: z.string() }),
  z.object({ kind: z.enum(['absent', 'not-installed', 'wrong', 'crashed', 'timed-out']) }),
]);
export type GpuOutcome = z.output<typeof gpuOutcomeSchema>;
const testSchema = z.object({ provider: gpuProviderSchema, outcome: gpuOutcomeSchema });
export type GpuTest = z.output<typeof testSchema>;

const namedGpu = (): string => process.env['CLOISTER_GPU'] ?? '';

/**
 * Returns the provider that `auto` uses if it passes its test: the one that CLOISTER_GPU names, or else CUDA, which is present only if
 * somebody has set it up. The others also reach integrated and software GPUs, which may be slower than the CPU.
 * @throws Failure option-invalid.
 */
export function wantedGpu(): GpuProvider | null {
  const named = namedGpu();
  const providers = gpuProvidersOn(process.platform);
  const wanted = providers.find((provider) => provider === (named || 'cuda')) ?? null;
  if (wanted === null && named !== '' && named !== 'none')
    throw failureFor('option-invalid', 'gpuVariableInvalid', { providers: providers.join(', ') });
  return wanted;
}

const cacheSchema = z.object({ graphics: gpuProviderSchema.nullable(), tests: z.array(testSchema) });
type Cache = z.output<typeof cacheSchema>;

export const gpuCacheFile = (folder: string): string => join(folder, '.graphics.json');

function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8').trim();
  } catch {
    return '';
  }
}

/** Returns a folder's modification time, which changes when a driver is installed into it. */
function changedAt(folder: string): string {
  return existsSync(folder) ? String(statSync(folder).mtimeMs) : '';
}

/** Returns values that change when the CUDA provider or NVIDIA's libraries are installed, or another card is chosen. */
function cudaSetup(environment: NodeJS.ProcessEnv): readonly string[] {
  return [
    `CUDA ${cudaProviderBytes()} ${existsSync('/dev/nvidia-uvm')}`,
    ...cudaVariables.map((name) => environment[name] ?? ''),
    ...['/etc/ld.so.cache', ...(environment['LD_LIBRARY_PATH']?.split(':') ?? [])].map(changedAt),
  ];
}

function linuxDriver(environment: NodeJS.ProcessEnv): string | null {
  const given = environment['VK_DRIVER_FILES'] ?? '';
  const devices = existsSync('/dev/dri') ? readdirSync('/dev/dri').filter((name) => name.startsWith('renderD')) : [];
  if (given === '' && devices.length === 0 && !hasNvidiaDriver()) return null;
  const ids = devices.map((name) => textOf(`/sys/class/drm/${name}/device/uevent`));
  const cuda = isCudaSetUp() ? cudaSetup(environment) : [];
  return [given, ...ids, textOf('/sys/module/nvidia/version'), changedAt('/usr/share/vulkan/icd.d'), ...cuda].join(' ');
}

/** Returns a fingerprint that changes when the GPU, its driver, the runtime or CLOISTER_GPU changes. Null if no GPU is visible. */
function gpuFingerprint(): string | null {
  const system = `${process.platform} ${release()}, ONNX Runtime ${onnxRuntimeVersion()} ${namedGpu()}`.trimEnd();
  if (process.platform === 'darwin') return system;
  const drivers = join(process.env['SystemRoot'] ?? 'C:\\Windows', 'System32', 'DriverStore', 'FileRepository');
  const driver = process.platform === 'win32' ? changedAt(drivers) : linuxDriver(process.env);
  return driver === null ? null : `${system}, ${driver}`;
}

/** Validates only the part that is asked for, so that runs can resume on a chosen GPU even if no tests are stored with it. */
async function readCache<Part>(folder: string, part: z.ZodType<Part>): Promise<Part | Cache | null> {
  const driver = gpuFingerprint();
  if (driver === null) return { graphics: null, tests: [] };
  return await readProbeCache(gpuCacheFile(folder), part, { driver });
}

/** Returns the GPU provider to use on this computer, null if there is none, or undefined if the probe has not run yet. */
export const knownGpu = async (folder: string): Promise<GpuProvider | null | undefined> =>
  (await readCache(folder, cacheSchema.pick({ graphics: true })))?.graphics;

/** Returns the cached tests, none if no GPU is visible, or undefined if the probe has not run yet. */
export const knownGpuTests = async (folder: string): Promise<readonly GpuTest[] | undefined> =>
  (await readCache(folder, cacheSchema.pick({ tests: true })))?.tests;

/** Returns the wanted provider if it computed correctly, or else null. */
export function chosenGpu(tests: readonly GpuTest[]): GpuProvider | null {
  const wanted = wantedGpu();
  return tests.some(({ provider, outcome }) => provider === wanted && outcome.kind === 'correct') ? wanted : null;
}

export async function cacheGpu(folder: string, tests: readonly GpuTest[]): Promise<void> {
  await writeProbeCache(
    gpuCacheFile(folder),
    { graphics: chosenGpu(tests), tests },
    { driver: gpuFingerprint() ?? '' },
  );
}
