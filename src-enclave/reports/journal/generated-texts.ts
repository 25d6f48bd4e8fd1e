// Generates the texts with which the authors' fields start: the outcome definition from what the user typed, and the methods from the recipe.

import { isReadWhole } from '../../common/options/reading.ts';
import type { PaperField } from '../../common/schemas/results/paper.ts';
import { minShownCount } from '../../common/schemas/study/count-terms.ts';
import { hasPair, specOf, isGenerative } from '../../common/schemas/tasks/index.ts';
import { aggregationNames, isSecure } from '../../common/wire/aggregation-rule.ts';
import { hasOptionalParts, minTermPeople } from '../../common/wire/linear-sums.ts';
import { expectedPrecision } from '../../common/i18n/count-messages.ts';
import { renderMessage, sentence, catalogues } from '../../common/i18n/sentence.ts';
import { quoted } from '../report-messages.ts';
import { decodingOf, hasGeneratedText, hasGenerativeModel, type PaperFacts, type Training } from './facts.ts';
import { paragraphOf, type Wording } from './wording.ts';
import { fieldSentence, formMessages } from '../../common/i18n/form-messages.ts';
import { sayKept } from '../../common/i18n/kept-messages.ts';
import { splitUnitOf } from '../../common/schemas/datasets/dataset.ts';
import { sayStages } from '../../common/i18n/stage-messages.ts';
import { decisionRules, independence, unitsOfAnalysis } from './statistical-methods.ts';
import { sampleOfFile } from '../../common/schemas/datasets/samples.ts';

function outcome(
  { title, study, local, labels, task }: PaperFacts,
  { say: { methods }, list, language }: Wording,
): string {
  const { description = '', question = '' } = local?.dataset?.toLabel ?? {};
  return paragraphOf(
    description !== '' && methods.description({ text: description }),
    question !== '' && `${methods.question({ text: question })}${/[.!?]$/u.test(question) ? '' : '.'}`,
    study &&
      methods.studyOutcome({ title, purpose: /[.!?]$/u.test(study.purpose) ? study.purpose : `${study.purpose}.` }),
    methods.task({ name: specOf(task).words[language].name }),
    labels.length > 0 && methods.labels({ labels: list(labels.map((label) => quoted(label, language))) }),
    ...(study?.meanings ?? []).map((meaning) => methods.meaning(meaning)),
  );
}

/** Names the hospitals whose data was used. If this computer does not know them, it names those that were meant to contribute. */
function trainersOf({ study, training }: PaperFacts, { say: { methods }, list }: Wording): string | null {
  if (study === null || study.trainers.length === 0) return null;
  return training?.contributors
    ? methods.trainers({ names: list(training.contributors) })
    : methods.plannedTrainers({ names: list(study.trainers) });
}

function sitesOf({ hospitals, participation }: Training, notice: PaperFacts['notice'], { say }: Wording): string {
  const sites = say.methods[notice === 'simulation' ? 'virtualSites' : 'sites']({ count: Math.max(1, hospitals) });
  return participation === 'unknown' ? say.methods.atLeast({ sites }) : sites;
}

function dataSources(facts: PaperFacts, wording: Wording): string {
  const [{ study, local }, { list }, { methods }] = [facts, wording, wording.say];
  const card = local?.dataset?.card;
  const years = local?.train === null ? null : local?.dataset?.imported.statistics.years;
  return paragraphOf(
    trainersOf(facts, wording),
    study && study.validators.length > 0 && methods.validators({ names: list(study.validators) }),
    card && methods.dataset({ title: card.title }),
    years && methods.years({ from: String(years.from), to: String(years.to), count: years.to - years.from + 1 }),
    card && methods.redacted,
    card && methods.split[splitUnitOf(card.split)],
  );
}

