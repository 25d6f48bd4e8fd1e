// Connects the trainer of a split model to a study's server: its base model, its journal and the model that it may keep.

import { Failure } from '../../../common/base/failure.ts';
import { expectRoom } from '../../../common/base/disk-space.ts';
import { flatParameters, joinParameters, sharedFloats } from '../../../ml/engine/parameter-layout.ts';
import { weightSource } from '../../../ml/model/weights/weight-source.ts';
import { planNoise } from '../../../security/privacy/plan-noise.ts';
import { decodeTerms, type StudyTerms } from '../../../common/schemas/study/study.ts';
import type { CutExamples } from '../../../federation/server/hidden-states.ts';
import type { OpenServerLayers } from '../../../federation/server/open-study.ts';
import { cutLimits } from '../../../ml/training/activations/cut-parts.ts';
import { textsSha256 } from '../../../ml/training/batching/encode.ts';
import { BackModel } from '../../../ml/training/activations/split-answers.ts';
import { unpackModel } from '../../../ml/training/linear/published-model.ts';
import type { TrainingPosition } from '../../../ml/training/training-position.ts';
import { defineModel, openNamedModel } from '../run-model.ts';
import { SplitTrainer } from '../../../federation/local/split-trainer.ts';
import type { NamedTensors } from '../../../common/base/named-tensors.ts';
import { DeltaFiles, referencesIn } from '../../../federation/shared/sparse-deltas.ts';
import type { Checkpoint } from '../../../ml/model/checkpoint.ts';
import type { Executor } from '../../../ml/engine/executor.ts';
import type { ModelDefinition } from '../../../ml/model/model-definition.ts';
import { initialSafeguards } from '../../../ml/training/safeguards.ts';
import { memoryShortage, splitHolding } from '../plan/memory-need.ts';
import { formatBytes } from '../../../reports/format.ts';
import { hasFallenBack } from '../../../ml/engine/fallback-executor.ts';
import { cpuRunExecutor } from '../../../ml/engine/processor-executor.ts';
import type { ServerLog } from '../../../federation/server/server-log.ts';
import { serverArithmetics } from '../compute/server-engine.ts';
import { forQuestion } from '../../../ml/model/asked-model.ts';
import { roundedAnswer } from '../../../ml/training/activations/rounded-answer.ts';
import { hasLabelSets } from '../../../common/schemas/tasks/index.ts';
import { engineThreads } from '../../../ml/engine/engine-threads.ts';
import type { ThreadChoice } from '../../../common/options/threads.ts';
import { hasCheckpoint, hasTrainingEnded, ServerCheckpoint, serverDiskBytes } from './server-checkpoint.ts';

/** What a simulation's run lends to a server in its own process. */
export type BorrowedEngine = {
  readonly definition: ModelDefinition;
  readonly executor: Executor;
  readonly onHeartbeat: (() => void) | undefined;
  /** Returns the run's key for the DP-SGD noise, which replaces the one that a server derives from the hospitals' keys. */
  readonly noiseKey: () => Promise<Uint8Array>;
};

type BackSurroundings = ThreadChoice & {
  readonly storeRoot: string;
  readonly folder: string;
  readonly log?: ServerLog;
  /** True in a simulation, which reads the checkpoint after the last round, and deletes it itself. */
  readonly keepsCheckpoint?: boolean;
  readonly borrowed?: BorrowedEngine;
};

/** The engine reads only the weights that its programs use, which are those after the cut. */
async function openUpperLayers(
  checkpoint: Checkpoint,
  terms: StudyTerms,
  { storeRoot, log, ...choice }: Omit<BackSurroundings, 'folder'>,
) {
  const { recipe, model } = terms;
  if (checkpoint.sha256() !== model.sha256)
    throw new Failure(
      'model-corrupt',
      `The model ${model.name} on this server differs from the base model in the study’s terms. Add the correct model with cloister model add.`,
    );
  const definition = defineModel(checkpoint, recipe, { ...recipe, classes: recipe.labels.length });
  const arithmetics = await serverArithmetics(checkpoint, storeRoot);
  const { arithmetic } = arithmetics;
  const holding = splitHolding('server', checkpoint.config, decodeTerms(terms).split?.cut ?? 0);
  const shortage = memoryShortage(checkpoint, definition, [], arithmetic, {
    holding,
    isStudy: true,
    hasEngineFlags: false,
  });
  if (shortage)
    throw new Failure(
      'option-invalid',
      `The layers after the cut need at least ${formatBytes(shortage.needed)} of memory, but this server has ${formatBytes(shortage.memory)}. They would fit with ${shortage.ways}.`,
    );
  const threads = engineThreads(choice, checkpoint.config);
  log?.('layers-opened', { arithmetic, threads });
  return { definition, executor: cpuRunExecutor(arithmetics, weightSource(checkpoint.weights), { threads }) };
}

