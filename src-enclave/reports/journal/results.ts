// Writes the results section: the flow of documents, each evaluation's tables and plots, and the results by hospital. Every table accounts
// for all rows, and whatever is withheld or unknown is named as such.

import { sumBy, sumOf } from '../../common/base/sums.ts';
import { minRowsPerCalibrationBin } from '../../federation/counts/score-histogram.ts';
import { intervalOf } from '../../common/schemas/results/confidence-intervals.ts';
import { calibrationBinCount, maxCurvePoints } from '../../common/schemas/results/exact-curves.ts';
import { suppressSmall } from '../../common/schemas/results/small-counts.ts';
import { minShownCount } from '../../common/schemas/study/count-terms.ts';
import type { Figures } from '../../common/schemas/study/counts.ts';
import { isGenerative } from '../../common/schemas/tasks/index.ts';
import { compareWithLocalOnly } from '../../common/schemas/results/run-finding.ts';
import { caseMessages } from '../../common/i18n/case-messages.ts';
import { drawCurves } from './curve-plots.ts';
import { curvesOf, type Curves } from './curves.ts';
import { nameOf, paragraph, type Block, type Exhibits, type Table } from './exhibits.ts';
import type { Evaluation, ModelName, PaperFacts, StudyFacts } from './facts.ts';
import { drawFlow } from './flow-diagram.ts';
import { localFlow, studyFlow } from './flows.ts';
import { drawForest, type ForestRow } from './forest-plot.ts';
import { estimateOf, mainMeasures, measureNames, measureText } from './measures.ts';
import { paragraphOf, type Wording } from './wording.ts';
import { formMessages, fieldTable } from '../../common/i18n/form-messages.ts';
import { sayKept } from '../../common/i18n/kept-messages.ts';
import { sayAurocError, sayFeasibilityCount, sayRounding } from '../../common/i18n/count-messages.ts';
import { sayPublishedLeakage } from '../../common/i18n/leakage-messages.ts';
import { sayAurocGap, sayLead, sayOmissions, subgroupTable } from '../../common/i18n/unit-messages.ts';

export type Writing = { readonly facts: PaperFacts; readonly wording: Wording; readonly exhibits: Exhibits };

function feasibilityTable({ feasibility, groupsScores }: StudyFacts, { facts, wording, exhibits }: Writing): Table[] {
  if (feasibility === null) return [];
  const { say, language } = wording;
  const { training, test } = feasibility;
  const shown = (value: number | null = null): string => sayFeasibilityCount(feasibility, value, language);
  const rows = [
    ...facts.labels.map((label, at) => [label, shown(training.byLabel[at]), shown(test.byLabel[at])]),
    [say.columns.all, shown(training.rows), shown(test.rows)],
  ];
  const head = [say.columns.label, say.flow.development, say.flow.tests];
  const tested = facts.evaluations.filter(({ kind }) => kind === 'results');
  const evaluated = sumBy(tested, ({ model }) => model.examples);
  const note = paragraphOf(
    sayRounding(feasibility, groupsScores, language),
    feasibility.isRounded && tested.length > 0 && say.notes.exactResults,
    !feasibility.isRounded && tested.length > 0 && evaluated !== test.rows && say.notes.otherTestRows({ evaluated }),
  );
  return [exhibits.table(say.captions.counts, head, rows, note)];
}

export function flowBlocks(writing: Writing): Block[] {
  const { facts, wording, exhibits } = writing;
  const { study, local } = facts;
  const { captions, results } = wording.say;
  const ofStudy = study && exhibits.figure('flow', captions.studyFlow, drawFlow(studyFlow(study, facts, wording)));
  const ofLocal =
    local &&
    exhibits.figure('flow', study ? captions.ownFlow : captions.flow, drawFlow(localFlow(local, facts, wording)));
  const shown = [ofStudy ?? [], study ? feasibilityTable(study, writing) : [], ofLocal ?? []].flat();
  return [paragraph(results.flow({ exhibits: wording.list(shown.map(nameOf)) })), ...shown];
}

