// Sets up a simulation as a study on this computer. It has terms, invitations and a policy like a real study, except that they are marked
// as simulated and the server is not attested.

import { createPrivateKey } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { productVersion } from '../../common/base/assets.ts';
import { writeFileAtomically } from '../../common/base/atomic-file.ts';
import { expectDefined } from '../../common/base/expect.ts';
import {
  makeInvitation,
  parseStudySecret,
  readInvitation,
  readTerms,
  termsHash,
} from '../../security/channel/invitation.ts';
import { fileChoicesOf, type HospitalJob } from '../../common/schemas/study/hospital-job.ts';
import { isDemoDefault, type SimulateOptions } from '../../common/options/run-options.ts';
import { studyFiles, type StudyTerms } from '../../common/schemas/study/study.ts';
import { writeStudy } from '../studies/create-study.ts';
import type { PreparedRun } from '../runs/prepare/prepared-run.ts';
import { textsSha256 } from '../../ml/training/batching/encode.ts';
import { quickCheckRows } from '../runs/evaluation/evaluated-rows.ts';
import type { Policy } from '../../security/attestation/context.ts';
import { termsOfRecipe } from '../../ml/recipe/stored.ts';
import { SimulatedPads } from './simulated-pads.ts';
import { serverStateIn } from '../runs/folder/server-files.ts';
import { initialAdapterOf } from '../runs/plan/sent-adapter.ts';
import type { FolderKey } from '../../common/base/sealed-bytes.ts';

const dayMs = 86_400_000;
/** Returns an unsigned policy that is valid for a year. */
export function simulatedPolicy(nowMs: number, accept: Policy): string {
  const policy = {
    name: 'SIMULATED',
    version: 1,
    validFrom: new Date(nowMs - dayMs).toISOString(),
    validUntil: new Date(nowMs + 366 * dayMs).toISOString(),
    accept,
  };
  return JSON.stringify({ schema: 1, policy, signatures: [] });
}

function newStudy(prepared: PreparedRun, channel: StudyTerms['channel']) {
  const { plan, recipe, definition, initial, baseModel } = prepared;
  const hospitals = expectDefined(prepared.hospitals, 'hospitals');
  const sent = initialAdapterOf(definition, initial, recipe);
  const terms: StudyTerms = {
    schema: 2,
    release: productVersion(),
    id: 'simulation',
    title: 'SIMULATED run on this computer',
    office: 'This computer (SIMULATED)',
    purpose: 'To see what a federation would reach.',
    isSimulated: true,
    model: { name: baseModel, sha256: plan.model.sha256, licence: 'as on this computer' },
    ...termsOfRecipe(recipe, definition),
    hospitals: [...hospitals.keys()],
    minimumHospitals: hospitals.size,
    deadlineSeconds: null,
    channel,
    ...sent.terms,
  };
  return { terms, adapter: sent.adapter };
}

export type SimulatedStudy = {
  readonly folder: string;
  readonly terms: StudyTerms;
  readonly policyFile: string;
  readonly policyText: string;
  readonly serverState: string;
  /** The key that seals the folders of the server and the hospitals. Null if the rows are not a registered dataset. */
  readonly folderKey: FolderKey | null;
  /** Null if the connections use no one-time pads. */
  readonly pads: SimulatedPads | null;
  readonly job: (hospital: string, server: string, policy?: string) => HospitalJob;
};

export async function openSimulatedStudy(
  runFolder: string,
  prepared: PreparedRun,
  options: SimulateOptions,
  measurement: string,
): Promise<SimulatedStudy> {
  const folder = join(runFolder, 'federation');
  const policyFile = join(folder, 'policy.json');
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const padsFor = (terms: StudyTerms) => new SimulatedPads(join(folder, 'pads'), terms, prepared.texts.train.length);
  if (!existsSync(join(folder, studyFiles.terms))) {
    await writeFileAtomically(
      policyFile,
      simulatedPolicy(Date.now(), { allowSimulated: true, measurement: [measurement] }),
    );
    const { terms: asked, adapter } = newStudy(prepared, options.channel);
    const givesWay = isDemoDefault(options, 'channel') && !(await padsFor(asked).fitsOnDisk());
    const terms: StudyTerms = givesWay ? { ...asked, channel: 'keystream' } : asked;
    await writeStudy(folder, terms, adapter);
  }
  const terms = readTerms(await readFile(join(folder, studyFiles.terms)));
  const policyText = await readFile(policyFile, 'utf8');
  const secret = parseStudySecret(await readFile(join(folder, studyFiles.secret)));
  const office = createPrivateKey(await readFile(join(folder, studyFiles.officeKey)));
  const pads = terms.channel === 'pad' ? padsFor(terms) : null;
  const isTogether = terms.recipe.federation.mode === 'steps';
  const inputs = new Map<string, string>();
  // A registered dataset is not fingerprinted, because people may be withdrawn from it during the run.
  if (prepared.registered === null)
    for (const [hospital, texts] of prepared.hospitals ?? []) inputs.set(hospital, await textsSha256(texts));
  return {
    folder,
    terms,
    policyFile,
    policyText,
    serverState: serverStateIn(runFolder),
    folderKey: prepared.registered?.folderKey() ?? null,
    pads,
    job: (hospital, server, policy = policyText) => {
      const expiresAt = new Date(Date.now() + dayMs).toISOString();
      const invitation = makeInvitation({ terms, server, hospital, expiresAt, policy }, secret, office);
      return {
        invitation,
        officeKey: readInvitation(Buffer.from(invitation)).officeKey,
        approved: termsHash(terms),
        folder: join(folder, hospital),
        storeRoot: options.storeRoot,
        threads: options.threads,
        hasChosenThreads: options.hasChosenThreads,
        ...prepared.computing,
        // This process runs the model for the hospitals, except with TensorFlow.js, which would block the thread that carries their
        // messages.
        ...(prepared.computing.engine !== 'tfjs' && { isEngineLent: true }),
        weights: options.weights,
        data: {
          ...fileChoicesOf(options),
          maskStyle: options.maskStyle,
          hasFileDefaults: options.hasFileDefaults,
          withdrawnRows: prepared.plainFile?.withdrawnRows,
          ...(options.splitsByHash && { splitsByHash: true }),
          readerVersion: options.readerVersion,
          sample: options.sample,
          ...(options.isOfFormerLetters && { isOfFormerLetters: true }),
          dataset: prepared.registered?.name ?? null,
          task: options.task,
          seed: options.seed,
          rows: [...expectDefined(prepared.hospitalRows?.get(hospital), 'rows')],
          inputsSha256: inputs.get(hospital),
        },
        padFolder: pads?.folderOf(hospital) ?? null,
        // In synchronous training all hospitals compute at the same time, so they do not take turns.
        hasTurns: !isTogether,
        ownRows: quickCheckRows,
        evaluatesShared: false,
        keepsRounds: true,
        reattestEveryMs: 30 * 60_000,
      };
    },
  };
}
