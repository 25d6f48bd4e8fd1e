// The terms of a study in plain words: what a person reads before they approve.

import { isSecure } from '../protocol/wire/aggregation-rule.ts';
import { isReadWhole } from '../protocol/options/reading.ts';
import { mostHeadRows, trainsWords, type StudyTerms } from '../protocol/study/study.ts';
import { describeCombining, describeMostRows } from '../report/describe-combining.ts';
import { describeSchedule, describeUnit, describeWanted } from '../report/describe-privacy.ts';
import { adapterName } from '../report/adapter-name.ts';
import { formatBytes, formatDuration, plural } from '../report/format.ts';

export function describeTerms(terms: StudyTerms): readonly string[] {
  const { hospitals, model, recipe, steps, mayAddHospitals, minimumHospitals, aggregation } = terms;
  return [
    ...(terms.isSimulated ? ['SIMULATED: the server proves nothing about its hardware.'] : []),
    `Study     ${terms.title}`,
    `Office    ${terms.office}`,
    `Purpose   ${terms.purpose}`,
    `Hospitals ${hospitals.join(', ')}${mayAddHospitals === true ? '; the office can invite others' : ''}`,
    `Model     ${model.name}, licence ${model.licence}, SHA-256 ${model.sha256}`,
    ...(recipe.labels.length > 0 ? [`Labels    ${recipe.labels.join(', ')}`] : []),
    `Texts     ${isReadWhole(recipe) ? 'are read whole' : `are cut at ${plural(recipe.maxTokens, 'token', 'tokens')}`}`,
    ...(steps !== undefined
      ? ofSteps(terms, steps)
      : recipe.split !== undefined
        ? ofSplit(terms, recipe.split)
        : ofRounds(terms)),
    ...(terms.flower === undefined
      ? [
          `Office    gets ${recipe.split?.keepsModel === true ? '' : 'the combined adapter of each round, '}how many examples ${isSecure(aggregation) ? 'all hospitals gave together' : 'each hospital gave'}, and whom it waits for`,
        ]
      : []),
    ...(minimumHospitals === 1 && hospitals.length > 1
      ? ['Caution   a round can end with one hospital alone: all others then get what it alone learned, as it is']
      : []),
    ...(trainsWords(recipe)
      ? [
          'Caution   the table of words is trained: whoever has the adapter can read from it which words were in the texts',
        ]
      : []),
    `People    ${hidden(terms)}`,
    ...(recipe.privacy === undefined
      ? []
      : [`Caution   ${describeUnit(recipe.privacy, steps !== undefined || recipe.split !== undefined)}`]),
    terms.flower === undefined
      ? `Privacy   rests on encryption, isolation and ${isSecure(aggregation) ? 'masks that only the sum of all hospitals is free of' : 'the server’s evidence'}`
      : `Privacy   ${recipe.privacy === undefined ? 'none' : 'that noise alone'} against whoever runs the server: there is no secure aggregation`,
  ];
}

function hidden({ recipe, steps }: StudyTerms): string {
  if (recipe.privacy !== undefined) return describeWanted(recipe.privacy);
  const canAsk = steps === undefined && recipe.split === undefined;
  return `no noise hides single people: what leaves can carry traces of them${canAsk ? '. You can ask for it with --epsilon' : ''}`;
}

function trained({ recipe }: StudyTerms): string {
  const adapter = adapterName({ ...recipe, kind: recipe.adapter });
  const sparse = recipe.sparse && ` and ${100 * recipe.sparse.ratio} % of the heads and FFN rows`;
  return `${adapter}${sparse ?? ''}, task ${recipe.task}`;
}

function trainsInRounds(terms: StudyTerms): string {
  const { rounds, recipe } = terms;
  const passes = `${plural(rounds, 'round', 'rounds')} of ${plural(recipe.epochs, 'pass', 'passes')}`;
  const few =
    recipe.privacy === undefined ? `batches of ${recipe.batch}, or fewer for few rows` : 'batches of 32 to 512 people';
  const batches = recipe.dpSgd
    ? describeSchedule(recipe.dpSgd)
    : recipe.hasSmallerBatches === true
      ? few
      : `batches of ${recipe.batch}`;
  return `Trains    ${trained(terms)}, ${passes} over your data, ${batches}`;
}

function sealing({ channel, flower }: StudyTerms): string {
  if (flower !== undefined) return 'under TLS, readable for whoever runs the SuperLink';
  return channel === 'pad'
    ? 'under a one-time pad and a one-time keystream'
    : 'under a one-time keystream (computational security)';
}

