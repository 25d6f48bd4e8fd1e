// Removes small counts from the facts of a report before any text, table or figure is made from them.

import {
  hasSmallRest,
  hasSmallTotal,
  suppressedLabels,
  withoutSmallGroups,
} from '../../common/schemas/results/small-counts.ts';
import type { CountView, Figures } from '../../common/schemas/study/counts.ts';
import type { Evaluation, PaperFacts } from './facts.ts';

/** The macro-F1 is removed too, because the suppressed labels' F1 would follow from it. */
function without(labels: ReadonlySet<string>, figures: Figures): Figures {
  if (labels.size === 0) return figures;
  const { byLabel, form, macroF1: _macroF1, ...rest } = figures;
  const fields = form?.fields.filter(({ name }) => !labels.has(name)) ?? [];
  return {
    ...rest,
    ...(byLabel && { byLabel: byLabel.filter(({ label }) => !labels.has(label)) }),
    ...(form && {
      form: { ...form, fields, suppressedFields: (form.suppressedFields ?? 0) + form.fields.length - fields.length },
    }),
  };
}

function ofEvaluation(evaluation: Evaluation, pooled: Figures | undefined): Evaluation {
  const { model, others } = evaluation;
  if (hasSmallTotal(model) || (pooled && hasSmallRest(pooled, [model])))
    return { ...evaluation, model: { examples: model.examples, folds: model.folds }, others: [], suppressed: 'all' };
  const labels = suppressedLabels(model, pooled);
  return {
    ...evaluation,
    model: withoutSmallGroups(without(labels, model)),
    // A local-only model is tested without leaked rows, whose small count would follow from the difference.
    others: others
      .filter(
        ({ name, figures }) =>
          name !== 'alone' || figures.examples === model.examples || !hasSmallRest(model, [figures]),
      )
      .map(({ name, figures }) => ({ name, figures: without(labels, figures) })),
    suppressed: [...labels].toSorted(),
  };
}

/** Leaves out hospitals with a small count, and then the smallest others until none follows from the pooled result. */
function ofCount({ pooled, byHospital, ...count }: CountView): CountView {
  const total = pooled && !hasSmallTotal(pooled.model) ? pooled.model : undefined;
  const named = new Set(byHospital.filter((one) => !hasSmallTotal(one.pooled.model)));
  const parts = [...named]
    .filter(({ hospital }) => count.hospitals.includes(hospital))
    .toSorted((a, b) => a.pooled.model.examples - b.pooled.model.examples);
  for (const [at, part] of parts.entries()) {
    const shown = parts.slice(at).map((one) => one.pooled.model);
    if (total === undefined || !hasSmallRest(total, shown)) break;
    named.delete(part);
  }
  const safe = (model: Figures) => ({ model: without(suppressedLabels(model), model) });
  return {
    ...count,
    ...(total && { pooled: safe(total) }),
    byHospital: [...named].map((one) => ({ ...one, pooled: safe(one.pooled.model) })),
  };
}

export function publishable(facts: PaperFacts): PaperFacts {
  const { evaluations, study, local } = facts;
  // A hospital without training rows only validates.
  const pooled = study?.counts.find(({ topic }) => topic === (local?.train === 0 ? 'validation' : 'results'))?.pooled;
  const counts = study?.counts.map(ofCount) ?? [];
  const hasSuppressedHospitals = counts.some(
    ({ byHospital }, at) => byHospital.length !== study?.counts[at]?.byHospital.length,
  );
  return {
    ...facts,
    evaluations: evaluations.map((one) => ofEvaluation(one, one.kind === 'own' ? pooled?.model : undefined)),
    study: study && { ...study, counts, hasSuppressedHospitals },
  };
}
