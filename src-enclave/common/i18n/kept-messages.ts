// Says which model a training kept, and compares it with the simpler models. The terminal, the app, model cards and reports all use it.

import { keptModelOf, type FineTuning } from '../schemas/results/kept-model.ts';
import { rareFinding } from '../schemas/results/case-figures.ts';
import type { Figures } from '../schemas/study/counts.ts';
import { sayAuroc } from './case-messages.ts';
import type { LabelTable } from './label-messages.ts';
import { formatIn } from './number-format.ts';
import type { ResultLanguage } from './result-numbers.ts';
import { messagesOf } from './sentence.ts';

const keptWords = messagesOf('kept');
const countWords = messagesOf('counts');

/** Returns the sentences on the outcome of fine-tuning and on the kept round, as far as they are known. */
export function sayKept(
  fineTuning: FineTuning | undefined,
  language: ResultLanguage,
  round?: number,
): readonly string[] {
  const say = keptWords[language];
  return [
    ...(fineTuning === undefined || (fineTuning === 'kept' && round !== undefined) ? [] : [say.outcomes[fineTuning]]),
    ...(round === undefined ? [] : [say.round({ round })]),
  ];
}

/** In cross-validation each fold makes its own choice, so the pooled figures may come from both kinds of model. */
const isMixed = ({ folds, fineTuning }: Figures): boolean => folds !== undefined && fineTuning !== 'head-only';

/** Names the model that the figures belong to. Returns null if they do not record it. */
function keptName(figures: Figures, language: ResultLanguage): string | null {
  const say = keptWords[language];
  if (figures.fineTuning === undefined) return null;
  return isMixed(figures) ? say.eachFold : say.marked({ model: say.models[keptModelOf(figures.fineTuning)] });
}

/** Names the model that a run tested. Returns null if the result does not record it. */
function scoredModelName(figures: Figures, language: ResultLanguage): string | null {
  const say = keptWords[language];
  if (figures.fineTuning === undefined) return figures.form && !figures.form.baseline ? say.extractor : null;
  return isMixed(figures) ? say.eachFold : say.models[keptModelOf(figures.fineTuning)];
}

export function sayScored(figures: Figures | null, language: ResultLanguage): readonly string[] {
  const model = figures && scoredModelName(figures, language);
  return model === null ? [] : [keptWords[language].scored({ model })];
}

/** Returns the linear stage's figures, unless they are the model's own. */
export const otherLinearStage = (figures: Figures): Figures['linearStage'] =>
  figures.keptModel === 'linear-stage' && !isMixed(figures) ? undefined : figures.linearStage;

/** Returns the baselines, the linear stage and the fine-tuned model side by side. Null without a linear stage or a keyword search. */
export function modelsTable(figures: Figures | null | undefined, language: ResultLanguage): LabelTable | null {
  if (!figures || (figures.linearStage ?? figures.keywordSearch) === undefined) return null;
  const [say, { columns: heads, contenders }] = [keptWords[language], countWords[language]];
  const { count, percent } = formatIn(language);
  const share = (value: number | undefined): string | null => (value === undefined ? null : percent(value));
  const isRare = rareFinding(figures) !== null;
  const all: readonly (readonly [string, (model: Partial<Figures>) => string | null])[] = [
    [heads.accuracy, ({ accuracy }) => (isRare ? null : share(accuracy))],
    [heads.sensitivity, ({ finding }) => share(finding?.sensitivity?.value)],
    [say.falsePositives, ({ finding }) => (finding ? count(finding.falseAlarms) : null)],
    [heads.microF1, ({ microF1 }) => share(microF1)],
    isRare ? ['F1', ({ finding }) => share(finding?.f1)] : [heads.macroF1, ({ macroF1 }) => share(macroF1)],
    [heads.auroc, (model) => sayAuroc(model, language)],
  ];
  const columns = all.filter(([, cell]) => cell(figures) !== null);
  const models = [
    [say.keywordSearch, figures.keywordSearch],
    [contenders.baseline, figures.baseline],
    [say.models['linear-stage'], otherLinearStage(figures)],
    [keptName(figures, language) ?? say.thisModel, figures],
    [figures.folds === undefined ? say.discarded : say.discardedWithoutFolds, figures.discardedAdapter],
  ] as const;
  return {
    title: say.title,
    help: say.help,
    heads: [heads.what, ...columns.map(([head]) => head)],
    rows: models.flatMap(([name, model]) => (model ? [[name, ...columns.map(([, cell]) => cell(model) ?? '–')]] : [])),
  };
}
