// Determines which paths a confined process can still access: those that every Cloister process needs to run, and those that its job names.

import {
  accessSync,
  closeSync,
  constants,
  lstatSync,
  openSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
  type Stats,
} from 'node:fs';
import { basename, delimiter, dirname, join, resolve } from 'node:path';
import { assetPath } from '../../common/base/assets.ts';
import { isCudaSetUp } from '../../common/base/cuda.ts';
import { hasCode } from '../../common/base/failure.ts';
import { jsonOrNull } from '../../common/base/json.ts';
import { tfjsNodeFolder } from '../../common/base/tfjs-node.ts';

/** The system's programs, libraries and configuration. */
const system = '/usr /lib /lib64 /bin /etc /opt /nix/store /snap /proc /sys /run/opengl-driver'.split(' ');
/** These are named, because the child of a confined command cannot list /dev. TensorFlow aborts if it cannot open /dev/urandom. */
const basicDevices = ['/dev/null', '/dev/zero', '/dev/random', '/dev/urandom'];
const devices = /^(tty|dri|kfd|dxg|nvidia.*)$/;
const libraryVariables = ['LD_LIBRARY_PATH', 'VK_DRIVER_FILES', 'VK_ICD_FILENAMES'];
/**
 * Matches the metadata files of a run, a test run, a study, an adapter and the pad books. They contain the paths of data, models and books.
 */
const descriptionName = /^(options|plan|app-run|agreement|adapter_config|cloister|pads)\.json$/;
const pathKeys: ReadonlySet<string> = new Set([
  'path',
  'data',
  'labelTable',
  'model',
  'baseModel',
  'base_model_name_or_path',
]);
const maxDescriptionBytes = 4_000_000;

const ancestorsOf = (path: string): readonly string[] =>
  dirname(path) === path ? [path] : [path, ...ancestorsOf(dirname(path))];

export const isUnder = (path: string, isPlace: (folder: string) => boolean): boolean => ancestorsOf(path).some(isPlace);

function orElse<T>(otherwise: T, look: () => T): T {
  try {
    return look();
  } catch {
    return otherwise;
  }
}

const statOf = (path: string): Stats | undefined => orElse(undefined, () => statSync(path, { throwIfNoEntry: false }));
export const entriesOf = (folder: string): readonly string[] =>
  orElse([], () => readdirSync(folder)).map((name) => join(folder, name));

/** True unless opening the path is forbidden. Only files and folders are tried, because opening a pipe or a device has side effects. */
export function mayOpen(path: string): boolean {
  const stat = statOf(path);
  try {
    if (stat?.isFile() === true || stat?.isDirectory() === true) closeSync(openSync(path, 'r'));
    return true;
  } catch (error) {
    return !hasCode(error, 'EACCES');
  }
}

/**
 * Returns the paths that any process needs: the system, this installation and its packages, Node or Electron, and drivers named in the
 * environment.
 */
export function programPlaces(): { readonly reads: readonly string[]; readonly own: readonly string[] } {
  const root = dirname(assetPath());
  const packages = ancestorsOf(root).map((folder) => join(folder, 'node_modules'));
  const named = libraryVariables.flatMap((name) => process.env[name]?.split(delimiter) ?? []).filter(Boolean);
  return {
    reads: [
      ...system,
      ...packages,
      // The installation's root is not included, because users keep runs and data inside a checkout.
      ...['assets', 'bin', 'dist', 'src-enclave', 'package.json'].map((name) => join(root, name)),
      tfjsNodeFolder(),
      import.meta.dirname,
      dirname(process.execPath),
      ...named.map((path) => (statOf(path)?.isFile() === true ? dirname(path) : path)),
    ],
    own: [
      ...basicDevices,
      ...entriesOf('/dev').filter((path) => devices.test(path.slice('/dev/'.length))),
      ...[process.env['NODE_COMPILE_CACHE'] ?? []].flat(),
    ],
  };
}

/** True for root outside a container, who could leave any confinement by writing to /proc/sys. */
export const mayConfigureKernel = (): boolean =>
  orElse(false, () => {
    accessSync('/proc/sys/kernel/core_pattern', constants.W_OK);
    return true;
  });

/**
 * Returns the folders whose files must be writable for CUDA to start. From version 570, NVIDIA's driver names its threads through
 * /proc/self/task/TID/comm, and fails with error 304 if it cannot (nolabs-ai/nono#673). A relay's children inherit its limits, and Landlock
 * cannot name a process that does not exist yet, so a relay needs all of /proc. Each child then narrows this to its own threads.
 */
export function cudaPlaces(role: 'computing' | 'relay'): readonly string[] {
  if (!isCudaSetUp()) return [];
  if (role === 'computing') return ['/proc/self/task'];
  return mayConfigureKernel() ? [] : ['/proc'];
}

/** Returns the files outside /etc and /usr that are needed to look up names and to check TLS certificates. */
export function networkPlaces(): readonly string[] {
  const certificates = ['NODE_EXTRA_CA_CERTS', 'SSL_CERT_FILE', 'SSL_CERT_DIR'].flatMap(
    (name) => process.env[name]?.split(delimiter) ?? [],
  );
  // /etc/resolv.conf is often a link whose target is replaced whenever the network changes, so the target's whole folder is allowed.
  const resolver = dirname(orElse('/etc/resolv.conf', () => realpathSync('/etc/resolv.conf')));
  return [...textsIn(certificates), resolver, '/var/lib/ca-certificates'];
}

/** Returns a path's real location and the targets of the links directly inside it. A model in the hub's cache is a folder of links. */
export function withLinked(path: string): readonly string[] {
  const links = entriesOf(path).filter((entry) => orElse(false, () => lstatSync(entry).isSymbolicLink()));
  return [path, ...links].map((one) => orElse(resolve(one), () => realpathSync(one)));
}

export function textsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return value === '' ? [] : [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [];
}

function pathsIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, member]) =>
    typeof member === 'string' && pathKeys.has(key) ? textsIn(member) : pathsIn(member),
  );
}

/** Returns the paths mentioned in Cloister's own JSON files, such as a run's options.json. */
export function pathsNamedIn(files: readonly string[]): readonly string[] {
  return files
    .filter((file) => descriptionName.test(basename(file)) && (statOf(file)?.size ?? Infinity) <= maxDescriptionBytes)
    .flatMap((file) => pathsIn(jsonOrNull(orElse('', () => readFileSync(file, 'utf8')))));
}
