// The test double of the app's contract: services whose answers come from a state that a test makes up, over the real
// dispatch. For pictures, accessibility checks and renderer tests that need a state which is hard to bring about.

import { triedModels } from '../tried-models.ts';
import { createDispatch, type Handlers } from '../../../src-enclave/common/ipc/contract.ts';
import {
  appContract,
  settingsSchema,
  type ActivityEntry,
  type AppContract,
  type AppInfo,
  type CheckLine,
  type Consortia,
  type Dataset,
  type Egress,
  type EnclaveStatus,
  type Isolation,
  type Job,
  type ModelRecord,
  type OfficeRecord,
  type PadBookRecord,
  type ShieldingCost,
  type RunRecord,
  type Settings,
  type StudyAnswer,
  type StudyDraft,
  type StudyView,
  type PredictionState,
  type TryItResult,
  type Updates,
} from '../../../src-main/contract/index.ts';
import { sampleCost } from './cost-sample.ts';
import { dataDouble, emptyData, type DataState } from './data-double.ts';
import type { AppServices } from '../../../src-main/services/app-services.ts';
import { paperDouble } from './paper-double.ts';
import { sampleDatasets } from '../sample-datasets.ts';
import { officePadsDouble } from './pad-samples.ts';
import { comparisonDouble } from './comparison-double.ts';

/** What the double answers with. Calls that change something change this. */
export type AppState = {
  info: AppInfo;
  settings: Settings;
  hasHubToken: boolean;
  updates: Updates | null;
  enclave: EnclaveStatus;
  runs: RunRecord[];
  models: ModelRecord[];
  jobs: Job[];
  datasets: Dataset[];
  hospital: DataState;
  pads: PadBookRecord[];
  shieldingCost: ShieldingCost | null;
  studies: StudyView[];
  damagedStudies: string[];
  consortia: Consortia;
  offices: OfficeRecord[];
  studyDraft?: StudyDraft;
  activity: ActivityEntry[];
  egress: Egress;
  isolation: Isolation;
  checkup: CheckLine[];
  tryIt: TryItResult;
  prediction: PredictionState | null;
  studyAnswer: StudyAnswer;
  /** Calls by `group.name` that fail with this code and sentence. */
  failures: Readonly<Record<string, { readonly code: string; readonly detail: string }>>;
  /** Calls by `group.name` that never answer. */
  hanging: readonly string[];
};

/** A screen in a state. */
export type Scenario = {
  readonly name: string;
  /** The address's hash. */
  readonly place: string;
  readonly state: () => AppState;
  /** Name of a button that opens a dialog, or of a tab. */
  readonly press?: string;
};

class DoubleFailure extends Error {
  readonly code: string;

  constructor(code: string, detail: string) {
    super(detail);
    this.code = code;
  }
}

const sha = (letter: string): string => letter.repeat(64);

/** A fixed moment that the pictures show: 27 November 2026, 09:30 UTC. */
export const pictureNowMs = Date.UTC(2026, 10, 27, 9, 30);

export function emptyState(): AppState {
  return {
    info: {
      version: '0.1.0',
      shell: 'browser',
      platform: 'linux',
      locale: 'en',
      isPackaged: false,
      cores: 2,
      memoryBytes: 24e9,
      startedAtMs: pictureNowMs - 600_000,
      versions: { node: '24.21.0', engine: '1.30.0' },
      hasNativeFrame: true,
      canPrintToPdf: false,
    },
    settings: settingsSchema.parse({}),
    hasHubToken: false,
    updates: null,
    enclave: {
      state: 'ready',
      processId: 4711,
      restarts: 0,
      sinceMs: pictureNowMs - 590_000,
      memoryBytes: 96e6,
      lastExit: null,
    },
    runs: [],
    models: ['minilm-med', 'minilm-notes'].map((name, at) => ({
      name,
      modelType: 'bert',
      parameters: 17_133_696,
      layers: 6,
      weights: 'int8 rows',
      sizeBytes: 18_412_544,
      sha256: sha(String(8 + at)),
      isEmbedded: true,
      origin: null,
    })),
    jobs: [],
    datasets: sampleDatasets(),
    hospital: emptyData(),
    pads: [],
    shieldingCost: null,
    studies: [],
    damagedStudies: [],
    consortia: { consortia: [], isChecking: false, isSuspended: false, last: null },
    offices: [],
    activity: [{ atMs: pictureNowMs - 600_000, kind: 'app-started', object: '0.1.0', outcome: 'done', code: '' }],
    egress: {
      sinceLaunch: (['adapters', 'activations', 'counts', 'handshake', 'heartbeats', 'updates', 'hub'] as const).map(
        (kind) => ({ kind, connections: 0, bytesOut: 0, bytesIn: 0 }),
      ),
      lastAtMs: null,
      destinations: [],
      earlier: { bytesOut: 0, activations: 0 },
    },
    isolation: {
      kind: 'child-process',
      processId: 4711,
      isSeparateProcess: true,
      isSandboxed: false,
      isEnvironmentScrubbed: true,
      hasNoConnectionCode: true,
      isNetworkBlockedByOs: false,
      isMemoryUndumpable: false,
      deviceKey: 'none',
      areFilesUnchanged: null,
    },
    checkup: [],
    prediction: null,
    tryIt: {
      labels: ['false', 'true'],
      adapter: [0.03, 0.97],
      answers: null,
      said: 'true',
      passage: '',
      tokens: 41,
      isTruncated: false,
    },
    studyAnswer: {
      text: '',
      classes: [
        { label: 'false', share: 0.06 },
        { label: 'true', share: 0.94 },
      ],
      others: 1,
    },
    failures: {},
    hanging: [],
  };
}

