// Assembles the client enclave and serves its contract on a port until the other side disconnects. The simulation is injected, so that
// tests can start the same enclave with their own event stream. Only one process can work in a data folder at a time; a second one fails
// its calls with data-folder-in-use.

import { mkdir } from 'node:fs/promises';
import { availableParallelism, homedir, tmpdir } from 'node:os';
import { basename } from 'node:path';
import { assetPath, productVersion } from '../../common/base/assets.ts';
import { dataFolders } from '../../common/base/data-root.ts';
import { Failure } from '../../common/base/failure.ts';
import { takeFolder, type FolderLock } from '../../common/base/folder-lock.ts';
import { expectConfined } from '../../security/confinement/confine.ts';
import type { Confinement } from '../../common/ipc/app-records.ts';
import { openModelCatalogue } from '../../ml/model/store/model-catalogue.ts';
import { openAuditLog } from '../../security/ledger/audit-log.ts';
import { createDispatch, type Dispatch, type Emit } from '../../common/ipc/contract.ts';
import { enclaveContract, type EnclaveContract } from '../../common/ipc/enclave-contract.ts';
import { enclaveRequestSchema, type EnclaveMessage } from '../../common/ipc/enclave-wire.ts';
import type { RunEvent } from '../../common/schemas/results/run-events.ts';
import type { SimulateOptions } from '../../common/options/run-options.ts';
import type { SimulationParts } from '../../workflows/simulation/simulation-parts.ts';
import { systemKeystore, type Keystore } from '../../security/storage/keystore.ts';
import { lengthMeter } from '../../workflows/runs/plan/text-lengths.ts';
import { train } from '../../workflows/runs/train.ts';
import { openTextReader } from '../../workflows/runs/labelling/text-reader.ts';
import { trainingProbe } from '../../workflows/runs/compute/probe-training.ts';
import { wordDetectors } from '../../workflows/runs/word-detectors.ts';
import { describeCrossing } from '../support/sanitise-errors.ts';
import { withRunLogging, openActivity, withActivity } from './activity.ts';
import { createDataService } from './data/data-service.ts';
import { testRunHandlers } from './data/test-runs.ts';
import type { EnclavePort } from '../../common/base/enclave-port.ts';
import { failureMessage } from '../../common/i18n/failure-messages.ts';
import { enclaveHandlers, refusingDispatch } from './handlers.ts';
import { createModelService } from './models/model-service.ts';
import { adapterOfStudy } from './models/office-adapter.ts';
import { createModelTrials } from './models/model-trials.ts';
import { openPads } from './pads.ts';
import { canContinue, optionsOf } from './runs/choice-options.ts';
import { createComparisons } from './runs/comparisons.ts';
import { removeEndedTestRuns } from './runs/ended-test-runs.ts';
import { createProgressNotices } from './runs/progress-notices.ts';
import { createProtocolRounds, roundsWithoutLinks } from './runs/protocol-rounds.ts';
import { createRunExports } from './runs/run-exports.ts';
import { openRunFiles, type RunChoice } from './runs/run-files.ts';
import { RunManager } from './runs/run-manager.ts';
import { timeEstimator } from './runs/estimate-duration.ts';
import { createShielding } from './shielding.ts';
import { studyTestRows } from './studies/study-rows.ts';
import { createStudyService } from './studies/study-service.ts';
import { embeddedModels } from '../../ml/model/built-in.ts';
import { storedHistory } from '../../workflows/runs/release/withdrawals.ts';
import { storedBook } from '../../data/registry/member-book.ts';

type RunSimulation = (options: SimulateOptions, signal: AbortSignal, parts: SimulationParts) => AsyncIterable<RunEvent>;

type EnclaveOptions = {
  readonly port: EnclavePort;
  readonly dataRoot: string;
  readonly simulate: RunSimulation;
  /** Confines the process. It is called once the data folder exists. */
  readonly confine: () => Promise<Confinement>;
  /** Defaults to the operating system's keystore. */
  readonly keystore?: Keystore;
  /** Ends the process. It is called once, after everything has been saved. */
  readonly exit: () => void;
};

