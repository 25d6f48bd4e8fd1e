// Simulates test sets whose true figures are known, and counts how often each 95% interval contains them. Scores are binormal, a patient's
// rows share the label and half of the score's variance, and the threshold lies halfway between the labels' means.

import { createRandom, type Random } from '../../src-enclave/common/base/random.ts';
import { aurocIntervalOf } from '../../src-enclave/common/schemas/results/auroc.ts';
import { intervalOf, type Interval } from '../../src-enclave/common/schemas/results/confidence-intervals.ts';
import { accuracyOf } from '../../src-enclave/common/schemas/results/run-finding.ts';
import { pairedAurocOf, pairedWith } from '../../src-enclave/ml/training/evaluation/paired.ts';
import { judgeScores, poolScores, scoredTexts, type ScoredRow } from './pooled-scores.ts';

/** The distance between the means, and the sensitivity, which equals the specificity: √2 Φ⁻¹(AUROC), and Φ(distance / 2). */
const models = [
  { auroc: 0.6, distance: 0.358_29, sensitivity: 0.571_09 },
  { auroc: 0.7, distance: 0.741_61, sensitivity: 0.644_61 },
  { auroc: 0.85, distance: 1.465_74, sensitivity: 0.768_18 },
  { auroc: 0.95, distance: 2.326_17, sensitivity: 0.877_6 },
  { auroc: 0.98, distance: 2.904_44, sensitivity: 0.926_78 },
] as const;

export type Design = {
  /** The expected number of patients with the finding. */
  readonly positives: number;
  readonly patients: number;
  readonly rowsPerPatient: number;
  /** The model is compared with the next weaker one, whose errors have a correlation of 0.6 with its own. */
  readonly auroc: 0.7 | 0.85 | 0.95 | 0.98;
};

function modelsOf({ auroc }: Design) {
  const at = models.findIndex((model) => model.auroc === auroc);
  return [models[at] ?? models[0], models[at - 1] ?? models[0]] as const;
}

function draw(design: Design, random: Random): ScoredRow[] {
  const [main, other] = modelsOf(design);
  return Array.from({ length: design.patients }, (_, patient) => {
    const isCase = random.integer(design.patients) < design.positives;
    const [shared, side] = [[random.normal(), random.normal()], isCase ? 0.5 : -0.5];
    return Array.from({ length: design.rowsPerPatient }, () => {
      const [first = 0, second = 0] = shared.map((value) => Math.SQRT1_2 * (value + random.normal()));
      return {
        person: String(patient),
        isCase,
        score: first + side * main.distance,
        other: 0.6 * first + 0.8 * second + side * other.distance,
      };
    });
  }).flat();
}

type Checked = Readonly<Record<string, readonly [interval: Interval | null | undefined, truth: number]>>;

function truthOf({ positives, patients }: Design, { sensitivity }: (typeof models)[number]) {
  const [found, alarms] = [positives * sensitivity, (patients - positives) * (1 - sensitivity)];
  const npv = (patients - positives - alarms) / (patients - found - alarms);
  return { ppv: found / (found + alarms), npv, f1: (2 * found) / (positives + found + alarms) };
}

function compared(rows: readonly ScoredRow[]) {
  const answers = { ...judgeScores(rows), labels: ['no', 'yes'], texts: scoredTexts(rows) };
  return [answers, judgeScores(rows, 'other')] as const;
}

export function atOneSite(design: Design, rows: readonly ScoredRow[]): Checked {
  const [[main, other], [answers, second]] = [modelsOf(design), compared(rows)];
  const [{ finding }, accuracy, { ppv, npv }] = [answers.metrics, accuracyOf(answers.metrics), truthOf(design, main)];
  return {
    sensitivity: [finding?.sensitivity, main.sensitivity],
    specificity: [finding?.specificity, main.sensitivity],
    PPV: [finding?.ppv, ppv],
    NPV: [finding?.npv, npv],
    accuracy: [accuracy && intervalOf(accuracy), main.sensitivity],
    AUROC: [aurocIntervalOf(answers.metrics), main.auroc],
    'difference in AUROC': [pairedAurocOf(answers, second).pairedAuroc, main.auroc - other.auroc],
    'difference in accuracy': [pairedWith(answers, second.said, 'accuracy'), main.sensitivity - other.sensitivity],
  };
}

export function bootstrapped(design: Design, rows: readonly ScoredRow[]): Checked {
  const [[main, other], [answers, second]] = [modelsOf(design), compared(rows)];
  return {
    'difference in F1': [pairedWith(answers, second.said, 'f1'), truthOf(design, main).f1 - truthOf(design, other).f1],
  };
}

export function atThreeHospitals(design: Design, rows: readonly ScoredRow[]): Checked {
  const [main, other] = modelsOf(design);
  const { model, alone } = poolScores(
    [0, 1, 2].map((hospital) => rows.filter(({ person }) => Number(person) % 3 === hospital)),
  );
  return {
    'pooled sensitivity': [model.finding?.sensitivity, main.sensitivity],
    'pooled specificity': [model.finding?.specificity, main.sensitivity],
    'pooled AUROC': [aurocIntervalOf(model), main.auroc],
    'AUROC within hospitals': [model.withinHospitals?.interval, main.auroc],
    'difference within hospitals': [alone?.withinHospitals?.lead, main.auroc - other.auroc],
  };
}

/** Returns the coverage of each interval, among the test sets for which it is reported. */
export function coverageOf(design: Design, check: typeof atOneSite, testSets: number): ReadonlyMap<string, number> {
  const random = createRandom(1, JSON.stringify(design));
  const counts = new Map<string, { readonly covered: number; readonly all: number }>();
  for (let set = 0; set < testSets; set++)
    for (const [name, [interval, truth]] of Object.entries(check(design, draw(design, random)))) {
      const { covered = 0, all = 0 } = counts.get(name) ?? {};
      if (interval)
        counts.set(name, { covered: covered + Number(interval.low <= truth && truth <= interval.high), all: all + 1 });
    }
  return new Map([...counts].map(([name, { covered, all }]) => [name, covered / all]));
}