export type AppDouble = { readonly services: AppServices; readonly state: AppState };

/** Services over `state`; `emit` sends a notification to every listener. */
export function appDouble(state: AppState): AppDouble & {
  readonly emit: (name: string, payload: unknown) => void;
} {
  const listeners = new Set<(name: string, payload: unknown) => void>();
  const emit = (name: string, payload: unknown): void => {
    for (const listener of listeners) listener(name, payload);
  };
  const record = (id: string): RunRecord => {
    const found = state.runs.find(({ summary }) => summary.id === id);
    if (found === undefined) throw new DoubleFailure('run-missing', 'There is no such run.');
    return found;
  };
  const study = (id: string): StudyView => {
    const found = state.studies.find((view) => view.id === id);
    if (found === undefined) throw new DoubleFailure('study-invalid', 'There is no such study.');
    return found;
  };
  const officeOf = (id: string): OfficeRecord => {
    const found = state.offices.find((one) => one.id === id);
    if (found === undefined) throw new DoubleFailure('study-invalid', 'There is no such study.');
    return found;
  };
  const settings = () => ({ settings: state.settings, hasHubToken: state.hasHubToken, isTokenEncrypted: false });
  const handlers: Handlers<AppContract> = {
    app: {
      info: () => state.info,
      checkup: () => state.checkup,
      isolation: () => state.isolation,
      activity: () => state.activity,
      egress: () => state.egress,
      releaseFile: () => {},
    },
    window: {
      setTitle: () => {},
      minimise: () => {},
      toggleMaximised: () => {},
      close: () => {},
      quit: () => {},
      answerClose: () => {},
    },
    settings: {
      get: settings,
      change: (change) => {
        state.settings = settingsSchema.parse({ ...state.settings, ...change });
        emit('settings.changed', settings());
      },
      setHubToken: ({ token }) => {
        state.hasHubToken = token !== null;
        emit('settings.changed', settings());
      },
      setProxyLogin: ({ login }) => {
        state.settings = { ...state.settings, proxyWithLogin: login?.proxy ?? '' };
        emit('settings.changed', settings());
      },
    },
    updates: { get: () => state.updates, check: () => {}, download: () => {}, install: () => {} },
    enclave: { status: () => state.enclave, restart: () => {} },
    comparisons: comparisonDouble,
    runs: {
      list: () => state.runs.map(({ summary }) => summary),
      get: ({ id }) => record(id),
      estimate: () => ({ leastSeconds: 26, mostSeconds: 95 }),
      tamper: () => undefined,
      startSample: () => ({ id: state.runs[0]?.summary.id ?? 'none' }),
      start: () => ({ id: state.runs[0]?.summary.id ?? 'none' }),
      pause: () => {},
      resume: () => {},
      stop: () => {},
      rename: ({ id, name }) => {
        state.runs = state.runs.map((run) =>
          run.summary.id === id ? { ...run, summary: { ...run.summary, name } } : run,
        );
        emit('runs.changed', record(id).summary);
      },
      remove: ({ id }) => {
        state.runs = state.runs.filter(({ summary }) => summary.id !== id);
        emit('runs.removed', { id });
      },
      exportAdapter: ({ id }) => ({
        folderName: 'exports',
        fileName: `SIMULATED-minilm-med-${id}`,
        checkedAccuracy: record(id).summary.federated?.accuracy ?? null,
      }),
      exportReport: ({ id, format }) => ({
        folderName: 'exports',
        fileName: `SIMULATED-report-${id}.${format}`,
        checkedAccuracy: null,
      }),
      exportPage: ({ id, format }) => ({
        folderName: 'exports',
        fileName: `SIMULATED-page-${id}.${format}`,
        checkedAccuracy: null,
      }),
    },
    models: {
      list: () => state.models,
      choose: () => null,
      add: () => ({ jobId: 'job-1' }),
      addFromHub: () => ({ jobId: 'job-1' }),
      jobs: () => state.jobs,
      cancelJob: () => {},
      dismissJob: ({ jobId }) => {
        state.jobs = state.jobs.filter(({ id }) => id !== jobId);
      },
      remove: ({ name }) => {
        state.models = state.models.filter((model) => model.name !== name);
        emit('models.changed', state.models);
      },
      tryIt: () => state.tryIt,
      prediction: () => state.prediction,
      compare: () => ({ rows: 74, rightInUse: 61, rightOther: 70, verdict: 'better' }),
      ...triedModels,
    },
    studies: {
      exportPage: ({ id, format }) => ({
        folderName: 'exports',
        fileName: `page-${id}.${format}`,
        checkedAccuracy: null,
      }),
      list: () => state.studies,
      damaged: () => state.damagedStudies,
      choose: () => ({ ticket: 'ticket', fileName: 'small.cloister-study', kind: 'file', sizeBytes: 4000 }),
      open: () => study(state.studies[0]?.id ?? ''),
      columns: () => ['chq', 'faq', 'entails', 'source'],
      labels: () => ({ labels: ['FALSE', 'yes'], others: 0 }),
      cost: (request) => sampleCost(request),
      agree: ({ id }) => study(id),
      setAccelerator: () => {},
      setHours: () => {},
      pause: () => {},
      resume: () => {},
      goOnWithout: () => {},
      approveSoftware: () => {},
      confirmMembers: () => {},
      confirmLabels: () => {},
      leave: () => {},
      remove: ({ id }) => {
        state.studies = state.studies.filter((view) => view.id !== id);
        emit('studies.removed', { id });
      },
      checkServer: () => {},
      closeGate: () => {},
      ask: () => state.studyAnswer,
      compare: () => {},
      stopAsking: () => {},
      exportAdapter: () => ({ folderName: 'exports', fileName: 'SIMULATED-small-ash', checkedAccuracy: null }),
      saveEvidence: () => ({ folderName: 'exports', fileName: 'server-evidence', checkedAccuracy: null }),
    },
    consortia: {
      get: () => state.consortia,
      check: () => state.consortia.last?.servers ?? [],
      forgetMember: () => {},
      replaceIdentity: () => state.consortia.last?.servers ?? [],
    },
    office: {
      list: () => state.offices,
      choose: () => ({ ticket: 'ticket', fileName: 'pilot', kind: 'folder', sizeBytes: null }),
      open: () => officeOf(state.offices[0]?.id ?? ''),
      draft: () => state.studyDraft ?? { problem: { field: 'server', code: 'portTaken', what: '' } },
      make: () => officeOf(state.offices[0]?.id ?? ''),
      offer: ({ id }) => officeOf(id),
      continue: ({ id }) => officeOf(id),
      serve: () => {},
      save: () => ({ folderName: 'exports', fileName: 'pilot-send', checkedAccuracy: null }),
      ...officePadsDouble,
      takePart: () => study(state.studies[0]?.id ?? ''),
      order: () => {},
      renewPolicy: () => {},
      invite: ({ hospital }) => ({
        folderName: 'send',
        fileName: `${hospital}.cloister-study`,
        checkedAccuracy: null,
      }),
      unlock: () => {},
      protect: () => {},
      tryAgain: () => {},
      listRemoved: () => [],
      restore: ({ id }) => officeOf(id),
      remove: ({ id }) => {
        state.offices = state.offices.filter((record_) => record_.id !== id);
        emit('office.removed', { id });
      },
    },
    shielding: {
      cost: () => state.shieldingCost,
      measure: () => {
        const cost = { measuredAtMs: Date.now(), plainMs: 600, shieldedMs: 2400, accelerator: 'onnxruntime-node' };
        state.shieldingCost = cost;
        return cost;
      },
    },
    data: { list: () => state.datasets },
    ...dataDouble(state.hospital, emit),
    papers: paperDouble(state),
    pads: {
      list: () => state.pads,
      shelf: () => '/home/steward/.local/share/cloister/pads',
      choose: () => ({ ticket: 'ticket', fileName: 'study-a', kind: 'folder', sizeBytes: null }),
      add: () => ({ id: state.pads[0]?.id ?? '0'.repeat(32) }),
      forget: ({ id }) => {
        state.pads = state.pads.filter((book) => book.id !== id);
      },
    },
  };
  const describe = (error: unknown) =>
    error instanceof DoubleFailure
      ? { code: error.code, detail: error.message }
      : { code: 'internal', detail: 'The double broke.' };
  const dispatch = createDispatch(appContract, handlers, describe);
  const services: AppServices = {
    dispatch: async (name, input) => {
      if (typeof name === 'string' && state.hanging.includes(name)) return await new Promise<never>(() => {});
      const failure = typeof name === 'string' ? state.failures[name] : undefined;
      return failure ? { ok: false, ...failure } : await dispatch(name, input);
    },
    listen: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    issueTicket: async () => ({ ticket: 'ticket', fileName: 'model.gguf', kind: 'file', sizeBytes: 1 }),
    settings: () => state.settings,
    proxyLogin: async () => null,
    onSettings: () => () => {},
    hasActiveRun: () => false,
    requestClose: () => {},
    emitMenu: () => {},
    dispose: async () => {},
  };
  return { services, state, emit };
}
