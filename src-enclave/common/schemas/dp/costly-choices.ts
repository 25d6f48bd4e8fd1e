// Names the choices that are known to cost accuracy under differential privacy, each with its measured cost and the better choice. The
// figures come from tests/bench/private-accuracy.ts, and docs/accuracy.md has the full results.

import { minHospitalsInSum } from '../../wire/aggregation-rule.ts';
import { sentence, type Sentence } from '../../i18n/sentence.ts';
import { acceptsDescriptions, type NoisyRun } from './noise-costs.ts';
import { labelsWholeTexts } from '../tasks/index.ts';

/** The costs are rounded percentage points: of accuracy at ε 8 for the adapter, and otherwise of AUROC at ε 3. */
const choices = {
  adapter: { advice: sentence('noise.adapter', { points: 5 }), flag: '--adapter head' },
  undescribed: { advice: sentence('noise.undescribed', { min: 1, max: 35 }), flag: '--meanings' },
  rounds: { advice: sentence('noise.rounds', { max: 4 }), flag: '--mode steps' },
} as const;

type CostlyChoice = { readonly advice: Sentence; readonly flag: string };
type Run = Omit<NoisyRun, 'epsilon'>;

/** @param isContinued True if training starts from an earlier adapter or classifier, which fixes what is trained and its initial values. */
export function costlyChoices(run: Run, isDescribed: boolean, isContinued = false): CostlyChoice[] {
  if (!labelsWholeTexts(run.task)) return [];
  return [
    !isContinued && run.adapter !== 'head' && choices.adapter,
    !isContinued && !isDescribed && acceptsDescriptions(run) && choices.undescribed,
    run.mode === 'rounds' && run.hospitals >= minHospitalsInSum && choices.rounds,
  ].filter((choice) => choice !== false);
}

type Start = {
  readonly describedLabels?: readonly string[] | undefined;
  readonly from?: unknown;
  readonly classifier?: string | undefined;
};

/** Returns what a run's plan or a study's terms say about these choices, with the flags that make the better ones. */
export function choiceSentences(run: Run, { describedLabels: labels, from, classifier }: Start): Sentence[] {
  const costly = costlyChoices(run, labels !== undefined, from !== undefined || classifier === 'published');
  return [
    ...(labels ? [sentence('noise.described', { labels })] : []),
    ...costly.map((choice) => sentence('noise.withFlag', choice)),
  ];
}