async function openOwnEngine(terms: StudyTerms, computer: Omit<BackSurroundings, 'folder'>) {
  const checkpoint = forQuestion(await openNamedModel(computer.storeRoot, terms.model.name), terms.recipe);
  const { definition, executor } = await openUpperLayers(checkpoint, terms, computer).catch((error: unknown) => {
    checkpoint.close();
    throw error;
  });
  const close = async (): Promise<void> => {
    await executor.dispose();
    checkpoint.close();
  };
  return { definition, executor, close };
}

/**
 * @throws Failure model-missing or model-corrupt if the server does not have the model that the terms name; option-invalid if it has too
 * little memory; disk-full.
 */
export async function openServerLayers(
  terms: StudyTerms,
  { folder, keepsCheckpoint, borrowed, ...computer }: BackSurroundings,
): Promise<OpenServerLayers> {
  const { recipe, deltaBytes = 0 } = terms;
  const { rounds } = recipe.federation;
  if (!hasCheckpoint(folder) && !hasTrainingEnded(folder))
    await expectRoom(folder, serverDiskBytes(deltaBytes, rounds), 'Training with SPF');
  const { definition, executor, close } = borrowed
    ? { ...borrowed, close: async (): Promise<void> => await open?.trainer.dispose() }
    : await openOwnEngine(terms, computer);
  const { layout } = definition;
  const deltas = new DeltaFiles(folder);
  const saved = await ServerCheckpoint.open(folder);
  const { split, privacy } = decodeTerms(terms);
  const { dpSgd } = recipe;
  // With DP-SGD the server adds the noise once. Losses, gradient norms, token counts and evaluations would not be covered by the guarantee,
  // so they are not sent to the hospitals.
  const noise = privacy && dpSgd && { ...dpSgd, ...planNoise(dpSgd, privacy.epsilon, privacy.delta) };
  const untold = noise && { loss: 0, gradientNorm: 0, tokens: 0 };
  let open: { readonly examples: CutExamples; readonly trainer: SplitTrainer; readonly inputs: string } | null = null;

  let isFallbackLogged = false;
  /** The last checkpoint, kept between two rounds because it may take gigabytes to read. */
  let afterRound: TrainingPosition | null = null;
  const takePosition = async (): Promise<TrainingPosition | null> => {
    const kept = afterRound;
    afterRound = null;
    return kept ?? (await saved.read());
  };

  const trainerFor = async (examples: CutExamples, first: NamedTensors) => {
    await open?.trainer.dispose();
    // The deltas that the first adapter refers to are zero, and take no memory unless they are written.
    const [initial, references] = [sharedFloats(layout.length), referencesIn(first)];
    joinParameters({ ...layout, entries: layout.entries.filter(({ name }) => !references.has(name)) }, first, initial);
    const training = { definition, executor, recipe, rounds, initial, examples };
    const trainer = new SplitTrainer({
      ...training,
      lendsDeltas: terms.deltaBytes !== undefined,
      privacy: noise ? { ...noise, key: (await borrowed?.noiseKey()) ?? examples.secret } : null,
    });
    return { examples, trainer, inputs: await textsSha256(examples.texts) };
  };

  const limits = cutLimits(definition, recipe);
  return {
    limits,
    train: async function* (examples, round, { published, initial }, signal) {
      if (open?.examples !== examples) open = await trainerFor(examples, initial);
      const { trainer, inputs } = open;
      const progress = { signal, onHeartbeat: borrowed?.onHeartbeat };
      const found = await takePosition();
      let written: TrainingPosition | null = null;
      const result = yield* trainer.round(
        { round, published: deltas.attach(published) },
        {
          saved: found && {
            snapshot: found.snapshot,
            watch: found.safeguards.watch,
            lossSince: found.lossSince ?? 0,
            isStale: found.inputs !== inputs,
          },
          every: 20,
          write: (snapshot, lossSince, watch) => {
            const place = { round, base: terms.initialAdapter, inputs, lossSince };
            written = { ...place, snapshot, safeguards: { ...initialSafeguards(), watch } };
            return saved.write(written);
          },
        },
        (step) => [{ ...step, ...untold }],
        progress,
      );
      afterRound = written;
      if (hasFallenBack(executor) && !isFallbackLogged) computer.log?.('engine-fallback', { round });
      isFallbackLogged = hasFallenBack(executor);
      const adapter = terms.deltaBytes === undefined ? result.adapter : await deltas.detach(result.adapter);
      return { ...result, adapter, evaluation: await trainer.evaluate(result.adapter, progress) };
    },
    model: (published) => {
      const { adapter, words, decision } = unpackModel(deltas.attach(published), recipe.labels.length);
      const parameters = flatParameters(layout, adapter);
      const kept = new BackModel(definition.withWords(words), executor, split?.cut ?? 0, parameters, limits, decision);
      if (terms.queriesPerDay === undefined) return kept;
      return {
        answer: async (...asked) =>
          roundedAnswer(await kept.answer(...asked), limits.classes, hasLabelSets(recipe.task)),
        forget: (hospital) => kept.forget(hospital),
      };
    },
    // The published adapters, and a model that the server keeps, come from the study's database and the deltas.
    endTraining: async () => {
      afterRound = null;
      if (!keepsCheckpoint) await saved.end();
    },
    close,
  };
}
