// Stores the hospitals' hidden states on the server's disk as they arrived, encrypted under keys that the server holds only in memory.
// After a restart the files are unreadable until each hospital reconnects and sends its key again.

import { createHash } from 'node:crypto';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import type { SplitExamples } from '../local/linear-course.ts';
import { ChannelError } from '../../security/channel/errors.ts';
import {
  nameOfSealed,
  openRecords,
  openRecordsFile,
  type SealedRecords,
} from '../../security/storage/sealed-records.ts';
import { areWithin, partAboutSchema, textsBehindCut, type CutLimits } from '../../ml/training/activations/cut-parts.ts';
import type { EncodedText } from '../../ml/training/batching/encode.ts';
import { readingWindows } from '../../ml/training/activations/cut-states.ts';
import { decodeStates, type StateFormat } from '../../ml/training/activations/state-bytes.ts';

export type Offer = { readonly key: Uint8Array; readonly parts: readonly string[] };

export type CutExamples = SplitExamples & {
  readonly counts: ReadonlyMap<string, number>;
  /**
   * The key for the DP-SGD noise, which is a hash of all contributing hospitals' keys. No hospital can compute it without the others' keys.
   * It is never written to disk, and it is the same after a restart.
   */
  readonly secret: Uint8Array;
};

type Place = {
  readonly records: SealedRecords;
  readonly index: number;
  readonly width: number;
  readonly format: StateFormat;
};

export class HiddenStates {
  readonly #folder: string;
  readonly #limits: CutLimits;

  constructor(folder: string, limits: CutLimits) {
    this.#folder = folder;
    this.#limits = limits;
  }

  /**
   * Returns the indices of the offered parts that are not stored. Stored files that are not in the offer, or that its key cannot open, are
   * removed.
   */
  async missing(hospital: string, { key, parts }: Offer): Promise<readonly number[]> {
    const folder = join(this.#folder, hospital);
    await mkdir(folder, { recursive: true, mode: 0o700 });
    const there = new Set(await readdir(folder));
    const offered = new Set(parts);
    for (const name of there) {
      const file = join(folder, name);
      const isWhole = async (): Promise<boolean> =>
        await openRecordsFile(file, key).then(
          () => true,
          () => false,
        );
      if (offered.has(name) && (await isWhole())) continue;
      there.delete(name);
      await rm(file, { force: true });
    }
    return [...parts.keys()].filter((index) => !there.has(parts[index] ?? ''));
  }

  /**
   * Stores a part and returns its name.
   * @throws ChannelError if the part was not offered, or if the model cannot process it, which would end training for all hospitals.
   */
  async keep(hospital: string, { key, parts }: Offer, bytes: Uint8Array): Promise<string> {
    const name = nameOfSealed(key, bytes);
    if (!parts.includes(name)) throw new ChannelError('message-unexpected');
    if (!(await this.#isUsable(bytes, key))) throw new ChannelError('message-malformed');
    await writeFileAtomically(join(this.#folder, hospital, name), bytes, 0o600);
    return name;
  }

  async #isUsable(bytes: Uint8Array, key: Uint8Array): Promise<boolean> {
    try {
      const records = await openRecords(bytes, key);
      const { width, format, texts } = partAboutSchema.parse(records.about);
      if (width !== this.#limits.width || records.count !== texts.length || !areWithin(texts, this.#limits))
        return false;
      for (const [index, { tokens }] of texts.entries()) {
        const states = decodeStates(await records.read(index), width, format);
        if (states.length !== tokens * width || !states.every(Number.isFinite)) return false;
      }
      return true;
    } catch {
      return false;
    }
  }

  async remove(hospital: string): Promise<void> {
    await rm(join(this.#folder, hospital), { recursive: true, force: true });
  }

  /**
   * Returns all examples of these hospitals, in the order of `offers`. Their hidden states are read on demand.
   * @throws Failure dataset-damaged.
   */
  async examples(offers: ReadonlyMap<string, Offer>, cut: number): Promise<CutExamples> {
    const places = new Map<EncodedText, Place>();
    const [trained, heldOut]: [EncodedText[], EncodedText[]] = [[], []];
    const counts = new Map<string, number>();
    for (const [hospital, { key, parts }] of offers) {
      const before = trained.length;
      for (const name of parts) {
        const records = await openRecordsFile(join(this.#folder, hospital, name), key);
        const about = partAboutSchema.parse(records.about);
        const { width, format } = about;
        const texts = textsBehindCut(about.texts, hospital);
        for (const [index, text] of texts.entries()) places.set(text, { records, index, width, format });
        for (const text of texts) (about.isHeldOut ? heldOut : trained).push(text);
      }
      counts.set(hospital, trained.length - before);
    }
    const read = async (text: EncodedText): Promise<Float32Array> => {
      const place = places.get(text);
      if (place === undefined) throw new RangeError('the text is not in this cache of hidden states');
      const { records, index, width, format } = place;
      return decodeStates(await records.read(index), width, format);
    };
    const secret = createHash('sha256').update('cloister noise v1');
    for (const { key } of offers.values()) secret.update(key);
    return {
      secret: secret.digest(),
      counts,
      texts: trained,
      heldOut,
      states: { cut, read: readingWindows(read, this.#limits.width) },
    };
  }
}
