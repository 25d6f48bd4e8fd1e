// Decides whether Cloister's native libraries exist for a system (docs/install.md#requirements). The package onnxruntime-node 1.30 has no
// build for Intel Macs or for musl, and libsql 0.5.29 has none for Windows on ARM. Node 24 needs glibc 2.28 (its BUILDING.md).

import { release } from 'node:os';

/**
 * @typedef {object} System
 * @property {string} platform
 * @property {string} arch
 * @property {string} release The kernel's version.
 * @property {string | undefined} [glibc] The version of glibc, if the system uses it.
 */

const builds = new Set(['linux x64', 'linux arm64', 'win32 x64', 'darwin arm64']);
/** @type {Readonly<Record<string, string>>} */
const platformNames = { linux: 'Linux', win32: 'Windows', darwin: 'macOS' };
const minGlibc = '2.28';
/** The kernel version of macOS 14. */
const minDarwin = '23.0';

/**
 * Compares the major and minor parts of two versions.
 * @param {string} version
 * @param {string} minimum
 */
function isOlder(version, minimum) {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const [minMajor = 0, minMinor = 0] = minimum.split('.').map(Number);
  return major === minMajor ? minor < minMinor : major < minMajor;
}

/** @returns {System} */
function thisSystem() {
  const { platform, arch } = process;
  // npm reads the same field to choose between packages for glibc and musl (npm-install-checks, lib/current-env.js).
  /** @type {{ header?: { glibcVersionRuntime?: string } }} */
  const report = platform === 'linux' ? Object.assign(process.report, { excludeNetwork: true }).getReport() : {};
  return { platform, arch, release: release(), glibc: report.header?.glibcVersionRuntime };
}

/** @param {System} system */
function unsupportedName(system) {
  const { platform, arch, glibc } = system;
  if (!builds.has(`${platform} ${arch}`)) return `${platformNames[platform] ?? platform} on ${arch}`;
  if (platform === 'darwin' && isOlder(system.release, minDarwin)) return 'this version of macOS';
  if (platform !== 'linux') return null;
  if (glibc === undefined) return 'Linux without glibc, such as Alpine';
  return isOlder(glibc, minGlibc) ? `Linux with glibc ${glibc}` : null;
}

/** Returns one sentence that names an unsupported system and the supported ones, or null for a supported system. */
export function whyUnsupported(system = thisSystem()) {
  const name = unsupportedName(system);
  if (name === null) return null;
  return (
    `Cloister does not support ${name}: it needs Windows on x64, macOS 14 or newer on Apple silicon, ` +
    `or Linux on x64 or arm64 with glibc ${minGlibc} or newer.`
  );
}
