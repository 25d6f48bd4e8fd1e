// Unlocks the stored data for a command that uses a model which only the study office may take.

import { isSealedAdapter } from '../../../ml/model/adapters/sealed-adapter.ts';
import type { Invocation } from '../invocation.ts';
import { rememberingSecret, terminalPrompter } from '../prompter.ts';

/**
 * @param work Gets the invocation without `--passphrase-file`. Its context has the passphrase if the user has typed it.
 * @throws Failure vault-locked, passphrase-wrong, dataset-missing.
 */
export async function withModelKey<Result>(
  asked: Invocation,
  work: (asked: Invocation) => Promise<Result>,
  terminal = terminalPrompter(asked),
): Promise<Result> {
  const { passphraseFile: _passphraseFile, ...given } = asked.given;
  const { prompter, typedSecret } = rememberingSecret(terminal);
  const vault = namesSealedModel(asked)
    ? await (await import('../open-hospital.ts')).openStored(asked, { allowsSharedAccess: true, prompter })
    : null;
  try {
    const typedPassphrase = typedSecret();
    const context = typedPassphrase === undefined ? asked.context : { ...asked.context, typedPassphrase };
    return await work({ ...asked, given, context });
  } finally {
    vault?.close();
  }
}

export const namesSealedModel = ({ given: { adapter } }: Invocation): boolean =>
  typeof adapter === 'string' && isSealedAdapter(adapter);
