// Signs and parses heads, which are the device key's signed statements of where the chain ends. A head inside the chain covers the record
// before it; a head deposited elsewhere later reveals whether the chain was truncated or rolled back. Every signed statement includes its
// purpose, so that a signature cannot be reused for another.

import { z } from 'zod';
import { parseJsonBytes } from '../../common/base/json.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { type DeviceKey, verifierOf } from './device-key.ts';
import {
  chainFormat,
  chainIdSchema,
  hashSchema,
  momentSchema,
  type RecordPlace,
  type Retention,
  signatureSchema,
} from './record.ts';

const headSchema = z.strictObject({
  format: z.literal(chainFormat),
  chain: chainIdSchema,
  /** The index and hash of the last record at the time of signing. */
  index: z.int().positive(),
  hash: hashSchema,
  at: momentSchema,
  key: hashSchema,
  signature: signatureSchema,
});
/** A signed statement that covers a chain up to one record. */
export type Head = z.infer<typeof headSchema>;

type HeadStatement = Pick<Head, 'chain' | 'index' | 'hash' | 'at'>;

function headStatement({ chain, index, hash, at }: HeadStatement): object {
  return { purpose: 'cloister audit head 1', chain, index, hash, at };
}

export function statementOf(chain: string, { index, previous, at }: RecordPlace): object {
  return headStatement({ chain, index: index - 1, hash: previous, at });
}

export function retentionStatement(
  chain: string,
  { segments, entries, lastHash }: Omit<Retention, 'kind' | 'signature'>,
  { index, at }: RecordPlace,
): object {
  return { purpose: 'cloister audit retention 1', chain, segments, entries, lastHash, index, at };
}

export function signHead(key: DeviceKey, statement: HeadStatement): Head {
  const { chain, index, hash, at } = statement;
  return {
    format: chainFormat,
    chain,
    index,
    hash,
    at,
    key: key.publicKey,
    signature: key.sign(headStatement(statement)),
  };
}

/** Returns true if the head is signed by the key that it names. It does not check whose key that is. */
export function isSigned(head: Head): boolean {
  return verifierOf(head.key)(headStatement(head), head.signature);
}

/**
 * Parses and verifies the file of a deposited head.
 * @throws Failure option-invalid, state-newer.
 */
export function parseHead(bytes: Uint8Array): Head {
  let json: unknown;
  try {
    json = parseJsonBytes(bytes);
  } catch {
    json = null;
  }
  const { data } = headSchema.safeParse(json);
  if (data !== undefined && isSigned(data)) return data;
  if (z.looseObject({ format: z.int().min(chainFormat + 1) }).safeParse(json).success)
    throw failureFor('state-newer', 'auditHeadNewer');
  throw failureFor('option-invalid', 'auditHeadInvalid');
}
