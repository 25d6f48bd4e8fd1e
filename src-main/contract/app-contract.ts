// The API between the renderer and the main process (or the browser shell): its calls and notifications, from which the handlers, the
// preload bridge, the browser client and the test double are derived. The renderer is sent no chosen path, secret key, token or adapter. It
// gets record text only when the user asks to see it, such as three rows (imports.preview), identifier findings with a few words of context
// (imports.findings), and redacted texts of a sample (imports.sample), of the model's mistakes (models.mistakes) or for labelling.

import { z } from 'zod';
import { chatCalls, tuningCalls } from '../../src-enclave/common/ipc/generation-calls.ts';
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
} from '../../src-enclave/common/ipc/app-records.ts';
import { invoke, notify } from '../../src-enclave/common/ipc/contract.ts';
import {
  auditCalls,
  backupRequestSchema,
  datasetCalls,
  importCalls,
  labellingCalls,
  recordCalls,
  vaultCalls,
  withdrawalCalls,
} from '../../src-enclave/common/ipc/data-calls.ts';
import { backupContentsSchema } from '../../src-enclave/common/schemas/datasets/backup-contents.ts';
import { comparisonCalls, comparisonRequestSchema } from '../../src-enclave/common/ipc/comparison-calls.ts';
import { runCalls } from '../../src-enclave/common/ipc/run-calls.ts';
import { labelCalls } from '../../src-enclave/common/ipc/label-calls.ts';
import { importIdSchema, importViewSchema } from '../../src-enclave/common/schemas/datasets/import-view.ts';
import { certificateIdSchema } from '../../src-enclave/common/schemas/datasets/records.ts';
import { runIdSchema } from '../../src-enclave/common/schemas/results/run-record.ts';
import { textLengthsSchema } from '../../src-enclave/common/schemas/datasets/text-lengths.ts';
import {
  fileToCheckSchema,
  labelledTestRunSchema,
  startTestRunSchema,
  testRunReadingSchema,
  testRunTextsSchema,
  testRunViewSchema,
} from '../../src-enclave/common/schemas/results/test-run.ts';
import { checkedReadingSchema } from '../../src-enclave/common/schemas/datasets/plausibility.ts';
import {
  pageRequestSchema,
  reportRequestSchema,
  tryingCalls,
} from '../../src-enclave/common/schemas/results/tried-models.ts';
import { formReviewCalls } from '../../src-enclave/common/ipc/form-review-calls.ts';
import { consortiumCalls } from './consortium-calls.ts';
import { chosenFileSchema, format, ticket } from './files.ts';
import { menuActions } from './menu.ts';
import { proxyLoginSchema, settingsChangeSchema, settingsViewSchema } from './settings.ts';
import { paperCalls } from './paper-calls.ts';
import { predictionCalls } from './predictions.ts';
import { officeCalls, studyCalls } from './study-calls.ts';
import { updatesSchema } from './updates.ts';
import { exportedAs } from '../../src-enclave/common/schemas/results/export-formats.ts';
import { additionChoicesSchema, additionSummarySchema } from '../../src-enclave/common/schemas/datasets/additions.ts';
import { datasetIdSchema } from '../../src-enclave/common/schemas/datasets/dataset.ts';
import {
  askedQuestionSchema,
  newQuestionSchema,
  valueColumnSchema,
} from '../../src-enclave/common/schemas/datasets/questions.ts';
import { loadedListSchema } from '../../src-enclave/common/schemas/datasets/data-view.ts';

const count = z.int().nonnegative();
const id = z.object({ id: runIdSchema });

const appInfoSchema = z.object({
  version: z.string(),
  shell: z.enum(['electron', 'browser']),
  platform: z.string(),
  /** The system locale, as a BCP 47 tag. */
  locale: z.string(),
  isPackaged: z.boolean(),
  cores: count,
  memoryBytes: count,
  startedAtMs: z.number(),
  versions: z.record(z.string(), z.string()),
  /** True if the system or browser provides the window buttons, so the title bar does not draw them. */
  hasNativeFrame: z.boolean(),
  canPrintToPdf: z.boolean(),
});
export type AppInfo = z.infer<typeof appInfoSchema>;

