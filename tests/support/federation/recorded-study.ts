// Runs a study that `cloister study` has made, with its hospitals, server and office in this process, and records what each hospital sends.
// The recording is taken below the disclosure gate, where the bytes are those that the server reads.

import { AsyncLocalStorage } from 'node:async_hooks';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { expect, onTestFinished, vi } from 'vitest';
import { Arrivals } from '../../../src-enclave/common/base/message-queue.ts';
import { systemClock, type Clock } from '../../../src-enclave/common/base/clock.ts';
import { expectDefined } from '../../../src-enclave/common/base/expect.ts';
import { encodeEvidence } from '../../../src-enclave/security/channel/evidence-message.ts';
import { termsHash } from '../../../src-enclave/security/channel/invitation.ts';
import { serverSigner } from '../../../src-enclave/security/channel/server-identity.ts';
import { TransferTransport } from '../../../src-enclave/security/channel/transfers.ts';
import { memoryTransport } from '../../../src-enclave/security/channel/transport.ts';
import type { Connect } from '../../../src-enclave/programs/hospital/hospital-connection.ts';
import { runHospital } from '../../../src-enclave/programs/hospital/hospital-enclave.ts';
import { runOffice } from '../../../src-enclave/programs/office/office-run.ts';
import { loadChosenData } from '../../../src-enclave/workflows/runs/run-data.ts';
import { arraysOf, framesOf } from '../../../src-enclave/federation/flower/carried-frames.ts';
import { FlowerNode } from '../../../src-enclave/federation/flower/flower-node.ts';
import { readRequestContent } from '../../../src-enclave/federation/flower/records.ts';
import { openTunnel } from '../../../src-enclave/workflows/host/tunnel.ts';
import type { LoggedDisclosure } from '../../../src-enclave/common/schemas/study/disclosures.ts';
import { everyoneIn } from '../../../src-enclave/common/schemas/study/count-terms.ts';
import type { HospitalEvent } from '../../../src-enclave/common/schemas/study/hospital-events.ts';
import { hospitalJobSchema } from '../../../src-enclave/common/schemas/study/hospital-job.ts';
import type { OfficeNews, OfficeOrder } from '../../../src-enclave/common/schemas/study/office.ts';
import { encodeTensorFrame } from '../../../src-enclave/common/wire/tensor-frame.ts';
import { openServerLayers } from '../../../src-enclave/workflows/runs/split/server-layers-training.ts';
import { simulatedProvider } from '../../../src-enclave/federation/server/evidence/simulated.ts';
import { StudyDatabase } from '../../../src-enclave/federation/server/study-database.ts';
import { readStudyFiles, type StudyFiles } from '../../../src-enclave/federation/server/study-files.ts';
import { StudyServer } from '../../../src-enclave/federation/server/study-server.ts';
import { FlowerSteps } from '../../../src-enclave/workflows/studies/flower-steps.ts';
import { cliHere } from '../cli-here.ts';
import { flowerBundle, openFlowerRounds, openSuperLink } from '../flower-rounds.ts';
import { writeTinyModel } from '../tiny-model.ts';
import { deriveFolderKey } from '../../../src-enclave/common/base/sealed-folders.ts';
import { onlyStatedProtections } from '../stated-protections.ts';
import { wordsOf } from '../command-words.ts';
import type { DataQuestions } from '../../../src-enclave/programs/hospital/data-questions.ts';

export type StudyToRecord = {
  readonly folder: string;
  /** Flags of `cloister study`, for a classification of `north` and `south` on the tiny model. */
  readonly flags: string;
  /** Returns a hospital's rows as CSV with the columns patient, note and ward. */
  readonly rowsOf: (hospital: string) => string;
  readonly split?: Readonly<Record<'train' | 'validation' | 'test', number>>;
  /** Defaults to true only with `--unattested`. */
  readonly isReal?: boolean;
  /** True if no hospital pauses when its labels seem swapped. */
  readonly confirmsLabels?: true;
  /** Changes to the job of `ash`. */
  readonly ash?: object;
  /** The server's clock, which decides when deadlines pass. */
  readonly clock?: Clock;
  readonly storedOf?: StoredOf;
};

