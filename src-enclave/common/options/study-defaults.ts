// The one table of defaults for studies and simulations, in the app and on the command line. Each default applies wherever the table of
// combinations allows it, unless the user declines it. Stored terms and runs never depend on this table.

import { acceptsDescriptions, minPeopleNeeded, type NoisyRun } from '../schemas/dp/noise-costs.ts';
import { hasLabelSets, labelsWholeTexts } from '../schemas/tasks/index.ts';
import { defaultAggregation, minSecureSum, type AggregationRule } from '../wire/aggregation-rule.ts';
import { minRowsInSum } from '../wire/masked-steps.ts';
import { reasonText, refusalsOf } from './combinations/refusals.ts';
import { splitFlag, type Choices } from './combinations/settings.ts';

export const studyDefaults = {
  secureAggregation: true,
  together: 'steps',
  results: 'pooled',
  /** This applies only to a real study whose server is not attested. docs/accuracy.md measures its cost. */
  epsilon: 3,
} as const;
export type StudyDefault = keyof typeof studyDefaults;

/** The flag that declines each default. */
export const decliningFlags: Readonly<Record<StudyDefault, string>> = {
  secureAggregation: '--no-secure-aggregation',
  together: '--mode rounds',
  results: '--results none',
  epsilon: '--no-differential-privacy',
};

/** A user's choices before any default. `secureAggregation` is undefined unless the user asked for it or declined it. */
type Stated = Choices & {
  readonly minimum?: number | null;
  readonly recommended?: boolean;
  readonly isResumed?: boolean;
};

type Candidate = {
  readonly together: 'steps' | 'rounds';
  readonly secureAggregation: boolean;
  readonly aggregate: AggregationRule | null;
};

const isReal = ({ command, simulated }: Stated): boolean => command === 'study' && !simulated;
const lacksAttestation = (stated: Stated): boolean => isReal(stated) && Boolean(stated.unattested || stated.flower);

/** Returns the training modes that the choices leave open, with the preferred one first. No protection has a say in it. */
function modesOf(stated: Stated): readonly Candidate['together'][] {
  const { together, method, given = [] } = stated;
  if (together) return [together];
  const namesRounds = method === 'shielded' || given?.some((name) => name === 'rounds' || name === 'epochs');
  return namesRounds && !stated.recommended && !lacksAttestation(stated)
    ? ['rounds', studyDefaults.together]
    : [studyDefaults.together, 'rounds'];
}

/** Returns the settings of secure aggregation that the choices leave open, with the preferred one first. */
function securitiesOf(stated: Stated): readonly boolean[] {
  const asked = stated.secureAggregation ?? stated.aggregate?.secure;
  if (typeof asked === 'boolean') return [asked];
  // Nothing else hides a hospital's update from a server that is not attested, so there it has to be declined.
  if (lacksAttestation(stated) && !splitFlag(stated)) return [true];
  // A resumed run keeps its saved setting, so the default must not make its flags differ from the saved ones.
  return stated.isResumed ? [false, true] : [studyDefaults.secureAggregation, false];
}

function secureRule({ aggregate, unattested }: Stated): AggregationRule {
  const { clip, ...rule } = aggregate ?? defaultAggregation;
  // An unattested server could choose a clipping limit that affects only one hospital.
  return { ...rule, ...(clip !== undefined && !unattested && { clip }), secure: true };
}

/** Returns why a candidate cannot be used. In a real study, a small batch or minimum never turns secure aggregation off. */
function obstaclesTo(candidate: Candidate, stated: Stated): readonly string[] {
  const mayGiveWay = candidate.secureAggregation && !isReal(stated) && securitiesOf(stated).length > 1;
  const hasSmallBatch = candidate.together === 'steps' && (stated.batch ?? Infinity) < minRowsInSum;
  const minimum = minSecureSum(stated.hospitals ?? Infinity, stated);
  return [
    ...refusalsOf({ ...stated, ...candidate }).map(({ reason }) => reasonText(reason)),
    mayGiveWay && hasSmallBatch && `It needs a --batch-size of at least ${minRowsInSum}.`,
    mayGiveWay && (stated.minimum ?? Infinity) < minimum && `It needs a --minimum of at least ${minimum}.`,
  ].filter((obstacle) => obstacle !== false);
}

