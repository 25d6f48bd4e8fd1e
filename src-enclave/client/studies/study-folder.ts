// Manages a study's folder under the data root: the invitation as received, the hospital's agreement, and whether it has left. The
// hospital's study process keeps its own state in the same folder. The contents never leave the isolated processes.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../../base/atomic-file.ts';
import { dataFolders } from '../../base/data-root.ts';
import { Failure, hasCode, orFail } from '../../base/failure.ts';
import { parseJsonBytes } from '../../base/json.ts';
import { readIfThere } from '../../base/read-if-exists.ts';
import { rename } from '../../base/rename.ts';
import { readInvitation, type CheckedInvitation } from '../../channel/invitation.ts';
import type { AskingJob, HospitalJob, LeavingJob, LocalData, StudyStart } from '../../protocol/study/hospital-job.ts';
import { epsilonSchema, fallbackDelta } from '../../protocol/dp/dp-plan.ts';
import {
  columnChoiceSchema,
  labelMapSchema,
  studyAcceleratorSchema,
  studyDatasetSchema,
} from '../../protocol/study/study-record.ts';
import { membersCodeSchema } from '../../protocol/study/members.ts';
import type { StudyRecipe } from '../../protocol/study/study.ts';
import { lacksEvidence } from '../../protocol/study/unattested.ts';

const files = { invitation: 'invitation.cloister-study', agreement: 'agreement.json', left: 'left.json' } as const;

const agreementSchema = z.strictObject({
  schema: z.literal(1),
  termsHash: z.string(),
  atMs: z.number(),
  /** The hospital's data, or null for the built-in sample. */
  data: z
    .union([
      studyDatasetSchema,
      z.strictObject({ path: z.string().min(1), fileName: z.string(), columns: columnChoiceSchema }),
    ])
    .nullable(),
  labelMap: labelMapSchema.default({}),
  trainRows: z.int().nonnegative(),
  testRows: z.int().nonnegative(),
  pad: z.strictObject({ book: z.string(), folder: z.string() }).nullable(),
  accelerator: studyAcceleratorSchema.nullable().default(null),
  /** The hospital's own differential privacy limit. Its ε is at most this, whatever the terms ask for. */
  epsilon: epsilonSchema.optional(),
  showsOwn: z.literal(true).optional(),
  /** The members' code that the user last confirmed. */
  membersCode: membersCodeSchema.optional(),
  isPaused: z.boolean(),
});
export type Agreement = z.infer<typeof agreementSchema>;

const leftSchema = z.strictObject({ schema: z.literal(1), atMs: z.number() });

/** The training, validation and test split for a file that has no split of its own. */
const shares = { kind: 'ratio', train: 0.8, validation: 0.1, test: 0.1 } as const;
const reattestEveryMs = 30 * 60_000;

export function studyFolder(dataRoot: string, id: string): string {
  return join(dataFolders(dataRoot).studies, id);
}

/** Returns the hospital's own differential privacy setting as part of a job, or an empty object if it has none. */
export function ownPrivacy({ epsilon }: { readonly epsilon?: number | undefined }): Pick<HospitalJob, 'privacy'> {
  return epsilon === undefined ? {} : { privacy: { epsilon, delta: fallbackDelta } };
}

export class StudyFolder {
  readonly path: string;

  constructor(dataRoot: string, id: string) {
    this.path = studyFolder(dataRoot, id);
  }

  /** False for a folder that `cloister join` created, because such folders contain no invitation. */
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
    throw new Failure('study-invalid', 'This study is no longer on this computer. Open its invitation again.');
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
    return orFail('study-invalid', `The study’s file ${name} is damaged. Restore it from a backup.`, () =>
      schema.parse(parseJsonBytes(bytes)),
    );
  }
}

export function localData(recipe: StudyRecipe, { data, labelMap }: Pick<Agreement, 'data' | 'labelMap'>): LocalData {
  const file = data !== null && 'path' in data ? data : null;
  const columns = file?.columns ?? { text: null, pair: null, label: null, answer: null };
  return {
    data: file?.path ?? null,
    labelMap,
    dataset: data !== null && 'dataset' in data ? data.dataset : null,
    task: recipe.task,
    ...columns,
    // The app checks a file before the hospital agrees, while the user can still answer.
    ...(file !== null && { confirmReading: true }),
    split: file === null ? null : shares,
    rows: null,
    seed: recipe.seed,
  };
}

const writing = { maxNewTokens: 256, temperature: 0, topP: 1, seed: 1 } as const;

/** Builds the job for a study that the hospital has agreed to or left. @throws Failure not-approved, study-invalid, invitation-invalid. */
export async function jobOfStudy(start: StudyStart): Promise<HospitalJob | LeavingJob | AskingJob> {
  const { dataRoot, study, threads, accelerators, asks, compares, takesBack } = start;
  const folder = new StudyFolder(dataRoot, study);
  const bytes = await folder.invitationBytes();
  const { invitation, officeKey } = readInvitation(bytes);
  const agreement = await folder.agreement();
  if (agreement === null)
    throw new Failure('not-approved', 'This hospital has not agreed to the study’s terms. No data was read or sent.');
  const link = {
    invitation: Buffer.from(bytes).toString('utf8'),
    officeKey,
    folder: folder.path,
    padFolder: agreement.pad?.folder ?? null,
    reattestEveryMs,
  };
  const place = { storeRoot: dataFolders(dataRoot).models, threads };
  if (asks !== undefined) return { ...link, ...place, isAsking: true, ...asks, ...writing };
  if ((await folder.leftAtMs()) !== null) return { ...link, isLeaving: true };
  if (takesBack === true) return { ...link, isLeaving: true, takesBack };
  return {
    ...link,
    ...place,
    approved: agreement.termsHash,
    // An accelerator multiplies integers, so it needs int8 weights.
    ...(accelerators === undefined ? { weights: 'stored' } : { weights: 'int8', accelerators }),
    ...ownPrivacy(agreement),
    ...(agreement.showsOwn && { showsOwn: true }),
    membersCode: agreement.membersCode ?? (lacksEvidence(invitation.terms) ? 'ask' : undefined),
    waitsForCode: true,
    data: localData(invitation.terms.recipe, agreement),
    hasTurns: false,
    ownRows: 64,
    evaluatesShared: true,
    keepsRounds: false,
    ...(compares === true ? { isComparing: true } : {}),
  };
}
