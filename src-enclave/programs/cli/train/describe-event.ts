// Formats the events of a run as human-readable text. Events that need no line of their own, such as progress updates, give null.

import { isForManyLabels } from '../../../common/wire/linear-sums.ts';
import { assertNever } from '../../../common/base/expect.ts';
import { adapterWithTargets } from '../../../reports/adapter-name.ts';
import { costOfRounds } from '../../../reports/describe-training-mode.ts';
import { haveSimilarLabels } from '../../../ml/training/federated/recommend-mode.ts';
import { withTuningPlan } from '../../../ml/training/scale-to-dataset.ts';
import { choiceSentences } from '../../../common/schemas/dp/costly-choices.ts';
import { costSentence, plannedNoise } from '../../../common/schemas/dp/noise-costs.ts';
import { describePrivacy } from '../../../reports/describe-privacy.ts';
import type { Metrics, RunEvent, Setting } from '../../../common/schemas/results/run-events.ts';
import { integerBits, modeOf, type RunPlan } from '../../../common/schemas/results/run-plan.ts';
import { rareFinding } from '../../../common/schemas/results/case-figures.ts';
import { sayCases } from '../../../common/i18n/case-messages.ts';
import { areTooFewForVerdict } from '../../../common/schemas/results/confidence-intervals.ts';
import { aggregationNames } from '../../../common/wire/aggregation-rule.ts';
import { findingOf, isGuessing, onlyLabelOf } from '../../../common/schemas/results/run-finding.ts';
import { writtenFigures } from '../../../common/i18n/generation-messages.ts';
import {
  formatCount,
  formatDuration,
  formatPercent,
  formatPerplexity,
  formatScore,
  plural,
} from '../../../reports/format.ts';
import { describeSplit, reportMessages } from '../../../reports/report-messages.ts';
import { reportedLoss } from '../../../common/schemas/dp/dp-plan.ts';
import { linearForm, isReadWhole } from '../../../common/options/reading.ts';
import { printable } from '../invocation.ts';
import { renderMessage } from '../../../common/i18n/sentence.ts';
import { aggregationClauses } from '../../../common/wire/aggregation-clauses.ts';
import { fieldSentence } from '../../../common/i18n/form-messages.ts';
import { tuningConstants } from '../../../common/options/tuning-policy.ts';
import { isReadingRemark } from '../../../common/i18n/reading-remarks.ts';
import { linearStageOf } from '../../../common/schemas/recipe.ts';

export function settingTitle(setting: Setting): string {
  switch (setting) {
    case 'federated':
      return 'Federated';
    case 'localOnly':
      return 'Local-only';
    case 'centralised':
      return 'Centralised';
    case 'train':
      return 'Training';
    default:
      return assertNever(setting);
  }
}

export function describeEvent(event: RunEvent): string | null {
  switch (event.kind) {
    case 'started':
      return describePlan(event.plan, event.resumed);
    case 'evaluation': {
      const model = event.setting === 'train' ? 'Model' : settingTitle(event.setting);
      const who = event.hospital === null ? model : `${model}, ${event.hospital}`;
      const round = event.round === null ? '' : event.round === 0 ? ' before training' : ` after round ${event.round}`;
      return printable(`${who}${round}, ${event.split} set: ${describeMetrics(event.metrics)}`);
    }
    case 'round': {
      const loss = reportedLoss(event.loss);
      return [
        `Round ${event.round} of ${event.rounds}: ${plural(event.hospitals, 'hospital', 'hospitals')}`,
        ...(loss === null ? [] : [`loss ${formatScore(loss)}`]),
        formatDuration(event.seconds),
      ].join(', ');
    }
    case 'status':
      return printable(event.message);
    case 'warning':
      return printable(`${isReadingRemark(event.note?.code) ? 'note' : 'warning'}: ${event.message}`);
    case 'step':
    case 'states':
    case 'links':
    case 'contribution':
    case 'result':
      return null;
    default:
      return assertNever(event);
  }
}

/**
 * Returns a `describeEvent` for one run, which also names the model that each validation line of `train` measures. The linear model is
 * measured with its word features and calibration. After an epoch the adapter is measured without them, so its scores can be lower even
 * though it is then kept.
 */
