// Shows the top of the report: what was run, whether it was simulated, the gain from federated training, and the key figures.

import { adapterName } from '../adapter-name.ts';
import { largeFigures, sayScore } from '../../common/i18n/case-messages.ts';
import { intervalOf } from '../../common/schemas/results/confidence-intervals.ts';
import { resultNumbers } from '../../common/i18n/finding-messages.ts';
import { findMain, type Finding } from './findings.ts';
import { formatMoment } from '../format.ts';
import type { Block, Headline, KeyFigure } from '../render/blocks.ts';
import { bytesOf, mainTest, measureIn, scoreOf, sentIn, type RunView } from './run-view.ts';
import { isGenerative, specOf } from '../../common/schemas/tasks/index.ts';
import { formMessages } from '../../common/i18n/form-messages.ts';
import { linearForm } from '../../common/options/reading.ts';
import { roundsOf } from '../../common/schemas/recipe.ts';

/** Shows the title, a summary of the run and, for a simulation, its tag. */
export function titleBlock(view: RunView): Block {
  const { plan, say, language } = view;
  const { title } = say;
  const isSimulated = plan.command === 'simulate';
  const tags = [
    ...(isSimulated ? [{ tone: 'simulated', text: title.simulatedMark } as const] : []),
    ...(view.result === null ? [{ tone: 'caution', text: title.notFinished } as const] : []),
  ];
  const federation = plan.federation;
  const facts = [
    linearForm(plan.recipe)
      ? formMessages[language].extractor
      : title.adapterOn({ adapter: adapterName(plan.recipe, view.language), model: plan.model.name }),
    federation &&
      `${title.hospitals({ count: federation.hospitals.length })}, ${title.rounds({ count: roundsOf(plan.recipe) })}`,
    title.seed({ seed: String(plan.recipe.seed) }),
    title.started({ at: formatMoment(view.startedAt, language) }),
  ].filter((fact) => fact !== null);
  const kicker = `${isSimulated ? title.simulation : title.training} › ${specOf(plan.recipe.task).words[language].name}`;
  return { kind: 'title', kicker, text: plan.data.name, tags, facts: facts.join(' · ') };
}

export function simulatedBanner({ plan, say }: RunView): Block | null {
  if (plan.command !== 'simulate') return null;
  return { kind: 'notice', text: say.title.banner, detail: say.title.bannerText, isHatched: true };
}

const tones: Readonly<Record<Finding['verdict'], Headline['tone']>> = {
  gain: 'good',
  few: 'neutral',
  noGain: 'neutral',
  measured: 'neutral',
  guessing: 'caution',
  worse: 'caution',
  unfinished: 'caution',
};

export function headline(view: RunView): Block {
  const { verdict, figure, figureLabel, sentence, detail, more = [] } = findMain(view);
  return { kind: 'headline', tone: tones[verdict], figure, figureLabel, sentence, details: [detail, ...more] };
}

function scoreFigures(view: RunView): readonly KeyFigure[] {
  const main = mainTest(view);
  if (main === null) return [];
  const { metrics } = main;
  const { numbers, language } = view;
  const say = view.say.figures;
  const figures: KeyFigure[] = [];
  const rows = say.testRows({ count: metrics.examples });
  const large = largeFigures(metrics, language);
  if (large !== null)
    return large.map(({ label, figure, unit, detail }) => ({
      name: label,
      value: unit === undefined ? figure : `${figure} ${unit}`,
      note: detail,
    }));
  if (isGenerative(view.plan.recipe.task)) {
    if (metrics.perplexity !== undefined)
      figures.push({ name: say.perplexity, value: numbers.perplexity(metrics.perplexity), note: rows });
  } else if (metrics.accuracy !== undefined)
    figures.push({
      name: view.hospitals.length > 0 ? say.accuracyTogether : say.accuracy,
      value: numbers.percent(metrics.accuracy),
      note: `${resultNumbers(language).interval(intervalOf({ ...metrics, share: metrics.accuracy }))} · ${rows}`,
    });
  if (metrics.macroF1 !== undefined)
    figures.push({ name: say.macroF1, value: numbers.percent(metrics.macroF1), note: say.macroF1Note });
  return figures;
}

function pooledFigure(view: RunView): KeyFigure | null {
  const main = mainTest(view);
  const centralised = view.result?.centralised;
  if (main === null || centralised === undefined) return null;
  const pooled = scoreOf(view, centralised);
  const together = scoreOf(view, main.metrics);
  if (pooled === null || together === null) return null;
  const { numbers } = view;
  const say = view.say.figures;
  const isGeneration = isGenerative(view.plan.recipe.task);
  const measure = measureIn(view);
  const size = numbers.number(Math.abs(pooled - together) * 100, 1);
  const points = say.points({ size, count: size === numbers.number(1, 1) ? 1 : 0 });
  return {
    name: say.pooled,
    value: isGeneration
      ? numbers.perplexity(pooled)
      : measure === 'accuracy'
        ? numbers.percent(pooled)
        : sayScore(measure, pooled, view.language),
    note: isGeneration
      ? say.together({ value: numbers.perplexity(together) })
      : say[pooled < together ? 'below' : 'above']({ points }),
  };
}

export function keyFigures(view: RunView): Block | null {
  const { numbers } = view;
  const say = view.say.figures;
  const figures: KeyFigure[] = [...scoreFigures(view)];
  const pooled = pooledFigure(view);
  if (pooled !== null) figures.push(pooled);
  const main = mainTest(view);
  if (pooled === null && main !== null)
    figures.push({ name: say.loss, value: numbers.number(main.metrics.loss, 3), note: say.lossNote });
  if (view.contributions.length > 0) {
    const what = sentIn(view);
    const gradients = view.steps.filter(({ setting }) => setting === 'federated').length;
    const count = what === 'gradients' ? gradients : view.contributions.length;
    const note = what === 'states' ? say.sentAs.states : say.sentAs[what]({ count });
    figures.push({ name: say.sent, value: numbers.bytes(bytesOf(view.exchanged).up), note });
  }
  if (view.result !== null)
    figures.push({
      name: say.time,
      value: numbers.preciseDuration(view.result.seconds * 1000),
      note: say.memory({ size: view.result.peakMemoryBytes }),
    });
  return figures.length === 0 ? null : { kind: 'keyFigures', label: say.label, figures };
}
