// Supplies the study-specific content of the model card for a study's adapter. runs/release/model-card.ts writes the card.

import type { OfficeRound, OfficeView } from '../../common/schemas/study/office.ts';
import { reportedLoss } from '../../common/schemas/dp/dp-plan.ts';
import { decodeTerms, type StudyTerms } from '../../common/schemas/study/study.ts';
import { adapterName } from '../../reports/adapter-name.ts';
import { formatMoment } from '../../reports/format.ts';
import { termsHash } from '../../security/channel/invitation.ts';
import { bullets, type CardContent, type CardSection } from '../../workflows/runs/release/model-card.ts';
import { escaped } from '../../workflows/runs/release/privacy-statements.ts';
import { hospitalNameIn, withHospitalNames } from '../../common/i18n/hospital-names.ts';
import { renderMessage, sentence } from '../../common/i18n/sentence.ts';
import { resultOfOffice, type ResultModel } from '../../common/schemas/results/result-model.ts';
import { stagesSection } from '../../workflows/runs/release/run-result.ts';

/** Names every hospital whose rows are in this adapter, which builds on all earlier rounds. */
function whoTookPart(last: OfficeRound, view: OfficeView, { contributors }: ResultModel): CardSection {
  const title = 'Participating hospitals';
  const rounds = [...view.completed.filter(({ round }) => round < last.round), last];
  const parts = rounds.flatMap(({ round, contributions }) => contributions.map((one) => ({ ...one, round })));
  const members = view.hospitals.flatMap(({ hospital, validates }) => (validates ? [] : escaped(hospital)));
  const lines = [
    contributors === null
      ? `${last.hospitals} hospitals contributed to this round. The adapter may have been trained on data from: ${members.join(', ')}.`
      : `The adapter was trained on data from: ${contributors.map(escaped).join(', ') || 'no hospital'}.`,
  ];
  if (parts.length === 0) {
    return {
      title,
      lines,
      fromRows:
        last.examples === 0
          ? []
          : [
              `The hospitals in this round had ${last.examples} training examples in total. The server does not know the number for each hospital.`,
            ],
    };
  }
  const names = [...new Set(parts.map(({ hospital }) => hospital))].toSorted();
  return {
    title,
    lines,
    fromRows: [
      '',
      '| hospital | examples read | mean training loss | rounds |',
      '| --- | ---: | ---: | --- |',
      ...names.map((name) => {
        const own = parts.filter(({ hospital }) => hospital === name);
        const examples = Math.max(...own.map((one) => one.examples));
        const loss = reportedLoss(own.at(-1)?.loss ?? 0)?.toPrecision(4) ?? '–';
        const when = own.length === rounds.length ? 'all' : own.map(({ round }) => round).join(', ');
        return `| ${escaped(name)} | ${examples} | ${loss} | ${when} |`;
      }),
      '',
      'The table gives each hospital’s largest number of examples in one round, and the loss of its last round. Synchronous training counts an example each time that a step reads it.',
    ],
  };
}

function whatWasSent(terms: StudyTerms, { participation }: ResultModel): string {
  const { mode, linear, isLinearOnly, isSecure, counts } = decodeTerms(terms);
  if (counts?.given !== undefined)
    return `The study did not train a model. It validated the adapter ${escaped(counts.given.name)}.`;
  if (mode === 'split')
    return `Hospitals sent the hidden states${linear?.words ? ' and the words' : ''} of their texts, and the server trained on them (split training).`;
  const sent = { rounds: 'their adapters after each round', steps: 'a gradient in each step' }[mode];
  const pair = terms.minimumHospitals === 2 ? '. In a total of two, each could work out the other’s part' : '';
  const how = isSecure
    ? ` with secure aggregation: the server saw only their total${pair}`
    : ', which the server could read';
  if (participation === null || participation === 'unknown')
    return `The terms let hospitals send ${isLinearOnly ? 'sums for the linear stage' : `${sent}${how}`}.`;
  return participation.stages
    .filter(({ stage }) => stage !== 'selection')
    .map(({ stage }) =>
      stage === 'linear'
        ? 'Hospitals fitted the linear models jointly, using secure aggregation.'
        : `Hospitals sent ${sent}${how}.`,
    )
    .join(' ');
}

function fromTerms(terms: StudyTerms, result: ResultModel, moreParts: readonly string[]): CardContent {
  const { model, recipe, isSimulated, title, office, purpose } = terms;
  const labels = recipe.labels.length > 0 ? `, labels ${recipe.labels.map(escaped).join(', ')}` : '';
  const parts = [
    `Base model: ${escaped(model.name)}, licence ${escaped(model.licence)}, SHA-256 \`${model.sha256}\``,
    // The recipe does not describe an adapter that is only validated.
    ...(terms.counts?.given ? [] : [`Adapter: ${adapterName(recipe)}`]),
    `Task: ${recipe.task}${labels}`,
    `Terms hash: \`${termsHash(terms)}\``,
  ];
  return {
    title: `${escaped(title)}${isSimulated ? ', SIMULATED study' : ''}`,
    baseModel: model.name,
    tags: ['federated-learning', ...(isSimulated ? ['simulated'] : []), 'peft'],
    introduction: [
      `Purpose: ${escaped(purpose)}. Study office: ${escaped(office)}.`,
      whatWasSent(terms, result),
      ...(isSimulated ? ['The server was not attested.'] : []),
      ...(terms.unattested ? [renderMessage(sentence('terms.unattested.notice'))] : []),
    ],
    sections: [stagesSection(result), { title: 'Model details', lines: bullets([...parts, ...moreParts]) }],
  };
}

/** Returns the card content for the copy that a hospital exports. */
export const hospitalCardContent = (terms: StudyTerms, hospital: string, result: ResultModel): CardContent =>
  fromTerms(terms, result, [
    `This copy belongs to ${escaped(hospitalNameIn(terms, hospital))} and is from the last round that the hospital received`,
  ]);

/** Returns the card content for the study office's copy of a round. */
export function officeCardContent(terms: StudyTerms, saved: OfficeRound, told: OfficeView): CardContent {
  const [round, view] = [withHospitalNames(terms, saved), withHospitalNames(terms, told)];
  const completed = [...told.completed.filter((one) => one.round < saved.round), saved];
  const result = resultOfOffice(terms, { ...told, completed });
  const content = fromTerms(terms, result, [
    `Adapter hash: \`${round.adapterHash}\``,
    `Completed at ${formatMoment(round.completedAt)}`,
  ]);
  const isLast = view.state === 'finished' && round.round === view.rounds;
  const refused = view.refusals
    .filter((refusal) => refusal.round === round.round)
    .map(
      ({ at, hospital, reason }) => `${formatMoment(at)}, ${escaped(hospital ?? 'unknown sender')}: ${escaped(reason)}`,
    );
  return {
    ...content,
    introduction: [
      ...content.introduction,
      isLast
        ? `This is the study’s result, after the last of ${view.rounds} rounds.`
        : `This is the adapter after round ${round.round}. The study’s result is the adapter from the final round.`,
      'The hospitals evaluate the adapter, because the study office has no data.',
    ],
    // The messages that the server rejected are listed under `fromRows` (content derived from patient rows), because a rejection's reason
    // can quote a number that a hospital sent.
    sections: [
      whoTookPart(round, view, result),
      { title: 'Rejected messages', fromRows: bullets(refused) },
      ...content.sections,
    ],
  };
}
