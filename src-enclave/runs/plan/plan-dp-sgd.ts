// A training that hides single people: from the wanted ε to batches, steps and noise. What cannot be hidden is refused before
// anything begins.

import { Failure } from '../../base/failure.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import { noiseKeyIn } from '../../privacy/noise-key.ts';
import { deltaFor, planNoise } from '../../privacy/plan-noise.ts';
import { rightGuesses } from '../../privacy/privacy-loss.ts';
import type { Learning, NoisyTraining, PlannedPrivacy, WantedPrivacy } from '../../protocol/dp/dp-plan.ts';
import type { RunPlan } from '../../protocol/results/run-events.ts';
import type { SimulateOptions, TrainOptions } from '../../protocol/options/run-options.ts';
import type { EncodedText } from '../../training/batching/encode.ts';
import { textsByPerson, type PersonalPrivacy } from '../../training/dp/dp-sgd.ts';
import { personalBatch, personalPasses, personalRecipe } from '../../training/dp/dp-recipe.ts';
import type { PreparedRun } from '../prepare-run.ts';

/** The longest gradient of one person: the optimiser goes by direction alone, so it only has to be below most. */
const clipNorm = 0.1;

type Chosen = { readonly epsilon: number | null; readonly delta: number | null };

function wantedPrivacy({ epsilon, delta }: Chosen, people: number): WantedPrivacy | null {
  return epsilon === null ? null : { epsilon, delta: delta ?? deltaFor(people) };
}

/** @throws Failure option-invalid for an adapter whose gradients cannot be told apart by text. */
export function expectDpCompatible(definition: ModelDefinition): void {
  const labelled = definition.head.kind === 'classification' ? 4 : 32;
  try {
    definition.program({ batch: 4, tokens: 32, labelled }, 'train-by-person');
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    throw new Failure(
      'option-invalid',
      '--epsilon needs an adapter whose parts can be told apart by person. Choose --adapter lora, prefix, prompt or head, without --dora, --projection, --spf and --targets embeddings.',
      { cause: error },
    );
  }
}

type Length = {
  /** People in a step, on average. */
  readonly batch: number;
  /** Over the data, in each round. */
  readonly passes: number;
  readonly rounds?: number;
};

export function planDpSgd(
  people: number,
  { batch, passes, rounds = 1 }: Length,
  { epsilon, delta }: WantedPrivacy,
): NoisyTraining {
  const sampleRate = Math.min(1, batch / people);
  const steps = rounds * Math.max(1, Math.round(passes / sampleRate));
  return { people, ...planNoise({ sampleRate, steps }, epsilon, delta) };
}

/** What hides at least as well as each of them; null where none asks for anything. */
export function strictest(...wanted: readonly (WantedPrivacy | null | undefined)[]): WantedPrivacy | null {
  const asked = wanted.filter((one) => one !== null && one !== undefined);
  if (asked.length === 0) return null;
  return {
    epsilon: Math.min(...asked.map(({ epsilon }) => epsilon)),
    delta: Math.min(...asked.map(({ delta }) => delta)),
  };
}

export const isByPerson = (texts: readonly EncodedText[]): boolean => texts.some(({ person }) => person !== undefined);

/** Owns the run where it throws. */
async function orDispose<Result>(prepared: Pick<PreparedRun, 'dispose'>, plan: () => Result): Promise<Result> {
  try {
    return plan();
  } catch (error) {
    await prepared.dispose();
    throw error;
  }
}

/** The run with the numbers that suit its noise; what a person chose stays. @throws Failure option-invalid. */
export async function withPersonalPrivacy(
  prepared: PreparedRun,
  options: TrainOptions,
): Promise<{ readonly prepared: PreparedRun; readonly options: TrainOptions }> {
  return await orDispose(prepared, () => planAlone(prepared, options));
}

function planAlone<Prepared extends Pick<PreparedRun, 'plan' | 'definition' | 'texts'>>(
  prepared: Prepared,
  options: TrainOptions,
): { readonly prepared: Prepared; readonly options: TrainOptions } {
  const { plan, definition, texts } = prepared;
  const people = textsByPerson(texts.train).length;
  const wanted = wantedPrivacy(options, people);
  if (wanted === null) return { prepared, options };
  expectDpCompatible(definition);
  const { batch, ...rest } = options.resume.kind === 'no' ? personalRecipe(options, people) : options;
  const { epochs, learningRate, headLearningRate } = rest;
  const noise = planDpSgd(people, { batch, passes: epochs }, wanted);
  const privacy: PlannedPrivacy = {
    ...wanted,
    isByPerson: isByPerson(texts.train),
    mostLength: clipNorm,
    rightGuesses: rightGuesses([noise]),
    parties: { train: noise },
  };
  // Looking whether it learns, and keeping the best state, would tell of people without noise.
  const { restarts: _restarts, ...training } = plan.training;
  return {
    prepared: {
      ...prepared,
      plan: {
        ...plan,
        training: { ...training, epochs, learningRate, headLearningRate, batchSize: batch },
        privacy,
      },
    },
    options: { ...options, epochs, learningRate, headLearningRate, batch, restarts: null },
  };
}

