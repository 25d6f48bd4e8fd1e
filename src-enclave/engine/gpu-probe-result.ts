// Caches the result of the GPU probe in the model store until the driver or the runtime changes. The probe runs in a separate process
// (host/probes.ts), because a driver can crash the process that uses it.

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { release } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import { writeProbeCache, readProbeCache } from './probe-cache.ts';
import { onnxRuntimeVersion } from './onnx/runtime-version.ts';

/** The GPU execution providers, by their ONNX Runtime names, in the order in which they are tried. */
export const gpuProviderSchema = z.enum(['cuda', 'dml', 'coreml', 'webgpu']);
export type GpuProvider = z.output<typeof gpuProviderSchema>;

const cacheSchema = z.object({ graphics: gpuProviderSchema.nullable() });
const fileName = '.graphics.json';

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

function linuxDriver(environment: NodeJS.ProcessEnv): string | null {
  const given = environment['VK_DRIVER_FILES'] ?? '';
  const devices = existsSync('/dev/dri') ? readdirSync('/dev/dri').filter((name) => name.startsWith('renderD')) : [];
  if (given === '' && devices.length === 0 && !existsSync('/dev/nvidiactl')) return null;
  const ids = devices.map((name) => textOf(`/sys/class/drm/${name}/device/uevent`));
  return [given, ...ids, textOf('/sys/module/nvidia/version'), changedAt('/usr/share/vulkan/icd.d')].join(' ');
}

/** Returns a fingerprint that changes when the GPU, its driver or the runtime changes. Null if no GPU is visible. */
function gpuFingerprint(environment: NodeJS.ProcessEnv = process.env): string | null {
  const system = `${process.platform} ${release()}, ONNX Runtime ${onnxRuntimeVersion()}`;
  if (process.platform === 'darwin') return system;
  const drivers = join(environment['SystemRoot'] ?? 'C:\\Windows', 'System32', 'DriverStore', 'FileRepository');
  const driver = process.platform === 'win32' ? changedAt(drivers) : linuxDriver(environment);
  return driver === null ? null : `${system}, ${driver}`;
}

/** Returns the GPU provider to use on this computer, null if there is none, or undefined if the probe has not run yet. */
export async function knownGpu(folder: string): Promise<GpuProvider | null | undefined> {
  const driver = gpuFingerprint();
  if (driver === null) return null;
  return (await readProbeCache(join(folder, fileName), cacheSchema, { driver }))?.graphics;
}

export async function cacheGpu(folder: string, graphics: GpuProvider | null): Promise<void> {
  await writeProbeCache(join(folder, fileName), { graphics }, { driver: gpuFingerprint() ?? '' });
}
