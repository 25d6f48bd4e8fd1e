// Up to release 0.5.0, shielded simulations and the app's comparisons ran without a study. The run's journal held the coordinator's state
// and the training in progress, and its folder one noise key for all hospitals. This gives each of them to the party that has it in a study.

import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../common/base/atomic-file.ts';
import { expectDefined } from '../common/base/expect.ts';
import { orFail } from '../common/base/failure.ts';
import { openJournal } from '../common/base/journal.ts';
import type { NamedTensors } from '../common/base/named-tensors.ts';
import { failureMessage } from '../common/i18n/failure-messages.ts';
import type { SimulateOptions } from '../common/options/run-options.ts';
import { decodeStoredFrame } from '../common/wire/tensor-frame.ts';
import { coordinatorStateSchema, type CoordinatorSnapshot } from '../federation/coordinators/coordinator-snapshot.ts';
import { averagePrefix } from '../federation/coordinators/fedavg-base.ts';
import { ContributionFiles } from '../federation/server/contribution-files.ts';
import { serverLayersId } from '../federation/server/server-layers.ts';
import { StudyDatabase, studyDatabaseFile } from '../federation/server/study-database.ts';
import { adapterHash } from '../federation/shared/adapter-hash.ts';
import { DeltaFiles } from '../federation/shared/sparse-deltas.ts';
import { textsBehindCut, withoutWords } from '../ml/training/activations/cut-parts.ts';
import { textsSha256 } from '../ml/training/batching/encode.ts';
import { underPrefix } from '../ml/training/linear/sums.ts';
import { initialSafeguards } from '../ml/training/safeguards.ts';
import type { TrainerSnapshot } from '../ml/training/trainer.ts';
import { writeTrainingPosition } from '../ml/training/training-position.ts';
import { termsHash } from '../security/channel/invitation.ts';
import { forgetNoiseKey, hasNoiseKey, noiseKeyFile, noiseKeyIn } from '../security/privacy/noise-key.ts';
import { hiddenStatesFolder } from '../security/storage/sent-states.ts';
import type { RunContext } from '../workflows/runs/run-context.ts';
import { ServerCheckpoint } from '../workflows/runs/split/server-checkpoint.ts';
import type { SimulatedStudy } from '../workflows/simulation/simulated-study.ts';
import { studyOfRun } from '../workflows/simulation/study-rounds.ts';
import { migrateCoordinatorState } from './coordinator.ts';

/** The journal's names for the training of a hospital's round, and of a split model's server. */
const hospitalParty = /^federated \d+ (.+)$/;
const serverParty = 'back half';

const headerSchema = z.object({ coordinator: z.looseObject({}).nullish() });

/** @throws Failure run-invalid. */
async function journalledCoordinator({ folder }: RunContext): Promise<CoordinatorSnapshot | null> {
  const entry = await (await openJournal(folder.path, 'state')).read();
  if (entry === null) return null;
  return orFail('run-invalid', failureMessage('runStateUnreadable'), () => {
    const { message, tensors } = decodeStoredFrame(entry.bytes);
    const { coordinator } = headerSchema.parse(message);
    if (!coordinator) return null;
    const state = coordinatorStateSchema.parse(migrateCoordinatorState(coordinator));
    const take = (prefix: string): NamedTensors => underPrefix(prefix, tensors ?? new Map());
    const contributions = new Map(state.receipts.map(({ participant: id }) => [id, take(`contribution/${id}`)]));
    return { state, adapter: take('adapter'), memory: take('memory'), contributions };
  });
}

/** A split study's rounds refer to SPF's deltas instead of holding them. Some releases listed the hospitals as their participants. */
async function ofSplitServer(study: SimulatedStudy, saved: CoordinatorSnapshot): Promise<CoordinatorSnapshot> {
  const adapter = await new DeltaFiles(study.serverState).detach(saved.adapter);
  const hash = adapterHash(adapter);
  const previous = saved.state.previous && { ...saved.state.previous, adapterHash: hash };
  const state = { ...saved.state, participants: [serverLayersId], quorum: 1, adapterHash: hash, previous };
  return { ...saved, state, adapter };
}

