// One study while a server has it open: the lock on its folder, its status file, and the limit on its members' connections.

import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { systemClock } from '../../common/base/clock.ts';
import { asFailure } from '../../common/base/failure.ts';
import { takeFolder } from '../../common/base/folder-lock.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { statusFileName, statusFileText } from '../../common/ipc/status-file.ts';
import { decodeTerms, type StudyTerms } from '../../common/schemas/study/study.ts';
import { ChannelError } from '../../security/channel/errors.ts';
import type { Transport } from '../../security/channel/transport.ts';
import { initialHeadOf } from '../../ml/training/linear/fit-linear.ts';
import { expectOptimiserMemory } from '../../ml/training/linear/many-labels/optimiser-memory.ts';
import type { ServerLayersWork } from './server-layers.ts';
import { linearPlanOf } from './stepping-plan.ts';
import type { StudyFiles } from './study-files.ts';
import type { StudyServerOptions } from './study-server-options.ts';
import { StudyServer } from './study-server.ts';
import { pendingCount } from '../../common/schemas/study/counts.ts';

export type OpenServerLayers = ServerLayersWork & { readonly close: () => Promise<void> };

export type FilesWithPolicy = Omit<StudyFiles, 'policyBytes'> & { readonly policyBytes: Uint8Array };

/** What all studies of a server share. */
export type StudyHosting = Required<Pick<StudyServerOptions, 'makeEvidence' | 'log' | 'onCard'>> & {
  readonly pads: string | null;
  readonly openServerLayers: (terms: StudyTerms, state: string) => Promise<OpenServerLayers>;
};

/** The connections that a study may hold beyond two for each hospital, such as those of its office. */
const spareConnections = 16;

export class OpenStudy {
  readonly terms: StudyTerms;
  readonly server: StudyServer;
  readonly #folder: string;
  readonly #release: () => Promise<void>;
  #connections = 0;
  #admitted = 0;
  #usedAtMs = Date.now();

  private constructor(terms: StudyTerms, server: StudyServer, folder: string, release: () => Promise<void>) {
    this.terms = terms;
    this.server = server;
    this.#folder = folder;
    this.#release = release;
  }

  /** @throws Failure for any problem that the operator can fix. */
  static async open(
    files: FilesWithPolicy,
    folder: string,
    { makeEvidence, log, onCard, pads, openServerLayers }: StudyHosting,
  ): Promise<OpenStudy> {
    const { terms, initialAdapter, policyBytes, studySecret, officeKey } = files;
    try {
      mkdirSync(folder, { recursive: true, mode: 0o700 });
    } catch (error) {
      throw asFailure(error, `creating ${folder}`, 'restart the server');
    }
    const lock = await takeFolder(folder, 'Another server is using this state folder. Stop that server first.', 15_000);
    let serverLayers: OpenServerLayers | null = null;
    let server: StudyServer | null = null;
    const release = async (): Promise<void> => {
      server?.close();
      await serverLayers?.close();
      lock.release();
    };
    try {
      if (terms.recipe.federation.mode === 'split') serverLayers = await openServerLayers(terms, folder);
      const own = { terms, initialAdapter, policyBytes, studySecret, officeKey, folder, serverLayers };
      server = StudyServer.open({ ...own, padsFolder: pads, makeEvidence, clock: systemClock, log, onCard });
      if (!server.isFinished) {
        const plan = linearPlanOf(terms.recipe, initialAdapter);
        const width = plan ? initialHeadOf(plan.task, initialAdapter)?.shape[1] : serverLayers?.limits.width;
        expectOptimiserMemory(decodeTerms(terms).linear, terms.recipe.labels.length, width ?? 0);
        if (terms.waitsForPads && pads === null) throw failureFor('pad-unusable', 'padsNeededToServe');
        for (const [hospital, { kind }] of await server.padShortages())
          log('pad-book-needed', { hospital, reason: kind });
      }
      const { policy } = server.view();
      if (policy !== null && Date.parse(policy.validUntil) < Date.now()) log('policy-expired', policy);
      return new OpenStudy(terms, server, folder, release);
    } catch (error) {
      await release();
      throw error;
    }
  }

  get maxConnections(): number {
    return 2 * this.server.hospitalCount + spareConnections;
  }

  /** True if training has ended and no counts are awaited. */
  get isOver(): boolean {
    return this.server.isFinished && pendingCount(this.server.view().counts) === undefined;
  }

  isIdleFor(ms: number): boolean {
    return this.#connections === 0 && Date.now() - this.#usedAtMs >= ms;
  }

  /** Serves one connection as `StudyServer.serve` does, unless the study's members already hold as many as they may. */
  async serve(pipe: Transport, onNamed: (hospital: string) => void, onAdmitted: () => void): Promise<void> {
    let counted = 0;
    this.#connections++;
    try {
      await this.server.serve(pipe, onNamed, () => {
        if (this.#admitted >= this.maxConnections) throw new ChannelError('study-busy');
        this.#admitted += ++counted;
        onAdmitted();
      });
    } finally {
      this.#admitted -= counted;
      this.#connections--;
      this.#usedAtMs = Date.now();
    }
  }

  /** Rechecks the disk, tells the hospitals whom the study waits for, and writes the status file. */
  tick(): void {
    const { server } = this;
    void server.recheckDisk();
    server.announceWaiting();
    const rows = server.reportedRowCounts();
    const hospitals = server.hospitals().map(({ lastHeardMs, ...hospital }) => ({
      ...hospital,
      rows: rows.get(hospital.hospital),
      lastHeard: lastHeardMs === null ? null : new Date(lastHeardMs).toISOString(),
    }));
    const status = { role: 'server', sentence: server.status(), isFinished: server.isFinished, hospitals } as const;
    const text = statusFileText(process.pid, new Date(), status);
    writeFileAtomically(join(this.#folder, statusFileName), text).catch(() => {});
  }

  async close(): Promise<void> {
    await this.#release();
  }
}
