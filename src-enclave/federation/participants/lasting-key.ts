// A hospital's key for the sums of the linear stage in training in rounds. It outlasts a connection, so that hospitals can add to a sum
// without being online together. The same request then gets the same masks, which must never hide two different responses.

import { randomBytes } from 'node:crypto';
import { z } from 'zod';
import { sha256Hex } from '../../common/base/digest.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import type { Journal } from '../../common/base/journal.ts';
import { jsonOrNull } from '../../common/base/json.ts';

export type KeyJournal = Pick<Journal, 'read' | 'write'>;

/** `responses` has the hash of each response that the key has masked, by its request. */
const storedSchema = z.object({ seed: z.base64(), responses: z.record(z.string(), z.string()) });
type Stored = z.infer<typeof storedSchema>;

/** A key is replaced after this many responses, which keeps its journal entry small. */
const maxResponses = 1000;

const write = (journal: KeyJournal, stored: Stored) => journal.write([Buffer.from(JSON.stringify(stored))]);

/** Overwrites the key with a new one. */
export async function replaceKey(journal: KeyJournal): Promise<Stored> {
  const stored = { seed: randomBytes(32).toString('base64'), responses: {} };
  // A journal keeps its last two entries.
  await write(journal, stored);
  await write(journal, stored);
  return stored;
}

export type LastingKey = {
  readonly seed: Uint8Array;
  /**
   * Records a response before it is masked.
   * @throws Failure transport-closed if the key may not mask it. The key has then been replaced, and the next connection presents the new one.
   */
  readonly record: (request: string, response: Uint32Array) => Promise<void>;
};

export async function openLastingKey(journal: KeyJournal): Promise<LastingKey> {
  const entry = await journal.read();
  const found = storedSchema.safeParse(entry && jsonOrNull(Buffer.from(entry.bytes).toString())).data;
  const { seed, responses } = found ?? (await replaceKey(journal));
  return {
    seed: Buffer.from(seed, 'base64'),
    record: async (request, { buffer, byteOffset, byteLength }) => {
      const digest = sha256Hex(new Uint8Array(buffer, byteOffset, byteLength));
      if ((responses[request] ??= digest) === digest && Object.keys(responses).length <= maxResponses)
        return void (await write(journal, { seed, responses }));
      await replaceKey(journal);
      throw failureFor('transport-closed', 'reconnectsWithNewKey');
    },
  };
}
