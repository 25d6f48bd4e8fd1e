// What was found out about the GPU of this computer: kept beside the models until a driver or the runtime changes. It is
// found out in a process of its own (host/probes.ts), since a driver can take its process with it; whoever computes reads it here.

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { release } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import { keepAnswer, keptAnswer } from './kept-answer.ts';
import { onnxRuntimeVersion } from './onnx/runtime-version.ts';

/** As ONNX Runtime names them, tried in this order. */
export const gpuProviderSchema = z.enum(['cuda', 'dml', 'coreml', 'webgpu']);
export type GpuProvider = z.output<typeof gpuProviderSchema>;

const answerSchema = z.object({ graphics: gpuProviderSchema.nullable() });
const fileName = '.graphics.json';

function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8').trim();
  } catch {
    return '';
  }
}

/** Installing a driver changes the folder that it is found in. */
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

/** Processor and driver in words that change when one of them does; null where there is none to be seen. */
function gpuDriver(environment: NodeJS.ProcessEnv = process.env): string | null {
  const system = `${process.platform} ${release()}, ONNX Runtime ${onnxRuntimeVersion()}`;
  if (process.platform === 'darwin') return system;
  const drivers = join(environment['SystemRoot'] ?? 'C:\\Windows', 'System32', 'DriverStore', 'FileRepository');
  const driver = process.platform === 'win32' ? changedAt(drivers) : linuxDriver(environment);
  return driver === null ? null : `${system}, ${driver}`;
}

/** What is to compute here beside the CPU; null: nothing. Undefined where nobody has found out. */
export async function knownGpu(folder: string): Promise<GpuProvider | null | undefined> {
  const driver = gpuDriver();
  if (driver === null) return null;
  return (await keptAnswer(join(folder, fileName), answerSchema, { driver }))?.graphics;
}

export async function keepGpu(folder: string, graphics: GpuProvider | null): Promise<void> {
  await keepAnswer(join(folder, fileName), { graphics }, { driver: gpuDriver() ?? '' });
}
