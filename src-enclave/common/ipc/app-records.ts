// Schemas for the models, jobs, datasets and system checks that the app's processes exchange. They hold only names, counts and verdicts,
// never record text, keys, tokens or full paths.

import { z } from 'zod';
import { taskSchema } from '../schemas/recipe.ts';
import { failureSchema } from '../schemas/results/run-record.ts';
import { consentShareSchema } from '../schemas/datasets/consent-share.ts';

const count = z.int().nonnegative();

export const modelSummarySchema = z.object({
  name: z.string(),
  modelType: z.string(),
  /** Absent for an encoder. */
  isGenerative: z.literal(true).optional(),
  parameters: count,
  /** The number of layers. Null if the model's manifest does not record it. */
  layers: z.int().positive().nullable(),
  /** The storage format of the weights, such as float32, int8 rows or Q4_1. */
  weights: z.string(),
  sizeBytes: count,
  sha256: z.string(),
  isEmbedded: z.boolean(),
  /** The file name or hub id that the model came from. Null for a built-in model. */
  origin: z.string().nullable(),
});
export type ModelRecord = z.infer<typeof modelSummarySchema>;

export const modelNameSchema = z.string().regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,99}$/);

export const jobSchema = z.object({
  id: z.string(),
  kind: z.enum(['add-file', 'add-hub']),
  /** The file name or hub id of the model being added. */
  title: z.string(),
  state: z.enum(['waiting', 'downloading', 'checking', 'copying', 'done', 'failed', 'cancelled']),
  /** The base name of the file being processed. Null between files. */
  file: z.string().nullable(),
  doneBytes: count,
  totalBytes: count.nullable(),
  startedAtMs: z.number(),
  /** The name of the added model. Null until the job is done. */
  model: z.string().nullable(),
  failure: failureSchema.nullable(),
});
export type Job = z.infer<typeof jobSchema>;

/** A dataset that can be trained on. This schema is currently used only for the samples that ship with Cloister. */
export const datasetSchema = z.object({
  id: z.string(),
  isSample: z.boolean(),
  consent: consentShareSchema.optional(),
  task: taskSchema,
  rows: count,
  train: count,
  validation: count,
  test: count,
  columns: z.array(z.string()),
  /** The subset of `columns` that training reads. */
  columnsUsed: z.array(z.string()),
  labels: z.array(z.string()),
  sizeBytes: count,
  sha256: z.string(),
  licence: z.string(),
  origin: z.string(),
});
export type Dataset = z.infer<typeof datasetSchema>;

const unasked = ['no-server', 'studies-unread', 'server-address', 'broken'] as const;

/** The possible causes of each verdict, for checks where a verdict can have several. Each cause has its own message and remedy. */
export const checkCauses = {
  proxy: {
    proved: ['none', 'excluded', 'used', 'system-none', 'system-used'],
    caution: ['no-scheme', 'two-spellings', 'ranges'],
    failed: ['no-address', 'no-http', 'system-unusable'],
    'not-checked': unasked,
  },
  server: {
    proved: ['serving', 'finished'],
    caution: ['answered', 'stranger'],
    failed: [
      ...(['refused', 'name-unknown', 'name-service', 'timeout', 'no-route', 'not-reached'] as const),
      ...(['proxy-unreached', 'proxy-password', 'proxy-password-wrong', 'proxy-failed'] as const),
      ...(['proxy-refuses', 'proxy-strange'] as const),
      ...(['no-tls', 'no-answer', 'cannot-serve', 'cannot-save', 'no-websocket'] as const),
    ],
    'not-checked': [...unasked, 'proxy-unusable'],
  },
  tls: {
    proved: ['public'],
    caution: ['private'],
    failed: [
      ...(['expired', 'not-yet-valid', 'other-name', 'refused-public'] as const),
      ...(['unknown-authority', 'authority-unreadable', 'authority-other'] as const),
    ],
    'not-checked': [...unasked, 'plain', 'no-connection'],
  },
  clock: {
    proved: ['agrees', 'behind', 'ahead'],
    caution: [],
    failed: ['behind', 'ahead'],
    'not-checked': [...unasked, 'proxy-unusable', 'not-reached', 'no-time'],
  },
  isolation: {
    proved: ['confined'],
    caution: [
      ...(['network-only', 'unconfined-off', 'unconfined-system', 'unconfined-library', 'unconfined-kernel'] as const),
      ...(['firewall-set', 'firewall-not-applied', 'firewall-none'] as const),
    ],
    failed: ['required'],
    'not-checked': ['broken', 'no-process'],
  },
} as const;

type CausesOf<Id extends keyof typeof checkCauses> = (typeof checkCauses)[Id][keyof (typeof checkCauses)[Id]];
type CausesListed = { [Id in keyof typeof checkCauses]: CausesOf<Id> }[keyof typeof checkCauses];
export type CheckCause = Extract<CausesListed, readonly unknown[]>[number];

const allCauses: readonly CheckCause[] = Object.values(checkCauses).flatMap((byVerdict) =>
  Object.values(byVerdict).flatMap((causes: readonly CheckCause[]) => causes),
);