/** Returns a hospital's identity and its record of sums. Its rows then count as a registered dataset. */
type StoredOf = (hospital: string) => Pick<DataQuestions, 'member' | 'recordSum'>;

type Server = { readonly connectAs: (hospital: string) => Connect; readonly log: readonly unknown[] };

/** The hospital on whose behalf the current code runs. */
export const acting = new AsyncLocalStorage<string>();

/* oxlint-disable typescript/unbound-method -- Each is called with the object that its replacement was called on. */
const { send, note } = TransferTransport.prototype;
const { answer } = FlowerNode.prototype;
/* oxlint-enable typescript/unbound-method */

/** Notes and Flower's replies are not frames, so they are recorded as frames of the kinds `progress` and `flower-reply`. */
function recordFrames(): readonly { readonly hospital: string; readonly frame: Uint8Array }[] {
  const sent: { hospital: string; frame: Uint8Array }[] = [];
  const record = (frame: Uint8Array): void => {
    const hospital = acting.getStore();
    if (hospital !== undefined) sent.push({ hospital, frame: frame.slice() });
  };
  const spies = [
    vi.spyOn(TransferTransport.prototype, 'send').mockImplementation(function (this: TransferTransport, frame, use) {
      record(frame);
      return send.call(this, frame, use);
    }),
    vi.spyOn(TransferTransport.prototype, 'note').mockImplementation(function (this: TransferTransport, bytes) {
      record(encodeTensorFrame({ kind: 'progress', ...JSON.parse(Buffer.from(bytes).toString()) }, null));
      return note.call(this, bytes);
    }),
    vi.spyOn(FlowerNode.prototype, 'answer').mockImplementation(function (this: FlowerNode, taken, reply) {
      const { arrays = null, config, metrics } = reply;
      const frames = metrics || config ? null : framesOf(arrays);
      for (const frame of frames ?? [encodeTensorFrame({ kind: 'flower-reply', ...config, ...metrics }, arrays)])
        record(frame);
      return answer.call(this, taken, reply);
    }),
  ];
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
  });
  return sent;
}

async function openOwnServer(folder: string, files: StudyFiles, clock: Clock): Promise<Server> {
  const [state, provider, log] = [join(folder, 'server'), simulatedProvider(), new Array<unknown>()];
  const computer = { storeRoot: join(folder, 'store/models'), threads: 1, folder: state };
  const serverLayers = files.terms.recipe.split ? await openServerLayers(files.terms, computer) : null;
  const server = StudyServer.open({
    ...files,
    policyBytes: readFileSync(join(folder, 'study/policy.json')),
    folder: state,
    padsFolder: files.terms.channel === 'pad' ? join(folder, 'pads') : null,
    makeEvidence: files.terms.unattested
      ? serverSigner(files.studySecret)
      : async (reportData) => encodeEvidence(await provider.make(reportData)),
    clock,
    log: (...entry) => void log.push(entry),
    serverLayers,
  });
  onTestFinished(async () => {
    server.close();
    await serverLayers?.close();
  });
  const connect: Connect = async () => {
    const { client, server: end } = memoryTransport();
    acting.exit(() => void server.serve(end).catch(() => undefined));
    return await Promise.resolve({ pipe: client, clockSkewMs: null });
  };
  return { connectAs: () => connect, log };
}

/** Connects to a SuperLink on this computer through the relay's own tunnel. */
const tunnelTo =
  (address: string): Connect =>
  async () => {
    const arrivals = new Arrivals<Uint8Array>();
    const [opened, onClose] = [new Arrivals<object>(), (code: string): void => arrivals.end(new Error(code))];
    const relay = openTunnel(
      address,
      { onOpen: (skew) => opened.push({ skew }), onMessage: (bytes) => arrivals.push(bytes), onClose },
      '',
    );
    await opened.next();
    return { pipe: { ...relay, receive: async (signal) => await arrivals.next(signal) }, clockSkewMs: null };
  };