function ofRounds(terms: StudyTerms): readonly string[] {
  const { deadlineSeconds, minimumHospitals, adapterBytes, aggregation, flower, recipe } = terms;
  const tellsLabels = aggregation !== 'fedavg' && aggregation.adjustsLosses === true;
  const deadline =
    deadlineSeconds === null
      ? 'A round ends when all hospitals have contributed.'
      : `A round ends after ${formatDuration(deadlineSeconds)} without those who are missing, if at least ${minimumHospitals} have contributed.`;
  return [
    trainsInRounds(terms),
    `Leaves    each round: the adapter (${formatBytes(adapterBytes)}), the number of examples${tellsLabels ? ' with each label' : ''}${recipe.privacy === undefined ? ' and the mean training loss' : ''}, ${isSecure(aggregation) ? 'masked, so that the server can read the sum of all hospitals alone, and ' : ''}${sealing(terms)}`,
    'Stays     every record, every column, every key',
    flower === undefined
      ? `Combined  ${describeCombining(aggregation)}. ${deadline}`
      : `Combined  by the Flower app ${flower.app} on its server. The server proves nothing about itself: whoever runs it sees your adapter, from which something of your records can be worked out. Nothing of the app runs here`,
  ];
}

function ofSteps(
  terms: StudyTerms,
  { leastRows, restarts, head }: NonNullable<StudyTerms['steps']>,
): readonly string[] {
  const { deadlineSeconds, minimumHospitals, adapterBytes, rounds, recipe, aggregation } = terms;
  const { clip, ...rest } = aggregation === 'fedavg' ? {} : aggregation;
  const clipped =
    clip === undefined
      ? []
      : [
          'gradients that are far larger than those of the others count less or not at all, and the office is told whose they were',
        ];
  const guarded = [...clipped, ...describeMostRows(rest)].map((what) => `; ${what}`).join('');
  const deadline =
    deadlineSeconds === null
      ? 'A step waits for all who take part in it.'
      : `A step waits ${formatDuration(deadlineSeconds)} for who is missing, and goes on if at least ${minimumHospitals} hospitals are there.`;
  const batch = `${recipe.hasSmallerBatches === true ? 'up to ' : ''}${recipe.batch}`;
  const first =
    restarts === undefined
      ? ''
      : 'at first, how many of your rows have each label, to see whether anything is learned; ';
  return [
    `Trains    ${trained(terms)}, together with the other hospitals, step by step: ${plural(rounds * recipe.epochs, 'pass', 'passes')} over your data, ${batch} rows of all hospitals in a step`,
    ...(head === undefined
      ? []
      : [
          `First     ${plural(head.steps, 'step', 'steps')} more of the head alone, each over up to ${mostHeadRows} of your rows. All hospitals are told roughly how rare each label is among the rows of all`,
        ]),
    // In halves.
    `Leaves    ${first}each step: a gradient (${formatBytes(adapterBytes / 2)}) that ${leastRows} or more of your rows gave, and their mean loss, ${sealing(terms)}. Text can be worked out from gradients of few rows: the server’s enclave sees yours, the other hospitals what the mean of all changed`,
    'Stays     every record, every column, every key',
    `Combined  one optimiser in the server’s enclave takes the mean of all gradients; every hospital gets the new values${guarded}. ${deadline}`,
  ];
}

function ofSplit(terms: StudyTerms, split: NonNullable<StudyTerms['recipe']['split']>): readonly string[] {
  const { deadlineSeconds, minimumHospitals, adapterBytes } = terms;
  const begins =
    deadlineSeconds === null
      ? 'It begins when all hospitals have sent.'
      : `It begins when all hospitals have sent, or after ${formatDuration(deadlineSeconds)} with those who have, if they are at least ${minimumHospitals}; who sends later is part of later rounds.`;
  return [
    trainsInRounds(terms),
    `Leaves    once: what the model makes of each of your texts, held-out ones too, up to layer ${split.cut} (hidden states), its length and its label or answer, ${sealing(terms)}. Text can be recovered from hidden states: they are worth what your records are worth`,
    'Stays     the file, every other column',
    `Trained   in the server’s enclave, behind layer ${split.cut}${terms.recipe.headFirst ? ', from a head that is fitted first' : ''}. ${begins}${terms.isSimulated ? '' : ' Only a server whose hardware proves itself gets anything.'} You can withdraw: it deletes what you sent`,
    split.keepsModel === true
      ? 'Result    stays in the server’s enclave, which answers your questions on the same terms; no hospital gets the adapter'
      : `Result    every hospital gets the adapter after each round (${formatBytes(adapterBytes)})`,
  ];
}