export function createEventDescriber(): (event: RunEvent) => string | null {
  let linearStage: { readonly words: boolean } | null = null;
  let followsStep = false;
  return (event) => {
    const isAfterEpoch = followsStep;
    followsStep = event.kind === 'step' && event.setting === 'train';
    if (event.kind === 'started') linearStage = event.plan.recipe.headFirst ?? null;
    if (linearStage === null || event.kind !== 'evaluation') return describeEvent(event);
    if (event.setting !== 'train' || event.split !== 'validation') return describeEvent(event);
    const model = isAfterEpoch
      ? `Adapter alone (${linearStage.words ? 'no word features, ' : ''}uncalibrated)`
      : `Linear model${linearStage.words ? ' with word features' : ''}`;
    return printable(`${model}, validation set: ${describeMetrics(event.metrics)}`);
  };
}

export function describeMetrics(metrics: Metrics): string {
  if (metrics.perplexity !== undefined) {
    const finding = findingOf({ test: metrics });
    const vain =
      finding.kind === 'unlearned' ? `, no better than before training (${formatPerplexity(finding.untrained)})` : '';
    const [written] = writtenFigures(metrics, 'en') ?? [];
    const overlap = written === undefined ? '' : `ROUGE-1 ${written.figure} (${written.detail}), `;
    return `${overlap}perplexity ${formatPerplexity(metrics.perplexity)}, loss ${formatScore(metrics.loss)}${vain}`;
  }
  const parts = [`loss ${formatScore(metrics.loss)}`];
  const only = onlyLabelOf(metrics);
  if (only !== null) parts.push(`predicts “${only}” for every row`);
  const cases = rareFinding(metrics);
  if (cases !== null) {
    const area = typeof metrics.auroc === 'number' ? [`AUROC ${formatScore(metrics.auroc)}`] : [];
    return [`for “${cases.label}”, ${sayCases(cases, 'en')}`, ...area, ...parts].join(', ');
  }
  if (metrics.macroF1 !== undefined) parts.unshift(`macro-F1 ${formatPercent(metrics.macroF1)}`);
  if (metrics.microF1 !== undefined) parts.unshift(`micro-F1 ${formatPercent(metrics.microF1)}`);
  const { accuracy, commonest, examples, form } = metrics;
  if (form !== undefined) parts.unshift(`whole forms ${formatPercent(form.right / examples)}`);
  if (accuracy === undefined) return parts.join(', ');
  const isFew = areTooFewForVerdict(examples);
  parts.unshift(`accuracy ${formatPercent(accuracy)}${isFew ? ` on ${plural(examples, 'row', 'rows')}` : ''}`);
  if (!isFew && isGuessing(metrics) && commonest !== undefined)
    parts.push(
      `${accuracy > commonest ? 'not clearly' : 'no'} better than always predicting the most common label (${formatPercent(commonest)})`,
    );
  return parts.join(', ');
}

function headOf(classifier: 'new' | 'published', labels: number): string {
  return classifier === 'new'
    ? `a new classifier for ${plural(labels, 'label', 'labels')}`
    : `the model’s pre-trained classifier for ${plural(labels, 'label', 'labels')}`;
}

function describeRecipe({ recipe, data, folds }: RunPlan): string {
  const { headFirst } = recipe;
  const maxEpochs = headFirst?.canExtend && tuningConstants.longTexts.maxEpochs;
  const standIn = data.validation > 0 ? 0 : Math.ceil(data.train / tuningConstants.selection.standInFolds);
  const { epochs } = withTuningPlan(recipe, recipe.task, data.train - standIn, { maxEpochs });
  const passes = plural(epochs, 'epoch', 'epochs');
  if (headFirst === null) return passes;
  const tuning = recipe.adapter === 'head' ? '' : `, then up to ${passes} of fine-tuning if it can help`;
  const head = `linear stage (${headFirst.words ? 'head and word features' : 'head'})${tuning}`;
  return folds === undefined ? head : `${head}; ${folds}-fold cross-validation`;
}

/** Says what decides between the linear model and a fine-tuned adapter, as `learnHeadFirst` does. */
function describeChoice({ recipe, data }: RunPlan, hasWords: boolean): readonly string[] {
  const kept = `if fine-tuning runs, its adapter${hasWords ? ', combined with the word features,' : ''} is kept`;
  const judge = data.validation > 0 ? 'the validation set' : 'a held-out eighth of the training rows';
  const isJudged = data.validation > 0 || data.train >= tuningConstants.selection.standInFolds;
  return [
    ...(recipe.keywords ? ['with few positives, the model is the corrected description, and is not fine-tuned'] : []),
    isJudged
      ? `${kept} unless ${judge} favours the linear model`
      : `${kept}, because there are too few rows to judge it`,
  ];
}

