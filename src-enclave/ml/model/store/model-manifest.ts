// The manifest.json of an added model records what it is, where it came from and the digest of each file. It contains only base names and
// hub IDs, never a full path.

import { z } from 'zod';

import { isPoolingFile } from '../../../common/base/pooling-files.ts';
import { migrateManifest } from '../../../migrations/model-manifest.ts';

export const MANIFEST = 'manifest.json';

export const MODEL_NAME = /^[A-Za-z0-9][A-Za-z0-9._-]{0,99}$/;

const fileNameSchema = z.string().refine((name) => MODEL_NAME.test(name) || isPoolingFile(name));

const originSchema = z.object({
  /** The hub's address, e.g. `https://huggingface.co`. */
  hub: z.string(),
  /** The repository ID, as `org/name`. */
  repo: z.string(),
  revision: z.string(),
});

export type ModelOrigin = Readonly<z.infer<typeof originSchema>>;

export const manifestSchema = z.object({
  name: z.string().regex(MODEL_NAME),
  kind: z.enum(['folder', 'gguf']),
  modelType: z.string(),
  parameters: z.int(),
  layers: z.int().positive().nullable(),
  weightFormat: z.string(),
  /** The base name of the file or folder that the model came from. */
  source: z.string(),
  origin: originSchema.exactOptional(),
  addedAt: z.string(),
  /** The version of Cloister that added the model, or null if it is unknown. */
  release: z.string().nullable(),
  files: z.array(z.object({ name: fileNameSchema, bytes: z.int(), sha256: z.string().length(64) })).min(1),
});

export type StoredModel = z.infer<typeof manifestSchema>;

/** Returns null if the text is not a valid manifest. */
export function parseManifest(text: string): StoredModel | null {
  try {
    return manifestSchema.safeParse(migrateManifest(JSON.parse(text))).data ?? null;
  } catch {
    return null;
  }
}
