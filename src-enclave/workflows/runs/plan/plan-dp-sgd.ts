// Plans DP-SGD for a run: it derives the sampling rate, the steps and the noise from the target ε. A setup for which differential privacy
// would not hold is refused before training begins.

import { failureFor } from '../../../common/i18n/failure-messages.ts';
import type { ModelDefinition } from '../../../ml/model/model-definition.ts';
import { noiseKeyIn } from '../../../security/privacy/noise-key.ts';
import { planNoise } from '../../../security/privacy/plan-noise.ts';
import { bestAttackAccuracy } from '../../../security/privacy/privacy-loss.ts';
import type {
  DpSchedule,
  PrivacySpend,
  NoisyTraining,
  PlannedPrivacy,
  WantedPrivacy,
} from '../../../common/schemas/dp/dp-plan.ts';
import type { RunPlan } from '../../../common/schemas/results/run-plan.ts';
import type { EncodedText } from '../../../ml/training/batching/encode.ts';
import { textsByPerson } from '../../../ml/training/dp/dp-sgd.ts';
import { scheduleOf } from '../../../ml/training/dp/dp-recipe.ts';
import type { SiteNoise } from '../../../federation/local/site-noise.ts';
import type { Recipe } from '../../../common/schemas/recipe.ts';

/** The name of the party that adds the noise in split training, where the server trains the layers after the cut. */
const serverParty = 'server';

/** @throws Failure option-invalid if per-person gradients cannot be computed for this adapter. */
export function expectDpCompatible(definition: ModelDefinition): void {
  const labelled = definition.head.kind === 'classification' ? 4 : 32;
  try {
    if (definition.sparseRows) throw new TypeError('each text would need its own copy of SPF’s gradients');
    definition.program({ batch: 4, tokens: 32, labelled }, 'train-by-person');
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    throw failureFor('option-invalid', 'privacyNeedsOtherAdapter', {}, { cause: error });
  }
}

function planDpSgd(people: number, schedule: DpSchedule, { epsilon, delta }: WantedPrivacy): NoisyTraining {
  return { people, ...planNoise(schedule, epsilon, delta) };
}

/** Returns the smallest ε and the smallest δ of the given targets, or null if none of them asks for differential privacy. */
export function strictest(...wanted: readonly (WantedPrivacy | null | undefined)[]): WantedPrivacy | null {
  const asked = wanted.filter((one) => one !== null && one !== undefined);
  if (asked.length === 0) return null;
  return {
    epsilon: Math.min(...asked.map(({ epsilon }) => epsilon)),
    delta: Math.min(...asked.map(({ delta }) => delta)),
  };
}

export const isByPerson = (texts: readonly EncodedText[]): boolean => texts.some(({ person }) => person !== undefined);

type Rows = {
  readonly train: readonly EncodedText[];
  /** Null for centralised training. */
  readonly hospitals: ReadonlyMap<string, readonly EncodedText[]> | null;
  /** True if people, not rows, were assigned to hospitals. */
  readonly splitsByHash: boolean;
};

/** Plans the noise of each party that adds some. It returns null without differential privacy. @throws Failure option-invalid. */
export function planPrivacy(
  recipe: Recipe,
  definition: ModelDefinition,
  { train, hospitals, splitsByHash }: Rows,
): PlannedPrivacy | null {
  const { privacy: wanted, federation, split } = recipe;
  if (wanted === undefined) return null;
  if (splitsByHash) expectOneHospitalPerPerson([...(hospitals?.values() ?? [])]);
  const parties = split ? new Map([[serverParty, train]]) : (hospitals ?? new Map([['train', train]]));
  const rounds = federation?.rounds ?? 1;
  const people = [...parties].map(([id, texts]) => [id, textsByPerson(texts).length] as const);
  const most = people.reduce((largest, [, count]) => Math.max(largest, count), 1);
  expectDpCompatible(definition);
  const known = new Map<number, NoisyTraining>();
  const ofEach = people.map(([id, count]) => {
    const schedule = scheduleOf(recipe, count, rounds);
    const noise = known.get(schedule.sampleRate) ?? planDpSgd(count, schedule, wanted);
    known.set(schedule.sampleRate, noise);
    return [id, { ...noise, people: count }] as const;
  });
  return {
    ...wanted,
    isByPerson: [...parties.values()].some(isByPerson),
    mostLength: scheduleOf(recipe, most, rounds).clipNorm,
    ...(recipe.dpSgd?.fixedLabel !== undefined && { fixedLabel: recipe.dpSgd.fixedLabel }),
    ...(recipe.dpSgd?.sharedDirection && { sharedDirection: recipe.dpSgd.sharedDirection }),
    rightGuesses: Math.max(...[...known.values()].map((noise) => bestAttackAccuracy([noise]))),
    parties: Object.fromEntries(ofEach),
  };
}

/**
 * Checks that no person has rows at several hospitals. Each hospital would spend the full budget on that person, so the run's ε would not
 * hold for them. @throws Failure option-invalid.
 */
function expectOneHospitalPerPerson(hospitals: readonly (readonly EncodedText[])[]): void {
  const people = hospitals.flatMap((texts) => [...new Set(texts.flatMap(({ person }) => person ?? []))]);
  if (new Set(people).size === people.length) return;
  throw failureFor('option-invalid', 'patientInTwoHospitals');
}

/** Identifies the training party for the dataset's privacy accountant, and says whether its people may also occur at other parties. */
export function accountingParty(
  { privacy, data }: RunPlan,
  name: string,
): Pick<PrivacySpend, 'party' | 'sharesPeople'> {
  // Without `splitsByHash`, rows instead of people were assigned to the virtual hospitals.
  return { party: name, sharesPeople: privacy?.isByPerson === true && data.splitsByHash === undefined };
}

/** Returns the DP-SGD settings of one party of a run, or null without differential privacy. The noise key is kept in `folder`. */
export function plannedNoise(plan: RunPlan, party: string, folder: string): SiteNoise | null {
  const { privacy } = plan;
  const noise = privacy?.parties[party];
  if (privacy === undefined || noise === undefined) return null;
  const { mostLength: clipNorm, fixedLabel, sharedDirection } = privacy;
  return {
    ...noise,
    ...accountingParty(plan, party),
    clipNorm,
    fixedLabel,
    sharedDirection,
    key: () => noiseKeyIn(folder),
  };
}