function annotation({ local }: PaperFacts, { say: { methods }, number }: Wording): string {
  const { card, agreement } = local?.dataset ?? {};
  return paragraphOf(
    card?.isModelLabelled && methods.modelLabelled,
    card?.labelled && methods.annotators({ count: card.labelled.by.length }),
    (card?.labelled?.proposed ?? 0) > 0 && methods.activeLearning,
    agreement && methods.kappa({ kappa: number(agreement.kappa, 2), rows: agreement.rows }),
  );
}

/** States the precision that the test set allows: from the test itself or, without its results, from the counts before training. */
function sampleSize({ study, labels, evaluations }: PaperFacts, { language }: Wording): string {
  const [first] = evaluations;
  const { examples = 0, finding, byLabel = [] } = first?.model ?? {};
  const isTested = first?.kind !== 'own' && (finding !== undefined || byLabel.length > 0);
  const { test, isRounded = false } = (isTested ? null : study?.feasibility) ?? {};
  const counted = test
    ? labels.map((label, at) => ({ label, cases: test.byLabel[at] ?? 0 }))
    : finding
      ? [finding, { label: labels.find((label) => label !== finding.label) ?? '', cases: finding.others }]
      : byLabel;
  return paragraphOf(...expectedPrecision(counted, test ? (test.rows ?? 0) : examples, language, isRounded));
}

/** States the planned length of training and its hyperparameters. */
function plannedSettings(training: Training, { say: { methods }, number, language }: Wording): string {
  const { mode, linear, epochs, sampling, settings, fitted } = training;
  const open = linear ? methods.epochsOpen : methods.epochsAutomatic;
  const length =
    sampling === null || sampling === 'byHospital'
      ? `${mode === 'rounds' ? methods.epochsPerRound : methods.epochs} ${epochs === null ? open : number(epochs)}`
      : renderMessage(
          sentence('terms.dpSchedule', { sampleRate: sampling.sampleRate, steps: sampling.steps }),
          language,
        );
  return paragraphOf(
    methods.settings({ length, settings }),
    sampling === 'byHospital' && methods.ownSampling,
    fitted.length > 0 && methods.fitted({ names: fitted }),
  );
}

function trainingSentences(
  training: Training,
  { notice, reading, study, task }: PaperFacts,
  wording: Wording,
): (string | false | null)[] {
  const { number, language } = wording;
  const { methods } = wording.say;
  const {
    mode,
    aggregation,
    linear,
    privacy,
    from,
    describedLabels = [],
    fineTuning,
    epochsRun = 0,
    maxEpochsRun,
  } = training;
  const run = number(epochsRun);
  const where = maxEpochsRun ? methods.onAverage({ epochs: number(maxEpochsRun) }) : study && methods.onOwnDocuments;
  const sites = sitesOf(training, notice, wording);
  const adapter = `${renderMessage(training.adapter, language)}${training.isLora ? '; Hu et al. 2022' : ''}`;
  const isRevised =
    linear?.revision !== undefined &&
    !['not-needed', 'few-labels', 'not-judged', 'not-reached'].includes(fineTuning ?? '');
  const isPlain = mode !== 'rounds' || /^mean(?:, secure)?$/u.test(aggregationNames(aggregation));
  const isLinearOnly = linear !== null && mode !== 'split' && (linear.isFinal === true || fineTuning === 'not-reached');
  const hasSums = mode !== 'central' && !isLinearOnly && isSecure(aggregation);
  return [
    mode === 'central'
      ? methods.modes.central
      : methods.modes[isLinearOnly ? 'linear' : mode]({ sites, count: training.rounds.done }),
    training.partition !== undefined && methods.partition({ partition: training.partition }),
    training.trainingRows !== undefined && methods.trainingSize({ rows: training.trainingRows }),
    ...sayStages(training, language),
    training.participation === 'unknown' && methods.asPlanned,
    !isPlain && methods.aggregation({ rule: aggregationNames(aggregation) }),
    hasSums && methods.secure,
    hasSums && training.hospitals === 2 && methods.securePair,
    from !== null && methods.from({ name: from }),
    linear && (linear.words ? methods.linearWithWords : methods.linear),
    linear?.hasIntercepts === true && methods.intercepts,
    describedLabels.length > 0 && methods.described({ labels: describedLabels.join(', ') }),
    training.keywords !== undefined && methods.keywords,
    linear && hasOptionalParts(linear) && describedLabels.length > 0 && methods.describedHead,
    linear && hasOptionalParts(linear) && linear.words && hasPair(task) && methods.overlap,
    linear?.revision !== undefined && linear.words && methods.scopedWords({ people: minTermPeople }),
    linear?.isFinal === true || fineTuning === 'head-only'
      ? methods.linearOnly
      : paragraphOf(
          fineTuning !== 'head-steps' && (linear ? methods.thenTuned({ adapter }) : methods.tuned({ adapter })),
          isRevised && isReadWhole(reading) && methods.keyPassages,
          isRevised && linear.words && methods.combined,
          isRevised && linear.words && training.averagesModels && methods.averaged,
          training.corruptsSummaries && methods.corrupted,
          plannedSettings(training, wording),
          epochsRun > 0 &&
            methods[linear ? 'epochsRun' : 'epochsInAll']({ epochs: run, count: run === '1' ? 1 : 0, where }),
          ...sayKept(linear || fineTuning !== 'kept' ? fineTuning : undefined, language, training.keptRound),
        ),
    privacy === null
      ? methods.noPrivacy
      : methods.privacy({
          training: privacy.isOwn ? methods.ownTraining : methods.training,
          epsilon: wording.epsilon(privacy.epsilon),
          delta: wording.epsilon(privacy.delta),
        }),
    training.ownEpsilon !== undefined && methods.ownEpsilon({ epsilon: wording.epsilon(training.ownEpsilon) }),
    privacy !== null && from !== null && methods.outsideEpsilon,
  ];
}

