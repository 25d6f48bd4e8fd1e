// Calls and notices of the app about studies: those that this hospital takes part in, and those whose office this computer is.

import { z } from 'zod';
import { savedSchema } from '../../src-enclave/protocol/contracts/app-records.ts';
import { invoke, notify } from '../../src-enclave/protocol/contracts/contract.ts';
import {
  officeIdSchema,
  officeRecordSchema,
  officeWishSchema,
} from '../../src-enclave/protocol/study/office-record.ts';
import { hidingEpsilonSchema } from '../../src-enclave/protocol/dp/dp-plan.ts';
import {
  columnChoiceSchema,
  columnLabelsSchema,
  labelMapSchema,
  studyAcceleratorSchema,
  studyAnswerSchema,
  studyDatasetSchema,
  studyIdSchema,
  studyViewSchema,
} from '../../src-enclave/protocol/study/study-record.ts';
import { studyDraftSchema, studyFormSchema } from '../../src-enclave/protocol/study/study-form.ts';
import { pageRequestSchema } from '../../src-enclave/protocol/results/tried-models.ts';
import { chosenFileSchema, format, ticket } from './files.ts';
import { exportedAs } from '../../src-enclave/protocol/results/export-formats.ts';

const study = z.object({ id: studyIdSchema });
const office = z.object({ id: officeIdSchema });

export const studyCalls = {
  list: invoke(z.void(), z.array(studyViewSchema)),
  /** Names of folders of studies that cannot be read; opening the invitation again mends one. */
  damaged: invoke(z.void(), z.array(z.string())),
  /** Opens the system's dialog. Null: cancelled, or a shell without dialogs, where the renderer uploads instead. */
  choose: invoke(z.object({ what: z.enum(['invitation', 'data']) }), chosenFileSchema.nullable()),
  open: invoke(z.object({ ticket }), studyViewSchema),
  /** Names of the columns of a chosen table; the ticket stays good. */
  columns: invoke(z.object({ ticket }), z.array(z.string())),
  labels: invoke(study.extend({ ticket, columns: columnChoiceSchema }), columnLabelsSchema),
  /** By the hash of the terms that the person read. Null data: the embedded sample, in a simulated study. */
  agree: invoke(
    z.object({
      id: studyIdSchema,
      termsHash: z.string().max(64),
      data: z.union([studyDatasetSchema, z.strictObject({ ticket, columns: columnChoiceSchema })]).nullable(),
      labelMap: labelMapSchema.optional(),
      padBook: z.string().max(64).nullable(),
      epsilon: hidingEpsilonSchema.optional(),
      showsOwn: z.literal(true).optional(),
    }),
    studyViewSchema,
  ),
  /** What computes the frozen layers from the next step on; null: the study's own process. */
  setAccelerator: invoke(study.extend({ accelerator: studyAcceleratorSchema.nullable() }), z.void()),
  pause: invoke(study, z.void()),
  /** Goes on with one that was paused or stands still. */
  resume: invoke(study, z.void()),
  /** Goes on with one that a withdrawal stopped, without the rows that were taken out. */
  goOnWithout: invoke(study, z.void()),
  /** Goes on with one whose office accepts other software. `digest`: of what the person was shown. */
  approveSoftware: invoke(study.extend({ digest: z.string().max(64) }), z.void()),
  leave: invoke(study, z.void()),
  /** Of an invitation that was not taken, or a study that was left. */
  remove: invoke(study, z.void()),
  checkServer: invoke(study, z.void()),
  closeGate: invoke(z.void(), z.void()),
  /** Asks the model that the server keeps; one question at a time. The text is for the study's process alone. */
  ask: invoke(
    study.extend({ question: z.string().min(1).max(20_000), pair: z.string().min(1).max(20_000).nullable() }),
    studyAnswerSchema,
  ),
  /** With what this hospital reaches alone, once the study is over: resolves when it is known. `stopAsking` stops it. */
  compare: invoke(study, z.void()),
  stopAsking: invoke(study, z.void()),
  answering: notify(study.extend({ answer: studyAnswerSchema })),
  exportAdapter: invoke(study.extend(exportedAs), savedSchema.nullable()),
  exportPage: invoke(study.extend({ ...format, ...pageRequestSchema.shape }), savedSchema.nullable()),
  /** Raw evidence, collateral, policy, verdict and time: can be verified again without a network. */
  saveEvidence: invoke(study, savedSchema.nullable()),
  changed: notify(studyViewSchema),
  removed: notify(study),
};

export const officeCalls = {
  list: invoke(z.void(), z.array(officeRecordSchema)),
  /** Opens the system's dialog. Null: cancelled, or a shell without dialogs: the folder has the key of the office, and is never uploaded. */
  choose: invoke(z.void(), chosenFileSchema.nullable()),
  open: invoke(z.object({ ticket }), officeRecordSchema),
  /** The terms that a form would give; nothing is written. */
  draft: invoke(studyFormSchema, studyDraftSchema),
  /** Makes the study and its files, and starts its server where the form says so. */
  make: invoke(studyFormSchema, officeRecordSchema),
  /** Whether this computer runs the server of the study: from now on, whenever the app is open. */
  serve: invoke(office.extend({ isOn: z.boolean() }), z.void()),
  /** A copy where the person says: of one file to send, of all, or of the adapters that are there. Null: cancelled. */
  save: invoke(
    office.extend({
      what: z.union([
        z.enum(['send', 'results']),
        z.strictObject({ file: z.string().max(200) }),
        z.strictObject({ report: z.enum(['en', 'de']) }),
      ]),
    }),
    savedSchema.nullable(),
  ),
  /** Opens the invitation of a hospital on this computer, which is that hospital too. */
  takePart: invoke(office.extend({ hospital: z.string().max(128) }), studyViewSchema),
  /** Resolves when the server has done it. */
  order: invoke(office.extend({ wish: officeWishSchema }), z.void()),
  renewPolicy: invoke(office.extend({ ticket }), z.void()),
  /** Into the folder `send` of the study. */
  invite: invoke(
    office.extend({ hospital: z.string().trim().min(1).max(128), validates: z.boolean().optional() }),
    savedSchema,
  ),
  tryAgain: invoke(office, z.void()),
  /** Off the list; its folder stays. */
  remove: invoke(office, z.void()),
  changed: notify(officeRecordSchema),
  removed: notify(office),
};
