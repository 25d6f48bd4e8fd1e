// Is this installation whole: can it tell a genuine server from any other, and does the system keep its secrets? What looks
// is taken as arguments: in the desktop app another process does it, which has the parts that are looked at.

import { type Check, caution, codeOf, failed, fine, machineWords, makeCheck, textsOf } from './check.ts';

export type InstallationTests = {
  /** How many roots of trust are whole. Throws where one is not. */
  readonly roots: () => Promise<number>;
  /** The day of the genuine document that was accepted. Throws where it is refused. */
  readonly document: () => Promise<string>;
  /** Whether the operating system's keystore gives back what it was given. */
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

async function lookAtRoots(roots: InstallationTests['roots']) {
  try {
    return fine(machineWords.roots.proved({ keys: await roots() }));
  } catch (error) {
    return failed(`A key is missing, or was changed (${codeOf(error)}).`, fix);
  }
}

async function lookAtEvidence(document: InstallationTests['document']) {
  try {
    return fine(machineWords.evidence.proved({ day: await document() }));
  } catch (error) {
    return failed(`A test document is judged wrongly (${codeOf(error)}).`, fix);
  }
}

async function lookAtKeystore(hasKeystore: InstallationTests['hasKeystore']) {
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
    await makeCheck(textsOf('roots'), () => lookAtRoots(roots)),
    await makeCheck(evidenceTexts, () => lookAtEvidence(document)),
    await makeCheck(keystoreTexts, () => lookAtKeystore(hasKeystore)),
  ];
}