function saveCoordinator(study: SimulatedStudy, { state, adapter, memory, contributions }: CoordinatorSnapshot): void {
  const files = new ContributionFiles(join(study.serverState, 'contributions'), state.round, []);
  for (const [hospital, tensors] of contributions) files.set(hospital, tensors);
  const planHash = termsHash(study.terms);
  const database = StudyDatabase.open(join(study.serverState, studyDatabaseFile));
  try {
    database.save({ termsHash: planHash, policyVersion: 0, state: { ...state, planHash }, adapter, memory });
  } finally {
    database.close();
  }
}

async function saveServerTraining(
  { prepared, folder, state }: RunContext,
  study: SimulatedStudy,
  snapshot: TrainerSnapshot,
): Promise<void> {
  const { round: done, adapter } = expectDefined(state.shared, 'shared adapter');
  const steps = (await folder.events()).filter((event) => event.kind === 'step');
  const texts = [...expectDefined(prepared.hospitals, 'hospitals').values()].flat();
  const checkpoint = await ServerCheckpoint.open(study.serverState);
  await checkpoint.write({
    round: done + 1,
    base: adapterHash(adapter),
    inputs: await textsSha256(textsBehindCut(texts.map(withoutWords))),
    // The sum of losses began with the open round.
    lossSince: steps.findLast(({ round }) => round === done)?.step ?? 0,
    snapshot,
    safeguards: { ...initialSafeguards(), watch: state.watch },
  });
}

async function folderOf(study: SimulatedStudy, hospital: string): Promise<string> {
  const folder = join(study.folder, hospital);
  await mkdir(folder, { recursive: true, mode: 0o700 });
  return folder;
}

/**
 * Makes a resumed simulation a study, if it is none yet. Call it before the run writes to its journal. It can be repeated after a crash,
 * because the journal is written last.
 * @throws Failure run-invalid, disk-full, no-permission.
 */
export async function migrateSimulation(context: RunContext, options: SimulateOptions): Promise<void> {
  const { prepared, state, folder } = context;
  const { progress, shared } = state;
  const saved = await journalledCoordinator(context);
  const [, trainingHospital] = hospitalParty.exec(progress?.party ?? '') ?? [];
  const isServerTraining = progress?.party === serverParty;
  const isSplit = options.method === 'split';
  // The server of a split model still takes its key from the run's folder.
  const hasKey = !isSplit && hasNoiseKey(folder.path);
  if (shared === null || !(saved || trainingHospital || isServerTraining || hasKey)) return;

  const study = await studyOfRun(context, options);
  if (saved || isServerTraining) {
    for (const stale of [study.serverState, join(folder.path, hiddenStatesFolder)])
      await rm(stale, { recursive: true, force: true });
    await mkdir(study.serverState, { mode: 0o700 });
  }
  if (saved) saveCoordinator(study, isSplit ? await ofSplitServer(study, saved) : saved);
  if (isServerTraining) {
    await saveServerTraining(context, study, progress.snapshot);
    Object.assign(state, initialSafeguards(), { progress: null });
  }
  if (trainingHospital && progress) {
    // The journal lacks a linear stage that no hospital has contributed after. `base` then differs, and the hospital repeats its round.
    const average = underPrefix(averagePrefix, saved?.memory ?? new Map());
    const base = adapterHash(average.size > 0 ? average : shared.adapter);
    const inputs = await textsSha256(expectDefined(prepared.hospitals?.get(trainingHospital), 'hospital'));
    const journal = await openJournal(await folderOf(study, trainingHospital), 'training');
    await journal.write(writeTrainingPosition({ round: shared.round + 1, base, inputs }, progress.snapshot));
    state.progress = null;
  }
  if (hasKey) {
    const key = await noiseKeyIn(folder.path);
    for (const hospital of study.terms.hospitals)
      await writeFileAtomically(join(await folderOf(study, hospital), noiseKeyFile), key, 0o600);
    await forgetNoiseKey(folder.path);
  }
  await context.journal();
}