const connectionSentences = ({ connection }: PaperFacts, { say: { methods } }: Wording): string =>
  paragraphOf(connection && methods.server[connection.server], connection?.hasPads && methods.pads);

function model(facts: PaperFacts, wording: Wording): string {
  const { methods } = wording.say;
  const { baseModel, reading, training, study, evaluations, task } = facts;
  const words = formMessages[wording.language].methods;
  if (reading.form !== undefined && reading.extractor === undefined) {
    return paragraphOf(
      words.extractor({ fields: reading.form.fields.map(fieldSentence) }),
      training !== null &&
        training.hospitals > 1 &&
        words.federated({ sites: sitesOf(training, facts.notice, wording) }),
      ...(training ? sayStages(training, wording.language) : []),
      connectionSentences(facts, wording),
      training ? methods.noPrivacy : study?.given ? methods.given({ name: study.given }) : methods.untrained,
      words.measures,
    );
  }
  const { kind } = specOf(task).target;
  const { finding } = evaluations.at(-1)?.model ?? {};
  const hasThreshold = kind === 'labels' || evaluations.some((one) => one.model.finding !== undefined);
  return paragraphOf(
    methods.baseModel({ name: baseModel.name, hash: baseModel.sha256.slice(0, 12) }),
    reading.patientLevel && methods.patientLevel,
    reading.question !== undefined && methods.asked({ question: reading.question }),
    reading.statements !== undefined && methods.statements,
    reading.form
      ? `${words.generative({ fields: reading.form.fields.map(fieldSentence) })} ${words.tolerance}`
      : isReadWhole(reading)
        ? methods.whole({ window: reading.window ?? 0 })
        : methods.truncated({ tokens: reading.maxTokens }),
    ...(training
      ? trainingSentences(training, facts, wording)
      : [study?.given ? methods.given({ name: study.given }) : methods.untrained]),
    connectionSentences(facts, wording),
    independence(facts, wording),
    (kind === 'class' || kind === 'labels') && methods.output[hasThreshold ? 'threshold' : 'class'],
    decisionRules(facts, wording),
    hasGeneratedText(facts) && methods.decoding[decodingOf(facts)],
    reading.system !== undefined && methods.system({ prompt: reading.system }),
    (finding?.movedToFind ?? finding?.movedTo) !== undefined && methods.moved,
  );
}

