// A command that reads records confines its own process first. What it keeps is the data folder, what its command line names, and
// what it is to write. A relay keeps the network, and fewer files.

import { mkdirSync, mkdtempSync, rmdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { parseHostPort } from '../base/host-port.ts';
import type { Places } from '../confinement/close-files.ts';
import { confine, confineRelay, expectConfined } from '../confinement/confine.ts';
import { entriesOf, pathsNamedIn, textsIn } from '../confinement/places.ts';
import { startAcceleratorRelay } from '../host/accelerator-host.ts';
import type { CommandPlaces, RelayPlaces } from './cli-context.ts';

/** The folders that it had to make, the deepest first. What cannot be made is told by the command, in its own words. */
function make(folder: string): readonly string[] {
  try {
    const first = mkdirSync(folder, { recursive: true, mode: 0o700 });
    const upTo = (path: string): readonly string[] => (path === first ? [path] : [path, ...upTo(dirname(path))]);
    return first === undefined ? [] : upTo(folder);
  } catch {
    return [];
  }
}

function removeIfEmpty(folder: string): void {
  try {
    rmdirSync(folder);
  } catch {
    // It was used.
  }
}

/** Makes the folders and a private temporary one, and removes at exit what stayed empty. Returns the rights that this needs. */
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
  // They are not removed at exit: another relay may have a rule for the same folder by then.
  for (const folder of made) make(resolve(folder));
  const prepared = prepareFolders([]);
  await confineRelay({ ...prepared, reads, own: [...prepared.own, ...made, ...own] });
}

/** @returns Where each accelerator of another computer is reached from now on. @throws Failure not-confined, accelerator-failed. */
export async function confineCommand(dataRoot: string, places: CommandPlaces): Promise<ReadonlyMap<string, string>> {
  const remote = (places.accelerators ?? []).filter((address) => parseHostPort(address) !== null);
  const prepared = prepareFolders([dataRoot, ...(places.own ?? [])]);
  const relays = await Promise.all(remote.map(async (one) => [one, await startAcceleratorRelay(one)] as const));
  const named = textsIn(places.named);
  const passphrase = textsIn(process.env['CLOISTER_PASSPHRASE_FILE']);
  // An adapter's folder stands in its run, whose options, plan and provenance are read too.
  const beside = named.flatMap((path) =>
    ['options.json', 'plan.json', 'app-run.json', 'run-name'].map((name) => join(path, '..', name)),
  );
  const described = [...named, ...beside, ...named.flatMap((path) => [path, join(path, 'adapter')].flatMap(entriesOf))];
  expectConfined(
    await confine({
      reads: [...named, ...passphrase, ...beside, ...pathsNamedIn(described), ...(places.reads ?? [])],
      ...prepared,
      addsTo: places.addsTo ?? [],
    }),
  );
  return new Map(relays);
}
