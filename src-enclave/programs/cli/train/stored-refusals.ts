// Reads this computer's refusals for a command on a plain file. The stored data is opened beside any other program, and closed at once.

import { Failure } from '../../../common/base/failure.ts';
import { knownRefusals, type StoredRefusals } from '../../../data/registry/known-refusals.ts';
import { mayHoldRefusals } from '../../../data/registry/locked-refusals.ts';
import type { Invocation } from '../invocation.ts';
import { withHospital } from '../open-hospital.ts';
import { terminalPrompter, type Prompter } from '../prompter.ts';

async function refusalsOrLocked(asked: Invocation, prompter: Prompter | null): Promise<StoredRefusals> {
  try {
    return await withHospital(asked, { allowsSharedAccess: true, prompter }, knownRefusals);
  } catch (error) {
    if (error instanceof Failure && error.code === 'vault-locked') return 'locked';
    throw error;
  }
}

/** The user is asked for a passphrase only if the stored data may hold a refusal. @throws Failure passphrase-wrong. */
export async function storedRefusals(asked: Invocation): Promise<StoredRefusals> {
  const found = await refusalsOrLocked(asked, null);
  if (found !== 'locked') return found;
  if (!(await mayHoldRefusals(asked.context.dataRoot))) return null;
  const prompter = terminalPrompter(asked);
  return prompter === null ? found : await refusalsOrLocked(asked, prompter);
}
