// Runs the real parties of a study in this process, so that a test can start, stop and steer each of them. A gate holds back the hospitals'
// training messages, which lets the test act at any step.

import { AsyncLocalStorage } from 'node:async_hooks';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { onTestFinished, vi } from 'vitest';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { Failure } from '../../../src-enclave/common/base/failure.ts';
import { Arrivals } from '../../../src-enclave/common/base/message-queue.ts';
import { sumBy } from '../../../src-enclave/common/base/sums.ts';
import type { HospitalEvent } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import { hospitalJobSchema } from '../../../src-enclave/common/schemas/study/hospital-job.ts';
import type { OfficeOrder, OfficeView } from '../../../src-enclave/common/schemas/study/office.ts';
import { noProgress, unlinked, withEvent } from '../../../src-enclave/common/schemas/study/study-progress.ts';
import {
  federationMessageSchema,
  type FederationMessage,
} from '../../../src-enclave/common/wire/federation-messages.ts';
import { readFrameHeader } from '../../../src-enclave/common/wire/tensor-frame.ts';
import { simulatedProvider } from '../../../src-enclave/federation/server/evidence/simulated.ts';
import { readStudyFiles, type StudyFiles } from '../../../src-enclave/federation/server/study-files.ts';
import { StudyServer } from '../../../src-enclave/federation/server/study-server.ts';
import type { Connect } from '../../../src-enclave/programs/hospital/hospital-connection.ts';
import { runHospital } from '../../../src-enclave/programs/hospital/hospital-enclave.ts';
import { notifyLeaving } from '../../../src-enclave/programs/hospital/hospital-leaving.ts';
import { runOffice } from '../../../src-enclave/programs/office/office-run.ts';
import { encodeEvidence } from '../../../src-enclave/security/channel/evidence-message.ts';
import { termsHash } from '../../../src-enclave/security/channel/invitation.ts';
import { issuePadBook } from '../../../src-enclave/security/channel/issue-pad-book.ts';
import { usableBytes } from '../../../src-enclave/security/channel/pad-marks.ts';
import { booksIn } from '../../../src-enclave/security/channel/pad-shelf.ts';
import { TransferTransport } from '../../../src-enclave/security/channel/transfers.ts';
import { memoryTransport } from '../../../src-enclave/security/channel/transport.ts';
import { cliHere } from '../cli-here.ts';
import { wordsOf } from '../command-words.ts';
import { onlyStatedProtections } from '../stated-protections.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { writeTinyModel } from '../tiny-model.ts';
import { wardNotes } from '../ward-notes.ts';

const gatedKinds: ReadonlySet<string> = new Set(['linear-answer', 'masked-gradient', 'contribute']);
/** A book of this size lasts for the linear stage and a few connections. */
const bookBytes = 6e6;
/** The study counts as settled when nobody has sent or reported anything for this long. */
const settledMs = 120;

const acting = new AsyncLocalStorage<Computer>();
/* oxlint-disable-next-line typescript/unbound-method -- It is called with the object that its replacement was called on. */
const { send } = TransferTransport.prototype;

/** A hospital's computer. `progress` is folded from its events as in the app. */
class Computer {
  readonly folder = join(temporaryFolder(), 'hospital');
  progress = noProgress(0);
  failure: Failure | null = null;
  process: { readonly stop: AbortController; readonly over: Promise<void> } | null = null;
  /** The number of training messages that may still pass the gate. */
  allowance = 0;
  isHeld = false;
}

export class SteeredStudy {
  readonly terms;
  readonly folder: string;
  readonly #files: StudyFiles;
  readonly #computers = new Map<string, Computer>();
  #server: StudyServer;
  #skippedMs = 0;
  #lastActivityMs = 0;
  isGateOpen = false;
  /** Receives every training message that any party sends. */
  onMessage: (message: FederationMessage) => void = () => {};

  static async create(flags: string): Promise<SteeredStudy> {
    const folder = temporaryFolder();
    const model = await writeTinyModel(join(folder, 'tiny'));
    const about = '--title Wards --office Office --purpose Test --simulated --server ws://127.0.0.1:1 --licence none';
    const task = `--task classification --labels north,south --model ${model} --max-tokens 16 --threads 1`;
    const words = onlyStatedProtections(wordsOf(`study study ${about} ${task} ${flags}`));
    const made = await cliHere(words, folder, join(folder, 'store'));
    if (made.exitCode !== 0) throw new Error(`The study was not created: ${made.lines.at(-1)}`);
    return new SteeredStudy(folder);
  }

