// Saves the training of a split study's server. With SPF, the parameters and the optimiser's moments take gigabytes. They are then stored in
// pieces beside the journal, so that only one checkpoint stays on disk, and reading it needs neither a large buffer nor a second copy.

import { existsSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { openJournal, type Journal } from '../../../common/base/journal.ts';
import { failureMessage } from '../../../common/i18n/failure-messages.ts';
import { digestBytes, FloatFiles } from '../../../federation/shared/float-files.ts';
import { sharedFloats } from '../../../ml/engine/parameter-layout.ts';
import type { TrainerSnapshot } from '../../../ml/training/trainer.ts';
import {
  readTrainingPosition,
  writeTrainingPosition,
  type TrainingPosition,
} from '../../../ml/training/training-position.ts';

/** Released versions used this name. */
const journalName = 'back-half';

/** An empty file that marks the end of training, after which the server needs no room for checkpoints. */
const endedFile = 'training-ended';

/** Arrays of at most this many values stay in the journal. */
const defaultPieceLength = 2 ** 23;

/** True once training has saved a checkpoint in this folder. */
export const hasCheckpoint = (folder: string): boolean => existsSync(join(folder, `${journalName}.0`));

export const hasTrainingEnded = (folder: string): boolean => existsSync(join(folder, endedFile));

const checkpointPieces = (folder: string): FloatFiles =>
  new FloatFiles(join(folder, 'checkpoint'), failureMessage('serverCheckpointDamaged'));

export async function removeCheckpoint(folder: string): Promise<void> {
  // The journal goes first, so that it never refers to pieces that are gone.
  for (const slot of [0, 1]) await rm(join(folder, `${journalName}.${slot}`), { force: true });
  await checkpointPieces(folder).remove();
}

/**
 * Returns the least disk space that a split study with these SPF deltas needs on its server: the deltas of all rounds but the last, and
 * two checkpoints of three arrays, because one is deleted only when the next is complete.
 */
export const serverDiskBytes = (deltaBytes: number, rounds: number): number =>
  deltaBytes * (rounds - 1 + 3 * Math.min(2, rounds));

export class ServerCheckpoint {
  readonly #journal: Journal;
  readonly #files: FloatFiles;
  readonly #pieceLength: number;
  readonly #folder: string;
  #writing: Promise<void> = Promise.resolve();
  #ending: Promise<void> | null = null;

  private constructor(journal: Journal, folder: string, pieceLength: number) {
    this.#journal = journal;
    this.#folder = folder;
    this.#files = checkpointPieces(folder);
    this.#pieceLength = pieceLength;
  }

  /** @throws Failure run-invalid, no-permission. */
  static async open(folder: string, pieceLength = defaultPieceLength): Promise<ServerCheckpoint> {
    return new ServerCheckpoint(await openJournal(folder, journalName), folder, pieceLength);
  }

  /** @throws Failure run-invalid. */
  async read(): Promise<TrainingPosition | null> {
    const entry = await this.#journal.read();
    if (entry === null) return null;
    const { pieces, snapshot, ...position } = readTrainingPosition(entry.bytes);
    if (pieces === undefined) return { ...position, snapshot };
    const { length, pieceLength } = pieces;
    const joined = (digests: Float32Array): Float32Array => {
      const values = sharedFloats(length);
      for (let piece = 0, start = 0; start < length; piece++, start += pieceLength) {
        const digest = Uint8Array.from(digests.subarray(piece * digestBytes, (piece + 1) * digestBytes));
        values.set(this.#files.read(digest, Math.min(pieceLength, length - start)), start);
      }
      return values;
    };
    const { parameters, firstMoment, secondMoment } = snapshot;
    const arrays = {
      parameters: joined(parameters),
      firstMoment: joined(firstMoment),
      secondMoment: joined(secondMoment),
    };
    return { ...position, snapshot: { ...snapshot, ...arrays } };
  }

  /** The arrays must not change until this has finished. @throws Failure disk-full, no-permission. */
  async write(position: TrainingPosition): Promise<void> {
    if (this.#ending === null) await (this.#writing = this.#write(position));
  }

  /** Deletes the checkpoint for good. The study office can end a study in the middle of a round, so later writes are ignored. */
  async end(): Promise<void> {
    await (this.#ending ??= this.#end());
  }

  async #end(): Promise<void> {
    await Promise.allSettled([this.#writing]);
    await removeCheckpoint(this.#folder);
    await writeFile(join(this.#folder, endedFile), '', { mode: 0o600 });
  }

  async #write({ snapshot, safeguards: { watch }, ...place }: TrainingPosition): Promise<void> {
    const [{ length }, pieceLength] = [snapshot.parameters, this.#pieceLength];
    if (length <= pieceLength)
      return void (await this.#journal.write(writeTrainingPosition(place, snapshot, { watch })));
    const all: Buffer[] = [];
    const stored = async (values: Float32Array): Promise<Float32Array> => {
      const first = all.length;
      for (let start = 0; start < length; start += pieceLength)
        all.push(await this.#files.store(values.subarray(start, start + pieceLength)));
      return Float32Array.from(Buffer.concat(all.slice(first)));
    };
    const digests: TrainerSnapshot = {
      ...snapshot,
      parameters: await stored(snapshot.parameters),
      firstMoment: await stored(snapshot.firstMoment),
      secondMoment: await stored(snapshot.secondMoment),
    };
    await this.#journal.write(writeTrainingPosition({ ...place, pieces: { length, pieceLength } }, digests, { watch }));
    await this.#files.keepOnly(all);
  }
}
