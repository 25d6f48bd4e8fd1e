// Checks that the installation is intact: that it can verify attestation evidence and that the system keystore works. The tests are passed
// in because the desktop app runs them in another process, which has the components under test.

import { type Check, caution, codeOf, failed, fine, machineWords, makeCheck, textsOf } from './check.ts';

export type InstallationTests = {
  /** Returns the number of roots of trust. Throws if one is missing or was changed. */
  readonly roots: () => Promise<number>;
  /** Verifies the attestation test document and returns the date at which it was verified. Throws if the self-test fails. */
  readonly document: () => Promise<string>;
  /** Returns true if the operating system's keystore returns a secret that was stored in it. */
  readonly hasKeystore: () => Promise<boolean>;
};

const evidenceTexts = textsOf('evidence', 'Where no proof can be checked, no study can be joined.');
const keystoreTexts = {
  id: 'system-keystore',
  title: 'System keystore',
  why: 'It keeps the key of the stored data, so that nobody has to type a passphrase at every start.',
} as const;

const fix =
  'Please install Cloister again, and check whether a security program holds back or changes files of its folder "assets".';

async function rootsFinding(roots: InstallationTests['roots']) {
  try {
    return fine(machineWords.roots.proved({ keys: await roots() }));
  } catch (error) {
    return failed(`A key is missing, or was changed (${codeOf(error)}).`, fix);
  }
}

async function evidenceFinding(document: InstallationTests['document']) {
  try {
    return fine(machineWords.evidence.proved({ day: await document() }));
  } catch (error) {
    return failed(`A test document is judged wrongly (${codeOf(error)}).`, fix);
  }
}

async function keystoreFinding(hasKeystore: InstallationTests['hasKeystore']) {
  if (await hasKeystore()) return fine('The keystore of the operating system gives back what it was given.');
  return caution(
    'There is none for this user, or it is locked: the stored data is opened with a passphrase.',
    'On Linux, please install a secret service (GNOME Keyring or KWallet) and unlock it when this user logs in. Without one, Cloister works with a passphrase.',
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
