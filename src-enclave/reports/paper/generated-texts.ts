// Generates the texts with which the authors' fields start: the outcome definition from what the user typed, and the methods from the recipe.

import { isReadWhole } from '../../common/options/reading.ts';
import type { PaperField } from '../../common/schemas/results/paper.ts';
import { minShownCount } from '../../common/schemas/study/count-terms.ts';
import { specOf, isGenerative } from '../../common/schemas/tasks/index.ts';
import { aggregationNames, isSecure } from '../../common/wire/aggregation-rule.ts';
import { minTermPeople } from '../../common/wire/linear-sums.ts';
import { expectedPrecision } from '../../common/i18n/count-words.ts';
import { inWords, sentence } from '../../common/i18n/sentence.ts';
import { hasGeneratedText, hasGenerativeModel, type PaperFacts, type Training } from './facts.ts';
import { paragraphOf, type Wording } from './wording.ts';
import { fieldSentence, formWords } from '../../common/i18n/form-words.ts';
import { sayKept } from '../../common/i18n/kept-words.ts';
import { splitUnitOf } from '../../common/schemas/datasets/dataset.ts';
import { sayStages } from '../../common/i18n/stage-words.ts';

function outcome(
  { title, study, local, labels, task }: PaperFacts,
  { say: { methods }, list, language }: Wording,
): string {
  const { description = '', question = '' } = local?.dataset?.toLabel ?? {};
  return paragraphOf(
    description !== '' && methods.description(description),
    question !== '' && `${methods.question(question)}${/[.!?]$/u.test(question) ? '' : '.'}`,
    study && methods.studyOutcome(title, /[.!?]$/u.test(study.purpose) ? study.purpose : `${study.purpose}.`),
    methods.task(specOf(task).words[language].name),
    labels.length > 0 && methods.labels(list(labels.map((label) => methods.quoted(label)))),
    ...(study?.meanings ?? []).map(({ label, meaning }) => methods.meaning(label, meaning)),
  );
}

/** Names the hospitals whose data was used. If this computer does not know them, it names those that were meant to contribute. */
function trainersOf({ study, training }: PaperFacts, { say: { methods }, list }: Wording): string | null {
  if (study === null || study.trainers.length === 0) return null;
  return training?.contributors
    ? methods.trainers(list(training.contributors))
    : methods.plannedTrainers(list(study.trainers));
}

function sitesOf(
  { hospitals, participation }: Training,
  notice: PaperFacts['notice'],
  { say, count }: Wording,
): string {
  const sites = say.methods.sites(count(Math.max(1, hospitals)), notice === 'simulation');
  return participation === 'unknown' ? say.methods.atLeast(sites) : sites;
}

function dataSources(facts: PaperFacts, wording: Wording): string {
  const [{ study, local }, { list }, { methods }] = [facts, wording, wording.say];
  const card = local?.dataset?.card;
  const years = local?.train === null ? null : local?.dataset?.imported.statistics.years;
  return paragraphOf(
    trainersOf(facts, wording),
    study && study.validators.length > 0 && methods.validators(list(study.validators)),
    card && methods.dataset(card.title),
    years && methods.years(years.from, years.to),
    card && methods.redacted,
    card && methods.split[splitUnitOf(card.split)],
  );
}

function annotation({ local }: PaperFacts, { say: { methods }, count, number }: Wording): string {
  const { card, agreement } = local?.dataset ?? {};
  return paragraphOf(
    card?.isModelLabelled && methods.modelLabelled,
    card?.labelled && methods.annotators(count(card.labelled.by.length)),
    (card?.labelled?.proposed ?? 0) > 0 && methods.activeLearning,
    agreement && methods.kappa(number(agreement.kappa, 2), count(agreement.rows)),
  );
}

/** States the precision that the test set allows: from the counts before training if there are any, and otherwise from the test itself. */
function sampleSize({ study, labels, evaluations }: PaperFacts, { language }: Wording): string {
  const { test } = study?.feasibility ?? {};
  const { examples = 0, finding, byLabel = [] } = evaluations[0]?.model ?? {};
  const counted = test
    ? labels.map((label, at) => ({ label, cases: test.byLabel[at] ?? 0 }))
    : finding
      ? [finding, { label: labels.find((label) => label !== finding.label) ?? '', cases: finding.others }]
      : byLabel;
  return paragraphOf(...expectedPrecision(counted, test ? (test.rows ?? 0) : examples, language));
}

function trainingSentences(
  training: Training,
  { notice, reading, study }: PaperFacts,
  wording: Wording,
): (string | false | null)[] {
  const { say, count, number, language } = wording;
  const { methods } = say;
  const { mode, aggregation, linear, privacy, from, fineTuning, epochs, epochsRun } = training;
  const sites = sitesOf(training, notice, wording);
  const adapter = `${inWords(training.adapter, language)}${training.isLora ? '; Hu et al. 2022' : ''}`;
  const isRevised = linear?.revision !== undefined && fineTuning !== 'not-needed' && fineTuning !== 'not-reached';
  const isPlain = mode !== 'rounds' || /^mean(?:, secure)?$/u.test(aggregationNames(aggregation));
  return [
    methods.modes[mode](sites, count(training.rounds.done)),
    ...sayStages(training, language),
    training.participation === 'unknown' && methods.asPlanned,
    !isPlain && methods.aggregation(aggregationNames(aggregation)),
    mode !== 'central' && isSecure(aggregation) && methods.secure,
    from !== null && methods.from(from),
    linear && (linear.words ? methods.linearWithWords : methods.linear),
    linear?.revision !== undefined && linear.words && methods.scopedWords(minTermPeople),
    linear?.isFinal === true || fineTuning === 'head-only'
      ? methods.linearOnly
      : paragraphOf(
          fineTuning !== 'head-steps' && (linear ? methods.thenTuned(adapter) : methods.tuned(adapter)),
          isRevised && isReadWhole(reading) && methods.keyPassages,
          isRevised && linear.words && methods.combined,
          methods.settings(
            epochs === null ? (linear ? methods.epochsOpen : methods.epochsAutomatic) : number(epochs),
            mode === 'rounds',
            inWords(training.settings, language),
          ),
          epochsRun !== undefined && epochsRun > 0 && methods.epochsRun(number(epochsRun), study !== null),
          ...(linear || fineTuning !== 'kept' ? sayKept(fineTuning, language) : []),
        ),
    privacy === null
      ? methods.noPrivacy
      : methods.privacy(
          number(privacy.epsilon),
          privacy.delta.toExponential().replace('.', number(0.5)[1] ?? '.'),
          privacy.isOwn,
        ),
    privacy !== null && from !== null && methods.outsideEpsilon,
  ];
}

