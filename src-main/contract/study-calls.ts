// The calls and notifications for studies: both those that this hospital takes part in and those for which this computer is the study
// office.

import { z } from 'zod';
import { savedSchema } from '../../src-enclave/common/ipc/app-records.ts';
import { invoke, notify, withLongInput } from '../../src-enclave/common/ipc/contract.ts';
import {
  officeIdSchema,
  officeRecordSchema,
  officeActionSchema,
} from '../../src-enclave/common/schemas/study/office-record.ts';
import { trainingHoursSchema } from '../../src-enclave/common/schemas/study/training-hours.ts';
import { membersAnswerSchema } from '../../src-enclave/common/schemas/study/members.ts';
import { epsilonSchema } from '../../src-enclave/common/schemas/dp/dp-plan.ts';
import {
  columnChoiceSchema,
  columnLabelsSchema,
  labelMapSchema,
  studyAcceleratorSchema,
  studyAnswerSchema,
  studyDatasetSchema,
  studyIdSchema,
  studyViewSchema,
} from '../../src-enclave/common/schemas/study/study-record.ts';
import { costCall, ownWeightsSchema } from '../../src-enclave/common/schemas/study/study-cost.ts';
import { studyDraftSchema, studyFormSchema } from '../../src-enclave/common/schemas/study/study-form.ts';
import { pageRequestSchema } from '../../src-enclave/common/schemas/results/tried-models.ts';
import { chosenFileSchema, format, ticket } from './files.ts';
import { exportedAs } from '../../src-enclave/common/schemas/results/export-formats.ts';

const study = z.object({ id: studyIdSchema });
const office = z.object({ id: officeIdSchema });

export const studyCalls = {
  list: invoke(z.void(), z.array(studyViewSchema)),
  /** Returns the folder names of studies that cannot be read. Reopening a study's invitation repairs it. */
  damaged: invoke(z.void(), z.array(z.string())),
  /**
   * Opens the system's file dialog. Returns null if the user cancels or the shell has no dialogs, in which case the renderer uploads
   * instead.
   */
  choose: invoke(z.object({ what: z.enum(['invitation', 'data']) }), chosenFileSchema.nullable()),
  /** Opens an invitation, or the delivered folder that holds it. Pad books beside it are added to this computer's. */
  open: invoke(z.object({ ticket }), studyViewSchema),
  cost: costCall,
  /** Returns the column names of a chosen table. The file's handle (`ticket`) is not used up by this call. */
  columns: invoke(z.object({ ticket }), z.array(z.string())),
  labels: invoke(study.extend({ ticket, columns: columnChoiceSchema }), columnLabelsSchema),
  /** Accepts the terms that the user read, identified by their hash. Null `data` selects the built-in sample, in a simulated study. */
  agree: invoke(
    z.object({
      id: studyIdSchema,
      termsHash: z.string().max(64),
      data: z.union([studyDatasetSchema, z.strictObject({ ticket, columns: columnChoiceSchema })]).nullable(),
      labelMap: labelMapSchema.optional(),
      weights: ownWeightsSchema,
      padBook: z.string().max(64).nullable(),
      epsilon: epsilonSchema.optional(),
      showsOwn: z.literal(true).optional(),
      /** True if the user has confirmed the reading of a file despite the plausibility check's doubts. */
      confirmsReading: z.boolean().optional(),
    }),
    studyViewSchema,
  ),
  /** Sets the accelerator that computes the frozen layers from the next step on. With null, the study's own process computes them. */
  setAccelerator: invoke(study.extend({ accelerator: studyAcceleratorSchema.nullable() }), z.void()),
  /** Sets the hours in which this hospital trains. With null, it trains at any time. */
  setHours: invoke(study.extend({ hours: trainingHoursSchema.nullable() }), z.void()),
  pause: invoke(study, z.void()),
  /** Resumes a study that is paused or has stopped on a failure. */
  resume: invoke(study, z.void()),
  /** Resumes a study that was stopped by a withdrawal, without the withdrawn rows. */
  goOnWithout: invoke(study, z.void()),
  /**
   * Approves the changed server software that the study office accepts, and resumes the study. `digest` identifies the software that the
   * user was shown.
   */
  approveSoftware: invoke(study.extend({ digest: z.string().max(64) }), z.void()),
  /** Records that the user has compared the members' code, or trusts the study office instead. A study that waits for this continues. */
  confirmMembers: invoke(study.extend({ code: membersAnswerSchema }), z.void()),
  /** Records that the user has checked labels that seem to be swapped, and resumes the study. */
  confirmLabels: invoke(study, z.void()),
  leave: invoke(study, z.void()),
  /** Removes an invitation that was not accepted, or a study that this hospital has left. */
  remove: invoke(study, z.void()),
  checkServer: invoke(study, z.void()),
  closeGate: invoke(z.void(), z.void()),
  /** Queries the model that the server hosts, one question at a time. The main process passes the text only to the study's process. */
  ask: invoke(
    study.extend({ question: z.string().min(1).max(20_000), pair: z.string().min(1).max(20_000).nullable() }),
    studyAnswerSchema,
  ),
  /** Compares a finished study with local-only training, and resolves when the result is known. `stopAsking` cancels it. */
  compare: invoke(study, z.void()),
  stopAsking: invoke(study, z.void()),
  answering: notify(study.extend({ answer: studyAnswerSchema })),
  exportAdapter: invoke(study.extend(exportedAs), savedSchema.nullable()),
  exportPage: invoke(study.extend({ ...format, ...pageRequestSchema.shape }), savedSchema.nullable()),
  /** Saves the raw attestation evidence with its collateral, policy, verdict and time, so that it can be verified again offline. */
  saveEvidence: invoke(study, savedSchema.nullable()),
  changed: notify(studyViewSchema),
  removed: notify(study),
};

