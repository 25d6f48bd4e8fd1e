// A training that hides single people: from the wanted ε to batches, steps and noise. What cannot be hidden is refused before
// anything begins.

import { Failure } from '../../base/failure.ts';
import type { ModelDefinition } from '../../model/model-definition.ts';
import { noiseKeyIn } from '../../privacy/noise-key.ts';
import { deltaFor, planNoise } from '../../privacy/plan-noise.ts';
import { rightGuesses } from '../../privacy/privacy-loss.ts';
import type { DpSchedule, Learning, NoisyTraining, PlannedPrivacy, WantedPrivacy } from '../../protocol/dp/dp-plan.ts';
import type { RunPlan } from '../../protocol/results/run-events.ts';
import type { SimulateOptions, TrainOptions } from '../../protocol/options/run-options.ts';
import type { EncodedText } from '../../training/batching/encode.ts';
import { textsByPerson } from '../../training/dp/dp-sgd.ts';
import { scheduleOf } from '../../training/dp/dp-recipe.ts';
import type { PreparedRun } from '../prepare-run.ts';
import type { SiteNoise } from '../../local/site-noise.ts';

/** Who adds the noise behind the cut of a split model. */
export const serverParty = 'server';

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

function planDpSgd(people: number, schedule: DpSchedule, { epsilon, delta }: WantedPrivacy): NoisyTraining {
  return { people, ...planNoise(schedule, epsilon, delta) };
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

/** The run with its noise. @throws Failure option-invalid. */
export async function withDpSgd(
  prepared: PreparedRun,
  options: TrainOptions,
): Promise<{ readonly prepared: PreparedRun; readonly options: TrainOptions }> {
  const parties = new Map([['train', prepared.texts.train]]);
  const privacy = await orDispose(prepared, () => planPrivacy(prepared, parties, options, 1));
  const { plan } = prepared;
  const own = privacy?.parties['train'];
  if (privacy === null || own === undefined) return { prepared, options };
  const training = { ...plan.training, batchSize: Math.max(1, Math.round(own.sampleRate * own.people)) };
  return { prepared: { ...prepared, plan: { ...plan, training, privacy } }, options };
}

/** @param parties The texts of each who adds noise. Null without any. */
function planPrivacy(
  { definition }: Pick<PreparedRun, 'definition'>,
  parties: ReadonlyMap<string, readonly EncodedText[]>,
  options: Chosen & Parameters<typeof scheduleOf>[0],
  rounds: number,
): PlannedPrivacy | null {
  const people = [...parties].map(([id, texts]) => [id, textsByPerson(texts).length] as const);
  const most = people.reduce((largest, [, count]) => Math.max(largest, count), 1);
  const wanted = wantedPrivacy(options, most);
  if (wanted === null) return null;
  expectDpCompatible(definition);
  const known = new Map<number, NoisyTraining>();
  const ofEach = people.map(([id, count]) => {
    const schedule = scheduleOf(options, count, rounds);
    const noise = known.get(schedule.sampleRate) ?? planDpSgd(count, schedule, wanted);
    known.set(schedule.sampleRate, noise);
    return [id, { ...noise, people: count }] as const;
  });
  return {
    ...wanted,
    isByPerson: [...parties.values()].some(isByPerson),
    mostLength: scheduleOf(options, most, rounds).clipNorm,
    rightGuesses: Math.max(...[...known.values()].map((noise) => rightGuesses([noise]))),
    parties: Object.fromEntries(ofEach),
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
  const { plan, hospitals, texts } = prepared;
  const privacy = await orDispose(prepared, () => {
    if (options.splitsByHash) expectEachInOne([...(hospitals?.values() ?? [])]);
    const parties = options.method === 'split' ? new Map([[serverParty, texts.train]]) : (hospitals ?? new Map());
    const hasSmallerBatches = options.open.includes('batch');
    return planPrivacy(prepared, parties, { ...options, hasSmallerBatches }, options.rounds);
  });
  return privacy === null ? whole : { ...whole, prepared: { ...prepared, plan: { ...plan, privacy } } };
}

/** Whose training it is, as a dataset's account has it. */
export function whose({ privacy, data }: RunPlan, name: string): Pick<Learning, 'party' | 'sharesPeople'> {
  // Earlier versions dealt rows, not people, to virtual hospitals.
  return { party: name, sharesPeople: privacy?.isByPerson === true && data.splitsByHash === undefined };
}

/** Returns the DP-SGD settings of one party of a run, or null without differential privacy. The noise key is kept in `folder`. */
export function plannedNoise(plan: RunPlan, party: string, folder: string): SiteNoise | null {
  const { privacy } = plan;
  const noise = privacy?.parties[party];
  if (privacy === undefined || noise === undefined) return null;
  return { ...noise, ...whose(plan, party), clipNorm: privacy.mostLength, key: () => noiseKeyIn(folder) };
}
