// Builds a study process's job from the hospital's agreement. The app and `cloister join` both do this here, so either can continue a study
// that the other began.

import { dataFolders } from '../../common/base/data-root.ts';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { readInvitation } from '../../security/channel/invitation.ts';
import { fallbackDelta } from '../../common/schemas/dp/dp-plan.ts';
import {
  hospitalJobSchema,
  type AskingJob,
  type HospitalJob,
  type LeavingJob,
  type LocalData,
  type StudyStart,
} from '../../common/schemas/study/hospital-job.ts';
import type { StudyRecipe, StudyTerms } from '../../common/schemas/study/study.ts';
import { agreementSchema, StudyFolder, type Agreement } from './study-folder.ts';
import { threadChoice } from '../../common/options/threads.ts';

/** The training, validation and test split for a file that has no split of its own. */
const shares = { kind: 'ratio', train: 0.8, validation: 0.1, test: 0.1 } as const;
const defaultReattestMs = 30 * 60_000;
const writing = { maxNewTokens: 256, temperature: 0, topP: 1, seed: 1 } as const;

/** Returns the hospital's own differential privacy setting as part of a job, or an empty object if it has none. */
export function ownPrivacy({
  epsilon,
  delta = fallbackDelta,
}: Pick<Agreement, 'epsilon' | 'delta'>): Pick<HospitalJob, 'privacy'> {
  return epsilon === undefined ? {} : { privacy: { epsilon, delta } };
}

export function localData(
  recipe: StudyRecipe,
  { data, labelMap, reading }: Pick<Agreement, 'data' | 'labelMap' | 'reading'>,
): LocalData {
  const file = data !== null && 'path' in data ? data : null;
  return hospitalJobSchema.shape.data.parse({
    ...(file?.columns ?? { text: null, pair: null, label: null, answer: null }),
    // The app checks a file before the hospital agrees, while the user can still answer.
    ...(file !== null && { confirmReading: true }),
    split: file === null ? null : shares,
    ...reading,
    data: file?.path ?? null,
    labelMap,
    dataset: data !== null && 'dataset' in data ? data.dataset : null,
    task: recipe.task,
    rows: null,
    seed: recipe.seed,
  });
}

/** Returns the settings for connecting to the server, as far as an agreement has any. */
export const routeOf = (agreement: Agreement | null) => ({
  padFolder: agreement?.pad?.folder ?? null,
  server: agreement?.command?.server ?? null,
  reattestEveryMs: agreement?.command?.reattestEveryMs ?? defaultReattestMs,
});

type Place = Pick<HospitalJob, 'invitation' | 'officeKey' | 'folder' | 'storeRoot' | 'threads'>;

/** @param isShielded True if this process gets accelerators. */
export function jobOfAgreement(
  agreement: Agreement,
  { recipe }: StudyTerms,
  place: Place,
  isShielded: boolean,
): HospitalJob {
  const { termsHash, weights = 'stored', showsOwn, membersCode, confirmsLabels, hours, command } = agreement;
  return {
    ...place,
    ...routeOf(agreement),
    ...ownPrivacy(agreement),
    approved: termsHash,
    ...threadChoice(command?.threads ?? null, place.threads),
    engine: command?.engine,
    arithmetic: command?.arithmetic,
    // An accelerator multiplies integers. `join --shielded` has already chosen suitable weights.
    weights: isShielded && command?.shielding === undefined ? 'int8' : weights,
    showsOwn,
    membersCode,
    confirmsLabels,
    hours,
    data: localData(recipe, agreement),
    hasTurns: false,
    ownRows: 64,
    evaluatesShared: true,
    keepsRounds: false,
  };
}

/** Builds the app's job for a study that the hospital has agreed to or left. @throws Failure not-approved, study-invalid, invitation-invalid. */
export async function jobOfStudy(start: StudyStart): Promise<HospitalJob | LeavingJob | AskingJob> {
  const { dataRoot, study, threads, accelerators, asks, compares, takesBack } = start;
  const folder = StudyFolder.of(dataRoot, study);
  const bytes = await folder.invitationBytes();
  const { invitation, officeKey } = readInvitation(bytes);
  const agreement = await folder.agreement();
  if (agreement === null) throw failureFor('not-approved', 'notAgreedNothingSent');
  const link = {
    invitation: Buffer.from(bytes).toString('utf8'),
    officeKey,
    folder: folder.path,
    ...routeOf(agreement),
  };
  const place = { ...link, storeRoot: dataFolders(dataRoot).models, threads };
  if (asks !== undefined) return { ...place, isAsking: true, ...asks, ...writing };
  if ((await folder.leftAtMs()) !== null) return { ...link, isLeaving: true };
  if (takesBack === true) return { ...link, isLeaving: true, takesBack };
  return {
    ...jobOfAgreement(agreement, invitation.terms, place, accelerators !== undefined),
    // The installed app lacks some of the engines that `--engine` can name.
    engine: undefined,
    accelerators,
    waitsForCode: true,
    isComparing: compares,
  };
}

/**
 * Stores the agreement of `cloister join`. The study process calls this while it holds the folder's lock and after it has read the rows, so
 * a mistyped command never replaces an agreement that works.
 */
export async function keepJoined(
  job: HospitalJob,
  found: Pick<Agreement, 'trainRows' | 'testRows' | 'epsilon' | 'delta'>,
): Promise<void> {
  if (job.agreement === undefined) return;
  const folder = new StudyFolder(job.folder);
  await folder.keepAgreement(agreementSchema.parse({ ...JSON.parse(job.agreement), ...found }));
  await folder.forget('left');
  // This comes last, because a running app reads the folder again when the invitation is rewritten.
  await folder.keepInvitation(Buffer.from(job.invitation));
}
