// Opens everything that a hospital needs in a study (the invitation, the state folder, the model and the hospital's rows), and closes it
// again afterwards. An invitation whose terms were not approved is refused.

import { join } from 'node:path';
import { failureFor } from '../../common/i18n/failure-messages.ts';
import { readInvitation } from '../../security/channel/invitation.ts';
import { expectPrimitives } from '../../security/channel/self-test.ts';
import type { AskLender } from '../../ml/engine/remote/remote-executor.ts';
import type { HospitalJob, LocalData } from '../../common/schemas/study/hospital-job.ts';
import { arithmeticSchema, type Arithmetic } from '../../common/schemas/results/run-plan.ts';
import { decodeTerms, type InvitationBody } from '../../common/schemas/study/study.ts';
import { expectRegistered } from '../../data/registry/permission.ts';
import { gpuProviderSchema, knownGpu } from '../../ml/engine/gpu-probe-result.ts';
import { chooseArithmetic, chooseInferenceArithmetic } from '../../workflows/runs/compute/model-computing.ts';
import { openNamedModel } from '../../workflows/runs/run-model.ts';
import { areVoided, hiddenStatesFolder, removeParts } from '../../security/storage/sent-states.ts';
import type { DataQuestions } from './data-questions.ts';
import { HospitalFolder } from './hospital-folder.ts';
import { openHospitalModel, type HospitalModel } from './hospital-model.ts';
import { defaultMembersCode } from './key-exchange.ts';
import { keepJoined } from '../../workflows/runs/study-job.ts';
import { KeptRows } from './persistent-split.ts';
import { ownPrivacyIn } from './hospital-privacy-setting.ts';
import { effectivePrivacy } from './hospital-site.ts';
import type { ComputingChoice } from '../../ml/engine/choose-engine.ts';
import type { Checkpoint } from '../../ml/model/checkpoint.ts';
import { missingKey } from '../../common/base/sealed-folders.ts';
import type { MemberGrant } from '../../common/schemas/study/known-members.ts';

export type Opened = {
  readonly invitation: InvitationBody;
  readonly folder: HospitalFolder;
  readonly model: HospitalModel;
  /** The approved job, completed with the engine, data and privacy settings that this hospital uses in the study. */
  readonly job: HospitalJob;
  /** Null if the terms have no `consortium`, or if nobody keeps an identity for this process. */
  readonly member: MemberGrant | null;
};

type Work<Result> = {
  /** Checks preconditions before the data and the model are opened. @throws Failure. */
  readonly expect: (invitation: InvitationBody, folder: HospitalFolder) => void | Promise<void>;
  readonly work: (opened: Opened) => Promise<Result>;
};

/** Returns the path of the latest adapter inside a hospital's state folder. */
export const adapterFolderIn = (folder: string, isSimulated: boolean): string =>
  join(folder, isSimulated ? 'SIMULATED-adapter' : 'adapter');

type Computer = Pick<HospitalJob, 'storeRoot' | 'weights' | 'threads' | 'engine' | 'arithmetic' | 'accelerators'>;

async function chooseFor<Choice>(
  model: string,
  { storeRoot, weights }: Computer,
  choose: (checkpoint: Checkpoint, choice: Pick<ComputingChoice, 'storeRoot' | 'engine'>) => Promise<Choice>,
): Promise<Choice> {
  const checkpoint = await openNamedModel(storeRoot, model, weights);
  try {
    return await choose(checkpoint, { storeRoot, engine: 'auto' });
  } finally {
    checkpoint.close();
  }
}

/**
 * Chooses the engine and arithmetic for a study. If no engine is named, a study that starts here uses this computer's chosen GPU,
 * if there is one. All engines other than `onnx` on the CPU use float32.
 */
export async function computingIn(
  folder: Pick<HospitalFolder, 'arithmetic'>,
  job: Computer,
  model: string,
): Promise<Pick<HospitalJob, 'engine'> & { readonly arithmetic: Arithmetic }> {
  if (job.arithmetic !== undefined) return { arithmetic: job.arithmetic };
  const isOpen = job.engine === undefined && job.accelerators === undefined;
  const isOther = job.engine !== undefined && job.engine !== 'onnx';
  const kept = await folder.arithmetic(async () => {
    if (isOther) return 'float32';
    return (isOpen ? await knownGpu(job.storeRoot) : null) ?? (await chooseFor(model, job, chooseArithmetic));
  });
  const engine = gpuProviderSchema.safeParse(kept).data;
  if (engine === undefined && !isOther) return { arithmetic: arithmeticSchema.parse(kept) };
  return { arithmetic: 'float32', ...(isOpen && engine && { engine }) };
}