/**
 * One line of the system check. `args` fill in the renderer's message for `id`, `verdict` and, if `checkCauses` lists the id, `cause`.
 * Users see and copy these lines, so they must contain no paths or credentials.
 */
export const checkLineSchema = z.object({
  id: z.enum([
    ...(['engine', 'disk', 'memory', 'processor', 'roots', 'evidence', 'keystore', 'isolation', 'update'] as const),
    ...(['proxy', 'server', 'tls', 'clock'] as const),
    'tfjs-node',
  ]),
  verdict: z.enum(['proved', 'caution', 'failed', 'not-checked']),
  cause: z.enum([...new Set(allCauses)]).optional(),
  args: z.record(z.string(), z.union([z.string(), z.number()])),
});
export type CheckLine = z.infer<typeof checkLineSchema>;

/** The result of a process testing its own confinement. */
export const confinementSchema = z.object({
  isNetworkClosed: z.boolean(),
  areFilesClosed: z.boolean(),
  /**
   * Why the process could not give up both network and file access: confinement is switched off, the system is not Linux, the koffi library
   * failed, or the kernel refused. Null if there was no obstacle.
   */
  obstacle: z.enum(['off', 'system', 'library', 'kernel']).nullable(),
  /**
   * The Windows firewall's settings for the enclave's own executable; absent for any other process. `not-applied` means that a rule exists,
   * but for some network profile the firewall is off or ignores local rules.
   */
  firewall: z.enum(['set', 'not-applied', 'none']).optional(),
  /** True if an administrator has made confinement a requirement for training. */
  isRequired: z.boolean(),
});
export type Confinement = z.infer<typeof confinementSchema>;

/** What is known about the isolation of the client enclave. False means that a property has not been verified. */
export const isolationSchema = z.object({
  kind: z.enum(['utility-process', 'child-process']),
  processId: z.int().nullable(),
  isSeparateProcess: z.boolean(),
  /** True if the operating system refused the process's test attempt to open a file that does not belong to it. */
  isSandboxed: z.boolean(),
  /** True if only an allow-list of environment variables reaches the process. */
  isEnvironmentScrubbed: z.boolean(),
  /** True if the process loads no networking module of its own. The operating system does not enforce this. */
  hasNoConnectionCode: z.boolean(),
  isNetworkBlockedByOs: z.boolean(),
  isMemoryUndumpable: z.boolean(),
  deviceKey: z.enum(['none', 'software', 'tpm', 'secure-enclave']),
  /** The result of checking Electron's fuses and asar integrity. Null if they cannot be checked. */
  areFilesUnchanged: z.boolean().nullable(),
});
export type Isolation = z.infer<typeof isolationSchema>;

/**
 * A summary of a pad book, which is a store of one-time pad bytes, on this computer. It holds names and counts, never the pad bytes or the
 * folder's path.
 */
export const padBookSchema = z.object({
  id: z.string().regex(/^[0-9a-f]{32}$/),
  name: z.string(),
  side: z.enum(['a', 'b']),
  createdAt: z.iso.datetime(),
  /** The source of the random bytes, as the book describes it. Null for the operating system's generator. */
  source: z.string().nullable(),
  halfBytes: count,
  /** The study and the hospital for which the book was issued, if it names them. */
  owner: z.object({ termsHash: z.string(), hospital: z.string() }).optional(),
  /** The unused pad bytes in each direction. Null while the book cannot be read. */
  leftToSend: count.nullable(),
  leftToReceive: count.nullable(),
  /**
   * `low`: less than a tenth is left in at least one direction. `empty`: nothing is left in at least one direction. `in-use`: a process on
   * this computer has the book open. `missing`: its folder cannot be reached. `cloned`: it exists in two folders.
   */
  state: z.enum(['ready', 'low', 'empty', 'in-use', 'missing', 'damaged', 'cloned']),
  /** False if the book is inside the data folder, where it stays listed for as long as it is there. */
  canForget: z.boolean(),
});
export type PadBookRecord = z.infer<typeof padBookSchema>;

/**
 * The time of one shielded training step, in which a local accelerator computes the frozen layers under one-time pads, compared with a
 * plain step. The two are measured in turn.
 */
export const shieldingCostSchema = z.object({
  measuredAtMs: z.number(),
  plainMs: z.number().nonnegative(),
  shieldedMs: z.number().nonnegative(),
  /** The name that the accelerator reports. */
  accelerator: z.string().max(200),
});
export type ShieldingCost = z.infer<typeof shieldingCostSchema>;

export const padIdSchema = padBookSchema.pick({ id: true });

/** Where a file was saved. It holds only the folder and file names, never full paths. */
export const savedSchema = z.object({
  folderName: z.string(),
  fileName: z.string(),
  /** The accuracy on the run's test set after loading the export back. Null if accuracy was not measured. */
  checkedAccuracy: z.number().nullable(),
  /** The ticket with which the page downloads the file. The main process sets it, and only in the browser shell. */
  download: z.string().optional(),
});
export type Saved = z.infer<typeof savedSchema>;
