// Reports the processor features from which the arithmetic is chosen. CLOISTER_CPU_FEATURES replaces the detected features, so that
// different computers make the same choice. It cannot cause an illegal instruction, because the runtimes select their own kernels.

import { readFileSync } from 'node:fs';
import { Failure } from './failure.ts';

/**
 * The flags of each feature in /proc/cpuinfo (Linux, arch/x86/include/asm/cpufeatures.h). VNNI computes dot products of bytes, and AMX
 * multiplies small matrices of them.
 */
const flagsOf = { avx2: ['avx2'], vnni: ['avx512_vnni', 'avx_vnni', 'amx_int8'], amx: ['amx_int8'] } as const;
type CpuFeature = keyof typeof flagsOf;

function readCpuInfo(): string {
  try {
    return readFileSync('/proc/cpuinfo', 'utf8');
  } catch {
    return '';
  }
}

/** Returns whether the system lists a feature, or null if it has no such list. Only Linux on x86 has one. */
export function detectCpuFeature(feature: CpuFeature, cpuInfo = readCpuInfo()): boolean | null {
  const flags = /^flags\s*:(.*)$/m.exec(cpuInfo)?.[1]?.split(' ');
  return flags === undefined ? null : flagsOf[feature].some((flag) => flags.includes(flag));
}

/** Returns whether CLOISTER_CPU_FEATURES names a feature, or null if that variable is not set. @throws Failure option-invalid. */
export function declaredCpuFeature(feature: CpuFeature): boolean | null {
  const declared = process.env['CLOISTER_CPU_FEATURES'] ?? '';
  if (declared === '') return null;
  const names = declared === 'none' ? [] : declared.split(',');
  if (!names.every((name) => Object.hasOwn(flagsOf, name)))
    throw new Failure(
      'option-invalid',
      'CLOISTER_CPU_FEATURES must be "none", or a list from avx2, vnni and amx, such as "avx2,vnni".',
    );
  return names.includes(feature);
}
