// Opens what a hospital's part in a study needs: the invitation, refused where it was not approved, the study's folder, the model and
// this hospital's rows; and closes it again.

import { join } from 'node:path';
import { Failure } from '../../base/failure.ts';
import { readInvitation } from '../../channel/invitation.ts';
import { expectPrimitives } from '../../channel/self-test.ts';
import type { AskLender } from '../../engine/remote/remote-executor.ts';
import type { HospitalJob, LocalData } from '../../protocol/study/hospital-job.ts';
import { arithmeticSchema, type Arithmetic } from '../../protocol/results/run-events.ts';
import type { InvitationBody } from '../../protocol/study/study.ts';
import { expectRegistered } from '../../registry/permission.ts';
import { gpuProviderSchema, knownGpu } from '../../engine/gpu-probe-result.ts';
import { suitingArithmetic } from '../../runs/compute/model-computing.ts';
import { openNamedModel } from '../../runs/run-model.ts';
import { areVoided, hiddenStatesFolder, removeParts } from '../../storage/sent-states.ts';
import type { DataQuestions } from './data-questions.ts';
import { HospitalFolder } from './hospital-folder.ts';
import { openHospitalModel, type HospitalModel } from './hospital-model.ts';
import { KeptRows } from './kept-rows.ts';
import { ownPrivacyIn } from './own-privacy.ts';
import { privacyHere } from './hospital-site.ts';

export type Opened = {
  readonly invitation: InvitationBody;
  readonly folder: HospitalFolder;
  readonly model: HospitalModel;
  /** As it was approved, and with how this hospital computes and hides its people in the study. */
  readonly job: HospitalJob;
};

type Work = {
  /** Before data and model are opened. @throws Failure. */
  readonly expect: (invitation: InvitationBody, folder: HospitalFolder) => void | Promise<void>;
  readonly work: (opened: Opened) => Promise<void>;
};

/** Where the newest adapter of a study is, in a hospital's folder of it. */
export const adapterFolderIn = (folder: string, isSimulated: boolean): string =>
  join(folder, isSimulated ? 'SIMULATED-adapter' : 'adapter');

type Computer = Pick<HospitalJob, 'storeRoot' | 'weights' | 'threads' | 'engine' | 'arithmetic' | 'accelerators'>;

async function arithmeticFor(model: string, { storeRoot, weights, threads }: Computer): Promise<Arithmetic> {
  const checkpoint = await openNamedModel(storeRoot, model, weights);
  try {
    return await suitingArithmetic(checkpoint, { storeRoot, threads });
  } finally {
    checkpoint.close();
  }
}

/** Where no engine is named, a study that begins here takes a GPU that was found to be right and faster. Others than the CPU's have float32. */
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
    return (isOpen ? await knownGpu(job.storeRoot) : null) ?? (await arithmeticFor(model, job));
  });
  const engine = gpuProviderSchema.safeParse(kept).data;
  if (engine === undefined && !isOther) return { arithmetic: arithmeticSchema.parse(kept) };
  return { arithmetic: 'float32', ...(isOpen && engine && { engine }) };
}

/** What a hospital's process asks whoever started it. */
export type Keepers = {
  readonly data: DataQuestions;
  /** To compute; left out: this process has an engine of its own. */
  readonly lender?: AskLender;
};

/** @throws Failure for whatever a person must decide, and what the work throws. */
export async function whileOpen(job: HospitalJob, { data, lender }: Keepers, { expect, work }: Work): Promise<void> {
  expectPrimitives();
  const checked = readInvitation(Buffer.from(job.invitation, 'utf8'), job.officeKey);
  const { invitation, termsHash: hash } = checked;
  const { terms } = invitation;
  if (job.approved !== hash)
    throw new Failure(
      'not-approved',
      `The terms of this study were not approved here. Read them and approve their hash: ${hash}. Nothing was read or sent.`,
    );
  expectRegistered(terms, job.data.dataset);
  const folder = await HospitalFolder.open(job.folder, checked, new Date());
  try {
    const states = join(folder.path, hiddenStatesFolder);
    // Those of withdrawn rows do not wait for the server to be reached.
    if (areVoided(states)) await removeParts(states);
    // Before it is kept.
    privacyHere(terms, job);
    const privacy = await ownPrivacyIn(folder, { given: job.privacy, ofTerms: terms.recipe.privacy });
    const hasNoise = (privacy ?? terms.recipe.privacy) !== undefined;
    const own: LocalData = {
      ...job.data,
      ...(terms.counts?.given?.isMasked && job.data.dataset === null && { maskIdentifiers: true }),
      maskStyle: job.data.maskStyle ?? (await folder.maskStyle()),
      ...(job.data.rows === null && (await folder.splitsByHash(hasNoise)) && { splitsByHash: true }),
    };
    await expect(invitation, folder);
    const computing = await computingIn(folder, job, terms.model.name);
    // Virtual hospitals of a simulation are dealt rows of one file that does not change.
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
      await work({ invitation, folder, model, job: { ...job, data: own, ...computing, ...(privacy && { privacy }) } });
    } finally {
      await model.close();
    }
  } finally {
    await folder.close();
  }
}
