// Reads registry keys under HKEY_LOCAL_MACHINE through advapi32 (winreg.h: RegOpenKeyExW, RegEnumValueW).

/** Returns a key's string and number values by their lower-cased names. Empty if the key is missing or cannot be read. */
export type ReadKey = (path: string) => ReadonlyMap<string, string | number>;

const localMachine = -0x7f_ff_ff_fe;
const [mayQuery, moreData, textType, numberType] = [1, 234, 1, 4];
const [maxNameLength, maxValueBytes] = [16_384, 65_536];

/** @throws if koffi's native module fails to load. */
export async function openRegistry(): Promise<ReadKey> {
  const { default: koffi } = await import('koffi');
  const library = koffi.load('advapi32.dll');
  const open = library.func('int RegOpenKeyExW(intptr_t, str16, uint32_t, uint32_t, _Out_ intptr_t *)');
  const valueAt = library.func(
    'int RegEnumValueW(intptr_t, uint32_t, void *, _Inout_ uint32_t *, void *, _Out_ uint32_t *, void *, _Inout_ uint32_t *)',
  );
  const close = library.func('int RegCloseKey(intptr_t)');
  return (path) => {
    const values = new Map<string, string | number>();
    const key = [0];
    if (open(localMachine, path, 0, mayQuery, key) !== 0) return values;
    const [name, data] = [Buffer.alloc(2 * maxNameLength), Buffer.alloc(maxValueBytes)];
    for (let index = 0; ; index++) {
      const [nameLength, type, size]: [[number], [number], [number]] = [[maxNameLength], [0], [maxValueBytes]];
      const status: unknown = valueAt(key[0], index, name, nameLength, null, type, data, size);
      if (status === moreData) continue;
      if (status !== 0) break;
      const called = name.toString('utf16le', 0, 2 * nameLength[0]).toLowerCase();
      if (type[0] === numberType) values.set(called, data.readUInt32LE());
      if (type[0] === textType) values.set(called, data.toString('utf16le', 0, size[0]).replace(/\0$/, ''));
    }
    close(key[0]);
    return values;
  };
}
