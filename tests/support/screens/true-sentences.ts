// Every sentence with a number that screens may say of a run or a study, computed again from its record: from counts of rows that
// were right, bytes and times, not from what the app derives. A test looks for each sentence of a page among these.

import { aurocInterval } from '../../../src-enclave/common/schemas/results/auroc.ts';
import {
  differenceOf,
  intervalOf,
  pairedDifference,
  type Difference,
} from '../../../src-enclave/common/schemas/results/confidence-intervals.ts';
import type { Metrics, RunRecord, StudyView } from '../../../src-main/contract/index.ts';

export const count = (value: number): string => value.toLocaleString('en-US');
/** Halves go up, also where a share has no exact binary form. */
const percent = (share: number): string => `${Number((share * 100).toPrecision(12)).toFixed(1)}%`;
const minus = (text: string): string => text.replace('-', '−');
const points = (share: number): string => minus(`${share > 0.0005 ? '+' : ''}${(share * 100).toFixed(1)}`);
const between = ({ low, high }: Difference): string => `${points(low)} to ${points(high)}`;
const rightOf = ({ accuracy = 0, examples }: Metrics): number => Math.round(accuracy * examples);

export function bytes(size: number): string {
  if (size < 10_000) return size === 1 ? '1 byte' : `${count(size)} bytes`;
  const [unit, power] =
    size < 999_950 ? (['kB', 1e3] as const) : size < 999_950_000 ? (['MB', 1e6] as const) : (['GB', 1e9] as const);
  return `${Number((size / power).toFixed(1))} ${unit}`;
}

export function moment(ms: number): string {
  const at = new Date(ms);
  const two = (value: number): string => String(value).padStart(2, '0');
  const month = at.toLocaleString('en-US', { month: 'short' });
  return `${at.getDate()} ${month} ${at.getFullYear()}, ${two(at.getHours())}:${two(at.getMinutes())}`;
}

/** 95% of 600 (93–97%), from the rows that were right. */
export function ofRows(metrics: Metrics): string {
  return `${percent(rightOf(metrics) / metrics.examples)} of ${count(metrics.examples)} (${interval(metrics)})`;
}

function interval(metrics: Metrics): string {
  const { low, high } = intervalOf({ share: rightOf(metrics) / metrics.examples, examples: metrics.examples });
  return `${Math.floor(low * 100)}–${Math.ceil(high * 100)}%`;
}

/** What joining brought, on the rows that both were tried on. */
function joined(shared: Metrics, alone: Metrics): { readonly together: number; readonly difference: Difference } {
  const own = rightOf(alone);
  if (alone.besideShared === undefined) {
    const difference = differenceOf(
      { share: rightOf(shared) / shared.examples, examples: shared.examples },
      { share: own / alone.examples, examples: alone.examples },
    );
    return { together: rightOf(shared) / shared.examples, difference };
  }
  const { onlyShared, onlyThis } = alone.besideShared;
  const pairs = { onlyFirst: onlyShared, onlySecond: onlyThis, examples: alone.examples };
  return {
    together: (own - onlyThis + onlyShared) / alone.examples,
    difference: pairedDifference(pairs, own / alone.examples),
  };
}

/** @param who Whose training alone stands beside it; @param advice What is said where joining made it worse. */
function sentencesOfResult(
  shared: Metrics,
  alone: Metrics | null,
  who = 'with local-only training',
  advice = 'Check each hospital’s results before you use this adapter.',
): readonly string[] {
  const right = `${count(rightOf(shared))} of ${count(shared.examples)}`;
  const plain = [
    percent(rightOf(shared) / shared.examples),
    `${right} test rows correct · 95% interval ${interval(shared)}`,
    `Result: ${ofRows(shared)}`,
    ofRows(shared),
  ];
  if (alone === null) return plain;
  const { together, difference } = joined(shared, alone);
  const own = percent(rightOf(alone) / alone.examples);
  const both = `${percent(together)} accuracy, compared with ${own} ${who}.`;
  const size = points(difference.difference);
  const verdict =
    difference.low > 0
      ? `Federated training did better: ${both} On the same ${count(alone.examples)} test rows, the difference is ${size} percentage points (95% CI ${between(difference)}).`
      : difference.high < 0
        ? `Federated training did worse: ${both} On the same ${count(alone.examples)} test rows, the difference is ${size} percentage points (95% CI ${between(difference)}). ${advice}`
        : `Federated training made no clear difference: ${both} On ${count(alone.examples)} test rows, the difference is ${size} percentage points (95% CI ${between(difference)}).`;
  const parted = verdict.indexOf(both) + both.length;
  return [
    ...plain,
    verdict,
    // Where they stand apart, as on the page for colleagues.
    verdict.slice(0, parted),
    verdict.slice(parted + 1),
    own,
    percent(together),
    `${size} points`,
    `${size} (${between(difference)})`,
    `${own} local-only → ${percent(together)} federated · 95% interval ${between(difference)}`,
    `Measured on ${count(alone.examples)} test rows that no hospital trained on. “All” shows the mean of the hospitals’ local-only results.`,
  ];
}

