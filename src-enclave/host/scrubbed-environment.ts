// The environment that an enclave process gets: what a program needs to find its home, its language and its temporary
// folder, and where the person's keystore answers. Everything else stays out: tokens, proxies, options of Node and Electron,
// whatever a shell has exported.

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
  'CLOISTER_CONFINEMENT',
  'ProgramData',
  // Linux: the Secret Service is reached over the session's bus.
  'DBUS_SESSION_BUS_ADDRESS',
  'XDG_RUNTIME_DIR',
  'SystemRoot',
  'SYSTEMROOT',
  'windir',
  // A firewall rule may name its program by it.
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

/** Where Vulkan looks for drivers instead of in the system: for a process that may use a GPU. */
export function driverSettings(
  environment: Readonly<Record<string, string | undefined>>,
): Readonly<Record<string, string>> {
  return Object.fromEntries(
    ['VK_DRIVER_FILES', 'VK_ICD_FILENAMES'].flatMap((name) => {
      const value = environment[name];
      return value === undefined ? [] : [[name, value]];
    }),
  );
}
