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
import { readLineage } from '../provenance/read-lineage.ts';
import type { SimulateOptions, TrainOptions } from '../../../common/options/run-options.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { judgeAttack, type AttackResult } from '../../../ml/training/dp/membership.ts';
import { ModelSession } from '../../../ml/training/model-session.ts';
import { Trainer } from '../../../ml/training/trainer.ts';
import { chosenOptions } from '../plan/chosen-options.ts';
import { trainerOptions } from '../../../ml/recipe/schedule.ts';
import { prepareRun } from '../prepare-run.ts';
import type { PreparedRun } from '../prepare/prepared-run.ts';
import { expectSupport } from '../../../common/schemas/tasks/expect-support.ts';
import { writeMemorisation, type Memorisation } from '../../../ml/model/adapters/memorisation-file.ts';
import { testMemorisation, lossesByText, type TextSets } from '../../../ml/training/evaluation/memorisation.ts';
import { sumOf } from '../../../common/base/sums.ts';

export type MembershipTest = {
  /** Null if a generative model has too few texts for the attacks. */
  readonly attacks: Readonly<Record<'loss' | 'ratio', AttackResult>> | null;
  /** Null if the model does not generate text. */
  readonly memorisation: Memorisation | null;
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
function allowedGuesses(adapter: string, planned: number | undefined): number | null {
  const lineage = readLineage(adapter);
  const guarantee = guaranteeOf(lineage);
  if (guarantee === null) return null;
  if (lineage.length === 1 && planned !== undefined) return planned;
  // Otherwise the provenance record has only ε and δ, so the general (ε, δ) bound is used (Kairouz et al. 2015, arXiv
  // 1311.0776).
  return 1 - (1 - guarantee.delta) / (1 + Math.exp(guarantee.epsilon));
}

/** The maximum number of training texts, and of held-out texts, to attack. More would add little precision. */
const maxTexts = 400;
const minTexts = 20;
/** The step budget for training the reference model, which always gets at least one epoch. */
const maxReferenceSteps = 60;

/** The untrained model, and the rows and recipe with which the adapter was trained. */
type Subject = Pick<PreparedRun, 'session' | 'executor' | 'initial' | 'recipe'> & {
  readonly texts: TextSets;
  /** The bound on any attack's accuracy that was planned for DP-SGD. */
  readonly rightGuesses?: number | undefined;
};

const meanLosses = async (...given: Parameters<typeof lossesByText>): Promise<readonly number[]> =>
  (await lossesByText(...given)).map((losses) => sumOf([...losses]) / Math.max(1, losses.length));

/** Trains the reference model like the target model, but on other texts. For a generative task it returns the untrained parameters. */
async function reference(
  { recipe, session, initial }: Subject,
  texts: readonly EncodedText[],
  signal: AbortSignal,
): Promise<Float32Array> {
  if (session.definition.head.kind === 'languageModel') return initial;
  const perPass = Trainer.stepsPerEpoch(texts.length, 16);
  const epochs = Math.max(1, Math.min(3, Math.floor(maxReferenceSteps / perPass)));
  const options = trainerOptions({ ...recipe, epochs, batch: 16, warmup: 0.06 }, epochs * perPass);
  const trainer = new Trainer(session, texts, options, { initial });
  for await (const _ of trainer.run(signal));
  return trainer.parameters;
}

/**
 * Attacks an adapter. A generative one is also tested for memorisation, and that result is saved for its model card.
 * @throws Failure data-empty if there are too few rows, and the failures of reading the adapter.
 */
export async function auditAdapter(adapter: string, subject: Subject, signal: AbortSignal): Promise<MembershipTest> {
  const { texts, executor, session: untrained } = subject;
  if (untrained.definition.head.kind !== 'languageModel') expectSupport(subject.recipe.task, 'fine-tuning');
  // The saved definition includes the word-count head, which can also reveal membership.
  const { parameters: named, definition } = loadAdapter(adapter, untrained.definition.config);
  const session = new ModelSession(definition, executor, untrained.states);
  const parameters = flatParameters(definition.layout, named);
  const memorisation = await testMemorisation(session, parameters, texts, { signal });
  const allowed = allowedGuesses(adapter, subject.rightGuesses);
  if (memorisation !== null && allowed === null) await writeMemorisation(adapter, memorisation);
  // Shuffle first, because the rows may follow an alternating pattern that would bias the split into even and odd below.
  const { shuffle } = createRandom(1, 'membership');
  const learned = shuffle([...texts.train]).slice(0, maxTexts);
  const held = shuffle([...texts.validation, ...texts.test]).slice(0, 2 * maxTexts);
  const others = held.filter((_, index) => index % 2 === 0);
  const facts = { memorisation, learned: learned.length, others: others.length, allowed };
  if (learned.length < minTexts || others.length < minTexts) {
    if (memorisation !== null) return { attacks: null, ...facts };
    throw failureFor('data-empty', 'membershipTooFew', { training: minTexts, heldOut: 2 * minTexts });
  }
  const unseen = held.filter((_, index) => index % 2 === 1);
  const comparison = await reference(subject, unseen, signal);
  const scores = async (some: readonly EncodedText[]) => {
    const own = await meanLosses(session, some, parameters, { signal });
    const plain = await meanLosses(untrained, some, comparison, { signal });
    return { loss: own.map((loss) => -loss), ratio: own.map((loss, i) => expectDefined(plain[i], 'loss') - loss) };
  };
  const [of, without] = [await scores(learned), await scores(others)];
  return {
    attacks: { loss: judgeAttack(of.loss, without.loss), ratio: judgeAttack(of.ratio, without.ratio) },
    ...facts,
  };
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
    const rightGuesses = prepared.plan.privacy?.rightGuesses;
    return await auditAdapter(join(folder, 'adapter'), { ...prepared, rightGuesses }, signal);
  } finally {
    await prepared.dispose();
  }
}