function analysis(facts: PaperFacts, wording: Wording): string {
  const [{ language, preciseDuration }, { methods }] = [wording, wording.say];
  const { training, task, reading, study, evaluations, compute, version } = facts;
  const models = evaluations.map((one) => one.model);
  const has = (name: string): boolean => evaluations.some(({ others }) => others.some((one) => one.name === name));
  const isBinned = models.some(({ aurocError, withheld }) => (aurocError ?? withheld) !== undefined);
  const isTuned = training?.linear?.words === true && hasOptionalParts(training.linear);
  return paragraphOf(
    models.length > 0 && (isGenerative(task) ? methods.textMeasures : methods.wilson),
    models.some(({ microF1 }) => microF1 !== undefined) && methods.microF1,
    models.some(({ finding }) => finding !== undefined) && `${methods.binaryMeasures} ${methods.aurocInterval}`,
    models.some(({ aurocError, finding, leftOut }) => finding && aurocError !== undefined && !leftOut) &&
      methods.earlierAurocInterval,
    unitsOfAnalysis(facts, wording),
    has('keywords') && methods.keywordBaseline,
    has('baseline') &&
      !isGenerative(task) &&
      (reading.form ? formMessages[language].methods.linearBaseline : methods[isTuned ? 'tunedBaseline' : 'baseline']),
    (has('alone') || has('meanAlone')) && methods.alone,
    evaluations.some(({ hospitals }) => hospitals.length > 1) && methods.pooling,
    isBinned &&
      (study?.groupsScores
        ? methods.grouped({ smallest: minShownCount, largest: 2 * minShownCount - 1 })
        : methods.histograms),
    evaluations.some(({ kind }) => kind === 'validation') && methods.unchanged,
    compute &&
      hasGenerativeModel(facts) &&
      methods.compute({
        time: preciseDuration(1000 * compute.seconds),
        machine: compute.machine,
        threads: compute.threads,
      }),
    methods.software({ version }),
  );
}

function ethics({ approvals = [], study }: PaperFacts, { say: { methods, toComplete }, language }: Wording): string {
  if (approvals === 'locked') return toComplete({ what: methods.approvalsLocked });
  const stated = approvals.map(({ hospital, committee, number, lawfulBasis }) =>
    methods.approval({
      hospital,
      committee,
      reference: number,
      basis: renderMessage(sentence(`lawfulBases.${lawfulBasis}`), language),
    }),
  );
  const hasOthers = study !== null && study.trainers.length + study.validators.length > 1;
  return paragraphOf(
    ...new Set(stated),
    stated.length > 0 && hasOthers && toComplete({ what: methods.otherApprovals }),
  );
}

export function generatedTexts(facts: PaperFacts, wording: Wording): Readonly<Partial<Record<PaperField, string>>> {
  const { methods } = wording.say;
  const { study } = facts;
  const sample = sampleOfFile(facts.title);
  const aim = study?.given ? 'validates' : (study?.validators.length ?? 0) > 0 ? 'both' : 'trains';
  return {
    title: sample === null ? facts.title : catalogues[wording.language].sampleTitles[sample],
    authors: facts.affiliation,
    objectives: methods.aims[aim],
    data: dataSources(facts, wording),
    outcome: outcome(facts, wording),
    annotation: annotation(facts, wording),
    sampleSize: sampleSize(facts, wording),
    model: model(facts, wording),
    analysis: analysis(facts, wording),
    ethics: ethics(facts, wording),
    registration: study ? methods.protocol({ hash: study.termsHash }) : '',
    availability: study ? (study.sendsTexts ? methods.sent : methods.stayed) : '',
  };
}
