// The model card beside the adapter of a study's round: what it is, who took part with how many examples, and what it is not for. A
// README.md as model hubs read it. Counts and names of the terms only.

import { formatIn } from '../../protocol/words/number-format.ts';
import type { OfficeRound, OfficeView } from '../../protocol/study/office.ts';
import { toldLoss } from '../../protocol/dp/dp-plan.ts';
import type { StudyTerms } from '../../protocol/study/study.ts';
import { isSecure } from '../../protocol/wire/aggregation-rule.ts';
import { adapterName } from '../../report/adapter-name.ts';
import { whatWordsReveal } from '../../model/adapters/word-file.ts';
import type { CompleteModel } from '../../training/linear/fit-linear.ts';
import { termsHash } from '../../channel/invitation.ts';

const { epsilon } = formatIn('en');

/** Names and reasons are others' words: they stay text in a table of Markdown. */
const cell = (text: string): string => text.replaceAll(/[\\|`<>*_[\]]/g, (mark) => `\\${mark}`).replaceAll(/\s+/g, ' ');

/** Everybody whose rows are in this adapter: it builds on all rounds before it. */
function whoTookPart(last: OfficeRound, view: OfficeView): readonly string[] {
  const rounds = [...view.completed.filter(({ round }) => round < last.round), last];
  const parts = rounds.flatMap(({ round, contributions }) => contributions.map((one) => ({ ...one, round })));
  if (parts.length === 0)
    return [
      `${last.hospitals} hospitals${last.examples === 0 ? '' : ` with ${last.examples} examples in all`}. The server does not know what each of them had.`,
      `The rows of these can be in it, from this round or an earlier one: ${view.hospitals.flatMap(({ hospital, validates }) => (validates ? [] : cell(hospital))).join(', ')}.`,
    ];
  const names = [...new Set(parts.map(({ hospital }) => hospital))].toSorted();
  return [
    '| hospital | examples | mean training loss | rounds |',
    '| --- | ---: | ---: | --- |',
    ...names.map((name) => {
      const own = parts.filter(({ hospital }) => hospital === name);
      const examples = Math.max(...own.map((one) => one.examples));
      const loss = toldLoss(own.at(-1)?.loss ?? 0)?.toPrecision(4) ?? '–';
      const when = own.length === rounds.length ? 'all' : own.map(({ round }) => round).join(', ');
      return `| ${cell(name)} | ${examples} | ${loss} | ${when} |`;
    }),
    '',
    'Examples are the most of one round, each counted once however often it was read; the loss is of its last round.',
  ];
}

function whatLeft({ recipe, steps, aggregation }: StudyTerms): string {
  if (recipe.split !== undefined) return 'Hospitals sent hidden states of their texts, on which the server trained';
  const sent = steps === undefined ? 'their adapters after each round' : 'a gradient in each step';
  const sums = steps?.linear ? 'Hospitals fitted the linear models on sums under secure aggregation. ' : '';
  if (steps?.linear?.isFinal) return sums.slice(0, -2);
  return `${sums}Hospitals sent ${sent}${isSecure(aggregation) ? ', masked: the server could read their sum alone' : ', which the server could read'}`;
}

type Contents = Pick<CompleteModel, 'words' | 'decision'>;

export function studyCard(
  terms: StudyTerms,
  round: OfficeRound,
  view: OfficeView,
  { words, decision }: Contents = { words: null, decision: null },
): string {
  const { model, recipe, isSimulated, title, office, purpose } = terms;
  const isLast = view.state === 'finished' && round.round === view.rounds;
  const refused = view.refusals.filter((refusal) => refusal.round === round.round);
  return [
    '---',
    `base_model: ${JSON.stringify(model.name)}`,
    `tags: [federated-learning, ${isSimulated ? 'simulated, ' : ''}peft]`,
    '---',
    '',
    `# ${cell(title)}${isSimulated ? ', SIMULATED study' : ''}`,
    '',
    `Purpose: ${cell(purpose)}. Study office: ${cell(office)}.`,
    ...(isSimulated ? ['Its server proved nothing about its hardware.'] : []),
    '**Not for care decisions** before it was tested for them: this adapter was measured by the hospitals, not by the office.',
    '',
    isLast
      ? `The result: the last of ${view.rounds} rounds.`
      : `After round ${round.round}. The study went on, or goes on; the last round is its result.`,
    '',
    '## Who took part',
    '',
    ...whoTookPart(round, view),
    '',
    `${whatLeft(terms)}.`,
    '',
    ...(refused.length === 0
      ? []
      : [
          '## What was refused',
          '',
          ...refused.map(({ at, hospital, reason }) => `- ${at}, ${cell(hospital ?? 'somebody')}: ${cell(reason)}`),
          '',
        ]),
    '## What it is made of',
    '',
    `- Base model: ${cell(model.name)}, licence ${cell(model.licence)}, SHA-256 \`${model.sha256}\``,
    `- Adapter: ${adapterName({ ...recipe, kind: recipe.adapter })}, task ${recipe.task}${recipe.labels.length > 0 ? `, labels ${recipe.labels.map(cell).join(', ')}` : ''}`,
    ...(recipe.privacy === undefined
      ? []
      : [
          `- Noise hid each person, or each row where nothing says whose it is: ε ${epsilon(recipe.privacy.epsilon)}, δ ${epsilon(recipe.privacy.delta)}`,
        ]),
    `- Adapter hash: \`${round.adapterHash}\`; hash of the terms: \`${termsHash(terms)}\``,
    `- Complete since ${round.completedAt}`,
    '',
    'Files: PEFT’s `adapter_config.json` and `adapter_model.safetensors`, and `cloister.json` for what PEFT has no field for.',
    decision === null
      ? 'It is not calibrated and has no threshold: each hospital fits those on its own held-out rows, and keeps them with its copy.'
      : '`decision.json` holds its calibration and threshold, which were fitted on held-out rows of all hospitals.',
    ...(words === null ? [] : [whatWordsReveal(words)]),
    '',
  ].join('\n');
}
