// Builds the environment of an enclave process from an allow-list: the variables needed to find the home folder, language, temporary folder
// and the user's keystore. Everything else is removed, including tokens, proxies and options for Node and Electron.

import { cudaVariables, isCudaSetUp } from '../../common/base/cuda.ts';

const allowed: ReadonlySet<string> = new Set([
  'PATH',
  'HOME',
  'USERPROFILE',
  'TMPDIR',
  'TEMP',
  'TMP',
  'LANG',
  'LANGUAGE',
  'TZ',
  'CLOISTER_ATTESTATION',
  'CLOISTER_CONFINEMENT',
  'CLOISTER_CPU_FEATURES',
  'CLOISTER_REGISTRATION',
  'ProgramData',
  // On Linux, the Secret Service is reached over the session bus.
  'DBUS_SESSION_BUS_ADDRESS',
  'XDG_RUNTIME_DIR',
  'SystemRoot',
  'SYSTEMROOT',
  'windir',
  // A firewall rule may use this variable in its program's path.
  'ProgramFiles',
]);

export function scrubbedEnvironment(
  environment: Readonly<Record<string, string | undefined>>,
): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(environment).flatMap(([name, value]) =>
      value !== undefined && (allowed.has(name) || /^LC_[A-Z]+$/.test(name)) ? [[name, value]] : [],
    ),
  );
}

/** The installed app has no TensorFlow.js, and a variable must not make it load JavaScript from elsewhere. */
const tfjsVariables = import.meta.dirname.includes('app.asar') ? [] : ['CLOISTER_TFJS_NODE'];

/** Returns the variables that locate GPU drivers and tfjs-node and that choose a card, for a process that computes. */
export function driverSettings(
  environment: Readonly<Record<string, string | undefined>>,
): Readonly<Record<string, string>> {
  return Object.fromEntries(
    [
      'CLOISTER_GPU',
      'VK_DRIVER_FILES',
      'VK_ICD_FILENAMES',
      ...tfjsVariables,
      ...(isCudaSetUp() ? cudaVariables : []),
    ].flatMap((name) => {
      const value = environment[name];
      return value === undefined ? [] : [[name, value]];
    }),
  );
}
