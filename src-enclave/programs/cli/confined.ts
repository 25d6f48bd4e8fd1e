// Confines a command's own process before it reads any records. The process keeps access to the data folder, the paths named on its command
// line and the folders that it writes to. A relay keeps network access, but can reach fewer files.

import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { dataFolders } from '../../common/base/data-root.ts';
import { isNetworkAccelerator } from '../../common/base/accelerator-address.ts';
import type { Places } from '../../security/confinement/landlock.ts';
import { confine, confineRelay, expectConfined } from '../../security/confinement/confine.ts';
import { entriesOf, pathsNamedIn, textsIn } from '../../security/confinement/allowed-paths.ts';
import type { CommandPlaces, RelayPlaces } from './cli-context.ts';
import { adapterFolder } from '../../ml/model/adapters/adapter-folder.ts';
import { removeIfEmpty } from '../../common/base/remove-if-empty.ts';

/**
 * Creates a folder and returns all folders that had to be created, deepest first. Errors are ignored, because the command reports them
 * later with its own message.
 */
function make(folder: string): readonly string[] {
  try {
    const first = mkdirSync(folder, { recursive: true, mode: 0o700 });
    const upTo = (path: string): readonly string[] => (path === first ? [path] : [path, ...upTo(dirname(path))]);
    return first === undefined ? [] : upTo(folder);
  } catch {
    return [];
  }
}

/**
 * Creates the folders and a private temporary folder. At exit, removes the temporary folder and any created folder that is still empty.
 * Returns the access rights needed for this.
 */
function prepareFolders(folders: readonly string[]): Required<Pick<Places, 'own' | 'tidies'>> {
  const outer = tmpdir();
  const temporary = mkdtempSync(join(outer, 'cloister-'));
  process.env['TMPDIR'] = temporary;
  const own = folders.map((folder) => resolve(folder));
  const made = own.flatMap(make);
  process.once('exit', () => {
    for (const left of entriesOf(temporary)) rmSync(left, { recursive: true, force: true });
    for (const folder of [temporary, ...made]) removeIfEmpty(folder);
  });
  return { own: [temporary, ...own], tidies: [outer, ...made.map(dirname)] };
}

export async function confineRelayCommand({ reads, own, made }: RelayPlaces): Promise<void> {
  // These folders are not removed at exit, because another relay may have an access rule for the same folder by then.
  for (const folder of made) make(resolve(folder));
  const prepared = prepareFolders([]);
  await confineRelay({ ...prepared, reads, own: [...prepared.own, ...made, ...own] });
}

/**
 * Confines the process of a command that reads records.
 * @returns For each remote accelerator's address, the local socket through which it is reached from now on.
 * @throws Failure not-confined, accelerator-failed.
 */
export async function confineCommand(dataRoot: string, places: CommandPlaces): Promise<ReadonlyMap<string, string>> {
  const remote = (places.accelerators ?? []).filter(isNetworkAccelerator);
  const prepared = prepareFolders([dataRoot, ...(places.own ?? [])]);
  const relays = await Promise.all(
    remote.map(async (one) => {
      const { startAcceleratorRelay } = await import('../../workflows/host/accelerator-host.ts');
      return [one, await startAcceleratorRelay(one)] as const;
    }),
  );
  if (places.gpuAgainstThreads !== undefined) {
    // This comes first, because a child of the confined process could not start CUDA (see `cudaPlaces`).
    const { probeGpu } = await import('../../workflows/host/probes.ts');
    await probeGpu(dataFolders(dataRoot).models, places.gpuAgainstThreads);
  }
  const named = textsIn(places.named);
  const passphrase = textsIn(process.env['CLOISTER_PASSPHRASE_FILE']);
  // An adapter's folder lies inside its run folder, from which the options, plan, provenance and languages are also read.
  const beside = named.flatMap((path) =>
    ['options.json', 'plan.json', 'app-run.json', 'run-name', 'languages.json'].map((name) => join(path, '..', name)),
  );
  const described = [...named, ...beside, ...named.flatMap((path) => [path, adapterFolder(path)].flatMap(entriesOf))];
  expectConfined(
    await confine({
      reads: [...named, ...passphrase, ...beside, ...pathsNamedIn(described), ...(places.reads ?? [])],
      ...prepared,
      writableFolders: places.writableFolders ?? [],
    }),
  );
  return new Map(relays);
}