/** Each would hide such a person by itself, and the ε of the run would not be theirs. @throws Failure option-invalid. */
function expectEachInOne(hospitals: readonly (readonly EncodedText[])[]): void {
  const people = hospitals.flatMap((texts) => [...new Set(texts.flatMap(({ person }) => person ?? []))]);
  if (new Set(people).size === people.length) return;
  throw new Failure(
    'option-invalid',
    'The split file gives rows of one person to several hospitals, so --epsilon would not hold for them. Give each person to one hospital, or take the hospitals out of the file.',
  );
}

/** The simulation whose hospitals hide their people. @throws Failure option-invalid. */
export async function withHiddenHospitals<Whole extends { prepared: PreparedRun; options: SimulateOptions }>(
  whole: Whole,
): Promise<Whole> {
  const { prepared, options } = whole;
  return { ...whole, ...(await orDispose(prepared, () => planHospitals(prepared, options))) };
}

function planHospitals<Prepared extends Pick<PreparedRun, 'plan' | 'definition' | 'hospitals'>>(
  prepared: Prepared,
  options: SimulateOptions,
): { readonly prepared: Prepared; readonly options: SimulateOptions } {
  const { plan, definition, hospitals } = prepared;
  const people = [...(hospitals ?? [])].map(([id, texts]) => [id, textsByPerson(texts).length] as const);
  const wanted = wantedPrivacy(
    options,
    people.reduce((most, [, count]) => Math.max(most, count), 1),
  );
  if (wanted === null) return { prepared, options };
  expectDpCompatible(definition);
  if (options.splitsByHash) expectEachInOne([...(hospitals?.values() ?? [])]);
  const isOpen = options.resume.kind === 'no' && options.open.includes('epochs');
  const epochs = isOpen ? Math.ceil(personalPasses / options.rounds) : options.epochs;
  const known = new Map<number, NoisyTraining>();
  const ofEach = people.map(([id, count]) => {
    const batch = options.open.includes('batch') ? personalBatch(count) : options.batch;
    const noise = known.get(count) ?? planDpSgd(count, { batch, passes: epochs, rounds: options.rounds }, wanted);
    known.set(count, noise);
    return [id, noise] as const;
  });
  const privacy: PlannedPrivacy = {
    ...wanted,
    isByPerson: [...(hospitals?.values() ?? [])].some(isByPerson),
    mostLength: clipNorm,
    rightGuesses: Math.max(...[...known.values()].map((noise) => rightGuesses([noise]))),
    parties: Object.fromEntries(ofEach),
  };
  return {
    prepared: { ...prepared, plan: { ...plan, training: { ...plan.training, epochs }, privacy } },
    options: { ...options, epochs },
  };
}

export function hiding(
  { people: _people, steps, ...noise }: NoisyTraining,
  key: Uint8Array,
  rounds = 1,
): { readonly privacy: PersonalPrivacy } {
  return { privacy: { ...noise, steps: steps / rounds, clipNorm, key } };
}

/** Whose training it is, as a dataset's account has it. */
export function whose({ privacy, data }: RunPlan, name: string): Pick<Learning, 'party' | 'sharesPeople'> {
  // Earlier versions dealt rows, not people, to virtual hospitals.
  return { party: name, sharesPeople: privacy?.isByPerson === true && data.splitsByHash === undefined };
}

export function learningUpTo(
  { noiseMultiplier, sampleRate }: NoisyTraining,
  who: Pick<Learning, 'party' | 'sharesPeople'>,
  steps: number,
): Learning {
  return { noiseMultiplier, sampleRate, steps, ...who };
}

/** How a virtual hospital hides its people in a round; null where the run hides nobody. */
export async function hiddenRound(
  plan: RunPlan,
  {
    folder,
    hospital,
    round,
    rounds,
  }: Readonly<Record<'folder' | 'hospital', string> & Record<'round' | 'rounds', number>>,
) {
  const noise = plan.privacy?.parties[hospital];
  if (noise === undefined) return null;
  const steps = (noise.steps / rounds) * round;
  return {
    options: hiding(noise, await noiseKeyIn(folder), rounds),
    learningOf: () => learningUpTo(noise, whose(plan, hospital), steps),
  };
}
