// Builds the warnings that are shown before a run starts or early in it. None of them stops the run.

import type { Metrics } from '../../../common/schemas/results/run-events.ts';
import type { RunPlan } from '../../../common/schemas/results/run-plan.ts';
import { plannedNoise, sizeSentence } from '../../../common/schemas/dp/noise-costs.ts';
import { remarks } from '../../../common/i18n/en/findings.ts';
import { renderMessage, sentence } from '../../../common/i18n/sentence.ts';
import { findingOf, type Finding } from '../../../common/schemas/results/run-finding.ts';
import { type CodedNote, noteOf } from '../../../common/i18n/note-messages.ts';
import { minCasesForVerdict } from '../../../common/schemas/results/case-figures.ts';
import { sayCases } from '../../../common/i18n/case-messages.ts';
import { findingLabel, rareBelow } from '../../../common/schemas/results/decision.ts';
import { learningAdvice } from '../../../common/i18n/finding-messages.ts';
import { formatCount, formatPercent, formatPerplexity, plural } from '../../../reports/format.ts';
import { windowCount } from '../../../ml/training/batching/windows.ts';
import { Trainer } from '../../../ml/training/trainer.ts';
import { countLabels } from '../../../ml/training/collapse-detection.ts';
import { stepsOf, trainingHospitals } from './planned-steps.ts';
import { expectedWork, shapeOfPlan } from './expected-work.ts';
import { longRunMessage } from './long-run.ts';
import type { Computer } from '../compute/measure-pace.ts';
import { isActivelySampled } from '../../../common/schemas/datasets/dataset.ts';
import type { PreparedRun } from '../prepare/prepared-run.ts';
import {
  markedStatements,
  type CheckedResponse,
  type Unfinished,
} from '../../../common/schemas/results/generation-metrics.ts';
import { isGenerative } from '../../../common/schemas/tasks/index.ts';
import { linearForm } from '../../../common/options/reading.ts';
import { isLinearProbe } from '../../../ml/training/head-first/frozen-model.ts';
import type { WarningCode } from '../../../common/schemas/results/warning-code.ts';
import { roundsOf } from '../../../common/schemas/recipe.ts';

export type RunWarning = { readonly code: WarningCode; readonly message: string; readonly note?: CodedNote };

/** With fewer steps, a hospital's adapter has barely moved from its initial values. */
const fewSteps = 30;

export const earlierAdapterPrivacyWarning = remarks['earlier-adapter'];

/** Returns the warning that some texts were truncated. @param all The total number of texts. */
export const truncatedTextsMessage = (count: number, all: number, maxTokens: number): string =>
  renderMessage(sentence('remarks.text-truncated', { count, all, maxTokens }));

/** Returns the warning that a single input text was truncated at inference. */
export function truncatedQuestionMessage(maxTokens: number): string {
  return `The text was truncated to its first ${formatCount(maxTokens)} tokens, as in this model's training. The result ignores the rest.`;
}

export const longerResponsesAdvice = '--max-new-tokens raises the limit, as far as the model’s context length allows.';

/** Returns no warning if nothing is marked. The warning quotes no words, because standard error is often logged. */
export function unsupportedWarnings(checked: CheckedResponse | undefined): readonly string[] {
  const marked = (checked ? markedStatements(checked) : []).flatMap(({ marks }, at) =>
    marks.length === 0 ? [] : `statement ${at + 1} (${[...new Set(marks.map(({ kind }) => kind))].join(', ')})`,
  );
  const message = `The input does not support parts of the response: ${marked.join(', ')}. --json gives the words and their sources.`;
  return marked.length === 0 ? [] : [message];
}

export const unfinishedWarnings: Readonly<Record<Unfinished, string>> = {
  limit: `The response was cut off at the token limit. ${longerResponsesAdvice}`,
  loop: 'The response was stopped because it kept repeating itself.',
};