async function openFlower(folder: string, { terms, initialAdapter }: StudyFiles, clock: Clock): Promise<Server> {
  if (terms.recipe.federation.mode === 'rounds') {
    const flower = await openFlowerRounds();
    flower.run(termsHash(terms), initialAdapter, terms.recipe.federation.rounds);
    return { connectAs: () => tunnelTo(flower.address), log: [] };
  }
  const idOf = (hospital: string): string => String(1000 + terms.hospitals.indexOf(hospital));
  const nodes = new Map(
    await Promise.all(
      terms.hospitals.map(idOf).map(async (node) => [node, await openSuperLink(Number(node))] as const),
    ),
  );
  const nodeOf = (node: string) => expectDefined(nodes.get(node), 'node');
  const database = StudyDatabase.open(join(folder, 'server/study.sqlite'));
  const steps = new FlowerSteps({ terms, initialAdapter, folder, database, clock });
  const stop = new AbortController();
  const asked = new Map<string, string>();
  const carryFrames = async (): Promise<void> => {
    while (await pause(10, true, { signal: stop.signal }).catch(() => false)) {
      const answers = [...asked].flatMap(([node, id]) => {
        const reply = nodeOf(node).link.answerTo(id);
        return reply && asked.delete(node)
          ? [{ node, frames: framesOf(readRequestContent(reply.contents, reply.id).arrays) ?? [] }]
          : [];
      });
      const online = [...nodes.keys()].filter((node) => nodeOf(node).link.nodeId !== '');
      for (const { node, frames } of steps.exchange(online, answers))
        asked.set(node, nodeOf(node).link.ask('train', arraysOf(frames), {}));
    }
  };
  const carrying = carryFrames();
  onTestFinished(async () => {
    stop.abort();
    await carrying;
    for (const open of [steps.rounds, database]) open.close();
  });
  return { connectAs: (hospital) => tunnelTo(nodeOf(idOf(hospital)).address), log: [] };
}

/** Follows the study to its end, and lets training begin after the feasibility counts. */
async function followAsOffice(
  folder: string,
  connect: Connect,
  orders: Arrivals<OfficeOrder>,
  signal: AbortSignal,
): Promise<readonly OfficeNews[]> {
  const news: OfficeNews[] = [];
  const tell = (told: OfficeNews): void => {
    news.push(told);
    const counts = told.kind === 'view' ? (told.view.counts ?? []) : [];
    if (counts.some(({ state, training }) => state === 'done' && training === 'held')) orders.push({ kind: 'resume' });
  };
  const place = { folder: join(folder, 'study'), storeRoot: join(folder, 'store/models'), threads: 1 };
  const job = { isOffice: true, ...place, follows: true, savesResults: true, results: null, order: null } as const;
  await runOffice(job, { connect, orders, tell, signal });
  return news;
}

/** Creates the study and starts its server. `sent` grows as the hospitals take part. */
export async function openRecordedStudy({ folder, flags, rowsOf, ash, ...options }: StudyToRecord) {
  const split = { kind: 'ratio', train: 0.6, validation: 0.1, test: 0.3, ...options.split };
  const model = await writeTinyModel(join(folder, 'tiny'));
  writeFileSync(join(folder, 'app.fab'), flowerBundle);
  const isReal = options.isReal ?? flags.includes('--unattested');
  const about = `--title Wards --office Office --purpose Test${isReal ? '' : ' --simulated'} --licence none --threads 1`;
  const server = `--server ${flags.includes('--flower') ? 'http' : 'ws'}://127.0.0.1:1`;
  const task = `--task classification --labels north,south --model ${model}`;
  const made = await cliHere(
    onlyStatedProtections(wordsOf(`study study ${about} ${server} ${task} ${flags}`)),
    folder,
    join(folder, 'office'),
  );
  expect(made, made.lines.at(-1)).toMatchObject({ exitCode: 0 });
  const jobOf = (hospital: string) => {
    const data = join(folder, `${hospital}.csv`);
    writeFileSync(data, rowsOf(hospital));
    const columns = { text: 'note', label: 'ward', person: 'patient', pair: null, answer: null };
    return {
      data: { data, task: 'classification', ...columns, split, rows: null, seed: 1 },
      ...(hospital === 'ash' && ash),
      confirmsLabels: options.confirmsLabels,
    };
  };
  return await serveRecordedStudy(folder, jobOf, options.clock, options.storedOf);
}

