// Obtains SEV-SNP and TDX attestation reports through the kernel's configfs-tsm interface (Linux 6.7,
// Documentation/ABI/testing/configfs-tsm-report). It creates an entry folder, writes the report data to `inblob` and reads the report from
// `outblob`. `generation` counts the writes, so if it shows that another process wrote in between, the report is requested again.

import { randomBytes } from 'node:crypto';
import { access, mkdir, open, readFile, rmdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { Failure, hasCode } from '../../../common/base/failure.ts';
import { createSerialQueue } from '../../../common/base/serial-queue.ts';
import type { EvidenceMessage } from '../../../security/channel/evidence-message.ts';
import { readCertificateTable } from './certificate-table.ts';
import { readCollateral } from './collateral-files.ts';
import type { EvidenceProvider, ProviderOptions } from './provider.ts';

const attempts = 5;
const maxBlobBytes = 1 << 17;

/** Creates and removes report entries. Tests replace the kernel's behaviour with an ordinary folder. */
export type ReportEntries = {
  readonly make: (path: string) => Promise<void>;
  readonly remove: (path: string) => Promise<void>;
};

const kernelEntries: ReportEntries = {
  make: async (path) => {
    await mkdir(path);
  },
  // The files in the entry belong to the kernel and disappear with it.
  remove: async (path) => await rmdir(path),
};

/** Runs `work` with a new entry, which is always removed afterwards. */
async function withEntry<T>(folder: string, entries: ReportEntries, work: (entry: string) => Promise<T>): Promise<T> {
  const entry = join(folder, `cloister-${randomBytes(8).toString('hex')}`);
  await entries.make(entry);
  let result: T;
  try {
    result = await work(entry);
  } catch (error) {
    // Report the original error, not a failure to clean up.
    await entries.remove(entry).catch(() => {});
    throw error;
  }
  await entries.remove(entry);
  return result;
}

async function bounded(path: string): Promise<Uint8Array> {
  const bytes = await readFile(path);
  if (bytes.length > maxBlobBytes) throw new RangeError('the attestation report is too large');
  return new Uint8Array(bytes);
}

async function textOf(path: string): Promise<string> {
  return Buffer.from(await bounded(path))
    .toString('latin1')
    .trim();
}

async function generationOf(entry: string): Promise<bigint> {
  return BigInt(await textOf(join(entry, 'generation')));
}

const isMissing = (error: unknown): boolean => hasCode(error, 'ENOENT');

type Blobs = { readonly provider: string; readonly evidence: Uint8Array; readonly table: Uint8Array };

/**
 * Sets the privilege level of the report. A guest under a service module (SVSM) may request only levels from `privlevel_floor` upwards.
 * Without `privlevel` the kernel requests level 0, which the chip refuses. TDX has neither file.
 */
async function choosePrivilegeLevel(entry: string): Promise<void> {
  try {
    const floor = await textOf(join(entry, 'privlevel_floor'));
    if (Number(floor) > 0) await writeFile(join(entry, 'privlevel'), floor);
  } catch (error) {
    if (!isMissing(error)) throw error;
  }
}

async function readBlobs(entry: string, reportData: Uint8Array): Promise<Blobs> {
  await choosePrivilegeLevel(entry);
  for (let attempt = 0; attempt < attempts; attempt++) {
    const before = await generationOf(entry);
    await writeFile(join(entry, 'inblob'), reportData);
    const provider = await textOf(join(entry, 'provider'));
    const evidence = await bounded(join(entry, 'outblob'));
    const table = await bounded(join(entry, 'auxblob')).catch((error: unknown) => {
      // TDX has no `auxblob`.
      if (isMissing(error)) return new Uint8Array();
      throw error;
    });
    // One write is ours. After any other write, the report may be for someone else's data, and the two blobs may belong to different
    // reports.
    if ((await generationOf(entry)) - before <= 1n) return { provider, evidence, table };
  }
  throw new Failure(
    'server-failed',
    'Another program keeps requesting attestation reports at the same time. Stop that program and try again.',
  );
}

function collateralOf({ provider, evidence, table }: Blobs): Pick<EvidenceMessage, 'kind' | 'collateral'> {
  switch (provider) {
    case 'sev_guest':
      return { kind: 'amd-snp', collateral: readCertificateTable(table, evidence) };
    case 'tdx_guest':
      return { kind: 'intel-dcap', collateral: [] };
    default:
      throw new Failure(
        'server-failed',
        `The kernel’s attestation report provider ${provider.slice(0, 40)} is not supported.`,
      );
  }
}

/**
 * Checks that reports can be requested. The kernel refuses to create an entry if there is no provider, and refuses the first write if the
 * user lacks permission.
 */
async function expectUsable(tsmFolder: string, entries: ReportEntries): Promise<void> {
  try {
    await access(tsmFolder);
  } catch (error) {
    throw new Failure(
      'option-invalid',
      `${tsmFolder} does not exist. Either this machine is not a confidential VM, its kernel is older than 6.7, or configfs is not mounted. Mount configfs, or choose another provider with --evidence.`,
      { cause: error },
    );
  }
  try {
    // The file is only opened and not written, so no request reaches the chip.
    await withEntry(tsmFolder, entries, async (entry) => await (await open(join(entry, 'inblob'), 'w')).close());
  } catch (error) {
    throw new Failure(
      'option-invalid',
      `Cannot request an attestation report in ${tsmFolder}. Either this machine is not a confidential VM, or the server’s user lacks permission. See docs/server.md#choose-an-evidence-provider for the required permission.`,
      { cause: error },
    );
  }
}

/** @throws Failure option-invalid if reports are not available on this machine. */
export async function tsmProvider(
  { tsmFolder, collateralFiles }: Pick<ProviderOptions, 'tsmFolder' | 'collateralFiles'>,
  entries: ReportEntries = kernelEntries,
): Promise<EvidenceProvider> {
  await expectUsable(tsmFolder, entries);
  await readCollateral(collateralFiles);
  // Requests are serialised. The chip produces one report at a time and each read blocks a thread in Node's pool, so many at once would
  // stall all file access.
  const inTurn = createSerialQueue();
  const ask = async (reportData: Uint8Array): Promise<EvidenceMessage> => {
    try {
      const blobs = await withEntry(tsmFolder, entries, async (entry) => await readBlobs(entry, reportData));
      const { kind, collateral } = collateralOf(blobs);
      // The operator's files come last, because the last of two revocation lists takes effect and the operator's is the newer one.
      const files = await readCollateral(collateralFiles);
      return { kind, evidence: blobs.evidence, collateral: [...collateral, ...files] };
    } catch (error) {
      if (error instanceof Failure) throw error;
      throw new Failure(
        'server-failed',
        'The kernel did not return an attestation report. Check this machine’s kernel log.',
        {
          cause: error,
        },
      );
    }
  };
  return { name: 'tsm', make: async (reportData) => await inTurn(async () => await ask(reportData)) };
}
