// What the renderer may ask of the main process (or of the browser shell), and what it is told. One entry a call; the
// handlers, the preload's bridge, the browser's client and the test double are derived from it. No path, key, token,
// record text or adapter has a place in any of these shapes, but for what a person asks to see: three rows (imports.preview),
// findings in a few words around them (imports.findings), masked texts of a sample (imports.sample) or of mistakes (models.mistakes).

import { z } from 'zod';
import {
  checkLineSchema,
  datasetSchema,
  isolationSchema,
  jobSchema,
  modelNameSchema,
  modelSummarySchema,
  padBookSchema,
  padIdSchema,
  savedSchema,
  shieldingCostSchema,
} from '../../src-enclave/protocol/contracts/app-records.ts';
import { invoke, notify } from '../../src-enclave/protocol/contracts/contract.ts';
import {
  auditCalls,
  datasetCalls,
  importCalls,
  labellingCalls,
  recordCalls,
  vaultCalls,
  withdrawalCalls,
} from '../../src-enclave/protocol/contracts/data-calls.ts';
import { runCalls } from '../../src-enclave/protocol/contracts/enclave-contract.ts';
import { importViewSchema } from '../../src-enclave/protocol/datasets/import-view.ts';
import { certificateIdSchema } from '../../src-enclave/protocol/datasets/records.ts';
import { runIdSchema } from '../../src-enclave/protocol/results/run-record.ts';
import { textLengthsSchema } from '../../src-enclave/protocol/datasets/text-lengths.ts';
import {
  labelledTrialSchema,
  startTrialSchema,
  trialReadingSchema,
  trialTextsSchema,
  trialViewSchema,
} from '../../src-enclave/protocol/results/trial.ts';
import {
  pageRequestSchema,
  reportRequestSchema,
  tryingCalls,
} from '../../src-enclave/protocol/results/tried-models.ts';
import { chosenFileSchema, format, ticket } from './files.ts';
import { menuActions } from './menu.ts';
import { proxyLoginSchema, settingsChangeSchema, settingsViewSchema } from './settings.ts';
import { predictionCalls } from './predictions.ts';
import { officeCalls, studyCalls } from './study-calls.ts';
import { updatesSchema } from './updates.ts';
import { exportedAs } from '../../src-enclave/protocol/results/export-formats.ts';

const count = z.int().nonnegative();
const id = z.object({ id: runIdSchema });

const appInfoSchema = z.object({
  version: z.string(),
  shell: z.enum(['electron', 'browser']),
  platform: z.string(),
  /** BCP 47, of the system. */
  locale: z.string(),
  isPackaged: z.boolean(),
  cores: count,
  memoryBytes: count,
  startedAtMs: z.number(),
  versions: z.record(z.string(), z.string()),
  /** The window has its own frame: the title bar draws no window buttons. */
  hasNativeFrame: z.boolean(),
  canPrintToPdf: z.boolean(),
});
export type AppInfo = z.infer<typeof appInfoSchema>;

/** starting → ready; stopped by us; crashed → restarting → ready, or failed after too many crashes. */
const enclaveStatusSchema = z.object({
  state: z.enum(['starting', 'ready', 'restarting', 'stopped', 'failed']),
  processId: z.int().nullable(),
  restarts: count,
  sinceMs: z.number(),
  memoryBytes: count.nullable(),
  lastExit: z
    .object({
      reason: z.enum(['asked', 'crashed', 'killed', 'out-of-memory', 'launch-failed', 'unresponsive']),
      atMs: z.number(),
    })
    .nullable(),
});
export type EnclaveStatus = z.infer<typeof enclaveStatusSchema>;

