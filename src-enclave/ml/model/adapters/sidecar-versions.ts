// Decides the `schema` of cloister.json. A reader must apply an adapter as its author does, or refuse it. Not every reader refuses an
// unknown setting, so a setting that affects results also raises the schema (docs/output-formats.md).

import type { WordHead } from '../heads/word-head.ts';
import { schemaFor } from './word-file.ts';

export const sidecarVersions = [1, 2, 3, 4] as const;
type SidecarVersion = (typeof sidecarVersions)[number];

/**
 * The lowest schema of an adapter that has each setting. A setting that is missing here does not compile. A new setting needs a schema that
 * no release reads yet, unless ignoring it cannot change a result.
 */
const versionOfSetting = {
  task: 1,
  adapter: 1,
  pooling: 1,
  problem_type: 1,
  labels: 1,
  maxTokens: 1,
  whole: 1,
  window: 1,
  system: 1,
  thinking: 1,
  form: 1,
  extractor: 1,
  baseModel: 1,
  baseModelSha256: 1,
  folded: 1,
  words: 1,
  simulated: 1,
  masking: 1,
  splitsByHash: 1,
  provenance: 1,
  truncation: 3,
  statements: 3,
  patientLevel: 3,
  question: 3,
  tagger: 4,
  decoding: 4,
} as const satisfies Record<string, SidecarVersion>;
export type SidecarKey = 'schema' | keyof typeof versionOfSetting;

/** Returns the schema to write. @param words The adapter's word head, whose tensors can need a schema of their own. */
export function requiredSchema(
  sidecar: Readonly<Record<string, unknown>> & { readonly schema: number },
  words: WordHead | null,
): number {
  const used = Object.entries(versionOfSetting).filter(([name]) => sidecar[name] !== undefined);
  return Math.max(sidecar.schema, words ? schemaFor(words) : 1, ...used.map(([, version]) => version));
}
