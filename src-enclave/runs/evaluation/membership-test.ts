// Tries on a person's own model what somebody else might: to tell from the model which texts it learned from. Two attacks, each on rows
// of the training and on held-out ones. `loss`: what was learned by heart is answered more surely. `ratio`: how much more surely than by
// a model that never saw it, so that easy texts are not taken for learned ones (Watson et al. 2022, arXiv 2111.08440).

import { join } from 'node:path';
import { expectDefined } from '../../base/expect.ts';
import { Failure } from '../../base/failure.ts';
import { createRandom } from '../../base/random.ts';
import { flatParameters } from '../../engine/parameter-layout.ts';
import { loadAdapter } from '../../model/adapters/adapter-files.ts';
import type { OpenDatasets } from '../../registry/dataset-access.ts';
import { guaranteeOf } from '../../protocol/results/provenance.ts';
import { readRunPlan } from '../folder/run-folder.ts';
import { readLineage } from '../provenance/read-lineage.ts';
import type { SimulateOptions, TrainOptions } from '../../protocol/options/run-options.ts';
import type { EncodedText } from '../../training/batching/encode.ts';
import { judgeAttack, type AttackResult } from '../../training/dp/membership.ts';
import { labelledCount } from '../../training/batching/collate.ts';
import { ModelSession } from '../../training/model-session.ts';
import { Trainer } from '../../training/trainer.ts';
import { chosenOptions } from '../plan/chosen-options.ts';
import { evaluationBatch } from './evaluated-rows.ts';
import { trainerOptions } from '../../recipe/schedule.ts';
import { prepareRun, type PreparedRun } from '../prepare-run.ts';
import { writes } from '../../protocol/tasks/index.ts';

export type MembershipTest = {
  readonly attacks: Readonly<Record<'loss' | 'ratio', AttackResult>>;
  /** Texts of each kind. */
  readonly learned: number;
  readonly others: number;
  /** The best guess that the run's noise allows; null unless the run and all its parents used differential privacy. */
  readonly allowed: number | null;
};

/** Returns the highest share of right guesses that the guarantee of the whole lineage allows, or null if there is no guarantee. */
async function allowedGuesses(folder: string): Promise<number | null> {
  const lineage = readLineage(folder);
  const guarantee = guaranteeOf(lineage);
  if (guarantee === null) return null;
  if (lineage.length === 1) return (await readRunPlan(folder)).privacy?.rightGuesses ?? null;
  // The record has only ε and δ of the parents, so this is the general bound (Kairouz et al. 2015, arXiv 1311.0776).
  return 1 - (1 - guarantee.delta) / (1 + Math.exp(guarantee.epsilon));
}

/** Of each kind. More tell little more. */
const mostTexts = 400;
const fewestTexts = 20;
/** Of the model that never saw them. */
const mostSteps = 60;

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

/** A model like the one in question that learned from other texts; where text is written, the model before any training. */
async function reference(
  { plan, recipe, session, initial }: PreparedRun,
  texts: readonly EncodedText[],
  signal: AbortSignal,
): Promise<Float32Array> {
  if (writes(plan.data.task)) return initial;
  const perPass = Trainer.stepsPerEpoch(texts.length, 16);
  const epochs = Math.max(1, Math.min(3, Math.floor(mostSteps / perPass)));
  const options = trainerOptions({ ...recipe, epochs, batch: 16, warmup: 0.06 }, epochs * perPass);
  const trainer = new Trainer(session, texts, options, { initial });
  for await (const _ of trainer.run(signal));
  return trainer.parameters;
}

/**
 * @param folder Of a run that has ended. @param given Options that would go on with it.
 * @throws Failure run-missing, run-invalid, data-empty for too few rows, and those of reading model and data.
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
    const { definition, texts } = prepared;
    const { parameters: named, definition: saved } = loadAdapter(join(folder, 'adapter'), definition.config);
    // Word counts tell, too.
    const session = new ModelSession(definition.withWords(saved.words), prepared.executor, prepared.session.states);
    const parameters = flatParameters(definition.layout, named);
    // Rows may alternate in what they are.
    const { shuffle } = createRandom(1, 'membership');
    const learned = shuffle([...texts.train]).slice(0, mostTexts);
    const held = shuffle([...texts.validation, ...texts.test]).slice(0, 2 * mostTexts);
    const others = held.filter((_, index) => index % 2 === 0);
    if (learned.length < fewestTexts || others.length < fewestTexts)
      throw new Failure(
        'data-empty',
        `This needs at least ${fewestTexts} rows that were learned and ${2 * fewestTexts} that were held out. Give a run with a larger split.`,
      );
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