export const activityEntrySchema = z.object({
  atMs: z.number(),
  kind: z.enum([
    'app-started',
    'enclave-stopped',
    'run-started',
    'run-paused',
    'run-resumed',
    'run-stopped',
    'run-finished',
    'run-failed',
    'run-removed',
    'adapter-exported',
    'report-exported',
    'model-added',
    'model-removed',
    'model-refused',
    'hub-connected',
    'pad-added',
    'pad-forgotten',
    'settings-changed',
    'study-opened',
    'study-agreed',
    'study-paused',
    'study-resumed',
    'study-interrupted',
    'study-failed',
    'study-finished',
    'study-left',
    'study-removed',
    'server-verified',
    'server-refused',
    'evidence-saved',
    'gate-closed',
    'update-downloaded',
    'update-refused',
    'update-installed',
  ]),
  /** Name of the run, the model or the setting; never contents. */
  object: z.string().max(300),
  outcome: z.enum(['done', 'failed', 'cancelled']),
  /** A failure's code; empty when there is none. */
  code: z.string().max(64),
});
export type ActivityEntry = z.infer<typeof activityEntrySchema>;

export const trafficClasses = [
  'adapters',
  'activations',
  'counts',
  'handshake',
  'heartbeats',
  'updates',
  'hub',
] as const;

/** What crossed the wall since the start of the app and in all. */
const egressSchema = z.object({
  sinceLaunch: z.array(z.object({ kind: z.enum(trafficClasses), connections: count, bytesOut: count, bytesIn: count })),
  lastAtMs: z.number().nullable(),
  destinations: z.array(z.string()),
  /** What studies sent before the start, from the audit log; null until it is read. */
  earlier: z.object({ bytesOut: count, activations: count }).nullable(),
});
export type Egress = z.infer<typeof egressSchema>;

