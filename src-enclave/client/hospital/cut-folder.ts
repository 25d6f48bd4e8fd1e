// The hidden states that a hospital sends in a split study: computed once, sealed, one file a part. What a crash interrupts goes
// on with the first part that is missing; states of other texts or another study are computed anew.

import { hkdfSync, type KeyObject } from 'node:crypto';
import { mkdir, readdir, readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../base/atomic-file.ts';
import { expectDefined } from '../../base/expect.ts';
import { readTextIfThere } from '../../base/read-if-there.ts';
import type { StatesProgress } from '../../protocol/results/run-events.ts';
import { nameOfSealed, sealRecords } from '../../storage/sealed-records.ts';
import { areVoided, maybeAtServer, removeParts, statesFiles } from '../../storage/sent-states.ts';
import { bytesOfStates, computePart, planParts, type CutOptions } from '../../training/activations/cut-parts.ts';
import type { EncodedText } from '../../training/batching/encode.ts';
import type { ModelSession } from '../../training/model-session.ts';

const { madeFor: marker, partSuffix: suffix, served } = statesFiles;

/** The key of everything that a device seals for one study; it stays the same as long as the device key does. */
export function cutKeyOf(device: KeyObject, termsHash: string): Uint8Array {
  const secret = device.export({ type: 'pkcs8', format: 'der' });
  return new Uint8Array(hkdfSync('sha256', secret, termsHash, 'cloister hidden states v1', 32));
}

/** Held-out texts are measured on by the server, never trained on. */
type CutTexts = { readonly trained: readonly EncodedText[]; readonly heldOut: readonly EncodedText[] };

export class CutFolder {
  readonly #folder: string;
  readonly #key: Uint8Array;

  private constructor(folder: string, key: Uint8Array) {
    this.#folder = folder;
    this.#key = key;
  }

  /** Whether the server may have states of other rows than these. */
  static async isStale(folder: string, madeFor: string): Promise<boolean> {
    return areVoided(folder) || (maybeAtServer(folder) && (await readTextIfThere(join(folder, marker))) !== madeFor);
  }

  /** @param madeFor What decides the states: other ones are removed. @throws Failure disk-full, no-permission. */
  static async open(folder: string, key: Uint8Array, madeFor: string): Promise<CutFolder> {
    const found = areVoided(folder) ? null : await readTextIfThere(join(folder, marker));
    if (found !== madeFor) await rm(folder, { recursive: true, force: true });
    await mkdir(folder, { recursive: true, mode: 0o700 });
    if (found !== madeFor) await writeFileAtomically(join(folder, marker), madeFor, 0o600);
    return new CutFolder(folder, key);
  }

  /** Names of the parts that are there, in order. */
  async #files(): Promise<readonly string[]> {
    return (await readdir(this.#folder)).filter((name) => name.endsWith(suffix)).sort();
  }

  /** Keyed hashes of the parts, in order. */
  async parts(): Promise<readonly string[]> {
    const names = await readTextIfThere(join(this.#folder, served));
    if (names !== null) return names.split('\n');
    return (await this.#files()).map((name) => name.slice(name.indexOf('-') + 1, -suffix.length));
  }

  /** The study is over: the states are removed, their names stay for a server that asks again. */
  async forget(): Promise<void> {
    await writeFileAtomically(join(this.#folder, served), (await this.parts()).join('\n'), 0o600);
    await removeParts(this.#folder);
  }

  async read(index: number): Promise<Uint8Array> {
    return await readFile(join(this.#folder, expectDefined((await this.#files())[index], 'part')));
  }

  /** Bytes of the parts, in order; none once they have served. */
  async sizes(): Promise<readonly number[]> {
    return await Promise.all((await this.#files()).map(async (name) => (await stat(join(this.#folder, name))).size));
  }

  /** Computes what is missing; yields after each part. @throws Failure cancelled, engine-failed, disk-full. */
  async *fill(
    session: ModelSession,
    { trained, heldOut }: CutTexts,
    parameters: Float32Array,
    options: CutOptions,
    signal?: AbortSignal,
  ): AsyncGenerator<{ readonly done: number; readonly parts: number } & StatesProgress, void, void> {
    if ((await readTextIfThere(join(this.#folder, served))) !== null) return;
    const { format } = options;
    const width = session.definition.config.hiddenSize;
    const planned = (texts: readonly EncodedText[], isHeldOut: boolean) =>
      planParts(texts, width, format).map(([from, to]) => ({ texts: texts.slice(from, to), isHeldOut }));
    const plan = [...planned(trained, false), ...planned(heldOut, true)];
    const totalBytes = bytesOfStates([...trained, ...heldOut], width, format);
    const first = (await this.#files()).length;
    let doneBytes = plan.slice(0, first).reduce((sum, { texts }) => sum + bytesOfStates(texts, width, format), 0);
    if (first < plan.length) yield { done: first, parts: plan.length, doneBytes, totalBytes };
    for (let index = first; index < plan.length; index++) {
      const { texts, isHeldOut } = expectDefined(plan[index], 'part');
      const { about, records } = await computePart(session, texts, parameters, { ...options, isHeldOut }, signal);
      const bytes = sealRecords(this.#key, about, records);
      const name = nameOfSealed(this.#key, bytes);
      await writeFileAtomically(join(this.#folder, `${String(index).padStart(6, '0')}-${name}${suffix}`), bytes, 0o600);
      doneBytes += bytesOfStates(texts, width, format);
      yield { done: index + 1, parts: plan.length, doneBytes, totalBytes };
    }
  }
}
