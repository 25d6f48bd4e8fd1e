// Names the ways to reach a GPU: ONNX Runtime's execution providers, with an adapter's number if it is not the first.

import { z } from 'zod';

/**
 * DirectML's first adapter drives the display, and is the slower one in most laptops with two GPUs. CUDA needs no numbers, because it lists
 * its fastest card first.
 */
export const gpuProviderSchema = z.enum(['cuda', 'dml', 'dml:1', 'dml:2', 'dml:3', 'coreml', 'webgpu']);
export type GpuProvider = z.output<typeof gpuProviderSchema>;

export const isDirectMl = (provider: string): boolean => provider.startsWith('dml');

/** Returns the providers that onnxruntime-node has on a platform (see its README). */
export function gpuProvidersOn(platform: string): readonly GpuProvider[] {
  if (platform === 'win32') return [...gpuProviderSchema.options.filter(isDirectMl), 'webgpu'];
  return [platform === 'darwin' ? 'coreml' : 'cuda', 'webgpu'];
}

export function gpuName(provider: GpuProvider): string {
  if (isDirectMl(provider)) return `DirectML adapter ${provider.split(':')[1] ?? 0}`;
  return provider === 'cuda' ? 'CUDA' : provider === 'coreml' ? 'Core ML' : 'WebGPU';
}