export type FederationDefaults = Omit<Candidate, 'together'> & {
  /** Null means synchronous training, unless the connection turns out to be too slow for it. */
  readonly together: Candidate['together'] | null;
  /** Why a default that the user did not decline does not apply. */
  readonly gaveWay: { readonly secureAggregation?: string; readonly together?: string };
};

/** Chooses the training mode and the aggregation rule. If the choices conflict, it returns the settings with the fewest conflicts. */
export function federationDefaults(stated: Stated): FederationDefaults {
  const modes = splitFlag(stated) ? [stated.together ?? 'rounds'] : modesOf(stated);
  const candidates = modes.flatMap((together) =>
    securitiesOf(stated).map((secureAggregation) => {
      const aggregate = secureAggregation ? secureRule(stated) : (stated.aggregate ?? null);
      const candidate = { together, secureAggregation, aggregate };
      return { ...candidate, obstacles: obstaclesTo(candidate, stated) };
    }),
  );
  const { obstacles: _obstacles, ...best } = candidates.reduce((one, other) =>
    other.obstacles.length < one.obstacles.length ? other : one,
  );
  const whyNot = (together: Candidate['together'], secureAggregation: boolean): string | undefined =>
    candidates.find((one) => one.together === together && one.secureAggregation === secureAggregation)?.obstacles[0];
  const whyNotSecure = best.secureAggregation ? undefined : whyNot(best.together, true);
  const whyNotSynchronous =
    best.together === 'rounds' && modes[0] === 'steps' ? (whyNot('steps', true) ?? whyNot('steps', false)) : undefined;
  const isOpen = best.together === 'steps' && !stated.together && modes[0] === 'steps';
  const mayFallBack = isOpen && !stated.recommended && !stated.flower && !stated.unattested;
  return {
    ...best,
    together: mayFallBack ? null : best.together,
    gaveWay: {
      ...(whyNotSecure !== undefined && { secureAggregation: whyNotSecure }),
      ...(whyNotSynchronous !== undefined && { together: whyNotSynchronous }),
    },
  };
}

/** Returns the test results that the study office receives unless it chooses. One hospital's results cannot be pooled. */
export function defaultResults(choices: Choices): typeof studyDefaults.results | null {
  const refusals = refusalsOf({ ...choices, results: studyDefaults.results });
  return choices.hospitals === 1 || refusals.some(({ settings }) => settings.includes('results'))
    ? null
    : studyDefaults.results;
}

export type EpsilonObstacle =
  | { readonly kind: 'task' | 'undescribed' }
  | { readonly kind: 'fewPatients'; readonly needed: number };

type Expected = {
  /** The rows that the study office expects at each hospital, if it has said so. */
  readonly rows: number | null | undefined;
  readonly describedLabels: number;
  /** True if training starts from an earlier adapter, so that descriptions would not be used. */
  readonly isContinued?: boolean;
};

/** Returns why the default ε would give a useless model, or null. The study office must then choose for itself. */
export function epsilonObstacle(study: Omit<NoisyRun, 'epsilon'>, expected: Expected): EpsilonObstacle | null {
  const run = { ...study, epsilon: studyDefaults.epsilon };
  if (!labelsWholeTexts(run.task)) return { kind: 'task' };
  const needed = minPeopleNeeded(run);
  if ((expected.rows ?? Infinity) * run.hospitals < needed) return { kind: 'fewPatients', needed };
  // With two classes, a description of either one is enough to separate them.
  const descriptions = run.labels === 2 && !hasLabelSets(run.task) ? 1 : run.labels;
  return acceptsDescriptions(run) && !expected.isContinued && expected.describedLabels < descriptions
    ? { kind: 'undescribed' }
    : null;
}
