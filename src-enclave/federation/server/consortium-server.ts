// Serves a consortium's studies from one process: the study that the server was started with, and those that the office has submitted since.
// Each has its own folder, database, secret and limits. A finished study is closed while nobody uses it.

import { existsSync, readdirSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { describeBytes, freeDiskBytes } from '../../common/base/disk-space.ts';
import { Failure } from '../../common/base/failure.ts';
import type { NamedTensors } from '../../common/base/named-tensors.ts';
import { createSerialQueue } from '../../common/base/serial-queue.ts';
import type { Submission } from '../../common/schemas/study/consortium.ts';
import { termsSchema, type StudyTerms } from '../../common/schemas/study/study.ts';
import { handshakeMs } from '../../security/channel/attested-connection.ts';
import { ChannelError } from '../../security/channel/errors.ts';
import { termsHash } from '../../security/channel/invitation.ts';
import { readRoute } from '../../security/channel/route.ts';
import type { Transport } from '../../security/channel/transport.ts';
import { serveDesk } from './desk.ts';
import { DeskRecords } from './desk-records.ts';
import { OpenStudy, type FilesWithPolicy, type StudyHosting } from './open-study.ts';
import { serverFileSuffix, writeServerFile } from './server-file.ts';
import { readStudyFiles } from './study-files.ts';

export const maxUnfinishedStudies = 32;
const maxStudies = 1000;
/** The connections that the server holds beyond those of its open studies, for the desk and for peers that have not authenticated. */
const spareConnections = 48;
const idleMs = 60_000;
const studyFile = `study${serverFileSuffix}`;
/** Marks the folder of a study that need not be opened until somebody connects to it. */
const finishedFile = 'finished';

type ConsortiumOptions = Omit<StudyHosting, 'onCard'> & {
  readonly files: FilesWithPolicy;
  readonly state: string;
};

export class ConsortiumServer {
  readonly first: OpenStudy;
  readonly #options: ConsortiumOptions;
  readonly #records: DeskRecords;
  readonly #open = new Map<string, OpenStudy>();
  /** Studies are submitted, opened and closed one at a time. */
  readonly #inTurn = createSerialQueue();

  private constructor(options: ConsortiumOptions, records: DeskRecords, first: OpenStudy) {
    this.#options = options;
    this.#records = records;
    this.first = first;
  }

  /** @throws Failure if the first study cannot be opened. A further study that cannot is logged, and tried again on each connection. */
  static async open(options: ConsortiumOptions): Promise<ConsortiumServer> {
    const records = new DeskRecords(options.state);
    const first = await OpenStudy.open(options.files, options.state, { ...options, onCard: records.keepCard });
    const server = new ConsortiumServer(options, records, first);
    for (const hash of server.#unfinished()) await server.#study(hash).catch(() => {});
    return server;
  }

  get studies(): readonly OpenStudy[] {
    return [this.first, ...this.#open.values()];
  }

  get isFinished(): boolean {
    return this.studies.every(({ server }) => server.isFinished);
  }

  get trouble(): OpenStudy['server']['trouble'] {
    return this.studies.find(({ server }) => server.trouble !== null)?.server.trouble ?? null;
  }

  get maxConnections(): number {
    return this.studies.reduce((sum, study) => sum + study.maxConnections, spareConnections);
  }

  /** Returns each open study's facts for the metrics, with the hash of its terms unless it is the first. */
  facts() {
    const further = [...this.#open].map(([study, { server }]) => ({ labels: { study }, ...server.facts() }));
    return [{ labels: {}, ...this.first.server.facts() }, ...further];
  }

  /** Serves one connection until it ends, as `StudyServer.serve` does. */
  async serve(given: Transport, onNamed: (hospital: string) => void, onAdmitted: () => void): Promise<void> {
    try {
      const [route, pipe] = await readRoute(given, AbortSignal.timeout(handshakeMs));
      if (route.to === 'desk') return await this.#serveDesk(pipe, onAdmitted);
      const study = route.to === 'study' ? await this.#study(route.termsHash) : this.first;
      await study.serve(pipe, onNamed, onAdmitted);
    } finally {
      given.close();
    }
  }

  /** Lets each study do its periodic work, and closes the finished ones that are idle. */
  tick(): void {
    this.first.tick();
    for (const [hash, study] of this.#open)
      this.#isolated(hash, () => {
        study.tick();
        if (study.isIdleFor(idleMs) && study.isOver) this.#retire(hash, study).catch(() => {});
      });
  }

  async close(): Promise<void> {
    await this.#inTurn(async () => {
      for (const study of this.studies) await study.close();
    });
  }

  /** Does work for one study, and logs its failure instead of letting it reach the others. */
  #isolated<Result>(hash: string, work: () => Result): Result | null {
    try {
      return work();
    } catch (error) {
      this.#logFailure(hash, error);
      return null;
    }
  }

  #logFailure(study: string, error: unknown): void {
    this.#options.log('study-failed', { study, code: error instanceof Failure ? error.code : 'internal' });
  }

  #folderOf(hash: string): string {
    return join(this.#options.state, 'studies', hash);
  }

  #submitted(): readonly string[] {
    const folder = this.#folderOf('');
    return existsSync(folder) ? readdirSync(folder).filter((hash) => existsSync(join(folder, hash, studyFile))) : [];
  }

  #unfinished(): readonly string[] {
    return this.#submitted().filter(
      (hash) => !(this.#open.get(hash)?.isOver ?? existsSync(join(this.#folderOf(hash), finishedFile))),
    );
  }

  async #study(hash: string): Promise<OpenStudy> {
    const known = this.#open.get(hash);
    if (known !== undefined) return known;
    if (!existsSync(join(this.#folderOf(hash), studyFile))) throw new ChannelError('study-unknown');
    return await this.#inTurn(async () => this.#open.get(hash) ?? (await this.#openSubmitted(hash)));
  }

  async #openSubmitted(hash: string): Promise<OpenStudy> {
    const folder = this.#folderOf(hash);
    const log: StudyHosting['log'] = (event, fields) => this.#options.log(event, { study: hash, ...fields });
    try {
      const { policyBytes, ...files } = readStudyFiles(join(folder, studyFile));
      if (policyBytes === null) throw new TypeError('a server file has a policy');
      const hosting = { ...this.#options, log, onCard: this.#records.keepCard };
      const study = await OpenStudy.open({ ...files, policyBytes }, folder, hosting);
      this.#open.set(hash, study);
      return study;
    } catch (error) {
      this.#logFailure(hash, error);
      throw error;
    }
  }

  async #retire(hash: string, study: OpenStudy): Promise<void> {
    this.#open.delete(hash);
    await this.#inTurn(async () => {
      await study.close();
      await writeFileAtomically(join(this.#folderOf(hash), finishedFile), '');
    });
  }

  async #serveDesk(pipe: Transport, onAdmitted: () => void): Promise<void> {
    const { files, makeEvidence } = this.#options;
    await serveDesk(pipe, {
      officeKey: files.officeKey,
      makeEvidence,
      records: this.#records,
      onAdmitted,
      offersFor: (identity) =>
        [...this.#open].flatMap(([hash, { server }]) =>
          (this.#isolated(hash, () => this.#records.offersOf(this.#folderOf(hash))) ?? []).filter(
            (offer) => offer.identity === identity && server.awaitsEnrolment(offer.hospital),
          ),
        ),
      submit: async (submission, adapter) => await this.#inTurn(async () => await this.#submit(submission, adapter)),
    });
  }

  /** @throws Failure with the reason for the study office. A refused study leaves nothing behind. */
  async #submit({ server, policy, renewal, secret, offers, ...given }: Submission, initialAdapter: NamedTensors) {
    const terms = this.#servableTerms(given.terms);
    const hash = termsHash(terms);
    const folder = this.#folderOf(hash);
    if (!existsSync(join(folder, studyFile))) {
      await this.#expectRoom(terms);
      try {
        await mkdir(folder, { recursive: true, mode: 0o700 });
        const officeKey = this.#options.files.officeKey ?? '';
        await writeServerFile(join(folder, studyFile), { terms, server, policy, secret, officeKey, initialAdapter });
        await this.#openSubmitted(hash);
      } catch (error) {
        await rm(folder, { recursive: true, force: true });
        throw error;
      }
    }
    await this.#records.keepOffers(folder, offers);
    await this.#records.keepRenewal(renewal, this.#open.get(hash)?.server.view().policy?.version ?? 0);
    this.#options.log('study-submitted', { study: hash, id: terms.id, offers: offers.length });
  }

  #servableTerms(json: unknown): StudyTerms {
    const { data: terms } = termsSchema.safeParse(json);
    if (terms?.consortium?.isSubmitted !== true)
      throw new Failure(
        'study-invalid',
        'The server cannot read these terms. Use the same version of Cloister at the study office and on the server.',
      );
    const first = this.#options.files.terms;
    const isSameKind =
      terms.isSimulated === first.isSimulated && terms.unattested?.serverKey === first.unattested?.serverKey;
    if (isSameKind && terms.flower === undefined) return terms;
    throw new Failure('study-invalid', 'These terms were made for another server.');
  }

  /** A study stores an adapter for each round, and for each hospital in the open round. */
  async #expectRoom({ adapterBytes, hospitals, recipe }: StudyTerms): Promise<void> {
    if (this.#unfinished().length >= maxUnfinishedStudies)
      throw new Failure(
        'option-invalid',
        `The server already has ${maxUnfinishedStudies} unfinished studies, which is its limit. End one with cloister office end.`,
      );
    if (this.#submitted().length >= maxStudies)
      throw new Failure('option-invalid', `The server holds ${maxStudies} studies, which is its limit. Start another.`);
    const neededBytes = adapterBytes * (recipe.federation.rounds + hospitals.length + 2);
    if ((await freeDiskBytes(this.#options.state)) < neededBytes)
      throw new Failure(
        'disk-full',
        `The server’s disk lacks the ${describeBytes(neededBytes)} that this study needs.`,
      );
  }
}
