// Lists the kernel modules of the image and loads them. The build packs this list with its dependencies, so all of it is measured. The
// image has no modprobe: a module that the kernel would request later must be listed, before the module that needs it.

const names = (...lines: readonly string[]): readonly string[] => lines.join(' ').split(' ');

/** Loaded on every machine. ext4 requests CRC32C, and sev-guest requests AES-GCM, only when they are used. */
const coreDrivers = names(
  'virtio_blk virtio_net nvme crc32c_generic ext4',
  'aesni-intel xts ghash-generic gcm dm-crypt sev-guest tdx-guest',
);

/** Never loaded in a confidential VM. Its host is not trusted and can emulate any device, so each driver would add attack surface. */
const platformDrivers = names(
  'sd_mod',
  // Amazon and Google.
  'ena gve virtio_scsi',
  // Hyper-V and Azure, whose accelerated networking also uses the Mellanox drivers below.
  'hv_storvsc hv_netvsc pci-hyperv mana',
  // VMware.
  'vmxnet3 vmw_pvscsi',
  // Physical disk controllers.
  'ahci vmd megaraid_sas mpt3sas smartpqi',
  // Physical network cards. r8169 needs the PHY driver realtek, and some tg3 cards need broadcom.
  'e1000 e1000e igb igc ixgbe ixgbevf i40e iavf ice broadcom tg3 bnxt_en realtek r8169 mlx4_en mlx5_core',
);

export const allDrivers = [...coreDrivers, ...platformDrivers];

/** The file in the image's /modules that maps each module to the modules that it depends on. */
export const dependenciesFileName = 'dependencies.json';
export type Dependencies = Readonly<Record<string, readonly string[]>>;

/**
 * Loads each driver after its dependencies. A driver is skipped if the hardware of a dependency is absent, as hv_netvsc is without VMBus.
 * @param load Loads one module, and returns false if its hardware is absent.
 */
export function loadDrivers(
  dependencies: Dependencies,
  isConfidential: boolean,
  load: (name: string) => boolean,
): void {
  const results = new Map<string, boolean>();
  const ensure = (name: string): boolean => {
    const isLoaded = results.get(name) ?? ((dependencies[name] ?? []).every(ensure) && load(name));
    results.set(name, isLoaded);
    return isLoaded;
  };
  for (const name of isConfidential ? coreDrivers : allDrivers) ensure(name);
}
