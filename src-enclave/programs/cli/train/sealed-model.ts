// Unlocks the stored data for a command that uses a model which only the study office may take.

import { isSealedAdapter } from '../../../ml/model/adapters/sealed-adapter.ts';
import type { Invocation } from '../invocation.ts';

/** @param work Gets the invocation without `--passphrase-file`. @throws Failure vault-locked, passphrase-wrong, dataset-missing. */
export async function withModelKey<Result>(
  asked: Invocation,
  work: (asked: Invocation) => Promise<Result>,
): Promise<Result> {
  const { passphraseFile: _passphraseFile, ...given } = asked.given;
  const vault = namesSealedModel(asked)
    ? await (await import('../open-hospital.ts')).openStored(asked, { allowsSharedAccess: true })
    : null;
  try {
    return await work({ ...asked, given });
  } finally {
    vault?.close();
  }
}

export const namesSealedModel = ({ given: { adapter } }: Invocation): boolean =>
  typeof adapter === 'string' && isSealedAdapter(adapter);
