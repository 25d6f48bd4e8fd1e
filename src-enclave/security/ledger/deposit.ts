// Creates a signed head of the audit chain for depositing elsewhere. It verifies the chain first, and can run while another process is
// writing.

import { open } from 'node:fs/promises';
import { asFailure, Failure } from '../../common/base/failure.ts';
import { openDeviceKey } from './device-key.ts';
import { type Head, signHead } from './head.ts';
import { momentOf } from './record.ts';
import { listSegments, segmentPath } from './segments.ts';
import { type BrokenChain, verifyChain } from './verify-chain.ts';

type Deposit = { readonly kind: 'head'; readonly head: Head } | BrokenChain;

/** @throws Failure run-missing, run-invalid (the key is missing or does not match), state-newer, no-permission, run-busy. */
export async function makeDeposit(folder: string, nowMs: () => number): Promise<Deposit> {
  const verdict = await verifyChain(folder);
  if (verdict.kind === 'broken') return verdict;
  try {
    const key = await openDeviceKey(folder, false);
    if (key.publicKey !== verdict.key)
      throw new Failure('run-invalid', 'The device key in this folder does not belong to this audit log.');
    await syncNewest(folder);
    const { chain, last: index, lastHash: hash } = verdict;
    return { kind: 'head', head: signHead(key, { chain, index, hash, at: momentOf(nowMs()) }) };
  } catch (error) {
    throw asFailure(error, 'reading the audit log’s device key', 'try again');
  }
}

/**
 * Syncs the newest segment. A writer may not have synced its last line yet, and a head must not cover an entry that a power cut could undo.
 */
async function syncNewest(folder: string): Promise<void> {
  const file = await open(segmentPath(folder, (await listSegments(folder)).at(-1) ?? 1), 'r');
  try {
    await file.sync();
  } catch {
    // Some systems sync only files that are open for writing. Entries that the writer acknowledged are synced already.
  } finally {
    await file.close();
  }
}
