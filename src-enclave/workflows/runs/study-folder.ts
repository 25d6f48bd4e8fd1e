// Manages a study's folder, which the app and `cloister join` share: the invitation as received, the hospital's agreement, and
// whether it has left. The hospital's study process keeps its own state, including the device key, in the same folder.

import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { dataFolders } from '../../common/base/data-root.ts';
import { Failure, hasCode, orFail } from '../../common/base/failure.ts';
import { failureFor, failureMessage } from '../../common/i18n/failure-messages.ts';
import { takeFolder } from '../../common/base/folder-lock.ts';
import { jsonOrNull, parseJsonBytes } from '../../common/base/json.ts';
import { readIfThere } from '../../common/base/read-if-exists.ts';
import { rename } from '../../common/base/rename.ts';
import { readInvitation, type CheckedInvitation } from '../../security/channel/invitation.ts';
import { fileChoices, hospitalJobSchema } from '../../common/schemas/study/hospital-job.ts';
import { epsilonSchema } from '../../common/schemas/dp/dp-plan.ts';
import { maskModeSchema } from '../../common/schemas/results/run-plan.ts';
import {
  columnChoiceSchema,
  labelMapSchema,
  studyAcceleratorSchema,
  studyDatasetSchema,
} from '../../common/schemas/study/study-record.ts';
import { isAdmittedLater } from '../../migrations/study-folder.ts';

const files = { invitation: 'invitation.cloister-study', agreement: 'agreement.json', left: 'left.json' } as const;

const job = hospitalJobSchema.shape;

export const agreementSchema = z.strictObject({
  schema: z.literal(1),
  termsHash: z.string(),
  atMs: z.number(),
  /** The hospital's data, or null for the built-in sample. */
  data: z
    .union([
      studyDatasetSchema,
      z.strictObject({ path: z.string().min(1), fileName: z.string(), columns: columnChoiceSchema.optional() }),
    ])
    .nullable(),
  /** The flags with which `cloister join` reads the rows. */
  reading: fileChoices.partial().optional(),
  labelMap: labelMapSchema.default({}),
  trainRows: z.int().nonnegative(),
  testRows: z.int().nonnegative(),
  pad: z.strictObject({ book: z.string().nullable(), folder: z.string() }).nullable(),
  accelerator: studyAcceleratorSchema.nullable().default(null),
  /** The hospital's own differential privacy limit. Its ε is at most this, whatever the terms ask for. */
  epsilon: epsilonSchema.optional(),
  delta: z.number().optional(),
  showsOwn: z.literal(true).optional(),
  /** The members' code that the user last confirmed, or the choice to trust the study office. */
  membersCode: job.membersCode,
  confirmsLabels: job.confirmsLabels,
  /** True if the app does not run the study until the user resumes it. `cloister join` sets this, so the app never takes a study from it. */
  isPaused: z.boolean(),
  hours: job.hours,
  weights: job.weights.optional(),
  /** The settings that only `cloister join` offers. Absent if the hospital agreed in the app. */
  command: hospitalJobSchema
    .pick({ threads: true, engine: true, arithmetic: true, server: true, reattestEveryMs: true })
    .extend({ shielding: z.strictObject({ masks: maskModeSchema, named: z.array(z.string()) }) })
    .partial()
    .optional(),
});
export type Agreement = z.infer<typeof agreementSchema>;

const leftSchema = z.strictObject({ schema: z.literal(1), atMs: z.number() });

export function studyFolder(dataRoot: string, id: string): string {
  return join(dataFolders(dataRoot).studies, id);
}

/**
 * Returns the id of the folder that this computer uses for an invitation. The terms hash is appended if another study has the same title.
 * A folder that exists keeps its id.
 */
export async function studyIdOf(dataRoot: string, { invitation, termsHash }: CheckedInvitation): Promise<string> {
  const short = `${invitation.terms.id}-${invitation.hospital}`;
  const long = `${short}-${termsHash.slice(0, 8)}`;
  const ofShort = await StudyFolder.of(dataRoot, short).termsHash();
  const hasLong = existsSync(studyFolder(dataRoot, long));
  if (ofShort !== termsHash) return hasLong || ofShort !== null ? long : short;
  if (!hasLong) return short;
  return (await isAdmittedLater(studyFolder(dataRoot, long), studyFolder(dataRoot, short))) ? long : short;
}

