// Runs two membership inference attacks on the user's own model, comparing training rows with held-out rows. The `loss` attack relies on
// memorised texts having a lower loss. The `ratio` attack compares that loss with a reference model that never saw the text, so that easy
// texts are not mistaken for training texts (Watson et al. 2022, arXiv 2111.08440).

import { join } from 'node:path';
import { expectDefined } from '../../../common/base/expect.ts';
import { failureFor } from '../../../common/i18n/failure-messages.ts';
import { createRandom } from '../../../common/base/random.ts';
import { flatParameters } from '../../../ml/engine/parameter-layout.ts';
import { loadAdapter } from '../../../ml/model/adapters/adapter-files.ts';
import type { OpenDatasets } from '../../../data/registry/dataset-access.ts';
import { guaranteeOf } from '../../../common/schemas/results/provenance.ts';
import { readRunPlan } from '../folder/run-folder.ts';
import { readLineage } from '../provenance/read-lineage.ts';
import type { SimulateOptions, TrainOptions } from '../../../common/options/run-options.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { judgeAttack, type AttackResult } from '../../../ml/training/dp/membership.ts';
import { labelledCount } from '../../../ml/training/batching/collate.ts';
import { ModelSession } from '../../../ml/training/model-session.ts';
import { Trainer } from '../../../ml/training/trainer.ts';
import { chosenOptions } from '../plan/chosen-options.ts';
import { evaluationBatch } from '../../../ml/training/evaluation/evaluation.ts';
import { trainerOptions } from '../../../ml/recipe/schedule.ts';
import { prepareRun, type PreparedRun } from '../prepare-run.ts';
import { expectSupport, isGenerative } from '../../../common/schemas/tasks/index.ts';

export type MembershipTest = {
  readonly attacks: Readonly<Record<'loss' | 'ratio', AttackResult>>;
  /** The number of training texts (`learned`) and held-out texts (`others`) that were attacked. */
  readonly learned: number;
  readonly others: number;
  /** The highest attack accuracy that the privacy guarantee allows. Null unless the run and all its parents used differential privacy. */
  readonly allowed: number | null;
};

/**
 * Returns the highest membership inference accuracy that differential privacy allows for this run together with the adapters it builds on,
 * or null if they have no such guarantee.
 */
async function allowedGuesses(folder: string): Promise<number | null> {
  const lineage = readLineage(folder);
  const guarantee = guaranteeOf(lineage);
  if (guarantee === null) return null;
  if (lineage.length === 1) return (await readRunPlan(folder)).privacy?.rightGuesses ?? null;
  // For earlier adapters the provenance record has only ε and δ, so the general (ε, δ) bound is used (Kairouz et al. 2015, arXiv
  // 1311.0776).
  return 1 - (1 - guarantee.delta) / (1 + Math.exp(guarantee.epsilon));
}

/** The maximum number of training texts, and of held-out texts, to attack. More would add little precision. */
const maxTexts = 400;
const minTexts = 20;
/** The step budget for training the reference model, which always gets at least one epoch. */
const maxReferenceSteps = 60;

async function lossesOf(
  { session, definition }: PreparedRun,
  texts: readonly EncodedText[],
  parameters: Float32Array,
  signal: AbortSignal,
): Promise<readonly number[]> {
  const losses: number[] = [];
  for (let start = 0; start < texts.length; start += evaluationBatch) {
    const batch = texts.slice(start, start + evaluationBatch);
    const { rowLosses } = await session.predict(batch, evaluationBatch, parameters, signal);
    let row = 0;
    for (const text of batch) {
      const count = labelledCount([text], definition.head);
      losses.push(rowLosses.subarray(row, row + count).reduce((sum, loss) => sum + loss, 0) / Math.max(1, count));
      row += count;
    }
  }
  return losses;
}

/** Trains the reference model like the target model, but on other texts. For a generative task it returns the untrained parameters. */
async function reference(
  { plan, recipe, session, initial }: PreparedRun,
  texts: readonly EncodedText[],
  signal: AbortSignal,
): Promise<Float32Array> {
  if (isGenerative(plan.data.task)) return initial;
  const perPass = Trainer.stepsPerEpoch(texts.length, 16);
  const epochs = Math.max(1, Math.min(3, Math.floor(maxReferenceSteps / perPass)));
  const options = trainerOptions({ ...recipe, epochs, batch: 16, warmup: 0.06 }, epochs * perPass);
  const trainer = new Trainer(session, texts, options, { initial });
  for await (const _ of trainer.run(signal));
  return trainer.parameters;
}

/**
 * Attacks the adapter of a run.
 * @param folder The folder of a finished run. @param given Options that would resume that run.
 * @throws Failure run-missing, run-invalid, data-empty if there are too few rows, and the failures of reading the model and the data.
 */
export async function testMembership(
  folder: string,
  given: SimulateOptions | TrainOptions,
  signal: AbortSignal,
  datasets: OpenDatasets | null,
): Promise<MembershipTest> {
  // The reference model must never have seen the texts, and the parent (`--from`) may have. So it starts from the base model.
  const prepared = await prepareRun({ ...(await chosenOptions(given)).options, from: null }, datasets);
  try {
    expectSupport(prepared.plan.data.task, 'fine-tuning');
    const { definition, texts } = prepared;
    const { parameters: named, definition: saved } = loadAdapter(join(folder, 'adapter'), definition.config);
    // The word-count head can also reveal membership, so it is included.
    const session = new ModelSession(definition.withWords(saved.words), prepared.executor, prepared.session.states);
    const parameters = flatParameters(definition.layout, named);
    // Shuffle first, because the rows may follow an alternating pattern that would bias the split into even and odd below.
    const { shuffle } = createRandom(1, 'membership');
    const learned = shuffle([...texts.train]).slice(0, maxTexts);
    const held = shuffle([...texts.validation, ...texts.test]).slice(0, 2 * maxTexts);
    const others = held.filter((_, index) => index % 2 === 0);
    if (learned.length < minTexts || others.length < minTexts)
      throw failureFor('data-empty', 'membershipTooFew', { training: minTexts, heldOut: 2 * minTexts });
    const unseen = held.filter((_, index) => index % 2 === 1);
    const comparison = await reference(prepared, unseen, signal);
    const scores = async (some: readonly EncodedText[]) => {
      const own = await lossesOf({ ...prepared, session }, some, parameters, signal);
      const plain = await lossesOf(prepared, some, comparison, signal);
      return { loss: own.map((loss) => -loss), ratio: own.map((loss, i) => expectDefined(plain[i], 'loss') - loss) };
    };
    const [of, without] = [await scores(learned), await scores(others)];
    return {
      attacks: { loss: judgeAttack(of.loss, without.loss), ratio: judgeAttack(of.ratio, without.ratio) },
      learned: learned.length,
      others: others.length,
      allowed: await allowedGuesses(folder),
    };
  } finally {
    await prepared.dispose();
  }
}
