// Checks that the installation is intact: that it can verify attestation evidence and that the system keystore works. The tests are passed
// in because the desktop app runs them in another process, which has the components under test.

import { type Check, caution, codeOf, failed, fine, machineMessages, makeCheck, textsOf } from './check.ts';

export type InstallationTests = {
  /** Returns the number of roots of trust. Throws if one is missing or was changed. */
  readonly roots: () => Promise<number>;
  /** Verifies the attestation test document and returns the date at which it was verified. Throws if the self-test fails. */
  readonly document: () => Promise<string>;
  /** Returns true if the operating system's keystore returns a secret that was stored in it. */
  readonly hasKeystore: () => Promise<boolean>;
};

const evidenceTexts = textsOf('evidence', 'This computer can join a study only if it can verify attestation evidence.');
const keystoreTexts = {
  id: 'system-keystore',
  title: 'System keystore',
  why: 'The keystore holds the encryption key for the stored data, so that you do not have to enter a passphrase at every start.',
} as const;

const fix =
  'Please reinstall Cloister, and check whether security software is blocking or changing files in its "assets" folder.';

async function rootsFinding(roots: InstallationTests['roots']) {
  try {
    return fine(machineMessages.roots.proved({ keys: await roots() }));
  } catch (error) {
    return failed(`A root key for attestation is missing or was changed (${codeOf(error)}).`, fix);
  }
}

async function evidenceFinding(document: InstallationTests['document']) {
  try {
    return fine(machineMessages.evidence.proved({ day: await document() }));
  } catch (error) {
    return failed(`The self-test of attestation verification failed (${codeOf(error)}).`, fix);
  }
}

async function keystoreFinding(hasKeystore: InstallationTests['hasKeystore']) {
  if (await hasKeystore()) return fine("The operating system's keystore stored and returned a test secret.");
  return caution(
    'This user has no system keystore, or it is locked, so a passphrase is needed to unlock the stored data.',
    'On Linux, please install a secret service (GNOME Keyring or KWallet) and have it unlocked when this user logs in. Otherwise Cloister uses a passphrase.',
  );
}

export async function checkInstallation({
  roots,
  document,
  hasKeystore,
}: InstallationTests): Promise<readonly Check[]> {
  return [
    await makeCheck(textsOf('roots'), () => rootsFinding(roots)),
    await makeCheck(evidenceTexts, () => evidenceFinding(document)),
    await makeCheck(keystoreTexts, () => keystoreFinding(hasKeystore)),
  ];
}