/**
 * The enclave's status. It goes from `starting` to `ready`, and to `stopped` when the app stops it. After a crash it goes through
 * `restarting` back to `ready`, or to `failed` after too many crashes.
 */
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
    'pad-created',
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
  /** The name of the run, model or setting concerned. It never holds their contents. */
  object: z.string().max(300),
  outcome: z.enum(['done', 'failed', 'cancelled']),
  /** The failure code, or an empty string if nothing failed. */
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

/** The network traffic of this computer, both since the app was launched and before. */
const egressSchema = z.object({
  sinceLaunch: z.array(z.object({ kind: z.enum(trafficClasses), connections: count, bytesOut: count, bytesIn: count })),
  lastAtMs: z.number().nullable(),
  destinations: z.array(z.string()),
  /** The bytes that studies sent before this launch, according to the audit log. Null until the log has been read. */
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
    /** Gives up a chosen file, which deletes it if it is an upload. */
    releaseFile: invoke(z.object({ ticket }), z.void()),
    activityAppended: notify(activityEntrySchema),
    egressChanged: notify(egressSchema),
  },
  window: {
    /** Sets the window title. The main process adds the product name and, for a simulation, "SIMULATED". */
    setTitle: invoke(z.object({ title: z.string().max(200), isSimulated: z.boolean() }), z.void()),
    minimise: invoke(z.void(), z.void()),
    toggleMaximised: invoke(z.void(), z.void()),
    close: invoke(z.void(), z.void()),
    quit: invoke(z.void(), z.void()),
    answerClose: invoke(
      z.object({ answer: z.enum(['background', 'pause', 'cancel']), isRemembered: z.boolean() }),
      z.void(),
    ),
    /** Tells the renderer to ask for confirmation, because the user is closing the window or quitting during a run. */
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
  /** Software updates. Nothing is downloaded or installed unless the user asks, and never during a run. */
  updates: {
    /** Returns the update status, or null if this shell cannot update itself (the browser shell). */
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
  comparisons: {
    ...comparisonCalls,
    exportReport: invoke(comparisonRequestSchema.extend(format), savedSchema.nullable()),
  },
  runs: {
    ...runCalls,
    /** Starts a quick first simulation with the sample dataset, the built-in model and a time budget. */
    startSample: invoke(z.void(), id),
    remove: invoke(id, z.void()),
    /**
     * Saves the adapter in a folder that the user chooses (Electron) or in the app's exports folder (browser). Returns null if the user
     * cancels.
     */
    exportAdapter: invoke(id.extend(exportedAs), savedSchema.nullable()),
    exportReport: invoke(id.extend({ ...format, ...reportRequestSchema.shape }), savedSchema.nullable()),
    /** Saves the summary page for colleagues and the ethics board. */
    exportPage: invoke(id.extend({ ...format, ...pageRequestSchema.shape }), savedSchema.nullable()),
  },
  shielding: {
    /** Returns the cost of a training step with an accelerator on this computer, or null if it has not been measured. */
    cost: invoke(z.void(), shieldingCostSchema.nullable()),
    measure: invoke(z.void(), shieldingCostSchema),
  },
  models: {
    list: invoke(z.void(), z.array(modelSummarySchema)),
    /**
     * Opens the system's file dialog. Returns null if the user cancels or the shell has no dialogs, in which case the renderer uploads
     * instead.
     */
    choose: invoke(z.object({ kind: z.enum(['folder', 'gguf']) }), chosenFileSchema.nullable()),
    add: invoke(
      z.object({ ticket: z.string().max(100), name: modelNameSchema.nullable() }),
      z.object({ jobId: z.string() }),
    ),
    /** Downloads a model from the hub (or the configured mirror), checks it and adds it. A partial download is resumed. */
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
    ...chatCalls,
    ...tryingCalls,
    ...formReviewCalls,
    ...predictionCalls,
    job: notify(jobSchema),
    changed: notify(z.array(modelSummarySchema)),
  },
  studies: studyCalls,
  consortia: consortiumCalls,
  office: officeCalls,
  data: {
    list: invoke(z.void(), z.array(datasetSchema)),
  },
  vault: {
    ...vaultCalls,
    /** Saves a verified backup in a folder that the user chooses. Returns null if the user cancels. */
    backUp: invoke(backupRequestSchema, z.object({ saved: savedSchema, contents: backupContentsSchema }).nullable()),
    /** Locks stored data that has a passphrase. It is refused while the isolated process is working. */
    lock: invoke(z.void(), z.void()),
    chooseBackup: invoke(z.void(), chosenFileSchema.nullable()),
    /** Restores and unlocks a backup, and sets any stored data aside. */
    restore: invoke(backupRequestSchema.extend({ ticket }), backupContentsSchema),
    /**
     * Saves the recovery sheet. The enclave writes the recovery code directly to the file and sends it nowhere else. Returns null if the
     * user cancels.
     */
    saveRecoverySheet: invoke(pageRequestSchema.pick({ language: true }), savedSchema.nullable()),
  },
  datasets: datasetCalls,
  records: recordCalls,
  withdrawals: {
    ...withdrawalCalls,
    /** Reads a file of patient IDs into the isolated process's memory, where it replaces the previous one. */
    loadList: invoke(z.object({ ticket }), loadedListSchema),
    /**
     * Saves a withdrawal certificate in a folder that the user chooses (Electron) or in the app's exports folder (browser). Returns null if
     * the user cancels.
     */
    save: invoke(z.object({ id: certificateIdSchema }), savedSchema.nullable()),
  },
  audit: {
    ...auditCalls,
    export: invoke(z.object({ isFhir: z.boolean() }), savedSchema.nullable()),
  },
  imports: {
    ...importCalls,
    /**
     * Opens the system's file dialog. Returns null if the user cancels or the shell has no dialogs, in which case the renderer uploads
     * instead.
     */
    choose: invoke(z.object({ kind: z.enum(['file', 'folder']) }), chosenFileSchema.nullable()),
    begin: invoke(z.object({ ticket }), importViewSchema),
    joinTable: invoke(z.object({ id: importIdSchema, ticket }), importViewSchema),
  },
  labelling: labellingCalls,
  labels: {
    ...labelCalls,
    planAddition: invoke(
      z.object({ dataset: datasetIdSchema, ticket, tableTicket: ticket.optional(), ...additionChoicesSchema.shape }),
      additionSummarySchema,
    ),
    valueColumns: invoke(z.object({ dataset: datasetIdSchema, ticket }), z.array(valueColumnSchema)),
    ask: invoke(
      z.object({ dataset: datasetIdSchema, question: newQuestionSchema, ticket: ticket.optional() }),
      askedQuestionSchema,
    ),
  },
  papers: paperCalls,
  /** Test runs on the user's own file, which need no governance records. */
  trials: {
    ...tuningCalls,
    sample: invoke(z.object({ name: z.enum(['letters', 'forms', 'answers']) }), chosenFileSchema),
    look: invoke(z.object({ ticket, reading: testRunReadingSchema }), testRunViewSchema),
    lengths: invoke(testRunTextsSchema.extend({ ticket }), textLengthsSchema),
    check: invoke(fileToCheckSchema.extend({ ticket }), checkedReadingSchema),
    /** Starts a test run on a chosen file. The file's handle (`ticket`) stays valid if the start fails, so that the user can retry. */
    start: invoke(startTestRunSchema.extend({ ticket }), id),
    /** Starts a test run on a dataset version that was labelled in the app. */
    onLabels: invoke(labelledTestRunSchema, id),
    import: invoke(id, importViewSchema),
  },
  pads: {
    list: invoke(z.void(), z.array(padBookSchema)),
    /** Opens the system's folder dialog. Returns null if the user cancels or the shell has no dialogs; a pad book is never uploaded. */
    choose: invoke(z.void(), chosenFileSchema.nullable()),
    add: invoke(z.object({ ticket: z.string().max(100) }), padIdSchema),
    /** Returns the folder into which a browser's user moves pad books. */
    shelf: invoke(z.void(), z.string()),
    /** Removes a pad book from the list without touching its files. */
    forget: invoke(padIdSchema, z.void()),
  },
} as const;
export type AppContract = typeof appContract;
