// Tells a study's file that a newer release wrote from one that is damaged. Sending or creating such a file again cannot help.

import { z } from 'zod';

/** True for an unknown key, an unknown name among fixed choices, or a higher number among fixed versions. A missing value is damage. */
function isAddition(issue: z.core.$ZodIssue): boolean {
  if (issue.code === 'unrecognized_keys') return true;
  if (issue.code === 'invalid_union') {
    if (issue.discriminator === undefined) return issue.errors.some((issues) => issues.every(isAddition));
    return z.object({ [issue.discriminator]: z.union([z.string(), z.int().positive()]) }).safeParse(issue.input)
      .success;
  }
  if (issue.code !== 'invalid_value') return false;
  const { input, values } = issue;
  return values.every(
    (known) => typeof known === typeof input && (typeof input === 'string' || Number(input) > Number(known)),
  );
}

/** True if the schema refuses the file only for what a later release may add, or if the file has a higher `schema` number. */
export function isFromNewerRelease(schema: z.ZodType, json: unknown): boolean {
  // These issues quote the file, which may hold secrets, so they must not become the cause of a failure.
  const issues = schema.safeParse(json, { reportInput: true }).error?.issues;
  if (issues === undefined) return false;
  return issues.every(isAddition) || issues.some((issue) => issue.path.at(-1) === 'schema' && isAddition(issue));
}

export const newerReleaseMessage = (file: string): string =>
  `${file} comes from a newer version of Cloister, and contains terms that this version does not support. Update Cloister and open the file again.`;
