// Caches the result of a hardware probe in a JSON file, which stays valid until the computer or driver changes. If the file cannot be
// written, the probe simply runs again next time.

import { mkdir, readFile } from 'node:fs/promises';
import { availableParallelism, cpus } from 'node:os';
import { dirname } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { onnxRuntimeVersion } from './onnx/runtime-version.ts';

/** A fingerprint of the computer or driver on which a result was measured. */
type Fingerprint = { readonly computer: string } | { readonly driver: string };

const thisComputer = (): Fingerprint => ({
  computer: `${cpus()[0]?.model.trim() ?? ''}, ${availableParallelism()} cores, ONNX Runtime ${onnxRuntimeVersion()}`,
});

/** Returns the cached result, or null if it is missing, invalid or was measured under a different fingerprint. */
export async function readProbeCache<Answer>(
  file: string,
  schema: z.ZodType<Answer>,
  here: Fingerprint = thisComputer(),
): Promise<Answer | null> {
  try {
    const known: unknown = JSON.parse(await readFile(file, 'utf8'));
    const foundOn = z.record(z.string(), z.unknown()).parse(known);
    return Object.entries(here).every(([name, words]) => foundOn[name] === words) ? schema.parse(known) : null;
  } catch {
    return null;
  }
}

export async function writeProbeCache(file: string, answer: object, here: Fingerprint = thisComputer()): Promise<void> {
  try {
    await mkdir(dirname(file), { recursive: true });
    await writeFileAtomically(file, `${JSON.stringify({ ...here, ...answer })}\n`);
  } catch {
    // The cache is optional: the probe runs again next time.
  }
}
