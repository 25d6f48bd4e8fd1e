// Reads and writes the single file that the operator of a study's server receives. It holds the terms, the initial adapter, the policy, the
// secret from which invitations are derived, and the office's public key but not its private key. It is a safetensors file with everything
// except the adapter in its metadata.

import { z } from 'zod';
import { Failure, hasCode } from '../../common/base/failure.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { floatTensors, readSafetensorsFile, writeSafetensorsFile } from '../../ml/model/weights/safetensors-file.ts';
import { signedForm, termsSchema } from '../../common/schemas/study/study.ts';
import { isFromNewerRelease, newerReleaseMessage } from '../../common/schemas/study/newer-release.ts';

export const serverFileSuffix = '.cloister-server';

const hex = z.string().regex(/^[0-9a-f]{64}$/);
const contentSchema = z.strictObject({
  schema: z.literal(1),
  terms: termsSchema,
  server: z.string().max(300),
  policy: z.string().min(2).max(1_000_000),
  secret: hex,
  /** The public key of the study office, whose holder may request results and give orders. */
  officeKey: hex,
});
type ServerFile = Omit<z.infer<typeof contentSchema>, 'schema'> & { readonly initialAdapter: NamedTensors };

/** Writes the file so that only its owner can read it. @throws Failure disk-full, no-permission. */
export async function writeServerFile(path: string, { initialAdapter, ...content }: ServerFile): Promise<void> {
  const cloister = JSON.stringify({ schema: 1, ...content, terms: signedForm(content.terms) });
  await writeSafetensorsFile(path, initialAdapter, { cloister }, 0o600);
}

/** @throws Failure study-invalid, no-permission. */
export function readServerFile(path: string): ServerFile {
  let json: unknown;
  try {
    const file = readSafetensorsFile(path);
    json = JSON.parse(file.metadata.get('cloister') ?? '');
    const { schema: _, ...content } = contentSchema.parse(json);
    return { ...content, initialAdapter: floatTensors(file) };
  } catch (error) {
    if (hasCode(error, 'EACCES', 'EPERM') || hasCode(error instanceof Error ? error.cause : null, 'EACCES', 'EPERM'))
      throw unreadable(path, error);
    throw new Failure(
      'study-invalid',
      isFromNewerRelease(contentSchema, json)
        ? newerReleaseMessage(path)
        : `${path} is not a server file, or it is damaged. Ask the study office to send the file again.`,
      { cause: error },
    );
  }
}

/** Builds the failure for a file that exists but that the server's user may not read. */
export function unreadable(path: string, error: unknown): Failure {
  const user = process.getuid?.();
  const who = user === undefined ? 'the current user' : `user ${user}`;
  return new Failure(
    'no-permission',
    `The server runs as ${who}, who has no permission to read ${path}. Change the file’s owner: chown ${user ?? 'USER'} ${path}`,
    { cause: error },
  );
}