  private constructor(folder: string) {
    this.folder = folder;
    this.#files = readStudyFiles(join(folder, 'study'));
    this.terms = this.#files.terms;
    for (const name of ['server', 'pads']) mkdirSync(join(folder, name));
    for (const hospital of this.terms.hospitals) {
      this.replaceComputer(hospital);
      mkdirSync(this.#shelfOf(hospital));
      writeFileSync(join(folder, `${hospital}.csv`), wardNotes(hospital, 40));
    }
    this.#server = this.#openServer();
    const beforeSending = this.#beforeSending.bind(this);
    const spy = vi.spyOn(TransferTransport.prototype, 'send');
    spy.mockImplementation(async function (this: TransferTransport, frame, use) {
      const held = beforeSending(frame);
      if (held !== undefined) await held;
      await send.call(this, frame, use);
    });
    onTestFinished(async () => {
      for (const hospital of this.terms.hospitals) await this.stop(hospital);
      this.#server.close();
      spy.mockRestore();
    });
  }

  at(hospital: string): Computer {
    return expectDefined(this.#computers.get(hospital), 'computer');
  }

  replaceComputer(hospital: string): void {
    this.#computers.set(hospital, new Computer());
  }

  /** Returns what the hospital's process gets from its parent. */
  partOf(hospital: string) {
    const columns = { text: 'note', label: 'ward', person: 'patient', pair: null, answer: null };
    const split = { kind: 'ratio', train: 0.6, validation: 0.2, test: 0.2 };
    const data = join(this.folder, `${hospital}.csv`);
    const job = hospitalJobSchema.parse({
      ...this.#linkOf(hospital),
      approved: termsHash(this.terms),
      storeRoot: join(this.folder, 'store/models'),
      threads: 1,
      arithmetic: 'float32',
      weights: 'stored',
      hasTurns: false,
      keepsRounds: false,
      ownRows: 0,
      evaluatesShared: true,
      membersCode: 'trust',
      confirmsLabels: true,
      data: { data, task: 'classification', ...columns, split, rows: null, seed: 1 },
    });
    const unregistered = async () => await Promise.reject(new TypeError('there is no registered dataset'));
    const services = {
      data: { folderKey: async () => null, openData: unregistered, expectPermitted: unregistered },
      takeTurn: async () => await Promise.resolve(() => undefined),
    };
    return { job, services };
  }

  /** Starts the hospital's process, and waits until it is connected, knows that it cannot connect, or has ended. */
  async start(hospital: string): Promise<void> {
    const { job, services } = this.partOf(hospital);
    const computer = this.at(hospital);
    this.#run(computer, async (surroundings) => await runHospital(job, { ...surroundings, ...services }));
    while (computer.process !== null && !['open', 'offline'].includes(computer.progress.link.state)) await pause(5);
  }

  async stop(hospital: string): Promise<void> {
    const { process } = this.at(hospital);
    process?.stop.abort(new Failure('cancelled', 'The user stopped the process.'));
    await process?.over;
  }

  async leave(hospital: string): Promise<void> {
    await this.stop(hospital);
    const [computer, job] = [this.at(hospital), { ...this.#linkOf(hospital), isLeaving: true } as const];
    this.#run(computer, async (surroundings) => await notifyLeaving(job, surroundings));
    await computer.process?.over;
    if (computer.failure !== null) throw computer.failure;
  }

  /** Lets each hospital send so many more training messages. */
  allow(messages: number): void {
    for (const computer of this.#computers.values()) computer.allowance = messages;
  }

  async settle(): Promise<void> {
    do await pause(settledMs / 3);
    while (performance.now() - this.#lastActivityMs < settledMs);
  }

  skipTime(seconds: number): void {
    this.#skippedMs += 1000 * seconds;
  }

  restartServer(): void {
    this.#server.close();
    this.#server = this.#openServer();
  }

  async #padBytesOf(hospital: string): Promise<number> {
    const books = await booksIn(this.#shelfOf(hospital), this.#ownerOf(hospital)).catch(() => []);
    return sumBy(books, ({ left }) => usableBytes(left));
  }

  /** Delivers a pad book, unless the hospital has enough for its next connections or the study uses none. */
  async supplyPads(hospital: string): Promise<void> {
    if (this.terms.channel !== 'pad' || (await this.#padBytesOf(hospital)) >= 0.8 * bookBytes) return;
    const shelves = { hospital: this.#shelfOf(hospital), server: join(this.folder, 'pads') };
    await issuePadBook(shelves, this.#ownerOf(hospital), bookBytes, new Date());
  }

  /** Runs the office's process once, and returns its last view. @throws Failure if the server refuses the order. */
  async office(order: OfficeOrder | null = null, savesResults = false): Promise<OfficeView> {
    const place = { folder: join(this.folder, 'study'), storeRoot: join(this.folder, 'store/models'), threads: 1 };
    const views: OfficeView[] = [];
    await runOffice(
      { isOffice: true, ...place, follows: false, savesResults, results: null, order },
      {
        connect: this.#connect,
        orders: new Arrivals(),
        tell: (news) => void (news.kind === 'view' && views.push(news.view)),
        signal: new AbortController().signal,
      },
    );
    return expectDefined(views.at(-1), 'view');
  }

  get serverNowMs(): number {
    return Date.now() + this.#skippedMs;
  }

  #shelfOf = (hospital: string): string => join(this.folder, `${hospital}-pads`);
  #ownerOf = (hospital: string) => ({ termsHash: termsHash(this.terms), hospital });

  #linkOf(hospital: string) {
    return {
      invitation: readFileSync(join(this.folder, `study/send/${hospital}.cloister-study`), 'utf8'),
      folder: this.at(hospital).folder,
      officeKey: null,
      padFolder: this.terms.channel === 'pad' ? this.#shelfOf(hospital) : null,
      reattestEveryMs: 3_600_000,
    };
  }

  #run(computer: Computer, work: (surroundings: Parameters<typeof notifyLeaving>[1]) => Promise<void>): void {
    const [stop, startedAtMs] = [new AbortController(), Date.now()];
    const emit = (event: HospitalEvent, atMs: number): void => {
      computer.progress = withEvent(computer.progress, { event, atMs }, atMs >= startedAtMs);
      this.#lastActivityMs = performance.now();
    };
    computer.failure = null;
    computer.progress = unlinked(computer.progress, startedAtMs, 'preparing');
    const surroundings = { connect: this.#connect, emit, log: () => Promise.resolve(), signal: stop.signal };
    const over = acting
      .run(computer, work, surroundings)
      .catch((error: unknown) => {
        if (stop.signal.aborted) return;
        if (!(error instanceof Failure)) throw error;
        computer.failure = error;
      })
      .finally(() => {
        computer.process = null;
        computer.progress = unlinked(computer.progress, Date.now(), 'idle');
      });
    computer.process = { stop, over };
  }

  readonly #connect: Connect = async () => {
    const { client, server: end } = memoryTransport();
    acting.exit(() => void this.#server.serve(end).catch(() => undefined));
    return await Promise.resolve({ pipe: client, clockSkewMs: null });
  };

  /** Returns a promise only for a message at the gate, so that all others keep their order. */
  #beforeSending(frame: Uint8Array): Promise<void> | undefined {
    const message = federationMessageSchema.safeParse(readFrameHeader(frame)?.message).data;
    const computer = acting.getStore();
    if (message === undefined) return undefined;
    const pass = (): void => {
      this.#lastActivityMs = performance.now();
      this.onMessage(message);
    };
    if (computer && gatedKinds.has(message.kind)) return this.#atGate(computer).then(pass);
    pass();
    return undefined;
  }

  async #atGate(computer: Computer): Promise<void> {
    const { signal } = expectDefined(computer.process, 'process').stop;
    computer.isHeld = true;
    try {
      while (!this.isGateOpen && computer.allowance <= 0) await pause(10, null, { signal });
      computer.allowance--;
    } finally {
      computer.isHeld = false;
    }
  }

  #openServer(): StudyServer {
    const provider = simulatedProvider();
    return StudyServer.open({
      ...this.#files,
      policyBytes: readFileSync(join(this.folder, 'study/policy.json')),
      folder: join(this.folder, 'server'),
      padsFolder: this.terms.channel === 'pad' ? join(this.folder, 'pads') : null,
      makeEvidence: async (reportData) => encodeEvidence(await provider.make(reportData)),
      clock: { now: () => this.serverNowMs, elapsed: () => performance.now() + this.#skippedMs },
      log: () => {},
      serverLayers: null,
    });
  }
}