export const redraftedWarning =
  'This response replaces a first draft that looped or had unsupported words. Check it closely, because it may be wrong without a mark.';

/** @param positions The longest sequence that the model can read. */
function truncationWarning({ data, recipe }: RunPlan, positions: number): RunWarning {
  const [{ truncated, train, validation, test }, { maxTokens, truncation, task }] = [data, recipe];
  const all = train + validation + test;
  const isAtLimit = isGenerative(task) && maxTokens >= positions;
  const sentences = [
    truncatedTextsMessage(truncated, all, maxTokens),
    truncation === 'middle' &&
      'A prompt loses its middle. If the response depends on that part, the model learns to invent facts.',
    isAtLimit
      ? 'Shorten or remove these rows, or choose a model with a longer context.'
      : 'Increase --max-tokens to keep more of each text.',
  ];
  const note = {
    code: isAtLimit ? 'text-truncated-at-limit' : 'text-truncated',
    args: { count: truncated, all, maxTokens },
  };
  return { code: 'text-truncated', message: sentences.filter(Boolean).join(' '), note };
}

function stepsOfEach(plan: RunPlan): string {
  const { recipe } = plan;
  const steps = (trainingHospitals(plan) ?? []).map(({ examples }) =>
    Math.round(roundsOf(recipe) * recipe.epochs * Trainer.stepsPerEpoch(examples, recipe.batch)),
  );
  const [least, most] = [Math.min(...steps), Math.max(...steps)];
  return least === most
    ? `Each hospital takes ${plural(most, 'step', 'steps')}`
    : `Hospitals take ${formatCount(least)} to ${plural(most, 'step', 'steps')} each`;
}

/**
 * Checks whether the test set has too few positives of a rare binary label to draw conclusions. If so, it returns their number in the test
 * set and in all rows, and otherwise null.
 */
export function fewCasesIn(
  { train, validation, test }: PreparedRun['texts'],
  labels: readonly string[],
): { readonly count: number; readonly all: number; readonly label: string } | null {
  if (labels.length !== 2 || train[0]?.target.kind !== 'class') return null;
  const rows = [...train, ...validation, ...test];
  const counts = countLabels(rows, 2);
  const place = findingLabel(labels, counts);
  const [all = 0, count = 0, label = ''] = [counts[place], countLabels(test, 2)[place], labels[place]];
  return count >= minCasesForVerdict || all >= rareBelow * rows.length ? null : { count, all, label };
}

export function fewCasesWarnings({
  texts,
  labels,
  plan,
  registered = null,
}: Pick<PreparedRun, 'texts' | 'labels' | 'plan'> & Partial<Pick<PreparedRun, 'registered'>>): readonly RunWarning[] {
  const args = plan.folds === undefined ? fewCasesIn(texts, labels) : null;
  if (args === null) return [];
  // Cross-validation is not suggested if active learning chose the training rows, because they are not a random sample.
  const hasFolds = registered === null || !isActivelySampled(registered.card);
  const note = { code: hasFolds ? 'cases-few' : 'cases-few-labelled', args } as const;
  const how = `Use cloister train --folds 5${plan.privacy === undefined ? '' : ', without --epsilon'}.`;
  return [{ code: 'cases-few', message: noteOf(note.code, args, hasFolds ? how : '').message, note }];
}

export async function longRunWarnings(
  { plan, definition, texts, computing }: Pick<PreparedRun, 'plan' | 'definition' | 'texts' | 'computing'>,
  options: Computer & { readonly local?: boolean },
): Promise<readonly RunWarning[]> {
  if (linearForm(plan.recipe)) return [];
  const windows = windowCount(texts.train) / texts.train.length;
  const shape = { ...shapeOfPlan(plan, options.local ?? false), windows };
  const isReadOnce = isLinearProbe(definition) && (shape.isHeadFirst || plan.privacy !== undefined);
  const work = Object.values(expectedWork(isReadOnce ? { ...shape, trainedShare: 0 } : shape));
  const passes = work.reduce((sum, { most }) => sum + most, 0) / plan.data.train;
  const message = await longRunMessage(definition, texts.train, passes, { ...options, ...computing });
  return message === null ? [] : [{ code: 'long-run', message }];
}

