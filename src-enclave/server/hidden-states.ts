// Hidden states of hospitals on the server's disk, as they came: sealed under keys that are in memory alone. After a restart
// they are bytes that nobody can read, until each hospital connects again and brings its key.

import { createHash } from 'node:crypto';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../base/atomic-file.ts';
import { ChannelError } from '../channel/errors.ts';
import { nameOfSealed, openRecords, openRecordsFile, type SealedRecords } from '../storage/sealed-records.ts';
import { areWithin, partAboutSchema, textsBehindCut, type CutLimits } from '../training/activations/cut-parts.ts';
import type { EncodedText } from '../training/batching/encode.ts';
import { readingWindows, type CutStates } from '../training/activations/cut-states.ts';
import { decodeStates, type StateFormat } from '../training/activations/state-bytes.ts';

export type Offer = { readonly key: Uint8Array; readonly parts: readonly string[] };

/** Texts without words, and where their states are. */
export type CutExamples = {
  readonly counts: ReadonlyMap<string, number>;
  readonly texts: readonly EncodedText[];
  /** To measure on. */
  readonly heldOut: readonly EncodedText[];
  readonly states: CutStates;
  /** Of all their keys, for noise: no hospital knows it, it is on no disk, and it is the same after a restart. */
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

  /** Places in the offer of what is not there. Removes what the offer does not name, or its key does not open. */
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
   * Keeps a part that was offered; returns its name.
   * @throws ChannelError for one that was not, or that the model cannot take: it would end the training of all.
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
   * Everything of these hospitals, in their order. States are read when they are needed.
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
      if (place === undefined) throw new RangeError('a text of another cache');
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
