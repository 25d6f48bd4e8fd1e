// A command that reads records confines its own process first. What it keeps is the data folder, what its command line names, and
// what it is to write.

import { mkdirSync, mkdtempSync, rmdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { parseHostPort } from '../base/host-port.ts';
import { confine, expectConfined } from '../confinement/confine.ts';
import { entriesOf, pathsNamedIn, textsIn } from '../confinement/places.ts';
import { startAcceleratorRelay } from '../host/accelerator-host.ts';
import type { CommandPlaces } from './cli-context.ts';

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

/** @returns Where each accelerator of another computer is reached from now on. @throws Failure not-confined, accelerator-failed. */
export async function confineCommand(dataRoot: string, places: CommandPlaces): Promise<ReadonlyMap<string, string>> {
  const remote = (places.accelerators ?? []).filter((address) => parseHostPort(address) !== null);
  const outer = tmpdir();
  const temporary = mkdtempSync(join(outer, 'cloister-'));
  process.env['TMPDIR'] = temporary;
  const own = [dataRoot, ...(places.own ?? [])].map((folder) => resolve(folder));
  const made = own.flatMap(make);
  process.once('exit', () => {
    for (const left of entriesOf(temporary)) rmSync(left, { recursive: true, force: true });
    for (const folder of [temporary, ...made]) removeIfEmpty(folder);
  });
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
      own: [temporary, ...own],
      addsTo: places.addsTo ?? [],
      tidies: [outer, ...made.map(dirname)],
    }),
  );
  return new Map(relays);
}