/** Of one run, on every page that speaks of it. */
export function sentencesOfRun({
  summary,
  plan,
  points: measured,
  roundRows,
  peakMemoryBytes,
  confusion,
  environment,
  warnings,
}: RunRecord): readonly string[] {
  if (plan === null) throw new TypeError('a run without a plan says little');
  const { data, recipe, adapter, federation } = plan;
  const rows = data.train + data.validation + data.test;
  const name = `Medical question pairs, ${moment(summary.createdAtMs)}`;
  const exchanged = bytes(roundRows.reduce((sum, { bytesUp, bytesDown }) => sum + bytesUp + bytesDown, 0));
  const hospitals = federation?.hospitals ?? [];
  const all = hospitals.reduce((sum, { examples }) => sum + examples, 0);
  const last = hospitals.reduce((sum, { labelCounts }) => sum + (labelCounts[1] ?? 0), 0);
  const alone = measured.filter(({ setting }) => setting === 'localOnly').map(({ metrics }) => metrics);
  const shared = summary.federated;
  return [
    name,
    `— ${name}`,
    `Select ${name}`,
    `Medical question pairs, finished ${moment(summary.finishedAtMs ?? 0)}`,
    `Finished ${moment(summary.finishedAtMs ?? 0)}`,
    `Federated · LoRA rank ${recipe.rank} on ${plan.model.name} · ${count(rows)} rows · seed ${plan.recipe.seed}`,
    `Federated · LoRA rank ${recipe.rank}`,
    ...(shared === null ? [] : [summary.localOnly, ...alone].flatMap((own) => sentencesOfResult(shared, own))),
    ...(shared === null ? [] : sentencesOfResult(shared, null)),
    ...[summary.localOnly, summary.centralised].flatMap((metrics) => (metrics === null ? [] : [ofRows(metrics)])),
    `Training: ${roundRows.length} rounds, ${hospitals.length} hospitals.`,
    '0 bytes',
    exchanged,
    // What hospitals sent in a round under way is in no row yet.
    ...(summary.state === 'finished' ? [] : [bytes(summary.exchangedBytes)]),
    `${exchanged} exchanged between virtual hospitals`,
    `${Math.round(summary.seconds ?? 0)} s`,
    `${roundRows.length} rounds, including evaluation`,
    `${roundRows.length} of ${summary.rounds}`,
    ...Array.from({ length: summary.rounds + 1 }, (_, round) => String(round)),
    ...measured.flatMap(({ metrics }) => [percent(metrics.accuracy ?? 0), metrics.loss.toFixed(3)]),
    ...roundRows.flatMap(({ bytesUp, bytesDown }) => [bytes(bytesUp), bytes(bytesDown)]),
    ...hospitals.flatMap(({ examples, labelCounts }) => [count(examples), percent((labelCounts[1] ?? 0) / examples)]),
    count(all),
    percent(last / all),
    summary.id,
    ...warnings.map(({ message }) => message),
    ...sentencesOfMistakes(confusion),
    ...sentencesOfFinding(confusion, shared),
    `${data.train} training, ${data.validation} validation, ${data.test} test`,
    `LoRA rank ${recipe.rank}, ${count(adapter.trainableParameters)} trainable parameters; Alpha ${recipe.alpha}; Dropout ${100 * recipe.dropout}%; Target layers ${adapter.modules.join(', ')}`,
    `different (Dirichlet, α ${federation?.partition.split(':')[1]})`,
    `${summary.epochsRun === undefined ? `${recipe.epochs} epoch per round` : `${roundRows.length * recipe.epochs} epochs in total`}, batch size ${recipe.batch}, learning rate ${recipe.learningRate}; Head learning rate ${recipe.headLearningRate}; Warm-up 0%; Weight decay ${recipe.weightDecay ?? 0}`,
    String(plan.recipe.seed),
    `${data.truncated} of the texts exceeded ${recipe.maxTokens} tokens and lost their end`,
    `Cloister ${environment?.['cloister']}, Node ${environment?.['node']}, ${environment?.['engine']}`,
    `${environment?.['machine']}, ${environment?.['cores']} cores, ${environment?.['platform']}`,
    bytes(peakMemoryBytes ?? 0),
    ...[plan.model.sha256, data.sha256].map((hash) => `${hash.slice(0, 4)} ${hash.slice(4, 8)} … ${hash.slice(-4)}`),
    `${summary.hospitals} virtual hospitals · ${count(rows)} rows · ${summary.state === 'running' ? 'isolated process running' : 'isolated process idle'}`,
  ];
}