function hasSkewedRounds(plan: RunPlan): boolean {
  if (plan.federation === null || modeOf(plan) !== 'rounds' || !linearStageOf(plan.recipe)) return false;
  return !haveSimilarLabels(plan.federation.hospitals.map(({ labelCounts }) => labelCounts));
}

function describePlan(plan: RunPlan, isResumed: boolean): string {
  const lines = isResumed ? ['Resuming an earlier run.'] : [];
  const { recipe, adapter, data, federation, model } = plan;
  const rows = `Data     ${data.name} (${recipe.task}): ${plural(data.train, 'training example', 'training examples')}, ${formatCount(data.validation)} validation, ${formatCount(data.test)} test`;
  const fields = (recipe.form?.fields ?? []).map(
    (field, at) => `${at === 0 ? 'Fields  ' : '        '} ${renderMessage(fieldSentence(field))}`,
  );
  if (linearForm(recipe)) {
    const hospitals = federation
      ? `${plural(federation.hospitals.length, 'hospital', 'hospitals')}, partition ${federation.partition}, `
      : '';
    return [...lines, 'Model    linear extractor', rows, ...fields, `Plan     ${hospitals}seed ${recipe.seed}`]
      .map(printable)
      .join('\n');
  }
  lines.push(
    `Model    ${model.name} (${model.modelType}, ${model.weights}, ${formatCount(model.parameters)} parameters)`,
    `Adapter  ${adapterWithTargets(plan)}, ${formatCount(adapter.trainableParameters)} trainable parameters`,
    ...(recipe.sparse
      ? [`         these include base weights that SPF trains, with the ratio ${recipe.sparse.ratio}`]
      : []),
    ...(adapter.classifier === undefined ? [] : [`Head     ${headOf(adapter.classifier, recipe.labels.length)}`]),
    rows,
    ...fields,
  );
  if (data.truncated > 0)
    lines.push(
      `         ${plural(data.truncated, 'example is', 'examples are')} truncated to ${recipe.maxTokens} tokens`,
    );
  if (isReadWhole(recipe)) lines.push('         no text is truncated');
  if (plan.arithmetic)
    lines.push(`Compute  frozen layers in ${integerBits[plan.arithmetic]}-bit integers, the rest in float32`);
  if (plan.arithmetic === 'int8')
    lines.push(`         the model is calibrated and tested in ${plan.inferenceArithmetic ?? 'int8'}`);
  if (plan.shielding !== undefined)
    lines.push(
      `Shield   frozen layers run on an accelerator, on values hidden by one-time pads; pads are prepared by ${plan.shielding === 'book' ? 'this process' : 'a second accelerator, which must not collude with the first'}`,
    );
  const noise = plannedNoise(plan);
  if (plan.privacy && noise)
    lines.push(
      `Privacy  ${describePrivacy(plan.privacy, plan.adapter.from)}`,
      `         ${renderMessage(costSentence(...noise))}`,
      ...choiceSentences(noise[0], { ...adapter, describedLabels: recipe.describedLabels }).map(
        (said) => `         ${renderMessage(said)}`,
      ),
    );
  const { split, headFirst } = recipe;
  const { mode, rounds = 0, aggregation } = recipe.federation ?? {};
  if (split !== undefined)
    lines.push(`Split    ${describeSplit(split, 'en')}`, `         ${reportMessages.en.exchange.readable.states}`);
  if (federation)
    lines.push(
      `Plan     ${plural(federation.hospitals.length, 'hospital', 'hospitals')}, ${plural(rounds, 'round', 'rounds')}${mode === 'steps' ? ' of synchronous training' : ''}, partition ${federation.partition}, seed ${recipe.seed}`,
    );
  else lines.push(`Plan     ${describeRecipe(plan)}, seed ${recipe.seed}`);
  if (headFirst?.words && isForManyLabels(headFirst))
    lines.push(
      '         with this many labels, each gets weights only for its most informative words, also in the TF-IDF baseline',
    );
  if (hasSkewedRounds(plan)) lines.push(`         ${costOfRounds}`);
  if (!federation && headFirst !== null && recipe.adapter !== 'head')
    lines.push(...describeChoice(plan, headFirst.words).map((line) => `         ${line}`));
  if (aggregation && aggregationNames(aggregation) !== 'mean')
    lines.push(
      `         aggregation: ${renderMessage(aggregationClauses(aggregation, mode === 'steps' ? 'steps' : 'rounds'))}`,
    );
  return lines.map(printable).join('\n');
}
