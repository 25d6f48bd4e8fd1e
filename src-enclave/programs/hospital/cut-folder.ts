// Stores the hidden states that a hospital sends in a split study. They are computed once, encrypted, and kept in one file per part. After
// a crash, computation resumes at the first missing part; states that belong to other texts or another study are computed again.

import { hkdfSync, type KeyObject } from 'node:crypto';
import { mkdir, readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically, sealEarlierFile } from '../../common/base/atomic-file.ts';
import { expectDefined } from '../../common/base/expect.ts';
import { readTextIfThere, readStored } from '../../common/base/read-if-exists.ts';
import { failureFor, quantity } from '../../common/i18n/failure-messages.ts';
import { maxStateParts } from '../../common/wire/split-messages.ts';
import { describeBytes, expectRoom } from '../../common/base/disk-space.ts';
import type { StatesProgress } from '../../common/schemas/results/run-events.ts';
import { nameOfSealed, sealRecords } from '../../security/storage/sealed-records.ts';
import { areVoided, maybeAtServer, removeParts, statesFiles } from '../../security/storage/sent-states.ts';
import { bytesOfStates, partsOf, type CutOptions, type CutTexts } from '../../ml/training/activations/cut-parts.ts';
import { computePart } from '../../ml/training/activations/front-model.ts';
import type { ModelSession } from '../../ml/training/model-session.ts';
import { sha256Hex } from '../../common/base/digest.ts';

const { madeFor: marker, partSuffix: suffix, served } = statesFiles;

/**
 * Derives the key with which this device encrypts hidden states for one study.
 * @param rowsKey The key of a registered dataset's rows, so that erasing the dataset makes all copies of the states unreadable.
 */
export function cutKeyOf(device: KeyObject, termsHash: string, rowsKey = ''): Uint8Array {
  const secret = Buffer.concat([device.export({ type: 'pkcs8', format: 'der' }), Buffer.from(rowsKey)]);
  return new Uint8Array(hkdfSync('sha256', secret, termsHash, 'cloister hidden states v1', 32));
}

/** Returns the key of the hidden states in a folder, and the text that identifies their inputs. */
export async function cutInputs(
  folder: string,
  device: KeyObject,
  termsHash: string,
  { inputsSha256, rowsKey }: { readonly inputsSha256: string; readonly rowsKey?: string | undefined },
): Promise<{ readonly key: Uint8Array; readonly madeFor: string }> {
  const rows = `${termsHash} ${inputsSha256}`;
  // States that were computed without the rows' key are kept, because the server is training on them.
  if (rowsKey === undefined || (await readTextIfThere(join(folder, marker))) === rows)
    return { key: cutKeyOf(device, termsHash), madeFor: rows };
  return { key: cutKeyOf(device, termsHash, rowsKey), madeFor: `${rows} ${sha256Hex(rowsKey)}` };
}

export class CutFolder {
  readonly #folder: string;
  readonly #key: Uint8Array;

  private constructor(folder: string, key: Uint8Array) {
    this.#folder = folder;
    this.#key = key;
  }

  /** True if the server may hold hidden states from rows that were withdrawn, or from rows other than the current ones. */
  static async isStale(folder: string, madeFor: string): Promise<boolean> {
    return areVoided(folder) || (maybeAtServer(folder) && (await readTextIfThere(join(folder, marker))) !== madeFor);
  }

  /**
   * @param madeFor Identifies the inputs of the hidden states. Stored states made for other inputs are removed.
   * @throws Failure disk-full, no-permission.
   */
  static async open(folder: string, key: Uint8Array, madeFor: string): Promise<CutFolder> {
    const found = areVoided(folder) ? null : await readTextIfThere(join(folder, marker));
    if (found !== madeFor) await rm(folder, { recursive: true, force: true });
    await mkdir(folder, { recursive: true, mode: 0o700 });
    if (found !== madeFor) await writeFileAtomically(join(folder, marker), madeFor, 0o600);
    const opened = new CutFolder(folder, key);
    for (const name of await opened.#files()) await sealEarlierFile(join(folder, name));
    return opened;
  }

  /** Returns the file names of the stored parts, in order. */
  async #files(): Promise<readonly string[]> {
    return (await readdir(this.#folder)).filter((name) => name.endsWith(suffix)).sort();
  }

  /** Returns the keyed hashes of the parts, in order. */
  async parts(): Promise<readonly string[]> {
    const names = await readTextIfThere(join(this.#folder, served));
    if (names !== null) return names.split('\n');
    return (await this.#files()).map((name) => name.slice(name.indexOf('-') + 1, -suffix.length));
  }

  /** Deletes the hidden states when the study is over. Their hashes are kept, in case the server asks again. */
  async forget(): Promise<void> {
    await writeFileAtomically(join(this.#folder, served), (await this.parts()).join('\n'), 0o600);
    await removeParts(this.#folder);
  }

  async read(index: number): Promise<Uint8Array> {
    return await readStored(join(this.#folder, expectDefined((await this.#files())[index], 'part')));
  }

  /** Returns the size of each part in bytes, in order. Empty after `forget`. */
  async sizes(): Promise<readonly number[]> {
    return await Promise.all((await this.#files()).map(async (name) => (await stat(join(this.#folder, name))).size));
  }

  /** Computes the missing parts, yielding progress after each one. @throws Failure cancelled, engine-failed, disk-full, data-invalid. */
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
    const plan = partsOf({ trained, heldOut }, width, format);
    const totalBytes = bytesOfStates([...trained, ...heldOut], width, format);
    const first = (await this.#files()).length;
    let doneBytes = plan.slice(0, first).reduce((sum, { texts }) => sum + bytesOfStates(texts, width, format), 0);
    if (plan.length > maxStateParts)
      throw failureFor('data-invalid', 'hiddenStatesTooLarge', {
        size: quantity(describeBytes(totalBytes)),
        limit: quantity(describeBytes((totalBytes * maxStateParts) / plan.length)),
      });
    await expectRoom(this.#folder, totalBytes - doneBytes, 'Storing the hidden states');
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