/** Of the second of two labels, from the four counts. */
function sentencesOfFinding(confusion: RunRecord['confusion'], metrics: Metrics | null): readonly string[] {
  if (confusion?.labels.length !== 2) return [];
  const [cleared = 0, alarms = 0, missed = 0, found = 0] = confusion.counts.flat();
  const shares = [
    [found, missed],
    [cleared, alarms],
    [found, alarms],
    [cleared, missed],
  ].map(([hits = 0, others = 0]) => ({ loss: 0, accuracy: hits / (hits + others), examples: hits + others }));
  const { low, high } = aurocInterval(metrics?.auroc ?? 0, found + missed, cleared + alarms);
  return [
    `${count(found)} of ${count(found + missed)} cases found, ${count(alarms)} false positives`,
    ...shares.flatMap((share) => [percent(share.accuracy), interval(share)]),
    percent((2 * found) / (2 * found + alarms + missed)),
    metrics?.auroc?.toFixed(3) ?? '',
    `${(Math.floor(100 * low) / 100).toFixed(2)}–${(Math.ceil(100 * high) / 100).toFixed(2)}`,
    'F1',
    '95% CI',
    'probability that a positive row scores higher than a negative row (chance: 0.5)',
  ];
}

/** Of each true answer that was taken for another. */
function sentencesOfMistakes(confusion: RunRecord['confusion']): readonly string[] {
  return (confusion?.counts ?? []).flatMap((row, truth) =>
    row.map((mixed, said) => {
      const whole = row.reduce((sum, one) => sum + one, 0);
      const [answer = '', other = ''] = [confusion?.labels[truth], confusion?.labels[said]];
      return `${count(mixed)} of ${count(whole)} rows labelled “${answer}” were predicted as “${other}”.`;
    }),
  );
}

/** Of a study that has finished. */
export function sentencesOfStudy({ progress, terms, bytesOut, bytesIn, agreement }: StudyView): readonly string[] {
  const { test, rounds } = progress;
  if (test === null || agreement === null) throw new TypeError('only of a study that was tested');
  const share = percent(rightOf(test) / test.examples);
  const { compared } = progress;
  const measured = (metrics: Metrics): string =>
    `${percent(rightOf(metrics) / metrics.examples)}: ${rightOf(metrics)} of ${metrics.examples} rows correct (95% CI ${interval(metrics)})`;
  const joining =
    compared === null
      ? [
          `See what this hospital would achieve without the study. This computer trains the same model on only your ${count(agreement.trainRows)} rows, then evaluates both models on the same ${count(agreement.testRows)} test rows.`,
        ]
      : [
          ...sentencesOfResult(
            compared.together,
            compared.alone,
            'with this hospital’s data only',
            'For this hospital’s cases, a model trained only on its own data performs better.',
          ),
          measured(compared.together),
          measured(compared.alone),
          (({ difference }) => `${points(difference.difference)} percentage points (95% CI ${between(difference)})`)(
            joined(compared.together, compared.alone),
          ),
        ];
  const right = `${rightOf(test)} of ${test.examples}`;
  return [
    `Finished after ${terms.recipe.federation.rounds} rounds and tested on this hospital’s data. Accuracy is ${share} on the test rows (not used in training): ${right} correct.`,
    `On similar data, expect ${interval(test)} (95% confidence interval). The jointly trained model is saved on this computer.`,
    share,
    `${bytes(bytesOut)} sent`,
    `${bytes(bytesIn ?? 0)} received`,
    ...joining,
    ...sentencesOfMistakes(progress.confusion),
    `No rows sent · ${bytes(bytesOut)} total traffic out`,
    `${agreement.trainRows} training rows · isolated process idle`,
    ...rounds.flatMap(({ round, examples, hospitals, loss, own, shared, publishedAtMs }) => [
      String(round),
      count(examples ?? 0),
      String(hospitals),
      (loss ?? 0).toFixed(3),
      ...[own, shared].flatMap((metrics) => (metrics?.accuracy === undefined ? [] : [percent(metrics.accuracy)])),
      moment(publishedAtMs ?? 0),
    ]),
  ];
}