/**
 * Starts the server of the study in the subfolder `study`.
 * @param jobOf Returns a hospital's `data`, and any other changes to its job.
 */
export async function serveRecordedStudy(
  folder: string,
  jobOf: (hospital: string) => object,
  clock = systemClock,
  storedOf?: StoredOf,
) {
  const files = readStudyFiles(join(folder, 'study'));
  const { terms } = files;
  const isReal = !terms.isSimulated || storedOf !== undefined;
  const sent = recordFrames();
  mkdirSync(join(folder, 'server'));
  const { connectAs, log: serverLog } = await (terms.flower ? openFlower : openOwnServer)(folder, files, clock);
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  const takePart = async (hospital: string) => {
    const [events, logged] = [new Array<HospitalEvent>(), new Array<LoggedDisclosure>()];
    const job = hospitalJobSchema.parse({
      invitation: readFileSync(join(folder, `study/send/${hospital}.cloister-study`), 'utf8'),
      approved: termsHash(terms),
      folder: join(folder, hospital),
      storeRoot: join(folder, 'store/models'),
      threads: 1,
      arithmetic: 'float32',
      weights: 'stored',
      officeKey: null,
      padFolder: null,
      hasTurns: false,
      keepsRounds: false,
      reattestEveryMs: 3_600_000,
      ownRows: 0,
      evaluatesShared: true,
      membersCode: 'trust',
      ...jobOf(hospital),
    });
    const unregistered = async () => await Promise.reject(new TypeError('there is no registered dataset'));
    // A real study needs a registered dataset. Its store is replaced here by the file, with a permission that always holds.
    const registered = {
      folderKey: async () => deriveFolderKey(Buffer.alloc(32), hospital),
      openData: async () => await loadChosenData({ ...job.data, form: terms.recipe.form, labels: null }),
      expectPermitted: async () => await Promise.resolve(),
      recordSum: async () => await Promise.resolve(null),
      ...storedOf?.(hospital),
    };
    await runHospital(isReal ? { ...job, data: { ...job.data, data: null, dataset: 'wards' } } : job, {
      loadFlower: async () => (await import('../../../src-enclave/programs/hospital/flower-link.ts')).FlowerLink,
      connect: connectAs(hospital),
      data: isReal
        ? registered
        : { folderKey: async () => null, openData: unregistered, expectPermitted: unregistered },
      emit: (event) => void events.push(event),
      log: async (disclosures) => await Promise.resolve(void logged.push(...disclosures)),
      takeTurn: async () => await Promise.resolve(() => undefined),
      signal: stop.signal,
    });
    return [
      hospital,
      { events, logged, frames: sent.flatMap((one) => (one.hospital === hospital ? [one.frame] : [])) },
    ] as const;
  };
  return {
    terms,
    sent,
    connectAs,
    serverLog,
    stop,
    join: async (hospital: string) => await acting.run(hospital, takePart, hospital),
    follow: async (orders = new Arrivals<OfficeOrder>()) =>
      await followAsOffice(folder, connectAs('office'), orders, stop.signal),
  };
}

export async function recordStudy(study: StudyToRecord) {
  const { terms, serverLog, join: joinAs, follow } = await openRecordedStudy(study);
  const [officeNews, ...hospitals] = await Promise.all([
    terms.flower ? [] : follow(),
    ...everyoneIn(terms).map(joinAs),
  ]);
  return { terms, hospitals: new Map(hospitals), serverLog, officeNews };
}
