// Where a hospital stands, in the file that `cloister status` reads.

import { join } from 'node:path';
import { writeFileAtomically } from '../../base/atomic-file.ts';
import type { HospitalEvent } from '../../protocol/study/hospital-events.ts';
import { statusFileName, statusFileText } from '../../protocol/contracts/status-file.ts';
import { noProgress, withEvent } from '../../protocol/study/study-progress.ts';
import { describeStanding, type StudyPlace } from './hospital-status.ts';

/** Steps change it at most so often. */
const stepsEveryMs = 5000;

/** What happens beside the rounds: a notice of the office stays true. */
const asides = new Set<HospitalEvent['kind']>(['verified', 'evaluation', 'warning', 'refused']);

/** The last that is said of a study there. */
export async function writeLeft(folder: string, hospital: string): Promise<void> {
  const status = { role: 'hospital', sentence: `${hospital} has left the study.`, isFinished: true } as const;
  // As below: one that cannot be written ends nothing.
  await writeFileAtomically(join(folder, statusFileName), statusFileText(process.pid, new Date(), status)).catch(
    () => undefined,
  );
}

export class HospitalStatusFile {
  readonly #path: string;
  readonly #place: StudyPlace;
  #progress = noProgress(Date.now());
  #told: string | null = null;
  #lastMs = 0;
  #written: Promise<void> = Promise.resolve();

  constructor(folder: string, place: StudyPlace) {
    this.#path = join(folder, statusFileName);
    this.#place = place;
  }

  /** Resolves once all that was said is there. */
  get written(): Promise<void> {
    return this.#written;
  }

  apply(event: HospitalEvent, atMs: number): void {
    this.#progress = withEvent(this.#progress, { event, atMs }, true);
    if (event.kind === 'status') this.#told = event.message;
    else if (!asides.has(event.kind)) this.#told = null;
    if (event.kind === 'step' && Date.now() - this.#lastMs < stepsEveryMs) return;
    this.#lastMs = Date.now();
    const text = statusFileText(process.pid, new Date(), {
      role: 'hospital',
      sentence: this.#told ?? describeStanding(this.#progress, this.#place),
      isFinished: this.#progress.phase === 'finished',
    });
    this.#written = this.#written
      .then(async () => await writeFileAtomically(this.#path, text))
      // A status that cannot be written says nothing false; what must not be lost is written elsewhere.
      .catch(() => undefined);
  }
}