export const appContract = {
  app: {
    info: invoke(z.void(), appInfoSchema),
    checkup: invoke(z.void(), z.array(checkLineSchema)),
    isolation: invoke(z.void(), isolationSchema),
    activity: invoke(z.void(), z.array(activityEntrySchema)),
    egress: invoke(z.void(), egressSchema),
    activityAppended: notify(activityEntrySchema),
    egressChanged: notify(egressSchema),
  },
  window: {
    /** Title of the window: main adds the product's name, and SIMULATED. */
    setTitle: invoke(z.object({ title: z.string().max(200), isSimulated: z.boolean() }), z.void()),
    minimise: invoke(z.void(), z.void()),
    toggleMaximised: invoke(z.void(), z.void()),
    close: invoke(z.void(), z.void()),
    quit: invoke(z.void(), z.void()),
    answerClose: invoke(
      z.object({ answer: z.enum(['background', 'pause', 'cancel']), isRemembered: z.boolean() }),
      z.void(),
    ),
    /** A person closes the window while a run is on: ask. */
    closeRequested: notify(z.object({ reason: z.enum(['close', 'quit']) })),
    menu: notify(z.object({ action: z.enum(menuActions) })),
  },
  settings: {
    get: invoke(z.void(), settingsViewSchema),
    change: invoke(settingsChangeSchema, z.void()),
    setHubToken: invoke(z.object({ token: z.string().trim().min(1).max(500).nullable() }), z.void()),
    setProxyLogin: invoke(z.object({ login: proxyLoginSchema.nullable() }), z.void()),
    changed: notify(settingsViewSchema),
  },
  /** New versions. Nothing is downloaded or installed unless it is asked for, and nothing of it happens during a run. */
  updates: {
    /** Null: this shell is started by a program that others keep up to date. */
    get: invoke(z.void(), updatesSchema.nullable()),
    check: invoke(z.void(), z.void()),
    download: invoke(z.void(), z.void()),
    install: invoke(z.void(), z.void()),
    changed: notify(updatesSchema),
  },
  enclave: {
    status: invoke(z.void(), enclaveStatusSchema),
    restart: invoke(z.void(), z.void()),
    changed: notify(enclaveStatusSchema),
  },
  runs: {
    ...runCalls,
    /** Two clicks to a result: the sample, the built-in model, a budget of time. */
    startSample: invoke(z.void(), id),
    remove: invoke(id, z.void()),
    /** Asks where to (Electron), or saves under the app's exports folder (browser). Null: the person changed their mind. */
    exportAdapter: invoke(id.extend(exportedAs), savedSchema.nullable()),
    exportReport: invoke(id.extend({ ...format, ...reportRequestSchema.shape }), savedSchema.nullable()),
    /** The page for colleagues and the ethics board. */
    exportPage: invoke(id.extend({ ...format, ...pageRequestSchema.shape }), savedSchema.nullable()),
  },
  shielding: {
    /** What a step with an accelerator costs here; null until it was measured. */
    cost: invoke(z.void(), shieldingCostSchema.nullable()),
    measure: invoke(z.void(), shieldingCostSchema),
  },
  models: {
    list: invoke(z.void(), z.array(modelSummarySchema)),
    /** Opens the system's dialog. Null: cancelled, or a shell without dialogs, where the renderer uploads instead. */
    choose: invoke(z.object({ kind: z.enum(['folder', 'gguf']) }), chosenFileSchema.nullable()),
    add: invoke(
      z.object({ ticket: z.string().max(100), name: modelNameSchema.nullable() }),
      z.object({ jobId: z.string() }),
    ),
    /** Downloads from the hub (or the mirror of the settings), checks and adds. Continues a partial download. */
    addFromHub: invoke(
      z.object({
        repo: z.string().trim().min(1).max(300),
        revision: z.string().trim().min(1).max(200).default('main'),
        file: z.string().trim().min(1).max(300).nullable().default(null),
        name: modelNameSchema.nullable().default(null),
      }),
      z.object({ jobId: z.string() }),
    ),
    jobs: invoke(z.void(), z.array(jobSchema)),
    cancelJob: invoke(z.object({ jobId: z.string() }), z.void()),
    dismissJob: invoke(z.object({ jobId: z.string() }), z.void()),
    remove: invoke(z.object({ name: z.string().max(200) }), z.void()),
    ...tryingCalls,
    ...predictionCalls,
    job: notify(jobSchema),
    changed: notify(z.array(modelSummarySchema)),
  },
  studies: studyCalls,
  office: officeCalls,
  data: {
    list: invoke(z.void(), z.array(datasetSchema)),
  },
  vault: {
    ...vaultCalls,
    /** The code goes from the enclave into the file alone. Null: the person changed their mind. */
    saveRecoverySheet: invoke(pageRequestSchema.pick({ language: true }), savedSchema.nullable()),
  },
  datasets: datasetCalls,
  records: recordCalls,
  withdrawals: {
    ...withdrawalCalls,
    /** Asks where to (Electron), or saves under the app's exports folder (browser). Null: the person changed their mind. */
    save: invoke(z.object({ id: certificateIdSchema }), savedSchema.nullable()),
  },
  audit: {
    ...auditCalls,
    export: invoke(z.object({ isFhir: z.boolean() }), savedSchema.nullable()),
  },
  imports: {
    ...importCalls,
    /** Opens the system's dialog. Null: cancelled, or a shell without dialogs, where the renderer uploads instead. */
    choose: invoke(z.object({ kind: z.enum(['file', 'folder']) }), chosenFileSchema.nullable()),
    begin: invoke(z.object({ ticket }), importViewSchema),
  },
  labelling: labellingCalls,
  /** First runs on a file of the person's own, without records. */
  trials: {
    look: invoke(z.object({ ticket, reading: trialReadingSchema }), trialViewSchema),
    lengths: invoke(trialTextsSchema.extend({ ticket }), textLengthsSchema),
    /** The ticket is spent when it has started. */
    start: invoke(startTrialSchema.extend({ ticket }), id),
    /** On a version that was labelled here. */
    onLabels: invoke(labelledTrialSchema, id),
    import: invoke(id, importViewSchema),
  },
  pads: {
    list: invoke(z.void(), z.array(padBookSchema)),
    /** Opens the system's dialog. Null: cancelled, or a shell without dialogs: a pad book is never uploaded. */
    choose: invoke(z.void(), chosenFileSchema.nullable()),
    add: invoke(z.object({ ticket: z.string().max(100) }), padIdSchema),
    /** Off the list; the book is untouched. */
    forget: invoke(padIdSchema, z.void()),
  },
} as const;
export type AppContract = typeof appContract;
