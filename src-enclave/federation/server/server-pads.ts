// The server's sides of the hospitals' pad books. Their folder holds sealed files, tar archives or disks with such files, and the readable
// sides of schema 1, which simulations make, each in a folder with its hospital's name. It is read at every connection, so the operator can add
// a book while the server runs.

import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Failure } from '../../common/base/failure.ts';
import { sumBy } from '../../common/base/sums.ts';
import { listArchive } from '../../common/base/tar-archive.ts';
import type { PadShortage } from '../../common/schemas/study/pad-use.ts';
import type { StudyTerms } from '../../common/schemas/study/study.ts';
import { padSizesOf } from '../../ml/recipe/pad-need.ts';
import { ChannelError } from '../../security/channel/errors.ts';
import { termsHash } from '../../security/channel/invitation.ts';
import { PadBook, readLeft, readPadBookStatus, type OpenPad } from '../../security/channel/pad-book.ts';
import type { PadRequest } from '../../security/channel/pad-greeting.ts';
import { usableBytes } from '../../security/channel/pad-marks.ts';
import {
  openSealedPad,
  readSealedHeader,
  sealedFileBytes,
  sealedPadSuffix,
  type FileRange,
  type SealedHeader,
} from '../../security/channel/sealed-pad.ts';
import type { StudyServerOptions } from './study-server-options.ts';

type Sealed = { readonly range: FileRange; readonly header: SealedHeader };
type Supply = { readonly halfBytes: number; readonly leftBytes: number };

const isWhole = ({ range, header }: Sealed): boolean => range.size === sealedFileBytes(header.halfBytes);

/** Anything unreadable counts as absent, so that one bad file or disk does not hide the other books. */
function sealedIn(path: string): readonly Sealed[] {
  try {
    const stat = statSync(path);
    const isArchive = stat.isBlockDevice() || path.endsWith('.tar');
    const files = isArchive ? listArchive(path) : [{ name: path, start: 0, size: stat.size }];
    return files.flatMap(({ name, start, size }) => {
      const header = name.endsWith(sealedPadSuffix) ? readSealedHeader({ path, start, size }) : null;
      return header === null ? [] : { range: { path, start, size }, header };
    });
  } catch {
    return [];
  }
}

export class ServerPads {
  readonly #terms: StudyTerms;
  readonly #termsHash: string;
  readonly #folder: string | null;
  readonly #state: string;
  /** The book that each hospital has last asked for. */
  readonly #wanted = new Map<string, string>();

  constructor({ terms, padsFolder, folder }: Pick<StudyServerOptions, 'terms' | 'padsFolder' | 'folder'>) {
    this.#terms = terms;
    this.#termsHash = termsHash(terms);
    this.#folder = padsFolder;
    this.#state = folder;
  }

  /** Opens the book that an authenticated hospital asks for. @throws ChannelError pad-missing, pad-damaged; Failure pad-unusable. */
  async open(hospital: string, request: PadRequest | null): Promise<OpenPad> {
    if (this.#folder === null)
      throw new Failure('pad-unusable', 'This study needs pad books. Pass their folder with --pads.');
    if (request?.key === undefined) {
      const side = join(this.#folder, hospital);
      if (request !== null && !existsSync(side)) throw new ChannelError('pad-missing');
      return await PadBook.open(side);
    }
    this.#wanted.set(hospital, request.book);
    const copies = this.#sealed().filter(
      ({ header }) => header.id === request.book && header.owner.hospital === hospital,
    );
    const found = copies.find(isWhole) ?? copies[0];
    if (found === undefined) throw new ChannelError('pad-missing');
    return await openSealedPad(found.range, found.header, Buffer.from(request.key, 'hex'), this.#marksOf(found));
  }

  /**
   * Returns the hospitals whose books on this server are missing, used up or too small.
   * @param rows The training rows of all hospitals, or 0 until they are counted.
   */
  async shortages(hospitals: readonly string[], rows: number): Promise<ReadonlyMap<string, PadShortage>> {
    const shortages = new Map<string, PadShortage>();
    if (this.#terms.channel !== 'pad') return shortages;
    const sizes = padSizesOf(this.#terms, rows / this.#terms.hospitals.length || undefined);
    const distinct = new Map(this.#sealed().flatMap((one) => (isWhole(one) ? [[one.header.id, one] as const] : [])));
    const sealed = Map.groupBy([...distinct.values()], ({ header }) => header.owner.hospital);
    for (const hospital of hospitals) {
      const books = await this.#suppliesOf(hospital, sealed.get(hospital) ?? []);
      const leftBytes = sumBy(books, (book) => book.leftBytes);
      const isSmall = sumBy(books, (book) => book.halfBytes) < Math.max(sizes.expected, sizes.toBegin);
      const wanted = this.#wanted.get(hospital);
      const isMissing = books.length === 0 || (wanted !== undefined && !distinct.has(wanted));
      const kind = isMissing ? 'missing' : leftBytes === 0 ? 'empty' : isSmall ? 'small' : null;
      if (kind !== null) shortages.set(hospital, { kind, leftBytes, neededBytes: sizes.suggested });
    }
    return shortages;
  }

  async #suppliesOf(hospital: string, sealed: readonly Sealed[]): Promise<readonly Supply[]> {
    const readable =
      this.#folder === null ? null : await readPadBookStatus(join(this.#folder, hospital)).catch(() => null);
    const supplies = readable ? [{ halfBytes: readable.book.halfBytes, leftBytes: usableBytes(readable.left) }] : [];
    for (const one of sealed) {
      const { halfBytes } = one.header;
      supplies.push({ halfBytes, leftBytes: usableBytes(await readLeft(this.#marksOf(one), halfBytes)) });
    }
    return supplies;
  }

  #sealed(): readonly Sealed[] {
    const folder = this.#folder;
    if (folder === null || !existsSync(folder)) return [];
    const all = readdirSync(folder).flatMap((name) => sealedIn(join(folder, name)));
    return all.filter(({ header }) => header.owner.termsHash === this.#termsHash);
  }

  #marksOf({ header }: Sealed): string {
    return join(this.#state, 'pad-marks', header.id);
  }
}