function model(facts: PaperFacts, wording: Wording): string {
  const { say, count } = wording;
  const { methods } = say;
  const { baseModel, reading, training, study, evaluations, task } = facts;
  const words = formWords[wording.language].methods;
  if (reading.form !== undefined && reading.extractor === undefined) {
    return paragraphOf(
      words.extractor({ fields: reading.form.fields.map(fieldSentence) }),
      training !== null &&
        training.hospitals > 1 &&
        words.federated({ sites: sitesOf(training, facts.notice, wording) }),
      ...(training ? sayStages(training, wording.language) : []),
      training ? methods.noPrivacy : study?.given ? methods.given(study.given) : methods.untrained,
      words.measures,
    );
  }
  const { kind } = specOf(task).target;
  const { folds, finding } = evaluations.at(-1)?.model ?? {};
  return paragraphOf(
    methods.baseModel(baseModel.name, baseModel.sha256.slice(0, 12)),
    reading.form
      ? `${words.generative({ fields: reading.form.fields.map(fieldSentence) })} ${words.tolerance}`
      : isReadWhole(reading)
        ? methods.whole(count(reading.window ?? 0))
        : methods.truncated(count(reading.maxTokens)),
    ...(training
      ? trainingSentences(training, facts, wording)
      : [study?.given ? methods.given(study.given) : methods.untrained]),
    training && (folds === undefined ? methods.heldOut : methods.folds(folds)),
    (kind === 'class' || kind === 'labels') && methods.output[finding || kind === 'labels' ? 'threshold' : 'class'],
    hasGeneratedText(facts) && methods.decoding,
    reading.system !== undefined && methods.system(reading.system),
    (finding?.movedToFind ?? finding?.movedTo) !== undefined && methods.moved,
  );
}

function analysis(facts: PaperFacts, { say: { methods }, language, preciseDuration }: Wording): string {
  const { task, reading, study, evaluations, compute, version } = facts;
  const models = evaluations.map((one) => one.model);
  const has = (name: string): boolean => evaluations.some(({ others }) => others.some((one) => one.name === name));
  const isBinned = models.some(({ aurocError }) => aurocError !== undefined);
  return paragraphOf(
    models.length > 0 && (isGenerative(task) ? methods.textMeasures : methods.wilson),
    models.some(({ microF1 }) => microF1 !== undefined) && methods.microF1,
    models.some(({ finding }) => finding !== undefined) && methods.binaryMeasures,
    has('baseline') &&
      !isGenerative(task) &&
      (reading.form ? formWords[language].methods.linearBaseline : methods.baseline),
    (has('alone') || has('meanAlone')) && methods.alone,
    evaluations.some(({ hospitals }) => hospitals.length > 1) && methods.pooling,
    isBinned && (study?.groupsScores ? methods.grouped(minShownCount, 2 * minShownCount - 1) : methods.histograms),
    evaluations.some(({ kind }) => kind === 'validation') && methods.unchanged,
    compute &&
      hasGenerativeModel(facts) &&
      methods.compute(preciseDuration(1000 * compute.seconds), compute.machine, compute.threads),
    methods.software(version),
  );
}

function ethics({ approvals = [], study }: PaperFacts, { say: { methods, toComplete }, language }: Wording): string {
  if (approvals === 'locked') return toComplete(methods.approvalsLocked);
  const stated = approvals.map(({ hospital, committee, number, lawfulBasis }) =>
    methods.approval(hospital, committee, number, inWords(sentence(`lawfulBases.${lawfulBasis}`), language)),
  );
  const hasOthers = study !== null && study.trainers.length + study.validators.length > 1;
  return paragraphOf(...new Set(stated), stated.length > 0 && hasOthers && toComplete(methods.otherApprovals));
}

export function generatedTexts(facts: PaperFacts, wording: Wording): Readonly<Partial<Record<PaperField, string>>> {
  const { methods } = wording.say;
  const { study } = facts;
  const aim = study?.given ? 'validates' : (study?.validators.length ?? 0) > 0 ? 'both' : 'trains';
  return {
    title: facts.title,
    authors: facts.affiliation,
    objectives: methods.aims[aim],
    data: dataSources(facts, wording),
    outcome: outcome(facts, wording),
    annotation: annotation(facts, wording),
    sampleSize: sampleSize(facts, wording),
    model: model(facts, wording),
    analysis: analysis(facts, wording),
    ethics: ethics(facts, wording),
    registration: study ? methods.protocol(study.termsHash) : '',
    availability: study ? (study.sendsTexts ? methods.sent : methods.stayed) : '',
  };
}