/** The services that a hospital's process gets from its parent process. */
export type ParentServices = {
  readonly data: DataQuestions;
  /** Computes on behalf of this process. If absent, the process uses its own engine. */
  readonly lender?: AskLender;
};

/** @throws Failure if the user must decide something, or whatever `work` throws. */
export async function whileOpen<Result>(
  job: HospitalJob,
  { data, lender }: ParentServices,
  { expect, work }: Work<Result>,
): Promise<Result> {
  expectPrimitives();
  const checked = readInvitation(Buffer.from(job.invitation, 'utf8'), job.officeKey);
  const { invitation, termsHash: hash } = checked;
  const { terms } = invitation;
  if (job.approved !== hash) throw failureFor('not-approved', 'termsNotApproved', { hash });
  expectRegistered(terms, job.data.dataset);
  const key = await data.folderKey();
  if (key === null && job.data.dataset !== null) throw missingKey(job.folder, false);
  const sealing = {
    key,
    needsSecrets: true,
    isVirtual: job.data.rows !== null,
    others: [job.padFolder, job.storeRoot],
  };
  const folder = await HospitalFolder.open(job.folder, checked, new Date(), sealing);
  try {
    const states = join(folder.path, hiddenStatesFolder);
    // Delete the hidden states of withdrawn rows now, without waiting for a connection to the server.
    if (areVoided(states)) await removeParts(states);
    // Validate the hospital's own privacy setting before it is stored.
    effectivePrivacy(terms, job);
    const ofTerms = decodeTerms(terms).privacy;
    const privacy = await ownPrivacyIn(folder, { given: job.privacy, ofTerms });
    const hasNoise = (privacy ?? ofTerms) !== undefined;
    const isWholeSample = job.data.data === null && job.data.dataset === null && job.data.rows === null;
    const own: LocalData = {
      ...job.data,
      ...(isWholeSample && (await folder.isOfFormerLetters()) && { isOfFormerLetters: true }),
      ...(terms.counts?.given?.isMasked && job.data.dataset === null && { maskIdentifiers: true }),
      maskStyle: job.data.maskStyle ?? (await folder.maskStyle()),
      ...(job.data.data !== null && job.data.rows === null && { hasFileDefaults: await folder.hasFileDefaults() }),
      ...(job.data.rows === null && (await folder.splitsByHash(hasNoise)) && { splitsByHash: true }),
    };
    await expect(invitation, folder);
    const chosen = await computingIn(folder, job, terms.model.name);
    // A lender has made this choice itself.
    const inferenceArithmetic =
      chosen.arithmetic === 'int8' && lender === undefined
        ? await folder.inferenceArithmetic(() => chooseFor(terms.model.name, job, chooseInferenceArithmetic))
        : undefined;
    const computing = { ...chosen, inferenceArithmetic };
    // No split needs to be remembered without a data file, or for virtual hospitals, whose rows come from one file that does not change.
    const kept = job.data.data === null || job.data.rows !== null ? null : await KeptRows.open(job.folder);
    const model = await openHospitalModel(
      terms,
      {
        ...job,
        data: own,
        ...computing,
        ...(lender && { lender }),
        validates: invitation.validates,
        hospital: invitation.hospital,
      },
      data,
      kept,
    );
    try {
      await keepJoined(job, { trainRows: model.train.length, testRows: model.test.length, ...privacy });
      const membersCode = job.membersCode ?? (await defaultMembersCode(terms, folder.path));
      return await work({
        invitation,
        folder,
        model,
        member: (terms.consortium && (await data.member?.grant())) ?? null,
        job: { ...job, data: own, ...computing, membersCode, ...(privacy && { privacy }) },
      });
    } finally {
      await model.close();
    }
  } finally {
    await folder.close();
  }
}