export function warningsOf({
  plan,
  registered,
  dataNotes,
  definition,
}: Pick<PreparedRun, 'plan' | 'registered' | 'dataNotes' | 'definition'>): readonly RunWarning[] {
  const warnings: RunWarning[] = dataNotes.map(({ message, code, args }) => ({
    code: 'data-note',
    message,
    note: { code, args },
  }));
  if (plan.adapter.from !== undefined && plan.privacy !== undefined)
    warnings.push({ code: 'earlier-adapter', message: earlierAdapterPrivacyWarning });
  if (plan.data.truncated > 0)
    warnings.push(truncationWarning(plan, definition.config.maxPositions - definition.virtualTokens));
  // This advice is omitted under differential privacy, where more or smaller steps cost privacy, and if the user has limited the rows.
  if (
    plan.privacy === undefined &&
    !dataNotes.some(({ code }) => code === 'rows-drawn') &&
    !linearForm(plan.recipe) &&
    trainingHospitals(plan) !== null &&
    Math.round(stepsOf(plan)) < fewSteps
  )
    warnings.push({
      code: 'steps-few',
      message: `${stepsOfEach(plan)} across all rounds, which may be too few to learn the task. More rounds or smaller batches help. Use --rounds or --batch.`,
    });
  const noise = plannedNoise(plan);
  const tooFew = noise && sizeSentence(...noise);
  if (tooFew) warnings.push({ code: 'people-few', message: renderMessage(tooFew) });
  if (registered?.permission.endsSoon === true) {
    const day = new Date(registered.permission.untilMs - 1).toLocaleDateString('en-GB', { dateStyle: 'medium' });
    warnings.push({
      code: 'permission-ends',
      message: `The permission to use ${registered.name} ends on ${day}. Runs that use the dataset will stop then.`,
    });
  }
  return warnings;
}

/** Returns a warning if the first evaluation after training began is no better than guessing, and null otherwise. */
export function earlyWarning(heldOut: Metrics): RunWarning | null {
  const found = findingOf({ test: heldOut });
  const measured = whatItShows(found);
  if (measured === null) return null;
  return {
    code: 'learns-nothing-yet',
    message: `The model shows no clear sign of learning yet: ${measured}. It may still improve. ${learningAdvice('en', found)}`,
  };
}

/** Describes the poor result. Returns null if the model has learned something, or if it is too early to tell. */
function whatItShows(found: Finding): string | null {
  if (found.kind === 'unlearned')
    return `its perplexity on held-out data is ${formatPerplexity(found.perplexity)}, compared with ${formatPerplexity(found.untrained)} before training`;
  if (found.kind !== 'guessing' || found.ranked !== null) return null;
  const { measured, commonest, cases, labelled } = found;
  if (labelled !== undefined) return `its micro-F1 on held-out data is ${formatPercent(measured.share)}`;
  if (cases !== undefined) return `on held-out data, ${sayCases(cases, 'en')}`;
  return `its accuracy on ${formatCount(measured.examples)} held-out rows is ${formatPercent(measured.share)}, compared with ${formatPercent(commonest)} for always predicting the most common label`;
}

export const remaskedWarning: RunWarning = { code: 'masked-anew', message: remarks['masked-anew'] };

/** Returns the warnings for a run that continues with another recipe than it began with. */
export function retiredRecipeWarnings(prepared: Parameters<typeof warningsOf>[0]): readonly RunWarning[] {
  const code = prepared.plan.privacy ? 'recipe-retired-private' : 'recipe-retired';
  return [
    { code, message: renderMessage(sentence(`remarks.${code}`)) },
    ...warningsOf(prepared).filter(({ note }) => note?.code === 'earlier-reading'),
  ];
}