/** How long to wait for an exiting process to release the data folder. */
const lockTimeoutMs = 3000;

/** Resolves once the enclave is ready. Calls that arrive earlier wait until then. */
export async function startEnclave(options: EnclaveOptions): Promise<void> {
  const { port } = options;
  const ready = openEnclave(options, (name, payload) => send(port, { kind: 'notify', name, payload }));
  port.onMessage((message) => {
    const request = enclaveRequestSchema.safeParse(message);
    // Only the parent process can write to this port. A message that is not a valid request is ignored.
    if (!request.success) return;
    const { id, name, input } = request.data;
    void ready
      .then(async ({ dispatch }) => await dispatch(name, input))
      .then((reply) => send(port, { kind: 'reply', id, reply }));
  });
  port.onClose(() => {
    void ready.then(async ({ end }) => await end()).finally(options.exit);
  });
  await ready;
}

function send(port: EnclavePort, message: EnclaveMessage): void {
  port.send(message);
}

type OpenEnclave = {
  readonly dispatch: Dispatch;
  /** Journals the work in progress and releases the data folder. */
  readonly end: () => Promise<void>;
};

async function openEnclave(
  { dataRoot, simulate, confine, keystore = systemKeystore() }: EnclaveOptions,
  emit: Emit<EnclaveContract>,
): Promise<OpenEnclave> {
  const paths = [dataRoot, homedir(), tmpdir(), assetPath()];
  const describe = describeCrossing(paths);
  const folders = dataFolders(dataRoot);
  let lock: FolderLock;
  try {
    await mkdir(dataRoot, { recursive: true, mode: 0o700 });
    lock = await takeFolder(dataRoot, failureMessage('dataFolderInUse'), lockTimeoutMs);
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    return { dispatch: refusingDispatch(error, describe), end: async () => undefined };
  }
  const confinement = await confine();
  const surroundings = { cores: availableParallelism(), modelsFolder: folders.models };
  const measureLengths = lengthMeter(folders.models);
  const hospital = createDataService({
    dataRoot,
    keystore,
    emit,
    nowMs: () => Date.now(),
    paths,
    tryTraining: trainingProbe({ cores: surroundings.cores, storeRoot: folders.models }),
    measureLengths,
    detectors: wordDetectors({ dataRoot, cores: surroundings.cores, storeRoot: folders.models }),
    openReader: async (model) => await openTextReader({ cores: surroundings.cores, storeRoot: folders.models }, model),
    // The test run is no longer needed once its file is imported. If it is active and cannot be deleted, it expires later.
    onTestRunImported: (run) => void runs.remove(run).catch(() => undefined),
  });
  const files = openRunFiles(folders.runs);
  const note = openActivity(folders.ledger, () => Date.now());
  const shielding = createShielding(dataRoot, emit, () => runs.isWorking);
  const modelTrials = createModelTrials({
    dataRoot,
    files,
    surroundings,
    runs: () => runs,
    studyAdapter: async (id) => await adapterOfStudy(dataRoot, id, studies.adapter),
    openDataset: hospital.openForRun,
    studyDataset: async (id) => (await studies.record(id)).agreement?.registered?.dataset ?? null,
    storedData: async () => {
      // Asking for the state opens a vault that the keystore protects.
      await hospital.vault.state();
      return hospital.vault.expectOpen();
    },
    nowMs: () => Date.now(),
    studyRows: async (id) => await studyTestRows(dataRoot, id, hospital.open),
    log: openAuditLog(folders.ledger, () => Date.now()),
    emit,
  });
  const protocol = createProtocolRounds();
  const optionsFor = (choice: RunChoice, folder: string) => {
    const datasetTask = choice.dataset === null ? undefined : hospital.taskOf(choice.dataset);
    return optionsOf(choice, folder, { ...surroundings, datasetTask });
  };
  const comparisons = createComparisons({
    runs: () => runs,
    files,
    optionsFor,
    openDataset: hospital.open,
    expectReady: async (model) => {
      expectConfined(confinement);
      await models.expectKnown(model);
    },
  });
  const runs: RunManager = await RunManager.open({
    files,
    canContinue,
    work: (choice, folder, signal, pausePoint, onHeartbeat) => {
      expectConfined(confinement);
      const options = optionsFor(choice, folder);
      const usesProtocol = choice.kind === 'simulate' && choice.usesProtocol === true;
      const rounds = usesProtocol ? protocol : { runRounds: roundsWithoutLinks };
      const parts = { pausePoint, onHeartbeat, ...rounds, openEngine: shielding.openEngine };
      const events =
        options.command === 'simulate'
          ? simulate(options, signal, { ...parts, datasets: hospital.open })
          : train(options, signal, hospital.openForRun, shielding.openEngine, undefined, {
              pausePoint,
              onHeartbeat,
              folderKey: hospital.folderKey,
            });
      if (choice.dataset !== null) return events;
      return withRunLogging(events, { id: basename(folder), isResumed: canContinue(folder), signal }, note);
    },
    onChanged: (summary) => emit('runs.changed', summary),
    // If the next method cannot start, the comparison's page offers to resume it, and then shows the reason.
    onEnded: (summary) => void comparisons.afterRun(summary).catch(() => undefined),
    onRemoved: ({ id, trial }) => {
      emit('runs.removed', { id });
      if (trial !== null) void note('trial.deleted', 'run', id);
    },
    onPatch: (patch) => emit('runs.progress', patch),
    notices: (notify) => createProgressNotices(notify),
    onStart: async () => await modelTrials.release(),
    nowMs: () => Date.now(),
    paths,
  });
  const models = createModelService({
    models: openModelCatalogue({ root: folders.models, embedded: embeddedModels(), now: () => new Date() }),
    onJob: (job) => emit('models.job', job),
    modelInUse: () => runs.modelInUse,
    nowMs: () => Date.now(),
    paths,
  });
  const trials = testRunHandlers({
    dataRoot,
    nowMs: () => Date.now(),
    runs: () => runs,
    runFolder: (id) => files.folder(id),
    measureLengths,
    beginImport: hospital.beginImport,
    openDataset: hospital.openForRun,
  });
  const removeEnded = async (): Promise<void> => await removeEndedTestRuns(runs, Date.now());
  void removeEnded();
  setInterval(() => void removeEnded(), 3_600_000).unref();
  const lookUp = async (run: string | null) => {
    const certificates = await hospital.certificates();
    const { data } = hospital.vault;
    return certificates && { close: [], ...(data && (await storedHistory(run, data))), certificates };
  };
  const reconcile = async (): Promise<void> => {
    await hospital.vault.data?.log.catchUp();
  };
  const records = { log: openAuditLog(folders.ledger, () => Date.now()), lookUp, reconcile };
  const exports = createRunExports({ files, surroundings, runs, openDataset: hospital.open, records });
  const pads = openPads(dataRoot);
  const studies = createStudyService({
    storedBook: () => storedBook(hospital.vault.expectOpen().vault),
    dataRoot,
    openDataset: hospital.open,
    folderKey: hospital.folderKey,
    padFolder: async (book) => await pads.folderOf(book),
    records,
    nowMs: () => Date.now(),
  });
  const plain = enclaveHandlers({
    version: productVersion(),
    dataRoot,
    confinement,
    runs,
    estimate: timeEstimator(surroundings),
    tamper: protocol.tamper,
    comparisons: comparisons.handlers,
    exports,
    models,
    modelTrials,
    studies,
    pads,
    hospital,
    shielding,
    trials,
  });
  const handlers = withActivity(plain, note);
  process.once('exit', () => lock.release());
  return {
    dispatch: createDispatch(enclaveContract, handlers, describe),
    end: async () => {
      await handlers.process.prepareToEnd();
      lock.release();
    },
  };
}