export const officeCalls = {
  list: invoke(z.void(), z.array(officeRecordSchema)),
  /**
   * Opens the system's folder dialog. Returns null if the user cancels or the shell has no dialogs. The folder holds the study office's
   * key, so it is never uploaded.
   */
  choose: invoke(z.void(), chosenFileSchema.nullable()),
  open: invoke(z.object({ ticket }), officeRecordSchema),
  /** Previews the terms that the form would produce, without writing anything. */
  draft: withLongInput(invoke(studyFormSchema, studyDraftSchema)),
  /**
   * Creates the study and its files, and starts its server if the form asks for that. Without a keystore, a real study needs `passphrase`.
   * A further study of a consortium keeps the earlier one's key, which must be unlocked, and is submitted in the background.
   */
  make: withLongInput(
    invoke(studyFormSchema.extend({ passphrase: z.string().max(1024).optional() }), officeRecordSchema),
  ),
  /** Submits a further study to its consortium's server again, with new offers. The record's `offering` holds a failure. */
  offer: invoke(office, officeRecordSchema),
  /** Creates and submits the study that continues this one after a departure, and returns its record. */
  continue: invoke(office, officeRecordSchema),
  /** Sets whether this computer runs the study's server. If so, the server runs whenever the app is open. */
  serve: invoke(office.extend({ isOn: z.boolean() }), z.void()),
  /** Copies one file to be sent, all such files or the results to a folder that the user chooses. Returns null if the user cancels. */
  save: invoke(
    office.extend({
      what: z.union([z.enum(['send', 'results']), z.strictObject({ file: z.string().max(200) })]),
    }),
    savedSchema.nullable(),
  ),
  /** Lists the invited hospitals, and where the server's side of each one's pad book is. */
  pads: invoke(office, z.array(z.object({ hospital: z.string(), state: z.enum(['none', 'here', 'moved']) }))),
  /**
   * Gives each of these hospitals a further pad book, in its own folder on a drive that the user chooses, or on this computer if `isOwn`.
   * Returns null if the user cancels.
   */
  makePads: invoke(
    office.extend({
      hospitals: z.array(z.string().max(128)).min(1).max(1000),
      megabytes: z.int().min(2).max(1e6),
      isOwn: z.boolean(),
    }),
    savedSchema.nullable(),
  ),
  /** Moves the server's sides of the pad books to a folder that the user chooses. Returns null if the user cancels. */
  movePads: invoke(office, savedSchema.nullable()),
  /** Opens a hospital's invitation on this computer, for a study office that is also that hospital. */
  takePart: invoke(office.extend({ hospital: z.string().max(128) }), studyViewSchema),
  /** Sends a command to the study's server, and resolves when the server has carried it out. */
  order: invoke(office.extend({ wish: officeActionSchema }), z.void()),
  renewPolicy: invoke(office.extend({ ticket }), z.void()),
  /** Creates an invitation in the study's `send` folder. `hospital` is a name or an identifier. */
  invite: invoke(
    office.extend({ hospital: z.string().trim().min(1).max(128), validates: z.boolean().optional() }),
    savedSchema,
  ),
  /** Unlocks the office's key until the app closes. */
  unlock: invoke(office.extend({ passphrase: z.string().max(1024) }), z.void()),
  /** Gives the unlocked key a new passphrase, or none. */
  protect: invoke(office.extend({ passphrase: z.string().max(1024).nullable() }), z.void()),
  tryAgain: invoke(office, z.void()),
  /** Removes the study from the list without deleting its folder. */
  remove: invoke(office, z.void()),
  /** Lists the studies that were removed from the list, and whose folders still exist. */
  listRemoved: invoke(z.void(), z.array(officeRecordSchema.pick({ id: true, folderName: true }))),
  restore: invoke(office, officeRecordSchema),
  changed: notify(officeRecordSchema),
  removed: notify(office),
};