export class StudyFolder {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
  }

  static of(dataRoot: string, id: string): StudyFolder {
    return new StudyFolder(studyFolder(dataRoot, id));
  }

  /** Returns the hash of the terms that this folder belongs to, or null if no readable file names them. */
  async termsHash(): Promise<string | null> {
    for (const name of ['study.json', files.agreement]) {
      const text = (await this.#read(name).catch(() => null))?.toString() ?? '';
      const { data } = z.object({ termsHash: z.string() }).safeParse(jsonOrNull(text));
      if (data !== undefined) return data.termsHash;
    }
    return (await this.invitation().catch(() => null))?.termsHash ?? null;
  }

  /** @throws Failure data-folder-in-use if a study process still has the folder open after this wait. */
  async expectUnused(patienceMs: number): Promise<void> {
    const inUse = failureMessage('studyJoinedElsewhere');
    if (existsSync(this.path)) (await takeFolder(this.path, inUse, patienceMs)).release();
  }

  /** False for a folder that only `cloister join` of an earlier release has used. */
  hasInvitation(): boolean {
    return existsSync(join(this.path, files.invitation));
  }

  /** @throws Failure study-invalid, invitation-invalid. */
  async invitation(): Promise<CheckedInvitation> {
    return readInvitation(await this.invitationBytes());
  }

  /** Returns the stored invitation. @throws Failure study-invalid if its file is missing. */
  async invitationBytes(): Promise<Uint8Array> {
    const bytes = await this.#read(files.invitation);
    if (bytes !== null) return bytes;
    throw failureFor('study-invalid', 'studyGone');
  }

  async keepInvitation(bytes: Uint8Array): Promise<void> {
    await this.#write(files.invitation, bytes);
  }

  /** Returns the agreement, or null if there is none yet. @throws Failure study-invalid if it is damaged. */
  async agreement(): Promise<Agreement | null> {
    return await this.#parse(files.agreement, agreementSchema);
  }

  async keepAgreement(agreement: Agreement): Promise<void> {
    await this.#write(files.agreement, `${JSON.stringify(agreement, null, 2)}\n`);
  }

  async leftAtMs(): Promise<number | null> {
    return (await this.#parse(files.left, leftSchema))?.atMs ?? null;
  }

  async keepLeft(atMs: number): Promise<void> {
    await this.#write(files.left, `${JSON.stringify({ schema: 1, atMs })}\n`);
  }

  async forget(file: 'left' | 'invitation'): Promise<void> {
    await rm(join(this.path, files[file]), { force: true });
  }

  /**
   * If the agreement or the record of leaving cannot be read, renames both so that the study has to be agreed to again. Training results
   * are kept.
   */
  async setAsideDamaged(): Promise<void> {
    try {
      await this.agreement();
      await this.leftAtMs();
    } catch (error) {
      if (!(error instanceof Failure && error.code === 'study-invalid')) throw error;
      for (const name of [files.agreement, files.left])
        await rename(join(this.path, name), join(this.path, `${name}.damaged`)).catch((missing: unknown) => {
          if (!hasCode(missing, 'ENOENT')) throw missing;
        });
    }
  }

  async #read(name: string): Promise<Buffer | null> {
    return await readIfThere(join(this.path, name));
  }

  async #write(name: string, content: string | Uint8Array): Promise<void> {
    await writeFileAtomically(join(this.path, name), content, 0o600);
  }

  async #parse<T>(name: string, schema: z.ZodType<T>): Promise<T | null> {
    const bytes = await this.#read(name);
    if (bytes === null) return null;
    return orFail('study-invalid', failureMessage('studyPartDamaged', { name }), () =>
      schema.parse(parseJsonBytes(bytes)),
    );
  }
}
