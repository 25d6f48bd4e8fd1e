// Writes a hospital's current status to the file that `cloister status` reads.

import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import type { HospitalEvent } from '../../common/schemas/study/hospital-events.ts';
import { statusFileName, statusFileText } from '../../common/ipc/status-file.ts';
import { accountOf, isOver } from '../../common/schemas/study/account/study-account.ts';
import { noProgress, progressOf, withEvent } from '../../common/schemas/study/study-progress.ts';
import { eventsOfFolder } from '../../security/storage/study-events.ts';
import { describeStanding, type StudyPlace } from './hospital-status.ts';

/** The minimum interval between updates caused by training steps and other progress. */
const stepsEveryMs = 5000;

/** Events that do not advance the rounds, and therefore do not clear the last status message, such as a notice from the study office. */
const backgroundEventKinds = new Set<HospitalEvent['kind']>(['verified', 'evaluation', 'warning', 'refused']);

/** Writes the final status of a hospital that has left the study. */
export async function writeLeft(folder: string, place: StudyPlace): Promise<void> {
  const sentence = describeStanding(progressOf(await eventsOfFolder(folder)), place);
  const status = { role: 'hospital', sentence, isFinished: true } as const;
  // A status that cannot be written is not an error.
  await writeFileAtomically(join(folder, statusFileName), statusFileText(process.pid, new Date(), status)).catch(
    () => undefined,
  );
}

export class HospitalStatusFile {
  readonly #path: string;
  readonly #place: StudyPlace;
  #progress = noProgress(Date.now());
  #lastMessage: string | null = null;
  #lastMs = -Infinity;
  #written: Promise<void> = Promise.resolve();

  constructor(folder: string, place: StudyPlace) {
    this.#path = join(folder, statusFileName);
    this.#place = place;
  }

  /** Resolves once all updates so far have been written. */
  get written(): Promise<void> {
    return this.#written;
  }

  /** Takes in an event of an earlier process. */
  remember(event: HospitalEvent, atMs: number): void {
    this.#progress = withEvent(this.#progress, { event, atMs }, false);
  }

  apply(event: HospitalEvent, atMs: number): void {
    const activity = this.#progress.work?.activity;
    this.#progress = withEvent(this.#progress, { event, atMs }, true);
    if (event.kind === 'status') this.#lastMessage = event.message;
    else if (!backgroundEventKinds.has(event.kind)) this.#lastMessage = null;
    const isProgress = ['step', 'alone-step', 'working'].includes(event.kind);
    if (isProgress && activity === this.#progress.work?.activity && performance.now() - this.#lastMs < stepsEveryMs)
      return;
    this.#lastMs = performance.now();
    const text = statusFileText(process.pid, new Date(), {
      role: 'hospital',
      sentence: this.#lastMessage ?? describeStanding(this.#progress, this.#place),
      isFinished: isOver(accountOf({ party: 'hospital', ...this.#place, progress: this.#progress })),
    });
    this.#written = this.#written
      .then(async () => await writeFileAtomically(this.#path, text))
      // A failed write is ignored, because anything that must not be lost is written elsewhere.
      .catch(() => undefined);
  }
}