function performanceTable({ kind, model, others, hospitals }: Evaluation, where: string, writing: Writing): Table {
  const { facts, wording, exhibits } = writing;
  const { say } = wording;
  const columns = [{ name: 'model' as const, figures: model }, ...others];
  const rows = measureNames
    .filter((measure) => columns.some(({ figures }) => estimateOf(measure, figures) !== null))
    .map((measure) => [
      say.measures[measure],
      ...columns.map(({ figures }) => measureText(measure, figures, wording) ?? '–'),
    ]);
  const heading = (name: ModelName): string =>
    name === 'baseline' && facts.reading.form
      ? formMessages[wording.language].linearHead
      : name === 'baseline' && isGenerative(facts.task)
        ? say.models.untrained
        : say.models[name];
  const isSent = kind === 'results' || kind === 'validation';
  const note = paragraphOf(
    ...sayKept(facts.training?.fineTuning, wording.language, facts.training?.keptRound),
    !isGenerative(facts.task) && say.notes.intervals,
    model.finding && say.notes.binary({ label: model.finding.label }),
    rows.some((row) => row.includes('–')) && say.notes.missing,
    sayAurocError(model, wording.language),
    isSent &&
      hospitals.length === 1 &&
      facts.study?.groupsScores &&
      facts.labels.length > 0 &&
      say.notes.rareLabels({ smallest: minShownCount }),
  );
  const head = [say.columns.measure, ...columns.map(({ name }) => heading(name))];
  return exhibits.table(say.captions.performance({ where }), head, rows, note);
}

function labelTable(figures: Figures, suppressed: readonly string[], where: string, writing: Writing): Table[] {
  const { facts, wording, exhibits } = writing;
  const { say, count, percent } = wording;
  const [{ byLabel = [], finding }, byField] = [figures, fieldTable(figures, wording.language)];
  const tableOf = (head: string[], rows: string[][], note: string | false): Table[] => {
    const hidden = suppressed.map((label) => [label, ...head.slice(1).map(() => '*')]);
    const notes = paragraphOf(note, hidden.length > 0 && say.notes.smallLabels({ smallest: minShownCount }));
    return [exhibits.table(say.captions.labels({ where }), head, [...rows, ...hidden], notes)];
  };
  if (byField !== null) return tableOf(byField.heads, byField.rows, byField.help);
  if (finding !== undefined || byLabel.length + suppressed.length === 0) return [];
  const { measures } = say;
  const rows = byLabel.map(({ label, cases, found, falseAlarms, f1 }) => [
    label,
    ...[cases, found, falseAlarms].map((value) => count(value)),
    percent(f1),
  ]);
  const head = [say.columns.label, measures.positives, measures.found, measures.falseAlarms, measures.f1];
  const missing = facts.labels.length - rows.length - suppressed.length;
  return tableOf(head, rows, missing > 0 && say.notes.labelsLeft({ labels: String(missing) }));
}

function subgroupTables(figures: Figures, where: string, { wording, exhibits }: Writing): Table[] {
  const table = subgroupTable(figures, wording.language);
  return table ? [exhibits.table(wording.say.captions.subgroups({ where }), table.heads, table.rows, table.help)] : [];
}

/** Leaves out calibration bins until neither a bin nor the rest of the rows is small. */
function withoutSmallBins(curves: Curves, examples: number): Curves {
  const sizes = curves.calibration.map(({ rows }) => rows);
  const shown = suppressSmall([...sizes, examples - sumOf(sizes)]);
  return { ...curves, calibration: curves.calibration.filter((_, at) => shown[at] !== null) };
}

function calibrationTable(
  { examples, designEffect }: Figures,
  curves: Curves,
  where: string,
  writing: Writing,
): Table[] {
  if (curves.source === 'sampled') return [];
  const { say, count, percent, share } = writing.wording;
  const { columns } = say;
  const edge = (bin: number): number => bin / calibrationBinCount;
  const smallest = curves.source === 'binned' ? minRowsPerCalibrationBin : minShownCount;
  const withheld = examples - sumBy(curves.calibration, ({ rows }) => rows);
  const rows = [
    ...curves.calibration.map(({ bin, rows: size, predicted, observed }) => [
      `${count(100 * edge(bin))}–${percent(edge(bin + 1), 0)}`,
      count(size),
      percent(predicted),
      share(observed, intervalOf({ share: observed, examples: size })),
    ]),
    ...(withheld > 0 ? [[columns.otherBins, count(withheld), '–', '–']] : []),
    [columns.all, count(examples), '', ''],
  ];
  const note = paragraphOf(
    withheld > 0 ? say.notes.withheldBins({ rows: withheld, smallest }) : say.notes.emptyBins,
    designEffect !== undefined && say.notes.binsByDocument,
    curves.source === 'binned' && writing.facts.study?.groupsScores && say.captions.grouped,
  );
  const head = [columns.bin, say.measures.documents, columns.predicted, columns.observed];
  return [writing.exhibits.table(say.captions.calibration({ where }), head, rows, note)];
}

function evaluationBlocks(evaluation: Evaluation, writing: Writing): Block[] {
  const { facts, wording, exhibits } = writing;
  const { say, list } = wording;
  const { kind, hospitals, model, suppressed = [] } = evaluation;
  const from = hospitals.length === 1 ? list(hospitals) : say.results.hospitals({ count: hospitals.length });
  const evaluated = say.results.evaluated[kind]({ rows: model.examples, from });
  if (suppressed === 'all')
    return [paragraph(paragraphOf(evaluated, say.notes.smallTotal({ smallest: minShownCount })))];
  const set = kind === 'test' || kind === 'own' ? say.where[kind] : say.where[kind]({ from });
  const where = model.folds === undefined ? set : say.where.folds({ folds: model.folds });
  const tables = [
    performanceTable(evaluation, where, writing),
    ...labelTable(model, suppressed, where, writing),
    ...subgroupTables(model, where, writing),
  ];
  const summary = [...mainMeasures(model), ...(model.withinHospitals ? ['within' as const] : [])].map(
    (name) => `${say.measures[name]}: ${measureText(name, model, wording)}`,
  );
  const exact = curvesOf(model);
  const curves = exact && withoutSmallBins(exact, model.examples);
  const { finding } = model;
  const alone = evaluation.others.find(({ name }) => name === 'meanAlone');
  const comparison = compareWithLocalOnly(model, alone?.figures);
  const weighted = comparison?.isOnOwnLabels && comparison;
  const lead = paragraphOf(
    evaluated,
    finding && say.results.found(finding),
    `${summary.join('; ')} (${tables.map(nameOf).join(', ')}).`,
    ...sayPublishedLeakage(model, wording.language),
    sayAurocGap(model, wording.language),
    ...evaluation.others.map(
      ({ name, figures }) => name !== 'tuned' && sayLead(say.models[name], figures, wording.language),
    ),
    weighted &&
      say.results.weighted({
        measure: caseMessages[wording.language].measures[weighted.measure ?? 'accuracy'],
        alone: wording.percent(weighted.alone.share),
        together: wording.percent(weighted.together.share),
      }),
    ...sayOmissions(model, wording.language),
  );
  if (model.withheld?.includes('calibration')) return [paragraph(lead), ...tables];
  if (curves === null || finding === undefined)
    return [
      paragraph(paragraphOf(lead, facts.labels.length === 2 && finding ? say.results.noCurves : say.results.notBinary)),
      ...tables,
    ];
  const shown = sumBy(curves.calibration, ({ rows }) => rows);
  const caption = paragraphOf(
    say.captions.curves({ where, label: finding.label }),
    curves.source === 'thinned' && say.captions.thinned({ points: maxCurvePoints }),
    curves.source === 'binned' && say.captions.binned,
    curves.source === 'binned' && facts.study?.groupsScores && say.captions.grouped,
    curves.source === 'sampled' ? say.captions.sampled : say.captions.bins({ shown, all: model.examples }),
  );
  const figure = exhibits.figure('curves', caption, drawCurves(evaluation, finding, curves, wording));
  const calibration = calibrationTable(model, curves, where, writing);
  const plots = say.results.plots({ exhibits: list([figure, ...calibration].map(nameOf)) });
  return [paragraph(paragraphOf(lead, plots)), ...tables, figure, ...calibration];
}

export function performanceBlocks(writing: Writing): Block[] {
  const { study, evaluations } = writing.facts;
  const { results } = writing.wording.say;
  const isMissing = (kind: Evaluation['kind'], hospitals: readonly string[]): boolean =>
    hospitals.length > 0 && !evaluations.some((one) => one.kind === kind);
  const missing =
    study &&
    (study.results === null
      ? results.notAllowed
      : paragraphOf(
          isMissing('results', study.trainers) && results.noResults,
          isMissing('validation', study.validators) && results.noValidation,
        ));
  return [...(missing ? [paragraph(missing)] : []), ...evaluations.flatMap((one) => evaluationBlocks(one, writing))];
}

export function hospitalBlocks({ facts: { study }, wording, exhibits }: Writing): Block[] {
  const { say } = wording;
  if (study === null) return [paragraph(say.results.oneSite)];
  const named = study.counts.filter(({ topic }) => topic !== 'feasibility');
  const rows = named.flatMap(({ topic, pooled, byHospital }): ForestRow[] => [
    ...byHospital.map(({ hospital, pooled: own }) => ({
      name: topic === 'validation' ? say.columns.external({ hospital }) : hospital,
      isPooled: false,
      figures: own.model,
    })),
    ...(pooled
      ? [
          {
            name: say.columns.pooled[topic === 'validation' ? topic : 'results'],
            isPooled: true,
            figures: pooled.model,
          },
        ]
      : []),
  ]);
  const why =
    study.invited === null
      ? say.results.officeOnly
      : study.results === 'by-hospital'
        ? say.results.nobodyNamed
        : say.results.pooledOnly;
  const [first] = rows;
  const suppression = study.hasSuppressedHospitals === true && say.notes.smallHospitals({ smallest: minShownCount });
  if (first === undefined || rows.length < 2 || rows.every(({ isPooled }) => isPooled))
    return [paragraph(suppression || (rows.length === 1 && first?.isPooled === false ? say.results.oneSite : why))];
  const unnamed = sumBy(
    named,
    ({ hospitals, byHospital }) => hospitals.filter((name) => !byHospital.some((one) => one.hospital === name)).length,
  );
  const measures = measureNames.filter((name) => rows.some(({ figures }) => mainMeasures(figures).includes(name)));
  const columns = ['documents' as const, ...(first.figures.finding ? ['positives' as const] : []), ...measures];
  const cells = rows.map(({ name, figures }) => [
    name,
    ...columns.map((one) => measureText(one, figures, wording) ?? '–'),
  ]);
  const note = paragraphOf(
    first.figures.finding && say.notes.binary({ label: first.figures.finding.label }),
    unnamed > 0 && say.notes.unnamed({ hospitals: unnamed }),
    suppression,
    cells.some((row) => row.includes('–')) && say.notes.missing,
  );
  const head = [say.columns.hospital, ...columns.map((one) => say.measures[one])];
  const table = exhibits.table(say.captions.hospitals, head, cells, note);
  const plotted = measures.filter((name) => rows.some(({ figures }) => estimateOf(name, figures)?.range));
  if (plotted.length === 0)
    return [
      paragraph(paragraphOf(say.results.byHospital({ exhibits: nameOf(table) }), say.results.noIntervals)),
      table,
    ];
  const figure = exhibits.figure(
    'forest-plot',
    paragraphOf(say.captions.forest, note),
    drawForest(rows, plotted, wording),
  );
  return [paragraph(say.results.byHospital({ exhibits: wording.list([table, figure].map(nameOf)) })), table, figure];
}
